// Code generated from spec/ by go generate. DO NOT EDIT.

package sample

import "nervix/generated/canonical"

// LeafToWire fills the wire form of the record.
func LeafToWire(e *canonical.Encoder, v *Leaf) {
	e.Uint8(0, v.Width)
	e.Text("name", 0, v.Name)
}

// LeafFromWire reads the wire form of the record.
func LeafFromWire(d *canonical.Decoder, v *Leaf) {
	v.Width = d.Uint8(0)
	v.Name = d.Text("name", 0)
}

// TwigToWire fills the wire form of the record.
func TwigToWire(e *canonical.Encoder, v *Twig) {
	if v.Length != nil {
		e.Bool(0, true)
		e.Uint32(4, *v.Length)
	}
}

// TwigFromWire reads the wire form of the record.
func TwigFromWire(d *canonical.Decoder, v *Twig) {
	if d.Bool(0) {
		v.Length = new(d.Uint32(4))
	}
}

// TreeToWire fills the wire form of the record.
func TreeToWire(e *canonical.Encoder, v *Tree) {
	e.Text("name", 0, v.Name)
	e.Bool(0, v.Young)
	e.Enum("color", 2, uint8(v.Color), 2)
	if e.Enter("leaf", 1, v.Leaf.WireSize()) {
		LeafToWire(e, &v.Leaf)
		e.Leave()
	}
	if e.List("leaves", 2, len(v.Leaves), canonical.Longest(v.Leaves, (*Leaf).WireSize)) {
		for i := 0; e.Element(i); i++ {
			LeafToWire(e, &v.Leaves[i])
		}
	}
	if e.Enter("part", 3, canonical.UnionSize()) {
		PartToWire(e, v.Part)
		e.Leave()
	}
	e.Bool(1, v.Wet)
	e.Enum("shade", 4, uint8(v.Shade), 2)
	e.Float64(8, v.Height)
	if v.Age != nil {
		e.Bool(2, true)
		e.Uint64(16, *v.Age)
	}
	e.Text("note", 4, v.Note)
	e.Bytes("mark", 5, v.Mark)
	e.TextList("tags", 6, v.Tags)
	if v.Sprout != nil && e.Enter("sprout", 7, v.Sprout.WireSize()) {
		LeafToWire(e, v.Sprout)
		e.Leave()
	}
	if e.List("twigs", 8, len(v.Twigs), canonical.Longest(v.Twigs, (*Twig).WireSize)) {
		for i := 0; e.Element(i); i++ {
			TwigToWire(e, &v.Twigs[i])
		}
	}
	if v.Other != nil && e.Enter("other", 9, canonical.UnionSize()) {
		PartToWire(e, v.Other)
		e.Leave()
	}
}

// TreeFromWire reads the wire form of the record.
func TreeFromWire(d *canonical.Decoder, v *Tree) {
	v.Name = d.Text("name", 0)
	v.Young = d.Bool(0)
	v.Color = Color(d.Enum("color", 2, 2))
	if d.Enter("leaf", 1) {
		LeafFromWire(d, &v.Leaf)
		d.Leave()
	}
	if n := d.List("leaves", 2); n > 0 {
		v.Leaves = make([]Leaf, n)
		for i := 0; d.Element(i); i++ {
			LeafFromWire(d, &v.Leaves[i])
		}
	}
	if d.Enter("part", 3) {
		v.Part = PartFromWire(d)
		d.Leave()
	}
	v.Wet = d.Bool(1)
	v.Shade = Color(d.Enum("shade", 4, 2))
	v.Height = d.Float64(8)
	if d.Bool(2) {
		v.Age = new(d.Uint64(16))
	}
	v.Note = d.Text("note", 4)
	v.Mark = d.Bytes("mark", 5)
	v.Tags = d.TextList("tags", 6)
	if d.Has(7) && d.Enter("sprout", 7) {
		v.Sprout = new(Leaf)
		LeafFromWire(d, v.Sprout)
		d.Leave()
	}
	if n := d.List("twigs", 8); n > 0 {
		v.Twigs = make([]Twig, n)
		for i := 0; d.Element(i); i++ {
			TwigFromWire(d, &v.Twigs[i])
		}
	}
	if d.Has(9) && d.Enter("other", 9) {
		v.Other = PartFromWire(d)
		d.Leave()
	}
}

// PartToWire fills the wire form of the union.
func PartToWire(e *canonical.Encoder, value Part) {
	switch v := value.(type) {
	case *Leaf:
		e.Variant(1, v.WireSize())
		LeafToWire(e, v)
	case *Twig:
		e.Variant(2, v.WireSize())
		TwigToWire(e, v)
	default:
		e.Missing()
	}
}

// PartFromWire reads the wire form of the union.
func PartFromWire(d *canonical.Decoder) Part {
	switch d.Variant(2) {
	case 1:
		v := new(Leaf)
		LeafFromWire(d, v)
		return v
	case 2:
		v := new(Twig)
		TwigFromWire(d, v)
		return v
	}
	return nil
}
