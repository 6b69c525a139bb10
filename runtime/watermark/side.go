package watermark

import (
	"cmp"
	"slices"
	"time"

	"nervix/generated/message"
	"nervix/runtime/clock"
)

// UnsetClock is how far an idle source may lie behind the other sources of a side. A source beyond that is taken to have a
// clock that nobody has set, and does not hold the side back.
const UnsetClock = int64(365 * 24 * time.Hour)

// Side computes the watermark of one side of a join from the readings that its barriers collect. The zero value is ready.
type Side struct {
	listeners map[string]*Listeners
}

// Question is what a join knew when it sent a barrier through a side.
type Question struct {
	// Sent is when the barrier was sent, by the clock of the join.
	Sent int64
	// Idle is the silence after which a source advances to the time that it has caught up with; Any for never.
	Idle int64
	// Latest is the latest time of the rows that the side had brought. Possibly no source knows this time, because a source has
	// restarted, or because those rows have failed and will come again. Latest therefore counts only after a silence of
	// Patience.
	Latest, Patience int64
}

// Answer is how far the sources of a side have come.
type Answer struct {
	// Mark is the watermark, and Next is the watermark that the next barrier may bring. Both are Any if no source has delivered a row.
	Mark, Next int64
	// CaughtUp is the oldest time that a source has caught up with.
	CaughtUp int64
	// Slowest names the ingestor that determines Next, and Lagging the ingestor that determines CaughtUp.
	Slowest, Lagging string
	// Idling is the shortest further silence after which a source becomes idle; Any if no source will.
	Idling int64
}

// Join combines the readings of all sources of the side, which it sorts in place. A join calls it when a barrier has arrived.
func (s *Side) Join(readings []message.SourceReading, q Question) Answer {
	slices.SortStableFunc(readings, func(a, b message.SourceReading) int { return cmp.Compare(a.Progress.Ingestor, b.Progress.Ingestor) })
	latest := None
	for i := range readings {
		latest = max(latest, readings[i].Progress.Latest)
	}
	a := Answer{Mark: Any, Next: Any, CaughtUp: q.Sent, Idling: Any}
	for len(readings) > 0 {
		name, n := readings[0].Progress.Ingestor, 1
		for n < len(readings) && readings[n].Progress.Ingestor == name {
			n++
		}
		of := s.ingestor(readings[:n], q, latest)
		if of.Next < a.Next || a.Slowest == "" {
			a.Next, a.Slowest = of.Next, name
		}
		if of.CaughtUp < a.CaughtUp || a.Lagging == "" {
			a.CaughtUp, a.Lagging = of.CaughtUp, name
		}
		a.Mark, a.Idling, readings = min(a.Mark, of.Mark), min(a.Idling, of.Idling), readings[n:]
	}
	return a
}

// ingestor joins the readings of one ingestor. leading is the latest time that any source of the side has read.
func (s *Side) ingestor(readings []message.SourceReading, q Question, leading int64) Answer {
	a, latest, silence, busy := Answer{Mark: Any, CaughtUp: q.Sent, Idling: Any}, None, Any, false
	for i := range readings {
		r := &readings[i]
		a.CaughtUp = min(a.CaughtUp, clock.Sub(q.Sent, r.Lag))
		if r.Lag == NoLag {
			a.CaughtUp = None
		}
		a.Mark, latest, silence, busy = min(a.Mark, r.Progress.Mark), max(latest, r.Progress.Latest), min(silence, r.Silence), busy || r.Progress.Busy
	}
	a.Next = a.Mark
	if readings[0].Listens {
		a.Mark, a.Next = s.listen(readings)
	}
	forgotten := q.Latest > leading && !busy && (latest != None || leading == None && a.Next == Any)
	switch {
	case latest == None && !forgotten:
		return a
	case latest != None && !busy && latest < clock.Sub(leading, UnsetClock):
		a.Mark, a.Next = Any, Any
		return a
	case latest == None:
		a.Mark, a.Next = None, None
	}
	// after raises the watermark once the source has been silent for a span.
	after := func(span, time int64) {
		if silence >= max(span, 1) {
			a.Mark, a.Next = max(a.Mark, time), max(a.Next, time)
		} else if span != Any {
			a.Idling = min(a.Idling, span-silence)
		}
	}
	if forgotten {
		after(q.Patience, min(q.Sent, clock.Add(q.Latest, max(0, silence-jitter))))
	}
	after(q.Idle, a.CaughtUp)
	return a
}

func (s *Side) listen(readings []message.SourceReading) (mark, next int64) {
	nodes := make([]message.ListenerReading, len(readings))
	for i := range readings {
		nodes[i] = readings[i].Progress
	}
	name := nodes[0].Ingestor
	if s.listeners == nil {
		s.listeners = map[string]*Listeners{}
	}
	if s.listeners[name] == nil {
		s.listeners[name] = &Listeners{}
	}
	return s.listeners[name].Join(nodes)
}
