package confluent

import (
	"cmp"

	"nervix/generated/failure"
	"nervix/runtime/codec"
)

// decoder takes records with and without a header. Lines have none.
type decoder struct {
	codec.Decoder
	schemas *Schemas
	id      uint32
	bound   *binding // of id
	datum   []byte
}

// Decoder returns a decoder of the codec that also reads headers.
func (s *Schemas) Decoder(plain codec.Decoder) codec.Decoder {
	if s.format == "" {
		return plain
	}
	return &decoder{Decoder: plain, schemas: s}
}

// Another implements codec.Decoder.
func (d *decoder) Another() codec.Decoder { return d.schemas.Decoder(d.Decoder.Another()) }

// TakeLong implements codec.FloatReader. Another decoder vouches for nothing.
func (d *decoder) TakeLong() bool {
	floats, is := d.Decoder.(codec.FloatReader)
	return !is || floats.TakeLong()
}

// LeaveOut implements codec.Sparing.
func (d *decoder) LeaveOut(unread []bool) {
	if plain, is := d.Decoder.(codec.Sparing); is {
		plain.LeaveOut(unread)
	}
}

// likelyIDs bounds the ids that are believed without a schema. It keeps UTF-16 text from passing for a header.
const likelyIDs = 1 << 24

// Append implements codec.Decoder. JSON and Protobuf never begin with a zero byte, but a bare AVRO datum may. It wins
// over the reading as a header, unless the client has a schema of that id by which the rest decodes.
func (d *decoder) Append(payload []byte) error {
	id, rest, framed := split(payload)
	switch {
	case !framed || !d.schemas.named && (id == 0 || id >= likelyIDs):
		return d.Decoder.Append(payload)
	case d.schemas.format == formatJSON && len(rest) > 0 && rest[0] == 0: // UTF-32, which the codec names
		return d.Decoder.Append(payload)
	case d.schemas.format != formatAvro:
		return d.appendFramed(id, rest)
	case d.schemas.named:
		if err := d.appendFramed(id, rest); err != nil && d.Decoder.Append(payload) != nil {
			return err
		}
	default:
		if err := d.Decoder.Append(payload); err != nil && d.appendFramed(id, rest) != nil {
			return err
		}
	}
	return nil
}

func (d *decoder) appendFramed(id uint32, rest []byte) (err error) {
	if d.bound == nil || d.id != id {
		d.id, d.bound = id, d.schemas.binding(id)
	}
	switch {
	case d.bound == nil:
		return &failure.UnknownSchemaID{ID: int64(id)}
	case d.bound.err != nil:
		return d.bound.err
	case d.bound.resolution != nil:
		if d.datum, err = d.bound.resolution.Append(d.datum[:0], rest); err != nil {
			return err
		}
		rest = d.datum
	case d.schemas.format == formatProtobuf:
		return d.appendMessage(id, rest)
	}
	return d.Decoder.Append(rest)
}

// appendMessage refuses other messages, whose bytes would often decode as wrong values. The codec's own file may be
// a part of the writer's, so indexes that it lacks prove nothing.
func (d *decoder) appendMessage(id uint32, data []byte) error {
	name, rest, ok := d.bound.messages.read(data)
	switch {
	case !ok:
		return &failure.MalformedPayload{Format: formatProtobuf, Offset: headerBytes, Reason: "no message indexes follow the schema id"}
	case name != d.schemas.message && (name != "" || d.schemas.named):
		return unfit(id, "the record is "+cmp.Or(name, "an undeclared message")+", not "+d.schemas.message)
	}
	return d.Decoder.Append(rest)
}
