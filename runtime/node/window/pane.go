package window

import (
	"math"
	"slices"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/bitutil"

	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/timers"
)

// window is the state of one concrete branch.
type window struct {
	// Timer is the end of the earliest ALIGNED window or session, and otherwise the running time at which silence closes the window.
	// For WIDTH ALL with EMIT EACH it is the domain time from which a group may expire.
	timers.Timer
	key   *branch.Key
	start int64 // of the earliest open window; only late rows are older. Without a duration see finishByRows
	// pane holds the rows of a window that starts at its first row. ALIGNED windows use panes, by last and first, and
	// WIDTH ALL with EMIT EACH has one there.
	pane
	panes []*pane
	// unsorted finds the panes by last and first while they are in no order; nil otherwise.
	unsorted map[[2]int64]*pane
	slide    *slide
	// latest is the latest time of a row, which came at the running time arrived. For sessions it is the end of the last one.
	latest, arrived int64
	// departed are the values that left and still count, by accumulator; nil without any.
	departed []departures

	// pinned tells that some row was taken over from its source.
	pinned bool
	// held tells that the branch is pinned for its rows wherever they came from.
	held bool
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
	// summary stands for the first summed rows, and for dropped ones that only it has. Only those are in its tallies. It may be nil.
	summary         *summary
	summed, dropped int
	counted         *slide // whose tallies have the rows
	// runningTotal is all that a pane has with EMIT EACH. dropped then counts its groups.
	runningTotal *runningTotal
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

// size returns what the branch retains.
func (w *window) size() (open, rows int, bytes int64) {
	rows, bytes = w.rows()+w.dropped, w.bytes
	for _, p := range w.panes {
		rows, bytes = rows+p.rows()+p.dropped, bytes+p.bytes
	}
	return min(w.rows()+w.dropped, 1) + len(w.panes), rows, bytes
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

// appendRun is append for the rows from one on, which have some times.
func (p *pane) appendRun(times []int64, values arguments, row int) {
	for i := range p.values {
		to, a := &p.values[i], &values[i]
		switch {
		case a.nulls != nil || a.lists != nil:
			for n := range times {
				p.bytes += a.appendTo(to, len(p.times)+n, row+n)
			}
			continue
		case a.integers != nil:
			to.integers = append(to.integers, a.integers[row:][:len(times)]...)
		case a.naturals != nil:
			to.naturals = append(to.naturals, a.naturals[row:][:len(times)]...)
		case a.reals != nil:
			to.reals = append(to.reals, a.reals[row:][:len(times)]...)
		case a.texts != nil:
			for n := range times {
				text := a.recent.clone(a.texts.Value(row + n))
				to.texts, p.bytes = append(to.texts, text), p.bytes+int64(len(text))
			}
		}
		p.bytes += 8 * int64(len(times))
	}
	p.times = append(p.times, times...)
	p.bytes += 8 * int64(len(times))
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

// shift drops the first n elements and reuses the storage. A long rest stays where it is.
func shift[T any](list []T, n int) []T {
	if len(list) > 8*max(n, 1) {
		clear(list[:n])
		return list[n:]
	}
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
	nulls    []bool       // nil without any
	recent   *recentTexts // nil unless it is a grouped field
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

// view returns some first rows as a series, whose texts stay in their column. It uses the memory of a list for them.
func (a *argument) view(rows int, texts []string) series {
	s := series{nulls: a.nulls, integers: a.integers, naturals: a.naturals, reals: a.reals}
	if a.texts != nil {
		s.texts = slices.Grow(texts[:0], rows)[:rows]
		for row := range s.texts {
			s.texts[row] = a.texts.Value(row)
		}
	}
	for row := 0; a.lists != nil && row < rows; row++ {
		s.lists = append(s.lists, columnar.Take(a.lists, []int32{int32(row)}))
	}
	return s
}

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
		text := a.recent.clone(a.texts.Value(row))
		to.texts = append(to.texts, text)
		return 8 + int64(len(text))
	case a.lists != nil:
		list := columnar.Take(a.lists, []int32{int32(row)})
		to.lists = append(to.lists, list)
		return columnar.Bytes([]arrow.Array{list})
	}
	return 8
}

// bits returns a value that is no text and no collection.
func (s *series) bits(row int) uint64 {
	switch {
	case s.integers != nil:
		return uint64(s.integers[row])
	case s.naturals != nil:
		return s.naturals[row]
	}
	return math.Float64bits(s.reals[row])
}

// words returns the bits of all values, if they are no texts and no collections.
func (s *series) words() []uint64 {
	switch {
	case s.integers != nil:
		return arrow.GetData[uint64](arrow.GetBytes(s.integers))
	case s.reals != nil:
		return arrow.GetData[uint64](arrow.GetBytes(s.reals))
	}
	return s.naturals
}

// recentTexts holds short values that grouped fields have had, by their hashes. They repeat, and need one copy only.
type recentTexts [1 << recentBits][2]struct {
	first, second uint64
	text          string
}

const recentBits, recentLength = 11, 64

// clone returns a copy of a text, so that a window does not keep whole batches alive.
func (r *recentTexts) clone(text string) string {
	if r == nil || len(text) > recentLength {
		return strings.Clone(text)
	}
	// A collision costs a copy and no more, so the hash is a cheap one. Two places for each keep a pair from taking turns.
	first, second := textWords(text)
	kept := &r[(first+second)*golden>>(64-recentBits)]
	for i := range kept {
		if k := &kept[i]; k.first == first && k.second == second && (first != longText || k.text == text) {
			return k.text
		}
	}
	kept[1] = kept[0]
	kept[0].first, kept[0].second, kept[0].text = first, second, strings.Clone(text)
	return kept[0].text
}
