package join

import (
	"context"

	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/node/operator"
	"nervix/runtime/watermark"
)

func (j *join) NextStop(now int64) (int64, bool)  { return j.sides.NextStop(now) }
func (j *join) AwaitsEnd() bool                   { return j.sides.AwaitsEnd() }
func (j *join) Conclude(ctx context.Context) bool { return j.sides.Conclude(ctx) }
func (j *join) SourcesMoved()                     { j.sides.SourcesMoved() }

func (j *join) Shortcuts() operator.Shortcuts {
	return operator.Shortcuts{RightIsTable: j.plan.Match == revision.JoinMatchLatest}
}

func (s *barriers) AwaitsEnd() bool { return !s.ended }

// Conclude ends the time of both sides. The next ticks then release the left rows that the join still stores.
func (s *barriers) Conclude(context.Context) bool {
	s.ended = true
	return false
}

func (s *barriers) SourcesMoved() { s.each[left].stirred, s.each[right].stirred = true, true }

// NextStop returns the next time at which the clock of a replay must stop, because a side may reach a time that
// the join waits for. Stops become rarer while something holds the side back. After the input, the join waits for Conclude.
func (s *barriers) NextStop(now int64) (int64, bool) {
	due := forever
	if s.host.In(operator.Suspended) {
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
