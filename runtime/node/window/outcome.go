package window

import (
	"bytes"
	"math"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/bitutil"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/columnar"
)

// outcome collects the values of one accumulator over finished windows.
type outcome struct {
	plan *revision.Accumulator
	form form
	rows int
	// nulls are the rows without a value.
	nulls []int
	// A row has an entry in one of these, in the form of a series. Those of COLLECT have their elements there, and ends
	// tells where each row stops.
	bits  []uint64
	texts []string
	lists []arrow.Array
	ends  []int32
	// bytes is the size of the texts and collections.
	bytes int64
}

func (o *outcome) fixed(value uint64) { o.bits, o.rows = append(o.bits, value), o.rows+1 }

// real appends a result that may not exist, and fails unless it is finite.
func (o *outcome) real(value float64, exists bool) failure.Failure {
	if !exists {
		o.none()
		return nil
	}
	bits, cause := finiteResult(o.plan.Aggregate.String(), value)
	o.fixed(bits)
	return cause
}

func (o *outcome) text(value string) {
	o.texts, o.rows, o.bytes = append(o.texts, value), o.rows+1, o.bytes+int64(len(value))
}

func (o *outcome) list(value arrow.Array) {
	o.lists, o.rows, o.bytes = append(o.lists, value), o.rows+1, o.bytes+columnar.Bytes([]arrow.Array{value})
}

func (o *outcome) collect(values *series, rows []int32) {
	for _, row := range rows {
		if values.texts != nil {
			o.texts, o.bytes = append(o.texts, values.texts[row]), o.bytes+int64(len(values.texts[row]))
		} else {
			o.bits = append(o.bits, values.bits(int(row)))
		}
	}
	o.ends, o.rows, o.bytes = append(o.ends, int32(len(o.bits)+len(o.texts))), o.rows+1, o.bytes+8*int64(len(rows))
}

// none appends the result over no value.
func (o *outcome) none() {
	switch o.nulls = append(o.nulls, o.rows); {
	case o.plan.Aggregate == revision.AggregateCollect:
		o.collect(nil, nil)
	case o.form == listForm:
		o.list(columnar.Nulls(columnar.ArrowType(o.plan.Type), 1))
	case o.form == textForm:
		o.text("")
	default:
		o.fixed(0)
	}
}

// column returns the collected values.
func (o *outcome) column() (arrow.Array, error) {
	if o.lists != nil {
		return columnar.Concat(o.lists)
	}
	var validity []byte
	if len(o.nulls) > 0 {
		validity = bytes.Repeat([]byte{0xff}, int(bitutil.BytesForBits(int64(o.rows))))
		for _, row := range o.nulls {
			bitutil.ClearBit(validity, row)
		}
	}
	if o.plan.Aggregate != revision.AggregateCollect {
		return o.scalars(o.plan.Type, validity)
	}
	elements, err := o.scalars(*o.plan.Type.Element, nil)
	if err != nil {
		return nil, err
	}
	buffers := []*memory.Buffer{nil, memory.NewBufferBytes(arrow.GetBytes(append([]int32{0}, o.ends...)))}
	if validity != nil {
		buffers[0] = memory.NewBufferBytes(validity)
	}
	return array.MakeFromData(array.NewData(columnar.ArrowType(o.plan.Type), o.rows, buffers, []arrow.ArrayData{elements.Data()}, len(o.nulls), 0)), nil
}

func (o *outcome) scalars(t datatype.Type, validity []byte) (arrow.Array, error) {
	if formOf(t) == textForm {
		return textColumn(o.texts, validity)
	}
	values := arrow.GetBytes(o.bits)
	switch width := columnar.Width(t.Kind); {
	case t.Kind == datatype.KindBool:
		values = make([]byte, bitutil.BytesForBits(int64(len(o.bits))))
		for row, value := range o.bits {
			bitutil.SetBitTo(values, row, value != 0)
		}
	case t.Kind == datatype.KindF32:
		values = narrowed[float32](arrow.GetData[float64](values))
	case width == 4:
		values = narrowed[uint32](o.bits)
	case width == 2:
		values = narrowed[uint16](o.bits)
	case width == 1:
		values = narrowed[uint8](o.bits)
	}
	return columnar.Fixed(columnar.ArrowType(t), len(o.bits), validity, values), nil
}

func narrowed[To uint8 | uint16 | uint32 | float32, From uint64 | float64](values []From) []byte {
	narrow := make([]To, len(values))
	for row, value := range values {
		narrow[row] = To(value)
	}
	return arrow.GetBytes(narrow)
}

func textColumn(texts []string, validity []byte) (arrow.Array, error) {
	offsets, size := make([]int32, len(texts)+1), 0
	for row, text := range texts {
		size += len(text)
		offsets[row+1] = int32(size)
	}
	if size > math.MaxInt32 {
		return nil, &failure.InvalidArgument{Operation: "window", Reason: "the texts of one of its results are larger than 2 GiB"}
	}
	all := make([]byte, 0, size)
	for _, text := range texts {
		all = append(all, text...)
	}
	return columnar.Strings(len(texts), validity, offsets, all), nil
}
