package window

import (
	"cmp"
	"math"
	"math/bits"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/bitutil"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/timers"
)

// window is the state of one concrete branch.
type window struct {
	// Timer is the end of the earliest ALIGNED window, and otherwise the running time at which silence closes the window.
	timers.Timer
	key   *branch.Key
	start int64 // of the earliest open window; only late rows are older
	// pane holds the rows of a window that starts at its first row. ALIGNED windows use panes, by last and first.
	pane
	panes []*pane
	// latest is the latest time of a row, which came at the running time arrived.
	latest, arrived int64
	// departed are the values that left and still count, by accumulator; nil without any.
	departed []departures

	// pinned tells that some row was taken over from its source.
	pinned bool
	// unsaved tells that the branch has changed, and rewritten that its saved rows no longer count.
	unsaved, rewritten bool
	grown              []*pane // those of panes that have rows to be saved
}

// pane is retained rows in arrival order.
type pane struct {
	times  []int64
	values []series
	bytes  int64
	// first and last are the starts of the ALIGNED windows that count the rows.
	first, last int64
	saved       int // the leading rows that were captured
}

// series holds one argument's values of the retained rows, in the slice that fits its type.
type series struct {
	// nulls marks the rows whose values mean nothing. It ends with the last of them, so it is empty without any.
	nulls    []bool
	integers []int64
	naturals []uint64
	reals    []float64
	texts    []string
	// lists are collections, each a column of one row.
	lists []arrow.Array
}

func newWindow(key *branch.Key, arguments int) *window {
	return &window{key: key, pane: pane{values: make([]series, arguments)}}
}

// size returns what the branch retains.
func (w *window) size() (open, rows int, bytes int64) {
	rows, bytes = w.rows(), w.bytes
	for _, p := range w.panes {
		rows, bytes = rows+p.rows(), bytes+p.bytes
	}
	return min(w.rows(), 1) + len(w.panes), rows, bytes
}

func (p *pane) rows() int { return len(p.times) }

func (p *pane) lowest() int64 {
	low := int64(math.MaxInt64)
	for _, time := range p.times {
		low = min(low, time)
	}
	return low
}

func (p *pane) append(time int64, values arguments, row int) {
	for i := range p.values {
		p.bytes += values[i].appendTo(&p.values[i], len(p.times), row)
	}
	p.times = append(p.times, time)
	p.bytes += 8
}

// leave removes the first rows.
func (p *pane) leave(leaving int) {
	p.times = shift(p.times, leaving)
	p.bytes -= 8 * int64(leaving)
	for i := range p.values {
		p.bytes -= p.values[i].shift(leaving)
	}
}

// keep forgets all but the given rows, and puts them in that order.
func (p *pane) keep(rows []int32) {
	p.times, p.bytes = batch.Pick(p.times, rows), 8*int64(len(rows))
	for i := range p.values {
		p.values[i].keep(rows)
		p.bytes += p.values[i].size()
	}
}

// extend appends copies of the rows of another pane, from one row on.
func (p *pane) extend(other *pane, from int) {
	before := p.rows()
	p.times = append(p.times, other.times[from:]...)
	for i := range p.values {
		s, more := &p.values[i], &other.values[i]
		if from < len(more.nulls) {
			s.nulls = append(padded(s.nulls, before), more.nulls[from:]...)
		}
		s.integers, s.naturals = appendFrom(s.integers, more.integers, from), appendFrom(s.naturals, more.naturals, from)
		s.reals, s.texts, s.lists = appendFrom(s.reals, more.reals, from), appendFrom(s.texts, more.texts, from), appendFrom(s.lists, more.lists, from)
	}
}

func appendFrom[T any](list, more []T, from int) []T {
	return append(list, more[min(from, len(more)):]...)
}

// padded returns the marks of some rows.
func padded(nulls []bool, rows int) []bool { return append(nulls, make([]bool, rows-len(nulls))...) }

func (s *series) isNull(row int) bool { return row < len(s.nulls) && s.nulls[row] }

// present returns the rows in which an argument is not null, with that argument alone.
func (p *pane) present(argument uint32) (times []int64, values *series) {
	s := &p.values[argument]
	if len(s.nulls) == 0 {
		return p.times, s
	}
	rows, kept := make([]int32, 0, p.rows()), *s
	for row := range p.times {
		if !s.isNull(row) {
			rows = append(rows, int32(row))
		}
	}
	kept.keep(rows)
	return batch.Pick(p.times, rows), &kept
}

// shift drops the first n elements and reuses the storage.
func shift[T any](list []T, n int) []T {
	rest := copy(list, list[n:])
	clear(list[rest:])
	return list[:rest]
}

