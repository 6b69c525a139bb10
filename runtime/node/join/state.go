package join

import (
	"maps"
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/node/correlate"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/table"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/store/statename"
	"nervix/runtime/watermark"
)

// state is what a join saves, and passes to its successor. A row that is not one of a table has the end of its span of time as
// its Detail.
type state struct {
	match  revision.JoinMatch
	shared *table.Shared
	rows   [2]*table.Rows
	table  *table.Table // of the right rows; nil for WITHIN
	progress
	// sources has the latest time of each; see Sides.
	sources watermark.Resumable

	saved        progress
	sourcesSaved bool
}

// progress is the state beside the rows.
type progress struct {
	// origin is the version of the last START AT, since which the times count.
	origin int64
	// times are those of the sides, and latest those of their latest rows.
	times, latest [2]int64
	caughtUp      int64
	// horizon does not go back when LATENESS grows. released is the latest time of a row that ASOF has sent on.
	horizon, released int64
	missing, late     int64
	cursor            cursor
	// taken tells that a left row may be one that the state has taken over from its source.
	taken bool
}

func newState(match revision.JoinMatch, layouts [2]*table.Layout) *state {
	s := &state{match: match, shared: &table.Shared{}}
	for side := range s.rows {
		s.rows[side] = table.NewRows(s.shared, correlate.SideTables[side], layouts[side])
	}
	if match != revision.JoinMatchWithin {
		s.table = table.NewTable(s.shared, layouts[right], match == revision.JoinMatchAsof)
		s.rows[right] = s.table.Rows
	}
	s.resetTimes(0)
	return s
}

func (s *state) resetTimes(origin int64) {
	s.origin, s.times, s.latest, s.sources = origin, [2]int64{none, none}, [2]int64{none, none}, nil
	s.caughtUp, s.horizon, s.released = none, none, none
}

// link lets the other side of WITHIN find a row.
func (s *state) link(side int, id table.ID) {
	if s.table == nil && s.rows[side].At(id).Flags&table.Keyless == 0 {
		s.rows[side].Link(id)
	}
}

func (s *state) Size() operator.Size {
	size := operator.Size{Rows: s.rows[left].Len() + s.rows[right].Len(), Bytes: s.rows[left].Memory()}
	if s.table != nil {
		size.Bytes += s.table.Memory()
	} else {
		size.Bytes += s.rows[right].Memory()
	}
	return size
}

func (s *state) Discard() { s.shared.Discard() }

// LeaveCounts is for each heir of a split but one, which goes on with them.
func (s *state) LeaveCounts() { s.missing, s.late = 0, 0 }

// PassTo clamps arrivals to the present, because the clock may have been set back, or be that of another node.
func (s *state) PassTo(to operator.Transform, _ statename.Carry) bool {
	j, same := to.(*join)
	if !same || j.match != s.match || !s.rows[left].Fits(j.layouts[left]) || !s.rows[right].Fits(j.layouts[right]) {
		return false
	}
	if s.origin != j.origin {
		s.resetTimes(j.origin)
	}
	now := j.host.Clock().Now()
	j.state, j.started, j.unfinished, s.caughtUp = s, now, true, min(s.caughtUp, now)
	j.gauges.added.Missing, j.gauges.added.Late = s.missing, s.late
	s.shared.Succeed(s.rows[:]...)
	if s.cursor.row > s.shared.Serial() {
		s.cursor = cursor{row: s.shared.Serial() + 1} // a restore numbers on from the last row that is left
	}
	for side, rows := range s.rows {
		if rows.Reshape(j.layouts[side]); side == right && s.table != nil {
			continue
		}
		for id, row := range rows.All {
			row.Arrival = min(row.Arrival, now)
			j.enqueue(side, id, row)
		}
	}
	j.sides.Resume(maps.Clone(s.sources))
	return true
}

// Only the last saved table of these names counts, as for a window.
const progressTable, sourcesTable = "clock", "sources"

var (
	savedProgress = nodestate.IntegerSchema(
		"taken", "origin", "left", "right", "latest_left", "latest_right", "caught_up", "horizon", "released",
		"missing", "late", "pairing", "partner_time", "partner")
	savedSources = nodestate.IntegerSchema("source", "latest")
)

// cells lists the columns of savedProgress behind the first.
func (p *progress) cells() []*int64 {
	return []*int64{
		&p.origin, &p.times[left], &p.times[right], &p.latest[left], &p.latest[right], &p.caughtUp, &p.horizon, &p.released,
		&p.missing, &p.late, &p.cursor.row, &p.cursor.time, &p.cursor.serial,
	}
}

// Saving does nothing: no source waits for the rows alone.
func (*state) Saving(bool, error) {}

func (s *state) Capture(whole bool) nodestate.Changes {
	changes := s.shared.Capture(whole, s.rows[:]...)
	changes.Live += 1 + len(s.sources)
	if whole || s.progress != s.saved {
		cells := []int64{nodestate.Flag(s.taken)}
		for _, cell := range s.cells() {
			cells = append(cells, *cell)
		}
		changes.AddIntegers(progressTable, savedProgress, cells)
	}
	if whole || !s.sourcesSaved {
		var cells []int64
		for _, source := range slices.Sorted(maps.Keys(s.sources)) {
			cells = append(cells, source, s.sources[source])
		}
		changes.AddIntegers(sourcesTable, savedSources, cells)
	}
	s.saved, s.sourcesSaved = s.progress, true
	return changes
}

// restoring collects a saved state.
type restoring struct {
	*table.Restoring
	state *state
}

// restore begins to collect the saved state of a join whose sides have these schemas.
func restore(plan *revision.Join, leftRows, rightRows *revision.Schema) operator.RestoredTransform {
	s := newState(plan.Match, layoutsOf(plan, leftRows, rightRows))
	r := &restoring{table.NewRestoring(s.rows[:]...), s}
	_, shapes := r.Shape()
	shapes[progressTable], shapes[sourcesTable] = savedProgress, savedSources
	return r
}

func (r *restoring) Add(from nodestate.Section) {
	r.Restoring.Add(from)
	for _, saved := range from.Named {
		switch s := r.state; saved.Name {
		case progressTable:
			s.taken = saved.Integers(0)[0] != 0
			for i, cell := range s.cells() {
				*cell = saved.Integers(i + 1)[0]
			}
		case sourcesTable:
			s.sources = watermark.Resumable{}
			for i, source := range saved.Integers(0) {
				s.sources[source] = saved.Integers(1)[i]
			}
		}
	}
}

func (r *restoring) Finish(cited *branch.Cited) operator.StoppedState {
	s := r.state
	for side, rows := range s.rows {
		if side == right && s.table != nil {
			s.table.Restore(r.Restoring, cited)
		} else {
			r.Into(rows, cited, func(id table.ID) { s.link(side, id) })
		}
	}
	return s
}
