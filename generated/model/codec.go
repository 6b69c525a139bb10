// Code generated from spec/ by go generate. DO NOT EDIT.

package model

import "nervix/generated/canonical"

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Schema) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Schema", canonical.SizeOf(0, 2))
	SchemaToWire(e, v)
	return e.Finish()
}

// DecodeSchema reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeSchema(data []byte) (*Schema, error) {
	d := canonical.NewDecoder("Schema", data)
	v := new(Schema)
	SchemaFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Schema) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *WireJSONField) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 2)
	if v.Path != nil {
		size = canonical.Reach(size, canonical.SizeOf(1, 3))
	}
	if v.Rest {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Codec) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 4)
	if len(v.Epochs) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	if len(v.Dates) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 6))
	}
	if len(v.Decimals) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 7))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Transformation) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 2)
	if v.MaxFuel != 0 {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Vhost) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Vhost", canonical.SizeOf(0, 3))
	VhostToWire(e, v)
	return e.Finish()
}

// DecodeVhost reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeVhost(data []byte) (*Vhost, error) {
	d := canonical.NewDecoder("Vhost", data)
	v := new(Vhost)
	VhostFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Vhost) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Endpoint) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 4)
	if v.Requires != 0 {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	if len(v.Users) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	if v.Signature != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 6))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Branch) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 3)
	if v.Partitions != nil {
		size = canonical.Reach(size, canonical.SizeOf(3, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Relay) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Relay", canonical.SizeOf(2, 3))
	RelayToWire(e, v)
	return e.Finish()
}

// DecodeRelay reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeRelay(data []byte) (*Relay, error) {
	d := canonical.NewDecoder("Relay", data)
	v := new(Relay)
	RelayFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Relay) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *UDF) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 4)
	if v.Language != 0 {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	if v.Body != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *UDF) Encode() ([]byte, error) {
	e := canonical.NewEncoder("UDF", v.WireSize())
	UDFToWire(e, v)
	return e.Finish()
}

// DecodeUDF reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeUDF(data []byte) (*UDF, error) {
	d := canonical.NewDecoder("UDF", data)
	v := new(UDF)
	UDFFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *UDF) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Key) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Key", canonical.SizeOf(1, 1))
	KeyToWire(e, v)
	return e.Finish()
}

// DecodeKey reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeKey(data []byte) (*Key, error) {
	d := canonical.NewDecoder("Key", data)
	v := new(Key)
	KeyFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Key) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Junction) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 7)
	if len(v.Unnest) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 8))
	}
	if len(v.Order) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 9))
	}
	if v.Limit != 0 {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *WindowAlignment) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 2)
	if v.LatenessAll {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *WindowRoute) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 4)
	if v.Ranking != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *WindowProcessor) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 9)
	if v.Alignment != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 10))
	}
	if len(v.Groups) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 11))
	}
	if v.All {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	if v.Session != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 12))
	}
	if v.Calendar != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 13))
	}
	if v.Emit != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 14))
	}
	if v.Latest != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 15))
	}
	if v.TimestampAtEnd {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Tensor) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 2)
	if v.Element != 0 {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *KafkaSink) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 3)
	if v.Positions != nil {
		size = canonical.Reach(size, canonical.SizeOf(1, 4))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Conflict) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 1)
	if v.Newer != nil {
		size = canonical.Reach(size, canonical.SizeOf(1, 2))
	}
	if v.Delete != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *ClientSink) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 2)
	if len(v.Users) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Emitter) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 10)
	if v.PerPartition {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Emitter) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Emitter", v.WireSize())
	EmitterToWire(e, v)
	return e.Finish()
}

// DecodeEmitter reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeEmitter(data []byte) (*Emitter, error) {
	d := canonical.NewDecoder("Emitter", data)
	v := new(Emitter)
	EmitterFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Emitter) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *EndpointSource) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 1)
	if v.Ack != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 2))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *KafkaSource) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 4)
	if v.Tombstones != 0 {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	if len(v.Others) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *HTTPSource) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 2)
	if v.Page != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	if v.Cursor != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *FileSource) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 5)
	if v.SkipsChanged {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *RabbitMQSource) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 3)
	if v.Parallel != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *SQSSource) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 3)
	if v.Parallel != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *ClientSource) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 2)
	if len(v.Users) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *TimestampAt) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 1)
	if v.Metadata {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Ingestor) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 7)
	if v.GeneralRoute != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 8))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Ingestor) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Ingestor", v.WireSize())
	IngestorToWire(e, v)
	return e.Finish()
}

// DecodeIngestor reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeIngestor(data []byte) (*Ingestor, error) {
	d := canonical.NewDecoder("Ingestor", data)
	v := new(Ingestor)
	IngestorFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Ingestor) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// EncodeExpression gives the canonical bytes; it fails for values that the spec does not admit.
func EncodeExpression(v Expression) ([]byte, error) {
	e := canonical.NewEncoder("Expression", canonical.UnionSize())
	ExpressionToWire(e, v)
	return e.Finish()
}

// DecodeExpression reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeExpression(data []byte) (Expression, error) {
	d := canonical.NewDecoder("Expression", data)
	v := ExpressionFromWire(d)
	if d.Err() != nil || !d.Canonical(EncodeExpression(v)) {
		return nil, d.Err()
	}
	return v, nil
}

// DigestExpression gives the BLAKE3 digest of the canonical bytes; it fails when EncodeExpression
// does.
func DigestExpression(v Expression) ([32]byte, error) {
	return canonical.Digest(EncodeExpression(v))
}

// EncodeModel gives the canonical bytes; it fails for values that the spec does not admit.
func EncodeModel(v Model) ([]byte, error) {
	e := canonical.NewEncoder("Model", canonical.UnionSize())
	ModelToWire(e, v)
	return e.Finish()
}

// DecodeModel reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeModel(data []byte) (Model, error) {
	d := canonical.NewDecoder("Model", data)
	v := ModelFromWire(d)
	if d.Err() != nil || !d.Canonical(EncodeModel(v)) {
		return nil, d.Err()
	}
	return v, nil
}

// DigestModel gives the BLAKE3 digest of the canonical bytes; it fails when EncodeModel does.
func DigestModel(v Model) ([32]byte, error) {
	return canonical.Digest(EncodeModel(v))
}