// shift drops the first n values and gives their bytes.
func (s *series) shift(n int) int64 {
	bytes := 8 * int64(n)
	s.nulls = shift(s.nulls, min(n, len(s.nulls)))
	switch {
	case s.integers != nil:
		s.integers = shift(s.integers, n)
	case s.naturals != nil:
		s.naturals = shift(s.naturals, n)
	case s.reals != nil:
		s.reals = shift(s.reals, n)
	case s.texts != nil:
		for _, text := range s.texts[:n] {
			bytes += int64(len(text))
		}
		s.texts = shift(s.texts, n)
	case s.lists != nil:
		bytes = columnar.Bytes(s.lists[:n])
		s.lists = shift(s.lists, n)
	}
	return bytes
}

// arguments are the evaluated aggregate arguments of a batch.
type arguments []argument

// argument is one column in the form of its series, read in one loop of its own type.
type argument struct {
	integers []int64
	naturals []uint64
	reals    []float64
	texts    *array.String
	lists    arrow.Array
	nulls    []bool // nil without any
}

func newArguments(columns []arrow.Array) arguments {
	list := make(arguments, len(columns))
	for i, column := range columns {
		list[i] = newArgument(column)
	}
	return list
}

func newArgument(column arrow.Array) argument {
	var a argument
	if columnar.HasNulls(column) {
		a.nulls = make([]bool, column.Len())
		for row, valid := 0, column.NullBitmapBytes(); row < len(a.nulls); row++ {
			a.nulls[row] = bitutil.BitIsNotSet(valid, column.Data().Offset()+row)
		}
	}
	switch c := column.(type) {
	case *array.Int8:
		a.integers = convert[int64](c.Int8Values())
	case *array.Int16:
		a.integers = convert[int64](c.Int16Values())
	case *array.Int32:
		a.integers = convert[int64](c.Int32Values())
	case *array.Int64:
		a.integers = c.Int64Values()
	case *array.Timestamp:
		a.integers = convert[int64](c.TimestampValues())
	case *array.Uint8:
		a.naturals = convert[uint64](c.Uint8Values())
	case *array.Uint16:
		a.naturals = convert[uint64](c.Uint16Values())
	case *array.Uint32:
		a.naturals = convert[uint64](c.Uint32Values())
	case *array.Uint64:
		a.naturals = c.Uint64Values()
	case *array.Float32:
		a.reals = convert[float64](c.Float32Values())
	case *array.Float64:
		a.reals = c.Float64Values()
	case *array.Boolean:
		a.naturals = make([]uint64, c.Len())
		for row := range a.naturals {
			if c.Value(row) {
				a.naturals[row] = 1
			}
		}
	case *array.String:
		a.texts = c
	case array.ListLike:
		a.lists = c
	}
	return a
}

func convert[To int64 | uint64 | float64, From int8 | int16 | int32 | arrow.Timestamp | uint8 | uint16 | uint32 | float32](values []From) []To {
	wide := make([]To, len(values))
	for row, v := range values {
		wide[row] = To(v)
	}
	return wide
}

func (a *argument) isNull(row int) bool { return a.nulls != nil && a.nulls[row] }

// appendTo retains the value of a row behind some others, and returns its bytes.
func (a *argument) appendTo(to *series, others, row int) int64 {
	if a.isNull(row) {
		to.nulls = append(padded(to.nulls, others), true)
	}
	switch {
	case a.integers != nil:
		to.integers = append(to.integers, a.integers[row])
	case a.naturals != nil:
		to.naturals = append(to.naturals, a.naturals[row])
	case a.reals != nil:
		to.reals = append(to.reals, a.reals[row])
	case a.texts != nil:
		// Texts are cloned so that a window does not keep whole batches alive.
		text := strings.Clone(a.texts.Value(row))
		to.texts = append(to.texts, text)
		return 8 + int64(len(text))
	case a.lists != nil:
		list := columnar.Take(a.lists, []int32{int32(row)})
		to.lists = append(to.lists, list)
		return columnar.Bytes([]arrow.Array{list})
	}
	return 8
}

// outcome collects the values of one accumulator over finished windows, collections as columns of
// one row.
type outcome struct {
	builder array.Builder
	lists   []arrow.Array
}

// column returns the collected values.
func (o *outcome) column() (arrow.Array, error) {
	if o.lists != nil {
		return columnar.Concat(o.lists)
	}
	return o.builder.NewArray(), nil
}

// none appends the result over no value.
func (o *outcome) none() {
	if kind := o.builder.Type(); arrow.IsListLike(kind.ID()) {
		o.lists = append(o.lists, columnar.Nulls(kind, 1))
	} else {
		o.builder.AppendNull()
	}
}

