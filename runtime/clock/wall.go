package clock

import (
	"cmp"
	"sync/atomic"
	"time"
)

const (
	// leastStep is the smallest change of the system's UTC that counts as a correction.
	leastStep = int64(time.Millisecond)
	// slew is the time in which a Wall gives up one unit of its lead.
	slew = 16
)

// Wall is the clock of unpaced domains, ingestors and emitters: the UTC of the system, without its steps back.
// It follows a correction forwards at once. After one backwards it runs a sixteenth slower until the system has
// caught up, so that deadlines still come. The zero Wall is that of this machine.
type Wall struct{ system *system }

// NewWall makes the clock of a system whose UTC is read through a function, in nanoseconds since the Unix epoch.
func NewWall(utc func() int64) Wall { return Wall{&system{utc: utc}} }

// system is a source of UTC that may be set at any time.
type system struct {
	utc    func() int64 // nil is that of package time
	course atomic.Pointer[course]
}

var machine system

// course is how a Wall runs from one correction to the next.
type course struct {
	since     time.Time // read as monotonic time
	utc, lead int64     // at that moment
}

// read gives the UTC of the system, and how far the clock is ahead of it.
func (w Wall) read() (utc, lead int64) {
	s := cmp.Or(w.system, &machine)
	for {
		c := s.course.Load()
		now := time.Now()
		actual := now.UnixNano()
		if s.utc != nil {
			actual = s.utc()
		} else if now == now.Round(0) {
			return actual, 0 // fake time has no monotonic reading, and must not steer the machine's clock
		}
		if c != nil {
			elapsed := int64(now.Sub(c.since))
			utc, lead = c.utc+elapsed, max(0, c.lead-elapsed/slew)
			if max(utc-actual, actual-utc) < leastStep {
				return utc, lead
			}
			lead = max(0, utc+lead-actual)
		}
		if s.course.CompareAndSwap(c, &course{since: now, utc: actual, lead: lead}) {
			return actual, lead
		}
	}
}

// Now is the wall time.
func (w Wall) Now() int64 {
	utc, lead := w.read()
	return utc + lead
}

// At gives the wall time of a recent reading of the system's UTC.
func (w Wall) At(utc int64) int64 {
	_, lead := w.read()
	return Add(utc, lead)
}

// Until is the rest of the wall time.
func (w Wall) Until(instant int64) time.Duration { return max(0, time.Duration(Sub(instant, w.Now()))) }
