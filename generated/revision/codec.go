// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

import (
	"math"
	"nervix/generated/canonical"
)

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *ExecutionDelta) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 4)
	if len(v.HandedOver) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *CastStep) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 0)
	if v.Try {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Instruction) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 2)
	if v.Function != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Predicate) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 2)
	if v.Text != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *AssignColumn) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 2)
	if v.Text != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Construction) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 3)
	if len(v.Attributes) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *AttributeWrite) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 2)
	if v.Text != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *HeaderWrite) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 3)
	if v.Text != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Values) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 2)
	if len(v.Texts) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Values) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Values", v.WireSize())
	ValuesToWire(e, v)
	return e.Finish()
}

// DecodeValues reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeValues(data []byte) (*Values, error) {
	d := canonical.NewDecoder("Values", data)
	v := new(Values)
	ValuesFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Values) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Field) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 2)
	if v.Document {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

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
func (v *StateMeaning) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 2)
	if len(v.Optional) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Branch) WireSize() canonical.Size {
	size := canonical.SizeOf(3, 1)
	if v.State != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 2))
	}
	if v.Partitions != 0 {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *WireField) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 1)
	if v.Nested {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	if v.Rest {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *DocumentWire) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 2)
	if v.MaxFuel != 0 {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *ProtobufWire) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 6)
	if v.MaxFuel != 0 {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Codec) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 2)
	if len(v.Epochs) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	if len(v.Dates) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	if len(v.Decimals) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Client) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 4)
	if v.Signaling != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Endpoint) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 4)
	if v.Senders != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	if v.Sockets {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	if v.Signaling != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 6))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Senders) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 1)
	if v.Signature != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 2))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Placement) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 2)
	if len(v.Listeners) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	if len(v.Former) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	if v.Failovers != 0 {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	if v.Recoveries != 0 {
		size = canonical.Reach(size, canonical.SizeOf(3, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Relay) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 2)
	if v.State != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	if len(v.Partitions) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Route) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 4)
	if v.Ranking != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *HTTPSource) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 0)
	if v.Page != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 1))
	}
	if v.Cursor != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 2))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *HTTPSink) WireSize() canonical.Size {
	size := canonical.SizeOf(3, 1)
	if v.Fixed {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *KafkaSource) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 2)
	if v.Tombstones != 0 {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	if len(v.Others) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *FileSource) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 2)
	if v.SkipsChanged {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Ingestor) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 6)
	if v.GeneralRoute != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 7))
	}
	if v.TimestampMetadata {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	if v.Rewind != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 8))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Junction) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 0)
	if len(v.Unnest) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 1))
	}
	if v.Selection != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 2))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Accumulator) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 2)
	if v.By != 0 {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	if math.Float64bits(v.Percent) != 0 {
		size = canonical.Reach(size, canonical.SizeOf(3, 0))
	}
	if v.Text != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *WindowProcessor) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 6)
	if v.Alignment != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 7))
	}
	if len(v.Groups) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 8))
	}
	if v.Gap != 0 {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	if v.UntilEnd {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	if v.Emit != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 9))
	}
	if v.Calendar != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 10))
	}
	if v.Latest != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 11))
	}
	if v.TimestampAtEnd {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *WindowProcessor) Encode() ([]byte, error) {
	e := canonical.NewEncoder("WindowProcessor", v.WireSize())
	WindowProcessorToWire(e, v)
	return e.Finish()
}

// DecodeWindowProcessor reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeWindowProcessor(data []byte) (*WindowProcessor, error) {
	d := canonical.NewDecoder("WindowProcessor", data)
	v := new(WindowProcessor)
	WindowProcessorFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *WindowProcessor) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Conflict) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 1)
	if v.Newer != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 2))
	}
	if v.Deletes {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *KafkaSink) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 1)
	if v.Positions != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 2))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *RabbitMQSink) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 1)
	if v.Exchange != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 2))
	}
	if v.Computed {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Emitter) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 7)
	if v.Identifies {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Node) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 7)
	if v.State != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 8))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *ExecutionRevision) WireSize() canonical.Size {
	size := canonical.SizeOf(3, 15)
	if v.Resumes != 0 {
		size = canonical.Reach(size, canonical.SizeOf(4, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ExecutionRevision) Encode() ([]byte, error) {
	e := canonical.NewEncoder("ExecutionRevision", v.WireSize())
	ExecutionRevisionToWire(e, v)
	return e.Finish()
}

// DecodeExecutionRevision reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeExecutionRevision(data []byte) (*ExecutionRevision, error) {
	d := canonical.NewDecoder("ExecutionRevision", data)
	v := new(ExecutionRevision)
	ExecutionRevisionFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ExecutionRevision) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}
