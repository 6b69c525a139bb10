// Code generated from spec/ by go generate. DO NOT EDIT.

package checkpoint

import (
	"nervix/generated/canonical"
	"nervix/generated/checkpoint/checkpointwire"
)

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Offsets) WireSize() canonical.Size {
	size := canonical.SizeOf(3, 3)
	if v.Cursor != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Offsets) Encode() ([]byte, error) {
	return canonical.Encode("Offsets", canonical.Root[checkpointwire.Offsets](v.WireSize()), v.ToWire)
}

// DecodeOffsets reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeOffsets(data []byte) (*Offsets, error) {
	v := new(Offsets)
	if err := canonical.Decode("Offsets", data, checkpointwire.ReadRootOffsets, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Offsets) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Sessions) Encode() ([]byte, error) {
	return canonical.Encode("Sessions", checkpointwire.NewRootSessions, v.ToWire)
}

// DecodeSessions reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeSessions(data []byte) (*Sessions, error) {
	v := new(Sessions)
	if err := canonical.Decode("Sessions", data, checkpointwire.ReadRootSessions, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Sessions) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Session) Encode() ([]byte, error) {
	return canonical.Encode("Session", checkpointwire.NewRootSession, v.ToWire)
}

// DecodeSession reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeSession(data []byte) (*Session, error) {
	v := new(Session)
	if err := canonical.Decode("Session", data, checkpointwire.ReadRootSession, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Session) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *PartitionOffset) Encode() ([]byte, error) {
	return canonical.Encode("PartitionOffset", checkpointwire.NewRootPartitionOffset, v.ToWire)
}

// DecodePartitionOffset reads canonical bytes and refuses any others with a *canonical.Error.
func DecodePartitionOffset(data []byte) (*PartitionOffset, error) {
	v := new(PartitionOffset)
	if err := canonical.Decode("PartitionOffset", data, checkpointwire.ReadRootPartitionOffset, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *PartitionOffset) Digest() ([32]byte, error) {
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
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Header) Encode() ([]byte, error) {
	return canonical.Encode("Header", canonical.Root[checkpointwire.Header](v.WireSize()), v.ToWire)
}

// DecodeHeader reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHeader(data []byte) (*Header, error) {
	v := new(Header)
	if err := canonical.Decode("Header", data, checkpointwire.ReadRootHeader, v.FromWire, v.Encode); err != nil {
		return nil, err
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
	return canonical.Encode("Section", canonical.Root[checkpointwire.Section](v.WireSize()), v.ToWire)
}

// DecodeSection reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeSection(data []byte) (*Section, error) {
	v := new(Section)
	if err := canonical.Decode("Section", data, checkpointwire.ReadRootSection, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Section) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Series) Encode() ([]byte, error) {
	return canonical.Encode("Series", checkpointwire.NewRootSeries, v.ToWire)
}

// DecodeSeries reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeSeries(data []byte) (*Series, error) {
	v := new(Series)
	if err := canonical.Decode("Series", data, checkpointwire.ReadRootSeries, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Series) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Flow) Encode() ([]byte, error) {
	return canonical.Encode("Flow", checkpointwire.NewRootFlow, v.ToWire)
}

// DecodeFlow reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeFlow(data []byte) (*Flow, error) {
	v := new(Flow)
	if err := canonical.Decode("Flow", data, checkpointwire.ReadRootFlow, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Flow) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Counter) Encode() ([]byte, error) {
	return canonical.Encode("Counter", checkpointwire.NewRootCounter, v.ToWire)
}

// DecodeCounter reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeCounter(data []byte) (*Counter, error) {
	v := new(Counter)
	if err := canonical.Decode("Counter", data, checkpointwire.ReadRootCounter, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Counter) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Distribution) Encode() ([]byte, error) {
	return canonical.Encode("Distribution", checkpointwire.NewRootDistribution, v.ToWire)
}

// DecodeDistribution reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeDistribution(data []byte) (*Distribution, error) {
	v := new(Distribution)
	if err := canonical.Decode("Distribution", data, checkpointwire.ReadRootDistribution, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Distribution) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Bucket) Encode() ([]byte, error) {
	return canonical.Encode("Bucket", checkpointwire.NewRootBucket, v.ToWire)
}

// DecodeBucket reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeBucket(data []byte) (*Bucket, error) {
	v := new(Bucket)
	if err := canonical.Decode("Bucket", data, checkpointwire.ReadRootBucket, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Bucket) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}
