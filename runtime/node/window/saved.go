package window

import (
	"maps"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/store/statename"
	"nervix/runtime/watermark"
)

// savedWindows is what a set knows of its saved form: for every branch incarnation the
// rows of its open window and the values that left it and still count.
// A write adds the rows that came since the last one. Those of closed ALIGNED windows and sessions are left out on restore.
type savedWindows struct {
	checkpointed bool // a checkpointer saves the windows
	fresh        []*window
	gone         []uint64
	changes      int // since the last capture; each new row is one
	// running and late are what was saved last; stopped tells that they change no more.
	running, late int64
	stopped       bool
	sources       bool // the time of some source has changed
	version       bool // and that of the emissions
}

func (s *savedWindows) change(w *window) {
	if s.changes++; s.checkpointed && !w.unsaved {
		w.unsaved = true
		s.fresh = append(s.fresh, w)
	}
}

func (s *savedWindows) end(w *window) {
	if s.checkpointed {
		w.unsaved = false // it is not live any more
		s.gone = append(s.gone, w.key.Life())
	}
}

// Columns of saved rows, those of the arguments follow, and of departed values.
const (
	savedIncarnation = iota
	savedTime
	savedArguments
)

const (
	departedIncarnation = iota
	departedAccumulator
	departedUntil
	departedValue
)

// firstWindow names the last column of the rows of ALIGNED windows.
const firstWindow = "first window"

// Named tables: one row for each branch, one for the processor, and one for each source. Release 1 wrote none.
const (
	branchesTable = "windows"
	clockTable    = "clock"
	sourcesTable  = "sources"
)

var (
	savedBranches = nodestate.IntegerSchema("incarnation", "start", "latest", "arrived", "pinned")
	savedClock    = nodestate.IntegerSchema("running", "closed", "latest", "arrived", "origin", "late")
	savedSources  = nodestate.IntegerSchema("name", "latest")
)

var savedDepartures = arrow.NewSchema([]arrow.Field{
	departedIncarnation: {Name: "incarnation", Type: arrow.PrimitiveTypes.Uint64},
	departedAccumulator: {Name: "accumulator", Type: arrow.PrimitiveTypes.Uint32},
	departedUntil:       {Name: "until", Type: arrow.PrimitiveTypes.Int64},
	departedValue:       {Name: "value", Type: arrow.PrimitiveTypes.Float64},
}, nil)

// shape returns the columns of the saved windows. It reads nothing that changes.
func (w *Set) shape() nodestate.Shape {
	if w.stored != nil {
		return nodestate.Shape{Rows: w.stored.schema, Departed: savedDepartures}
	}
	fields := []arrow.Field{
		savedIncarnation: {Name: "incarnation", Type: arrow.PrimitiveTypes.Uint64},
		savedTime:        {Name: "time", Type: arrow.PrimitiveTypes.Int64},
	}
	for _, argument := range w.plan.ArgumentTypes {
		fields = append(fields, arrow.Field{Name: "argument", Type: seriesType(argument), Nullable: true})
	}
	if hasGrid(w.plan) {
		fields = append(fields, arrow.Field{Name: firstWindow, Type: arrow.PrimitiveTypes.Int64})
	}
	return nodestate.Shape{Rows: arrow.NewSchema(fields, nil), Departed: savedDepartures}
}

// seriesType is the type of the slice that holds an argument.
func seriesType(t datatype.Type) arrow.DataType {
	switch t.Kind {
	case datatype.KindI8, datatype.KindI16, datatype.KindI32, datatype.KindI64, datatype.KindDatetime:
		return arrow.PrimitiveTypes.Int64
	case datatype.KindU8, datatype.KindU16, datatype.KindU32, datatype.KindU64, datatype.KindBool:
		return arrow.PrimitiveTypes.Uint64
	case datatype.KindF32, datatype.KindF64:
		return arrow.PrimitiveTypes.Float64
	}
	return columnar.ArrowType(t)
}

// capturedWindows are copies of the rows and departed values of all branches that changed.
type capturedWindows struct {
	pane
	// expected is about the number of their rows.
	expected      int
	incarnations  []uint64
	firsts        []int64
	departed      *array.RecordBuilder
	branches      []int64
	runningTotals capturedRunningTotals
}

// Saving does nothing: no source waits for the windows alone.
func (*Set) Saving(bool, error) {}

// Stop tells that Running changes no more, so that the next capture saves it.
func (w *Set) Stop() { w.saved.stopped = true }

