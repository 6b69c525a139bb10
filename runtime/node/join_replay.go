package node

import (
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/node/operator"
	"nervix/runtime/relay"
	"nervix/runtime/watermark"
)

// Joins reports whether the task is a join.
func (t *Task) Joins() bool { return t.sides != nil }

// Stir tells a join of a replay that its sources have gone on, although the clock may not have.
func (t *Task) Stir() {
	join, is := t.sides.(*sides)
	if is {
		join.each[operator.Left].stirred, join.each[operator.Right].stirred = true, true
	}
}

// urgentDeadline returns the next time at which the clock of a replay must stop, because a side may reach a time that
// the join waits for. Stops become rarer while something holds the side back. After the input, the join waits for Conclude.
func (s *sides) urgentDeadline(now int64) (int64, bool) {
	due := forever
	if s.task.in(Suspended) {
		return due, false
	}
	for i := range s.each {
		wanted := s.waitingFor.Time[i]
		if wanted != forever && s.each[i].reached != watermark.None {
			due = min(due, max(s.timingDue(i, s.waitingFor), wanted, clock.Add(now, clock.Sub(now, max(wanted, s.lastRows))/8)))
		}
	}
	return due, due != forever
}

// FillsTables reports whether the rows of an ingestor end in LATEST tables and nowhere else, and no step on their way
// depends on when they come.
func FillsTables(tasks []*Task, from *Task) bool {
	fills := false
	for way := []*Task{from}; len(way) > 0; way = way[1:] {
		t := way[0]
		if t.stateful != nil || t.states != nil || t.readsClock || t.evicts() || t.work.Pace() != operator.ByBatch || len(t.outputs) == 0 {
			return false
		}
		for out := range t.buffered() {
			if out.target.State() != nil {
				return false
			}
			tasks = slices.DeleteFunc(slices.Clone(tasks), func(next *Task) bool {
				if next.hasTable(out.target) {
					fills = true
				} else if next.consumes(out.target) {
					way = append(way, next)
					return true
				}
				return false
			})
		}
	}
	return fills
}

// hasTable reports whether the task is a join whose LATEST table reads a relay.
func (t *Task) hasTable(r *relay.Relay) bool {
	join, is := t.sides.(*sides)
	return is && join.plan.Match == revision.JoinMatchLatest && slices.ContainsFunc(t.inputs[join.leftInputs:], func(in *input) bool { return in.relay == r })
}
