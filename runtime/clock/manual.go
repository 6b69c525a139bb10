package clock

import "time"

// Manual is a clock that its owner sets. It belongs to one goroutine, and nobody waits for it.
type Manual struct{ now int64 }

// NewManual makes a clock that stands at an instant.
func NewManual(now int64) *Manual { return &Manual{now} }

// Advance moves the clock to an instant, unless it is there already.
func (m *Manual) Advance(to int64) { m.now = max(m.now, to) }

// Now is the instant at which the clock stands.
func (m *Manual) Now() int64 { return m.now }

// Wall returns a wall clock that shows the same time.
func (m *Manual) Wall() Wall { return Wall{&system{manual: m}} }

// Until is the rest of the time on the clock.
func (m *Manual) Until(instant int64) time.Duration {
	return max(0, time.Duration(Sub(instant, m.now)))
}
