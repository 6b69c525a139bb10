// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

import "nervix/generated/canonical"

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *SetSource) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 1)
	if v.OpenMode {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *SetGeneralError) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 0)
	if v.Route != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 1))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *CreateModel) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 1)
	if v.OrReplace {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	if v.Short != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 2))
	}
	if v.OpenMode {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Abbreviation) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 4)
	if v.Schema {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *OpenRoute) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 1)
	if len(v.Fields) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 2))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *AlterModel) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 2)
	if v.Force {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *DropModel) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 1)
	if v.IfExists {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *StartDomain) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 1)
	if v.Resume {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *ShowClusterStatus) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 0)
	if v.Format != 0 {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *DropNode) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 1)
	if v.IfExists {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Relocation) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 5)
	if len(v.Partitions) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 6))
	}
	return size
}

// EncodeStatement gives the canonical bytes; it fails for values that the spec does not admit.
func EncodeStatement(v Statement) ([]byte, error) {
	e := canonical.NewEncoder("Statement", canonical.UnionSize())
	StatementToWire(e, v)
	return e.Finish()
}

// DecodeStatement reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeStatement(data []byte) (Statement, error) {
	d := canonical.NewDecoder("Statement", data)
	v := StatementFromWire(d)
	if d.Err() != nil || !d.Canonical(EncodeStatement(v)) {
		return nil, d.Err()
	}
	return v, nil
}

// DigestStatement gives the BLAKE3 digest of the canonical bytes; it fails when EncodeStatement
// does.
func DigestStatement(v Statement) ([32]byte, error) {
	return canonical.Digest(EncodeStatement(v))
}
