package ingest

import (
	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/columnar"
)

// tombstones is a decoder that also takes records without a value, which have a nil payload.
type tombstones struct {
	codec.Decoder
	keep bool
	kept []int // the rows that are tombstones
}

// withTombstones applies the rule of a source that passes tombstones on.
func withTombstones(decoder codec.Decoder, source revision.Source) codec.Decoder {
	if kafka, is := source.(*revision.KafkaSource); is && kafka.Tombstones != revision.TombstonesSkip {
		return &tombstones{Decoder: decoder, keep: kafka.Tombstones == revision.TombstonesKeep}
	}
	return decoder
}

func (t *tombstones) Append(payload []byte) error {
	switch {
	case payload != nil:
		return t.Decoder.Append(payload)
	case !t.keep:
		return &failure.Tombstone{}
	}
	t.kept = append(t.kept, t.Rows())
	t.Swelling().Bytes += t.Swelling().NullRow
	return nil
}

func (t *tombstones) Another() codec.Decoder {
	return &tombstones{Decoder: t.Decoder.Another(), keep: t.keep}
}

func (t *tombstones) Rows() int { return t.Decoder.Rows() + len(t.kept) }

// Finish puts a row of nulls in the place of each tombstone.
func (t *tombstones) Finish() ([]arrow.Array, int) {
	columns, decoded := t.Decoder.Finish()
	if len(t.kept) == 0 {
		return columns, decoded
	}
	order, next := make([]int32, decoded+len(t.kept)), int32(0)
	for row := range order {
		if len(t.kept) > 0 && t.kept[0] == row {
			order[row], t.kept = int32(decoded), t.kept[1:]
		} else {
			order[row], next = next, next+1
		}
	}
	for i, column := range columns {
		padded, _ := columnar.Concat([]arrow.Array{column, columnar.Nulls(column.DataType(), 1)}) // a null adds no text
		columns[i] = columnar.Take(padded, order)
	}
	return columns, len(order)
}
