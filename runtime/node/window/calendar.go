package window

import (
	"cmp"
	"math"
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/text/instant"
)

// calendar finds the windows that follow the clocks of a zone.
type calendar struct {
	zone instant.Zone
	unit instant.Part
	// known are in order of time. Asking the zone takes as long as adding fifty rows.
	known []span
}

// span is a window, with a range of times that all belong to it. The two differ where clocks are set back across
// midnight: the day before then goes on after the next one has begun.
type span struct{ start, end, from, to int64 }

func (s *span) has(at int64) bool { return at >= s.from && at < s.to }

// mostKnown bounds the spans that a calendar remembers.
const mostKnown = 4096

func newCalendar(plan *revision.Calendar) *calendar {
	zone, _ := instant.LoadZone(plan.Zone) // the planner has checked it, and no name gives UTC
	return &calendar{zone: zone, unit: map[revision.CalendarUnit]instant.Part{
		revision.CalendarUnitDay: instant.Day, revision.CalendarUnitWeek: instant.Week,
		revision.CalendarUnitMonth: instant.Month, revision.CalendarUnitYear: instant.Year,
	}[plan.Unit]}
}

// spanOf returns the window of a time.
func (c *calendar) spanOf(at int64) span {
	index, _ := slices.BinarySearchFunc(c.known, at, func(s span, at int64) int { return cmp.Compare(s.to-1, at) })
	if index < len(c.known) && c.known[index].has(at) {
		return c.known[index]
	}
	s := span{start: c.start(at), end: c.end(at)}
	s.from, s.to = s.start, s.end
	if s.start > math.MinInt64 {
		s.from = c.end(s.start - 1)
	}
	if s.end < math.MaxInt64 {
		s.to = c.start(s.end)
	}
	if len(c.known) == mostKnown {
		c.known, index = c.known[:0], 0
	}
	if s.has(at) {
		c.known = slices.Insert(c.known, index, s)
	}
	return s
}

// first returns the start of the first window that ends after a time.
func (c *calendar) first(at int64) int64 {
	s := c.spanOf(at)
	if at < s.from {
		return c.start(clock.Sub(s.start, 1))
	}
	return s.start
}

func (c *calendar) start(at int64) int64 {
	start, fits := c.zone.Truncate(at, c.unit)
	if fits {
		start, fits = c.zone.Truncate(start, instant.Day) // a unit whose midnight was skipped begins with the jump
	}
	if !fits {
		return math.MinInt64
	}
	return start
}

func (c *calendar) end(at int64) int64 {
	if end, fits := c.zone.End(at, c.unit); fits {
		return end
	}
	return math.MaxInt64
}