// Capture returns what changed since the previous call, or everything.
func (w *Set) Capture(whole bool) nodestate.Changes {
	saved := &w.saved
	changes := nodestate.Changes{Live: w.rows + w.entries + 3*len(w.windows), Gone: saved.gone}
	if whole {
		saved.fresh, changes.Gone = slices.Collect(maps.Values(w.windows)), nil
		saved.changes = w.rows
	}
	if len(saved.fresh) > 0 {
		c := &capturedWindows{pane: pane{values: make([]series, len(w.plan.ArgumentTypes))}, departed: array.NewRecordBuilder(memory.DefaultAllocator, savedDepartures)}
		c.runningTotals.groups.layout, c.expected = w.whole.layout, min(saved.changes, w.rows)
		cited := make([]*branch.Key, 0, len(saved.fresh))
		for _, open := range saved.fresh {
			if whole || open.unsaved { // or else it has ended
				if open.rewritten && !whole {
					changes.Gone = append(changes.Gone, open.key.Life())
				}
				if open.rows() > 0 || len(open.panes) > 0 || len(open.departed) > 0 || w.remembers(open) {
					cited = append(cited, open.key)
				}
				c.add(open, whole || open.rewritten, w.remembers(open))
			}
		}
		changes.Tables = func() (rows, departed nodestate.Table, err error) {
			if w.stored == nil {
				return c.tables(w.shape().Rows)
			}
			rows, err = w.stored.table(c.runningTotals.groupHeads, &c.runningTotals.groups)
			return rows, departed, err
		}
		c.runningTotals.addTables(&changes)
		changes.AddIntegers(branchesTable, savedBranches, c.branches)
		branch.Cite(&changes, cited)
	}
	silence := w.Running - saved.running
	aged := w.rows > 0 && silence > 0 && (saved.stopped || silence >= Span(w.plan)/16)
	if Span(w.plan) > 0 && (whole || aged || len(saved.fresh) > 0 || w.Late != saved.late) {
		changes.AddIntegers(clockTable, savedClock, []int64{w.Running, w.Closed, w.Latest, w.arrived, int64(w.origin), w.Late})
		saved.running, saved.late = w.Running, w.Late
	}
	if whole || saved.sources {
		var cells []int64
		for name, latest := range w.sources {
			cells = append(cells, name, latest)
		}
		changes.AddIntegers(sourcesTable, savedSources, cells)
	}
	if w.stored != nil && (whole || saved.version) {
		changes.AddIntegers(versionTable, savedVersion, []int64{w.version, w.round, w.step})
	}
	w.whole.tracks = w.whole.lasting
	saved.checkpointed, saved.sources, saved.version, saved.fresh, saved.gone, saved.changes = true, false, false, nil, nil, 0
	return changes
}

// remembers reports whether a branch has had a session, whose end is saved even without rows.
func (w *Set) remembers(state *window) bool { return w.plan.Gap > 0 && state.latest != watermark.None }

// add copies the new rows of a branch, or all of it.
func (c *capturedWindows) add(w *window, all, remembers bool) {
	panes := w.grown
	if all {
		panes = w.panes
		for accumulator, kept := range w.departed {
			for n, until := range kept.until {
				appendDeparted(c.departed, w.key.Life(), uint32(accumulator), until, kept.values[n])
			}
		}
	}
	c.addRows(w, &w.pane, all)
	for _, p := range panes {
		c.addRows(w, p, all)
	}
	if w.rows() > 0 || len(w.panes) > 0 || remembers {
		c.branches = append(c.branches, int64(w.key.Life()), w.start, w.latest, w.arrived, nodestate.Flag(w.pinned))
	}
	w.unsaved, w.rewritten, w.grown = false, false, nil
}

func (c *capturedWindows) addRows(w *window, p *pane, all bool) {
	if p.runningTotal != nil {
		c.runningTotals.add(p.runningTotal, all)
	}
	if all {
		p.saved = 0
	}
	if p.saved < p.rows() {
		if c.rows() == 0 {
			c.reserve(p, p != &w.pane)
		}
		c.extend(p, p.saved)
	}
	for ; p.saved < p.rows(); p.saved++ {
		c.incarnations = append(c.incarnations, w.key.Life())
		if p != &w.pane {
			c.firsts = append(c.firsts, p.first)
		}
	}
}

// reserve makes room for the expected rows, which are like those of a pane.
func (c *capturedWindows) reserve(like *pane, aligned bool) {
	c.times, c.incarnations = make([]int64, 0, c.expected), make([]uint64, 0, c.expected)
	if aligned {
		c.firsts = make([]int64, 0, c.expected)
	}
	for i, s := range like.values {
		c.values[i] = series{
			integers: roomLike(s.integers, c.expected), naturals: roomLike(s.naturals, c.expected),
			reals: roomLike(s.reals, c.expected), texts: roomLike(s.texts, c.expected),
		}
	}
}

