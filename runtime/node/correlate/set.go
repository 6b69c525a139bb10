package correlate

import (
	"math"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/columnar"
	"nervix/runtime/node/timers"
)

// Sides of a correlation.
const (
	Left  = 0
	Right = 1
)

// Set has the waiting rows of all branches.
type Set struct {
	maxTime int64
	schemas [2]*revision.Schema
	state
	saved saved
}

// state is what a set passes to its successor.
type state struct {
	branches   map[*branch.Key]*[2]*Waiting
	due        timers.Heap[*Waiting]
	rows, pins int // that wait, and the sides that pin their branches
	bytes      int64
	serial     int64 // of the latest row
}

// NewSet returns a set whose rows have the schemas of their sides, and wait for maxTime.
func NewSet(maxTime int64, left, right *revision.Schema) *Set {
	return &Set{maxTime: maxTime, schemas: [2]*revision.Schema{left, right}, state: state{branches: map[*branch.Key]*[2]*Waiting{}}}
}

// Sides returns the rows of a branch.
func (s *Set) Sides(key *branch.Key) *[2]*Waiting {
	sides := s.branches[key]
	if sides == nil {
		sides = &[2]*Waiting{{Key: key, Side: Left}, {Key: key, Side: Right}}
		s.branches[key] = sides
	}
	return sides
}

// Evicted lists the branches that have ended and are not dropped yet.
func (s *Set) Evicted() []*branch.Key { return branch.Ended(s.branches) }

// Wait lets the selected rows wait. With pin they were taken over from their source, and keep their branch alive.
func (s *Set) Wait(w *Waiting, r Arrivals, selected []int32, pin bool) {
	w.add(r, selected, s.serial)
	s.serial, s.rows = s.serial+int64(len(selected)), s.rows+len(selected)
	if pin && !w.pinned {
		w.Key.Pin()
		w.pinned, s.pins = true, s.pins+1
	}
	if s.saved.checkpointed && !w.unsaved {
		w.unsaved, s.saved.fresh = true, append(s.saved.fresh, w)
	}
	s.arm(w)
}

// End lets rows wait no more. They keep their places and columns until Compact.
func (s *Set) End(w *Waiting, rows []int32) {
	for _, row := range rows {
		if serial := w.rows[row].serial; serial <= s.saved.serial {
			s.saved.ended = append(s.saved.ended, serial)
		}
		w.end(row)
	}
	s.rows -= len(rows)
}

// Compact must follow End.
func (s *Set) Compact(w *Waiting) {
	w.compact()
	s.arm(w)
}

// arm counts what waits and schedules the end of the oldest row.
func (s *Set) arm(w *Waiting) {
	now := w.size()
	s.bytes, w.bytes = s.bytes+now-w.bytes, now
	if w.live > 0 {
		s.due.Arm(w, clock.Add(w.rows[w.oldest].since, s.maxTime))
		return
	}
	s.due.Disarm(w)
	s.unpin(w)
}

func (s *Set) unpin(w *Waiting) {
	if w.pinned {
		w.Key.Unpin()
		w.pinned, s.pins = false, s.pins-1
	}
}

// Deadline returns the time at which the next row has waited long enough.
func (s *Set) Deadline() (int64, bool) { return s.due.Next() }

// Expired returns the rows of one side and branch that have waited long enough; nil when there are none.
func (s *Set) Expired(now int64) (w *Waiting, rows []int32) {
	w = s.due.Expired(now)
	if w == nil {
		return nil, nil
	}
	for row := w.oldest; row < len(w.rows) && clock.Add(w.rows[row].since, s.maxTime) <= now; row++ {
		if !w.rows[row].ended {
			rows = append(rows, int32(row))
		}
	}
	return w, rows
}

// Restart lets every row wait from now on.
func (s *Set) Restart(now int64) {
	for _, w := range slices.Clone(s.due.All()) {
		for row := range w.rows {
			w.rows[row].since = now
		}
		s.arm(w)
	}
}

// Size returns the rows that wait and their bytes.
func (s *Set) Size() (rows int, bytes int64) { return s.rows, s.bytes }

// Pinned reports whether any row was taken over from its source.
func (s *Set) Pinned() bool { return s.pins > 0 }

// Earliest returns the lowest event time of the rows.
func (s *Set) Earliest() int64 {
	low := int64(math.MaxInt64)
	for _, w := range s.due.All() {
		for _, waits := range w.rows[w.oldest:] {
			if !waits.ended {
				low = min(low, waits.low)
			}
		}
	}
	return low
}

// Drop forgets branches, and returns the number of their rows.
func (s *Set) Drop(keys []*branch.Key) int {
	before := s.rows
	for _, key := range keys {
		sides := s.branches[key]
		if sides == nil {
			continue
		}
		for _, w := range sides {
			s.End(w, w.Alive(nil))
			s.Compact(w)
		}
		delete(s.branches, key)
		if len(s.branches) == 0 {
			s.branches = map[*branch.Key]*[2]*Waiting{} // a map keeps the room of everything that it ever held
		}
	}
	return before - s.rows
}

// Discard unpins the branches of a set that is not used any more.
func (s *Set) Discard() {
	for _, w := range s.due.All() {
		s.unpin(w)
	}
}

// TakeOver continues from another set. It clamps the arrivals to now, because the domain clock may have been set back.
func (s *Set) TakeOver(from *Set, now int64) {
	s.state = from.state
	s.due = timers.Heap[*Waiting]{}
	var before, after [2][]arrow.Field
	for side := range s.schemas {
		if !s.schemas[side].Equal(from.schemas[side]) {
			before[side], after[side] = columnar.ArrowSchema(from.schemas[side]).Fields(), columnar.ArrowSchema(s.schemas[side]).Fields()
		}
	}
	for _, w := range from.due.All() {
		for i := 0; after[w.Side] != nil && i < len(w.parts); i++ {
			columns, _ := columnar.ByName(w.parts[i].columns, w.parts[i].rows, before[w.Side], after[w.Side]) // the names of the states agree
			w.parts[i] = newPart(w.parts[i].first, w.parts[i].rows, columns)
		}
		for row := len(w.rows) - 1; row >= 0 && w.rows[row].since > now; row-- {
			w.rows[row].since = now
		}
		w.Timer = timers.Timer{}
		s.arm(w)
	}
}
