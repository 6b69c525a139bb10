// Code generated from spec/ by go generate. DO NOT EDIT.

package sample

import (
	"math"
	"nervix/generated/canonical"
)

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Leaf) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 0)
	if v.Name != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 1))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Twig) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 0)
	if v.Length != nil {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Twig) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Twig", v.WireSize())
	TwigToWire(e, v)
	return e.Finish()
}

// DecodeTwig reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeTwig(data []byte) (*Twig, error) {
	d := canonical.NewDecoder("Twig", data)
	v := new(Twig)
	TwigFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Twig) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Tree) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 4)
	if v.Wet {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	if v.Shade != 0 {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	if math.Float64bits(v.Height) != 0 {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	if v.Age != nil {
		size = canonical.Reach(size, canonical.SizeOf(3, 0))
	}
	if v.Note != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	if len(v.Mark) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 6))
	}
	if len(v.Tags) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 7))
	}
	if v.Sprout != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 8))
	}
	if len(v.Twigs) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 9))
	}
	if v.Other != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 10))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Tree) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Tree", v.WireSize())
	TreeToWire(e, v)
	return e.Finish()
}

// DecodeTree reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeTree(data []byte) (*Tree, error) {
	d := canonical.NewDecoder("Tree", data)
	v := new(Tree)
	TreeFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Tree) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}