// aggregate appends the accumulator's value over the retained rows in which its argument is not null.
func (p *pane) aggregate(plan *revision.Accumulator, out *outcome) failure.Failure {
	to := out.builder
	times, s := p.present(plan.Argument)
	switch {
	case plan.Aggregate == revision.AggregateCount:
		branch.AppendValue(to, plan.Type.Kind, int64(len(times)))
		return nil
	case plan.Aggregate == revision.AggregateCountDistinct:
		branch.AppendValue(to, plan.Type.Kind, int64(s.distinct()))
		return nil
	case len(times) == 0:
		out.none()
		return nil
	}
	var at int
	switch plan.Aggregate {
	case revision.AggregateSum:
		return s.sum(plan.Type.Kind, to)
	case revision.AggregateAvg:
		return appendFinite(to, "AVG", s.mean(len(times)))
	case revision.AggregateStddev:
		return appendFinite(to, "STDDEV", s.deviation(len(times)))
	case revision.AggregateFirst:
		at = extreme(len(times), func(a, b int) bool { return times[a] < times[b] })
	case revision.AggregateLast:
		at = extreme(len(times), func(a, b int) bool { return times[a] >= times[b] })
	case revision.AggregateMin:
		at = extreme(len(times), func(a, b int) bool { return s.compare(a, b) < 0 })
	case revision.AggregateMax:
		at = extreme(len(times), func(a, b int) bool { return s.compare(a, b) > 0 })
	}
	if s.lists != nil {
		out.lists = append(out.lists, s.lists[at])
	} else {
		branch.AppendValue(to, plan.Type.Kind, s.at(at, plan.Type.Kind))
	}
	return nil
}

// extreme finds the row that beats all others; ties keep the earlier arrival unless beats says so.
func extreme(rows int, beats func(a, b int) bool) int {
	best := 0
	for row := 1; row < rows; row++ {
		if beats(row, best) {
			best = row
		}
	}
	return best
}

func (s *series) compare(a, b int) int {
	switch {
	case s.integers != nil:
		return cmp.Compare(s.integers[a], s.integers[b])
	case s.naturals != nil:
		return cmp.Compare(s.naturals[a], s.naturals[b])
	case s.reals != nil:
		return totalOrder(s.reals[a], s.reals[b])
	}
	return cmp.Compare(s.texts[a], s.texts[b])
}

// totalOrder is the IEEE 754 total order: -NaN < -inf … -0 < +0 … +inf < NaN.
func totalOrder(a, b float64) int {
	key := func(v float64) int64 {
		raw := int64(math.Float64bits(v))
		return raw ^ int64(uint64(raw>>63)>>1)
	}
	return cmp.Compare(key(a), key(b))
}

func (s *series) at(row int, kind datatype.Kind) any {
	switch {
	case s.integers != nil:
		return s.integers[row]
	case s.naturals != nil && kind == datatype.KindBool:
		return s.naturals[row] != 0
	case s.naturals != nil:
		return s.naturals[row]
	case s.reals != nil:
		return s.reals[row]
	}
	return s.texts[row]
}

// sum adds the values exactly and checks the range of the result type.
func (s *series) sum(kind datatype.Kind, to array.Builder) failure.Failure {
	switch {
	case s.integers != nil:
		var high, low int64 // 128-bit two's complement, low as unsigned
		for _, v := range s.integers {
			sum, carry := bits.Add64(uint64(low), uint64(v), 0)
			low, high = int64(sum), high+v>>63+int64(carry)
		}
		if high != low>>63 || !fitsSigned(low, kind) {
			return overflowed(to, kind)
		}
		branch.AppendValue(to, kind, low)
	case s.naturals != nil:
		var total uint64
		for _, v := range s.naturals {
			sum, carry := bits.Add64(total, v, 0)
			total = sum
			if carry != 0 {
				return overflowed(to, kind)
			}
		}
		if !fitsUnsigned(total, kind) {
			return overflowed(to, kind)
		}
		branch.AppendValue(to, kind, total)
	default:
		total := sumReals(s.reals)
		if kind == datatype.KindF32 {
			total = float64(float32(total))
		}
		if math.IsNaN(total) || math.IsInf(total, 0) {
			to.AppendNull()
			return &failure.InvalidArgument{Operation: "SUM", Reason: "the result is not finite"}
		}
		branch.AppendValue(to, kind, total)
	}
	return nil
}

func overflowed(to array.Builder, kind datatype.Kind) failure.Failure {
	to.AppendNull()
	return &failure.Overflow{Operation: "SUM", Type: kind.String()}
}

func fitsSigned(v int64, kind datatype.Kind) bool {
	switch kind {
	case datatype.KindI8:
		return v == int64(int8(v))
	case datatype.KindI16:
		return v == int64(int16(v))
	case datatype.KindI32:
		return v == int64(int32(v))
	}
	return true
}

func fitsUnsigned(v uint64, kind datatype.Kind) bool {
	switch kind {
	case datatype.KindU8:
		return v == uint64(uint8(v))
	case datatype.KindU16:
		return v == uint64(uint16(v))
	case datatype.KindU32:
		return v == uint64(uint32(v))
	}
	return true
}
