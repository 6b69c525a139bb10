package watermark

import (
	"slices"

	"nervix/generated/message"
	"nervix/runtime/clock"
)

// arrears tell what a source with backlog checks has caught up with.
type arrears struct {
	// asked is the domain time of the question of the last backlog check that was answered.
	asked int64
	// behind has the time that a partition has caught up with, if that backlog check found records in it.
	behind map[int32]int64
}

func (a *arrears) report(asked int64, behind []int32) {
	if slices.Contains(behind, Unknown) {
		return
	}
	next := make(map[int32]int64, len(behind))
	for _, number := range behind {
		at, was := a.behind[number]
		if !was {
			at = a.asked
		}
		next[number] = at
	}
	a.asked, a.behind = asked, next
}

// settle notes that a partition has settled the records which a backlog check saw.
func (a *arrears) settle(number int32, asked int64) {
	at, is := a.behind[number]
	if is {
		a.behind[number] = max(at, asked)
	}
}

// caughtUp returns a time at which the system held no record that is still unsettled; None if there is none to tell.
// A source that cannot see a backlog has caught up whenever it runs.
func (s *Source) caughtUp() int64 {
	switch {
	case s.finished:
		return s.at
	case s.causes != 0:
		return None
	case !s.checksBacklog:
		return s.at
	}
	at := s.arrears.asked
	for _, partition := range s.arrears.behind {
		at = min(at, partition)
	}
	return at
}

// NoLag is the Lag of a source that has not caught up.
const NoLag = -1

// Tell returns the watermark, lag and silence of the source, under the names of its ingestor and cluster node. The ingestor
// calls it when the barrier of a join asks.
func (s *Source) Tell(ingestor, node string) message.SourceReading {
	reading := message.SourceReading{Progress: s.Read(ingestor, node), Lag: NoLag}
	s.update(func() {
		at := s.caughtUp()
		if at != None {
			reading.Lag = clock.Sub(s.at, at)
		}
		// The backlog checks know better: a member has records in hand all the time if they bring no rows.
		if s.dated && (s.checksBacklog || !reading.Progress.Busy) {
			reading.Silence = s.at - s.stalled - s.heard
		}
		reading.Progress.Busy = reading.Progress.Busy || len(s.behind) > 0
	})
	return reading
}
