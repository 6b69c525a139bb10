// Code generated from spec/ by go generate. DO NOT EDIT.

package checkpoint

import "nervix/generated/canonical"

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Offsets) WireSize() canonical.Size {
	size := canonical.SizeOf(3, 3)
	if v.Cursor != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	if len(v.Others) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	if v.Rewind != 0 {
		size = canonical.Reach(size, canonical.SizeOf(4, 0))
	}
	if v.Capture != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 6))
	}
	if v.Files != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 7))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Offsets) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Offsets", v.WireSize())
	OffsetsToWire(e, v)
	return e.Finish()
}

// DecodeOffsets reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeOffsets(data []byte) (*Offsets, error) {
	d := canonical.NewDecoder("Offsets", data)
	v := new(Offsets)
	OffsetsFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Offsets) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Capture) WireSize() canonical.Size {
	size := canonical.SizeOf(7, 2)
	if v.Loading {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	if len(v.Skips) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	if v.Commit != 0 {
		size = canonical.Reach(size, canonical.SizeOf(8, 0))
	}
	if v.CommitTime != 0 {
		size = canonical.Reach(size, canonical.SizeOf(9, 0))
	}
	if v.Delivered != 0 {
		size = canonical.Reach(size, canonical.SizeOf(10, 0))
	}
	if v.Interrupted != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	if len(v.Published) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	if v.Loss != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 6))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Sessions) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Sessions", canonical.SizeOf(0, 1))
	SessionsToWire(e, v)
	return e.Finish()
}

// DecodeSessions reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeSessions(data []byte) (*Sessions, error) {
	d := canonical.NewDecoder("Sessions", data)
	v := new(Sessions)
	SessionsFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Sessions) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Header) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 1)
	if v.First != 0 {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	if v.Reign != 0 {
		size = canonical.Reach(size, canonical.SizeOf(3, 0))
	}
	if v.Write != 0 {
		size = canonical.Reach(size, canonical.SizeOf(4, 0))
	}
	if v.Doubted {
		size = canonical.Reach(size, canonical.SizeOf(5, 0))
	}
	if v.Rewound {
		size = canonical.Reach(size, canonical.SizeOf(5, 0))
	}
	if v.Restored {
		size = canonical.Reach(size, canonical.SizeOf(5, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Header) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Header", v.WireSize())
	HeaderToWire(e, v)
	return e.Finish()
}

// DecodeHeader reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHeader(data []byte) (*Header, error) {
	d := canonical.NewDecoder("Header", data)
	v := new(Header)
	HeaderFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Header) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Section) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 3)
	if v.Table != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	if v.Continued {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Section) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Section", v.WireSize())
	SectionToWire(e, v)
	return e.Finish()
}

// DecodeSection reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeSection(data []byte) (*Section, error) {
	d := canonical.NewDecoder("Section", data)
	v := new(Section)
	SectionFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Section) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Series) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 5)
	if v.Dropped != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 6))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Series) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Series", v.WireSize())
	SeriesToWire(e, v)
	return e.Finish()
}

// DecodeSeries reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeSeries(data []byte) (*Series, error) {
	d := canonical.NewDecoder("Series", data)
	v := new(Series)
	SeriesFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Series) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Flow) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Flow", canonical.SizeOf(3, 6))
	FlowToWire(e, v)
	return e.Finish()
}

// DecodeFlow reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeFlow(data []byte) (*Flow, error) {
	d := canonical.NewDecoder("Flow", data)
	v := new(Flow)
	FlowFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Flow) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}
