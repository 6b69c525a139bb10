package onnx

import (
	"cmp"
	"encoding/binary"
	"slices"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/columnar"
	"nervix/runtime/program"
)

// RowType returns the type of one row of a tensor.
func RowType(declared *revision.Tensor) datatype.Type {
	row := datatype.Type{Kind: declared.Element}
	for _, length := range slices.Backward(declared.Lengths) {
		inner := row
		if row = (datatype.Type{Kind: datatype.KindArray, Element: &inner, Length: length}); length == 0 {
			row.Kind = datatype.KindVec
		}
	}
	return row
}

// Run computes the outputs of a bound model for columns of its inputs, which have no nulls. Each row is in one of the
// groups, and rows of different groups or shapes never share a run of the model.
//
// The columns of the result have all rows, with any value in those that have failed; they are nil if all have. Run fails
// with program.ErrSplit or failure.ExecutionStopped.
func (s *Session) Run(columns []arrow.Array, groups [][]int32) (program.Result, error) {
	defer s.end()
	c := &call{Session: s, places: make([]int32, columns[0].Len())}
	for i, column := range columns {
		c.sources = append(c.sources, newSource(&s.model.plan.Inputs[i], column))
	}
	for i := range s.model.plan.Outputs {
		declared := &s.model.plan.Outputs[i]
		c.sinks = append(c.sinks, sink{declared: declared, offsets: make([][]int32, len(declared.Lengths))})
	}
	for _, group := range groups {
		for _, rows := range c.byShape(group) {
			most := len(rows)
			if !s.model.Batched() {
				most = 1
			}
			for ; len(rows) > 0; rows = rows[most:] {
				if err := c.invoke(rows[:most]); err != nil {
					return program.Result{}, err
				}
			}
		}
	}
	return c.result(), nil
}

// call is one Run.
type call struct {
	*Session
	sources []source
	sinks   []sink
	// places has the position of each row in the sinks, which have so many rows and bytes.
	places          []int32
	made, resulting int
	failed          []program.RowError
}

func (c *call) fail(rows []int32, reason string) {
	why := &failure.InferenceFailed{File: c.model.name, Reason: reason}
	for _, row := range rows {
		c.failed = append(c.failed, program.RowError{Row: row, Index: -1, Operation: program.OperationInferencer, Failure: why})
	}
}

// byShape divides rows by the shapes of their inputs, and fails those that have none.
func (c *call) byShape(rows []int32) (lists [][]int32) {
	if !slices.ContainsFunc(c.sources, func(s source) bool { return s.dynamic }) {
		return [][]int32{rows}
	}
	var key []byte
	numbers := map[string]int{}
rows:
	for i, row := range rows {
		key = key[:0]
		for j := range c.sources {
			from := &c.sources[j]
			if _, even := from.locate(row); !even {
				c.fail(rows[i:i+1], "the lists of the input '"+from.declared.Name+"' differ in length")
				continue rows
			}
			for _, length := range from.shape {
				key = binary.AppendUvarint(key, uint64(length))
			}
		}
		number, known := numbers[string(key)]
		if !known {
			number, numbers[string(key)], lists = len(lists), len(lists), append(lists, nil)
		}
		lists[number] = append(lists[number], row)
	}
	return lists
}

// invoke runs the model once.
func (c *call) invoke(rows []int32) error {
	c.begin(len(rows))
	var outputs []*tensor
	found := attempt(func() {
		inputs := make([]*tensor, len(c.sources))
		for i, slot := range c.model.inputs {
			inputs[slot] = c.sources[i].tensor(c.Session, rows)
		}
		outputs = c.runBound(inputs, len(rows))
		bytes := 0
		for i, t := range outputs {
			if axis := c.sinks[i].declared.Batch; axis != nil {
				outputs[i] = c.moveAxis(t, int(*axis), 0)
			} else {
				outputs[i] = t.reshaped(slices.Concat([]int{1}, t.shape)...)
			}
			bytes += columnBytes(t)
		}
		c.hold(bytes)
		c.resulting += bytes
	})
	switch {
	case found != nil && found.cause == byStop:
		return &failure.ExecutionStopped{}
	case found != nil && found.cause == byLimit && len(rows) > 1, c.resulting > program.MaximumBatch && len(c.places) > 1:
		return program.ErrSplit
	case found != nil:
		c.fail(rows, found.reason)
		return nil
	}
	for i, t := range outputs {
		c.sinks[i].add(t)
	}
	for _, row := range rows {
		c.places[row] = int32(c.made)
		c.made++
	}
	return nil
}