// roomLike returns an empty list with room for some values; nil if the other list has none.
func roomLike[T any](other []T, values int) []T {
	if len(other) == 0 {
		return nil
	}
	return make([]T, 0, values)
}

// size is the memory of the values in bytes.
func (s *series) size() int64 {
	bytes := 8 * int64(len(s.integers)+len(s.naturals)+len(s.reals)+len(s.texts))
	for _, text := range s.texts {
		bytes += int64(len(text))
	}
	return bytes + columnar.Bytes(s.lists)
}

// keep forgets all but the given rows.
func (s *series) keep(rows []int32) {
	var nulls []bool
	for i := 0; len(s.nulls) > 0 && i < len(rows); i++ {
		if s.isNull(int(rows[i])) {
			nulls = append(padded(nulls, i), true)
		}
	}
	s.nulls = nulls
	switch {
	case s.integers != nil:
		s.integers = batch.Pick(s.integers, rows)
	case s.naturals != nil:
		s.naturals = batch.Pick(s.naturals, rows)
	case s.reals != nil:
		s.reals = batch.Pick(s.reals, rows)
	case s.texts != nil:
		s.texts = batch.Pick(s.texts, rows)
	case s.lists != nil:
		s.lists = batch.Pick(s.lists, rows)
	}
}

// tables returns the saved form.
func (c *capturedWindows) tables(shape *arrow.Schema) (rows, departed nodestate.Table, err error) {
	list := append([]series{savedIncarnation: {naturals: c.incarnations}, savedTime: {integers: c.times}}, c.values...)
	list = append(list, series{integers: c.firsts})
	columns := make([]arrow.Array, shape.NumFields())
	for field := range columns {
		if columns[field], err = list[field].column(shape.Field(field).Type); err != nil {
			return rows, departed, err
		}
	}
	return nodestate.Table{Schema: shape, Columns: columns},
		nodestate.Table{Schema: savedDepartures, Columns: c.departed.NewRecordBatch().Columns()}, nil
}

func appendDeparted(to *array.RecordBuilder, incarnation uint64, accumulator uint32, until int64, value float64) {
	to.Field(departedIncarnation).(*array.Uint64Builder).Append(incarnation)
	to.Field(departedAccumulator).(*array.Uint32Builder).Append(accumulator)
	to.Field(departedUntil).(*array.Int64Builder).Append(until)
	to.Field(departedValue).(*array.Float64Builder).Append(value)
}

// column returns the values as a column of their seriesType.
func (s *series) column(kind arrow.DataType) (arrow.Array, error) {
	if s.lists != nil {
		return columnar.Concat(s.lists)
	}
	switch {
	case len(s.nulls) > 0:
	case len(s.integers) > 0:
		return columnar.Fixed(kind, len(s.integers), nil, arrow.GetBytes(s.integers)), nil
	case len(s.naturals) > 0:
		return columnar.Fixed(kind, len(s.naturals), nil, arrow.GetBytes(s.naturals)), nil
	case len(s.reals) > 0:
		return columnar.Fixed(kind, len(s.reals), nil, arrow.GetBytes(s.reals)), nil
	}
	var valid []bool
	if len(s.nulls) > 0 {
		valid = make([]bool, len(s.integers)+len(s.naturals)+len(s.reals)+len(s.texts))
		for row := range valid {
			valid[row] = !s.isNull(row)
		}
	}
	to := array.NewBuilder(memory.DefaultAllocator, kind)
	switch b := to.(type) {
	case *array.Int64Builder:
		b.AppendValues(s.integers, valid)
	case *array.Uint64Builder:
		b.AppendValues(s.naturals, valid)
	case *array.Float64Builder:
		b.AppendValues(s.reals, valid)
	case *array.StringBuilder:
		b.AppendValues(s.texts, valid)
	}
	return to.NewArray(), nil
}

// Restoring collects saved windows by incarnation.
type Restoring struct {
	set   *Set
	list  map[uint64]*window
	carry statename.Carry
}

// NewRestoring begins to restore the windows of a plan.
func NewRestoring(plan *revision.WindowProcessor) *Restoring {
	return &Restoring{set: NewSet(plan, 0), list: map[uint64]*window{}}
}

// Shape returns the columns of the rows and of the named tables.
func (r *Restoring) Shape() (nodestate.Shape, map[string]*arrow.Schema) {
	tables := map[string]*arrow.Schema{branchesTable: savedBranches, clockTable: savedClock, sourcesTable: savedSources}
	if r.set.stored != nil {
		tables[valuesTable], tables[sketchesTable], tables[versionTable] = savedValues, savedSketches, savedVersion
	}
	return r.set.shape(), tables
}

