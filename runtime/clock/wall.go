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
	manual *Manual      // shown instead, unless it is nil
	course atomic.Pointer[course]
	latest atomic.Int64 // the highest wall time that was read
}

// advance returns a wall time, or a later one that was read before. Other readers may overtake the one that
// changes the course, and go further on the old course than the new one has come.
func (s *system) advance(now int64) int64 {
	for {
		if latest := s.latest.Load(); now <= latest || s.latest.CompareAndSwap(latest, now) {
			return max(now, latest)
		}
	}
}

var machine system

// course is how a Wall runs from one correction to the next.
type course struct {
	since     time.Time // read as monotonic time
	utc, lead int64     // at that moment
}

// read returns the wall time, and how far it is ahead of the system's UTC.
func (w Wall) read() (wall, lead int64) {
	s := cmp.Or(w.system, &machine)
	if s.manual != nil {
		return s.manual.now, 0
	}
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
			utc := c.utc + elapsed
			lead = max(0, c.lead-elapsed/slew)
			if max(utc-actual, actual-utc) < leastStep {
				return s.advance(utc + lead), lead
			}
			lead = max(0, utc+lead-actual)
		}
		if s.course.CompareAndSwap(c, &course{since: now, utc: actual, lead: lead}) {
			return s.advance(actual + lead), lead
		}
	}
}

// Now is the wall time.
func (w Wall) Now() int64 {
	now, _ := w.read()
	return now
}

// At returns the wall time of a recent reading of the system's UTC. A reading from before a step back has
// the lead in it already, so the lead takes no reading beyond the present.
func (w Wall) At(utc int64) int64 {
	now, lead := w.read()
	return max(utc, min(Add(utc, lead), now))
}

// Until is the rest of the wall time.
func (w Wall) Until(instant int64) time.Duration { return max(0, time.Duration(Sub(instant, w.Now()))) }