// columnBytes bounds what a tensor takes in a column, with the offsets of its lists.
func columnBytes(t *tensor) int {
	bytes := 8 * extent(t.shape)
	if texts, is := t.storage.(values[string]); is {
		for _, text := range texts {
			bytes += len(text)
		}
	}
	return bytes
}

func (s *Session) moveAxis(t *tensor, from, to int) *tensor {
	if from == to {
		return t
	}
	var order []int
	for axis := range t.shape {
		if axis != from {
			order = append(order, axis)
		}
	}
	return s.transpose(t, slices.Insert(order, to, from)...)
}

func (c *call) result() (result program.Result) {
	if result.Errors = c.failed; len(c.failed) > 0 {
		slices.SortFunc(c.failed, func(a, b program.RowError) int { return cmp.Compare(a.Row, b.Row) })
		result.Selected = make([]int32, 0, c.made)
		for row, failed := int32(0), c.failed; int(row) < len(c.places); row++ {
			if len(failed) > 0 && failed[0].Row == row {
				failed = failed[1:]
			} else {
				result.Selected = append(result.Selected, row)
			}
		}
	}
	if len(c.failed) == 0 && slices.IsSorted(c.places) {
		c.places = nil
	}
	for i := 0; i < len(c.sinks) && c.made > 0; i++ {
		result.Columns = append(result.Columns, columnar.Take(c.sinks[i].column(c.made), c.places))
	}
	return result
}

// source is the column of an input.
type source struct {
	declared *revision.Tensor
	dynamic  bool
	// levels are the lists from the outside in, and leaves has their elements from the position first on.
	levels []array.ListLike
	leaves storage
	first  int
	// shape is that of the row which was located last.
	shape []int
}

func newSource(declared *revision.Tensor, column arrow.Array) source {
	s := source{declared: declared, dynamic: slices.Contains(declared.Lengths, 0), shape: make([]int, len(declared.Lengths))}
	end := column.Len()
	for range declared.Lengths {
		list := column.(array.ListLike)
		s.first, end = within(list, s.first, end)
		s.levels, column = append(s.levels, list), list.ListValues()
	}
	switch column := column.(type) {
	case *array.Float32:
		s.leaves = values[float32](column.Float32Values()[s.first:end])
	case *array.Float64:
		s.leaves = values[float64](column.Float64Values()[s.first:end])
	case *array.Boolean:
		truths := make(values[uint8], end-s.first)
		for i := range truths {
			if column.Value(s.first + i) {
				truths[i] = 1
			}
		}
		s.leaves = truths
	case *array.Int64:
		s.leaves = values[int64](column.Int64Values()[s.first:end])
	case *array.String:
		texts := make(values[string], end-s.first)
		for i := range texts {
			texts[i] = column.Value(s.first + i)
		}
		s.leaves = texts
	}
	return s
}

// within returns the elements of a range of lists.
func within(list array.ListLike, from, to int) (int, int) {
	if from == to {
		return 0, 0
	}
	first, _ := list.ValueOffsets(from)
	_, end := list.ValueOffsets(to - 1)
	return int(first), int(end)
}

// locate returns where the leaves of a row begin, and whether all its lists of one level have one length.
func (s *source) locate(row int32) (first int, even bool) {
	from, to := int(row), int(row)+1
	for level, list := range s.levels {
		s.shape[level] = int(s.declared.Lengths[level])
		for i := from; i < to && s.declared.Lengths[level] == 0; i++ {
			begin, end := list.ValueOffsets(i)
			if i > from && int(end-begin) != s.shape[level] {
				return 0, false
			}
			s.shape[level] = int(end - begin)
		}
		from, to = within(list, from, to)
	}
	return max(from-s.first, 0), true
}

