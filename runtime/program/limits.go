package program

import (
	"errors"
	"slices"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/columnar"
)

// Bounds of one execution. Text and collections count twice, each time against the whole bound: when an instruction
// computes them, and when they become a column of the result.
const (
	// MaximumBatch bounds those bytes for several rows, which are split beyond it.
	MaximumBatch = 64 << 20
	// maximumRow bounds them for a single row, which fails beyond it.
	maximumRow = 256 << 20
	// maximumCells bounds registers times rows, and with them the values of fixed width.
	maximumCells = 1 << 24
	// maximumRead bounds the bytes that one instruction reads of a constant, for all rows together.
	maximumRead = 1 << 30
	// bytesPerStep is the text that an instruction handles in a step of budget.Work.
	bytesPerStep = 8
)

// ErrSplit tells that the rows of a frame need too much memory together. The caller runs the program over each of
// Frame.Halves instead. A frame of one row never gives it.
var ErrSplit = errors.New("the rows must be split")

var rowTooLarge = &failure.InvalidArgument{Operation: "row", Reason: "its values are larger than 256 MiB together"}

// abandon leaves the execution from any depth; end gives its caller the reason. Kernels therefore need no way out
// of their own, and never meet an operand that is half computed.
func (m *Machine) abandon(reason error) {
	m.abandoned = reason
	panic(reason)
}

// step counts work, and abandons the execution if its owner has ended.
func (m *Machine) step(steps int) {
	if m.worked += steps; !m.Work.Step(steps) {
		m.abandon(&failure.ExecutionStopped{})
	}
}

// read counts the work of an instruction on an operand with text or elements.
func (m *Machine) read(operand *vector, rows int) {
	bytes := operand.size(rows)
	if operand.constant && rows > 1 && bytes > maximumRead {
		m.abandon(ErrSplit)
	}
	m.step(bytes / bytesPerStep)
}

// room returns the bound of computed bytes, and of those of the result.
func (m *Machine) room() int {
	if m.rows > 1 {
		return MaximumBatch
	}
	return maximumRow
}

// overflow returns the failure of a single row that has no room. Several rows are split.
func (m *Machine) overflow() failure.Failure {
	if m.rows > 1 {
		m.abandon(ErrSplit)
	}
	return rowTooLarge
}

// spend adds bytes to computed or resulting and reports whether they fit. If not, the only row has failed.
func (m *Machine) spend(sum *int, bytes int) bool {
	if *sum+bytes > m.room() {
		if why := m.overflow(); m.rows == 1 {
			m.faults = append(m.faults, fault{failure: why})
		}
		return false
	}
	*sum += bytes
	m.Work.Hold(max(m.computed, m.resulting))
	m.step(bytes / bytesPerStep)
	return true
}

// runColumn computes a block whose value becomes a column of the result.
func (m *Machine) runColumn(b *block) *vector {
	m.earlier = len(m.faults)
	value := m.run(b)
	if value.unbounded() {
		m.spend(&m.resulting, value.size(m.rows))
	}
	return value
}

// unbounded reports whether the values have no fixed width.
func (v *vector) unbounded() bool { return v.kind == datatype.KindString || !columnar.IsScalar(v.kind) }

// size returns the bytes of the vector as a column of so many rows.
func (v *vector) size(rows int) int {
	bytes := len(v.values)
	switch {
	case len(v.offsets) > 0:
		bytes = int(v.offsets[len(v.offsets)-1] - v.offsets[0])
	case v.column != nil:
		bytes = columnar.RangeBytes(v.column, 0, v.rows)
	}
	if v.constant {
		return bytes * rows
	}
	return bytes
}

// Halves returns the selected rows in at most two lists, none of them empty.
func (f *Frame) Halves() [][]int32 {
	rows := f.Selection
	if rows == nil {
		rows = make([]int32, f.Rows)
		for i := range rows {
			rows[i] = int32(i)
		}
	}
	switch len(rows) {
	case 0:
		return nil
	case 1:
		return [][]int32{rows}
	}
	return [][]int32{rows[:len(rows)/2], rows[len(rows)/2:]}
}

// Take returns a frame of some rows, all of which are selected.
func (f *Frame) Take(rows []int32) Frame {
	taken := Frame{Rows: len(rows), Now: f.Now, Headers: f.Headers.Take(rows)}
	if f.IDs != nil {
		taken.IDs = columnar.Take(f.IDs, rows)
	}
	for source := revision.ColumnSource(0); source.Valid(); source++ {
		columns := slices.Clone(*f.Of(source))
		for i, column := range columns {
			if column != nil && column.Len() == f.Rows {
				columns[i] = columnar.Take(column, rows)
			}
		}
		*taken.Of(source) = columns
	}
	return taken
}