// Add applies one section.
func (r *Restoring) Add(from nodestate.Section) {
	for _, incarnation := range from.Gone {
		delete(r.list, incarnation)
	}
	if from.Rows.Rows() > 0 && r.set.stored != nil {
		r.addGroups(from.Rows)
	} else if from.Rows.Rows() > 0 {
		r.addRows(from.Rows)
	}
	if from.Departed.Rows() > 0 {
		r.addDeparted(from.Departed)
	}
	for _, table := range from.Named {
		switch cell := table.Integers; table.Name {
		case branchesTable:
			for row, incarnation := range cell(0) {
				w := r.window(uint64(incarnation))
				w.start, w.latest, w.arrived, w.pinned = cell(1)[row], cell(2)[row], cell(3)[row], cell(4)[row] != 0
				for len(w.panes) > 0 && w.panes[0].last < w.start {
					w.panes[0], w.panes = nil, w.panes[1:]
				}
			}
		case valuesTable:
			r.addValues(table.Table)
		case sketchesTable:
			r.addSketches(table.Table)
		case versionTable:
			r.set.version, r.set.round, r.set.step = cell(0)[0], cell(1)[0], cell(2)[0]
		case sourcesTable:
			for row, name := range cell(0) {
				r.set.sources[name] = cell(1)[row]
			}
		case clockTable:
			r.set.Running, r.set.Closed, r.set.Latest, r.set.arrived = cell(0)[0], cell(1)[0], cell(2)[0], cell(3)[0]
			r.set.origin, r.set.Late = uint64(cell(4)[0]), cell(5)[0]
		}
	}
}

// addRows also finds the start and the latest time of a window of release 1, whose rows count as just arrived.
func (r *Restoring) addRows(from nodestate.Table) {
	incarnations, firsts := from.Columns[savedIncarnation].(*array.Uint64), savedArguments+len(r.set.plan.ArgumentTypes)
	values, aligned := newArguments(from.Columns[savedArguments:firsts]), r.set.grid
	for row, at := range from.Integers(savedTime) {
		w := r.window(incarnations.Value(row))
		if aligned.step > 0 {
			first := from.Integers(firsts)[row]
			last := first // the rules of a zone may have changed since
			if aligned.calendar == nil {
				last = aligned.last(at)
			}
			r.set.paneOf(w, first, last).append(at, values, row)
			continue
		}
		if w.append(at, values, row); r.set.plan.Gap > 0 {
			continue
		}
		if w.rows() == 1 {
			w.start, w.latest = at, at
		}
		w.latest = max(w.latest, at)
	}
}

func (r *Restoring) addDeparted(from nodestate.Table) {
	columns := from.Columns
	incarnations, accumulators := columns[departedIncarnation].(*array.Uint64), columns[departedAccumulator].(*array.Uint32)
	until, values := columns[departedUntil].(*array.Int64), columns[departedValue].(*array.Float64)
	for row := range from.Rows() {
		accumulator := int(accumulators.Value(row))
		if accumulator < len(r.carry.Departed) {
			accumulator = r.carry.Departed[accumulator]
		}
		if accumulator < 0 || accumulator >= len(r.set.plan.Accumulators) {
			continue
		}
		kept := r.set.departures(r.window(incarnations.Value(row)), accumulator)
		kept.until, kept.values = append(kept.until, until.Value(row)), append(kept.values, values.Value(row))
	}
}

func (r *Restoring) window(incarnation uint64) *window {
	w := r.list[incarnation]
	if w == nil {
		w = r.set.newWindow(nil)
		r.list[incarnation] = w
	}
	return w
}

// Finish returns the windows. Of two lives of one branch the earlier has ended.
func (r *Restoring) Finish(cited *branch.Cited) *Set {
	r.set.windows = make(map[*branch.Key]*window, len(r.list))
	for _, incarnation := range slices.Backward(slices.Sorted(maps.Keys(r.list))) {
		key, known := cited.Key(incarnation)
		if !known || r.set.windows[key] != nil {
			continue
		}
		w := r.list[incarnation]
		if r.set.plan.Gap > 0 {
			r.set.restoreSessions(w)
		}
		for _, p := range w.panes {
			if p.runningTotal != nil {
				r.set.rebuild(p.runningTotal, nil)
				r.set.entries += p.runningTotal.entries
			}
		}
		_, rows, bytes := w.size()
		w.key, r.set.windows[key] = key, w
		r.set.rows, r.set.bytes = r.set.rows+rows, r.set.bytes+bytes
		if rows > 0 {
			r.set.hold(w)
		}
		if w.pinned {
			key.Pin()
			r.set.pins++
		}
	}
	return r.set
}