// tensor returns rows of one shape. Neighbours are not copied.
func (s *source) tensor(session *Session, rows []int32) *tensor {
	first, _ := s.locate(rows[0])
	size, shape := sizeOf(s.shape), slices.Concat([]int{len(rows)}, s.shape)
	var t *tensor
	switch {
	case int(rows[len(rows)-1]-rows[0]) == len(rows)-1:
		t = &tensor{shape, s.leaves.part(first, first+sizeOf(shape))}
	case !s.dynamic:
		indexes := scratch[int64](session, len(rows))
		for i, row := range rows {
			indexes[i] = int64(row)
		}
		t = session.tensor(s.leaves.element(), shape)
		t.copyIndexed(s.leaves, indexes, s.leaves.size()/size, size)
	default:
		t = session.tensor(s.leaves.element(), shape)
		for i, row := range rows {
			first, _ = s.locate(row)
			t.copyBlocks(i*size, 0, s.leaves, first, 0, 1, size)
		}
	}
	if s.declared.Batch == nil {
		return &tensor{shape[1:], t.storage}
	}
	return session.moveAxis(t, 0, int(*s.declared.Batch))
}

// sink makes the column of an output.
type sink struct {
	declared *revision.Tensor
	// offsets has those of each VEC, and ends those of the texts in leaves.
	offsets [][]int32
	ends    []int32
	leaves  []byte
}

// add appends a tensor whose first axis runs over rows.
func (s *sink) add(t *tensor) {
	for level, length := range s.declared.Lengths {
		for i := sizeOf(t.shape[:level+1]); i > 0 && length == 0; i-- {
			s.offsets[level] = appendEnd(s.offsets[level], t.shape[level+1])
		}
	}
	switch list := t.storage.(type) {
	case values[float32]:
		s.leaves = append(s.leaves, arrow.GetBytes(list)...)
	case values[float64]:
		s.leaves = append(s.leaves, arrow.GetBytes(list)...)
	case values[uint8]:
		s.leaves = append(s.leaves, list...)
	case values[int64]:
		s.leaves = append(s.leaves, arrow.GetBytes(list)...)
	case values[string]:
		for _, text := range list {
			// A model may hold any bytes, and a STRING is UTF-8.
			text = strings.ToValidUTF8(text, "\uFFFD")
			s.leaves, s.ends = append(s.leaves, text...), appendEnd(s.ends, len(text))
		}
	}
}

func appendEnd(offsets []int32, length int) []int32 {
	if offsets == nil {
		offsets = []int32{0}
	}
	return append(offsets, offsets[len(offsets)-1]+int32(length))
}

func (s *sink) column(rows int) arrow.Array {
	data := s.data(columnar.ArrowType(RowType(s.declared)), 0, rows)
	return array.MakeFromData(data)
}

// data assembles a level of so many lists or leaves.
func (s *sink) data(kind arrow.DataType, level, count int) arrow.ArrayData {
	bytes := func(offsets []int32) *memory.Buffer {
		if offsets == nil {
			offsets = []int32{0}
		}
		return memory.NewBufferBytes(arrow.GetBytes(offsets))
	}
	buffers, children := []*memory.Buffer{nil}, []arrow.ArrayData(nil)
	switch kind := kind.(type) {
	case *arrow.FixedSizeListType:
		children = append(children, s.data(kind.Elem(), level+1, count*int(kind.Len())))
	case *arrow.ListType:
		buffers = append(buffers, bytes(s.offsets[level]))
		children = append(children, s.data(kind.Elem(), level+1, int(arrow.GetData[int32](buffers[1].Bytes())[count])))
	case *arrow.StringType:
		buffers = append(buffers, bytes(s.ends), memory.NewBufferBytes(s.leaves))
	case *arrow.BooleanType:
		bits := make([]byte, (len(s.leaves)+7)/8)
		for i, truth := range s.leaves {
			bits[i/8] |= min(truth, 1) << (i % 8)
		}
		buffers = append(buffers, memory.NewBufferBytes(bits))
	default:
		buffers = append(buffers, memory.NewBufferBytes(s.leaves))
	}
	return array.NewData(kind, count, buffers, children, 0, 0)
}
