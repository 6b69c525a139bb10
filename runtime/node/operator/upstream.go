package operator

import (
	"slices"
	"time"

	"github.com/zeebo/xxh3"

	"nervix/generated/message"
	"nervix/runtime/watermark"
)

// The sides of a join.
const (
	Left = iota
	Right
)

// These spans of wall time lie between two probes of a step. A step that gets no rows waits for a quarter of that silence,
// up to LongestProbe, so that an idle domain costs next to nothing.
const (
	ShortestProbe = 10 * time.Millisecond
	UsualProbe    = 250 * time.Millisecond
	LongestProbe  = 10 * time.Second
)

// RemoteInterval is the wall time between two questions for the progress of a source on another cluster node.
const RemoteInterval = 250 * time.Millisecond

// Upstream is what feeds a step, or one side of a join. It never changes: after a change of the graph, Host.Upstream returns
// another pointer, and a probe that was sent before may never arrive.
type Upstream struct {
	Sources []watermark.Progress
	// Names has the SourceNumber of each source.
	Names []int64
	// Finite tells for each source whether it finishes once it has read what its system holds.
	Finite []bool
	// Undated tells that no source has TIMESTAMP AT. The marks of rows do not show that behind a step that stores its rows.
	Undated bool
	// Arrivals tells that at least one source has no TIMESTAMP AT.
	Arrivals bool
	// Redated tells that a step on the way gives its rows new times.
	Redated bool
	// Consulted tells that other rows look the results of the step up, in materialized state or in a join.
	Consulted bool
	// Send starts a barrier at the sources. The barrier follows the rows that were read before it, up to the step itself.
	Send func(message.Barrier) *Probe
}

// Probe is a barrier that a step has sent. After the arrival, the task asks the step for its deadline again.
type Probe struct {
	// Arrived tells that the barrier has come back. Until then, the step may read no other field.
	Arrived bool
	// Barrier is what the probe has learnt on its way.
	message.Barrier
	// Cost is the time that the steps upstream have spent on the probe.
	Cost time.Duration
}

// Started reports whether all sources have started.
func (u *Upstream) Started() bool {
	return !slices.ContainsFunc(u.Sources, func(s watermark.Progress) bool { return !s.Started() })
}

// Snapshots returns the sum of the numbers of the sources' latest snapshots, and whether any of these is not complete.
func (u *Upstream) Snapshots() (sum uint64, pending bool) {
	for _, source := range u.Sources {
		number, incomplete := source.LatestSnapshot()
		sum, pending = sum+number, pending || incomplete
	}
	return sum, pending
}

// PatientBarrier returns a barrier that does not overtake the rows of a Delaying step. It is told by its Mark, which has no
// other meaning without Aligned, so that a node of release 4 can pass the barrier on.
func PatientBarrier() message.Barrier { return message.Barrier{Mark: watermark.None} }

// IsPatient reports whether a barrier is a PatientBarrier.
func IsPatient(b *message.Barrier) bool {
	return !b.Aligned && b.Side == nil && b.Mark == watermark.None
}

// Delaying is a transform whose rows wait for a short time after their source has been acknowledged.
type Delaying interface {
	// Delays reports whether such a row still waits that arrived at a domain time or before.
	Delays(arrived int64) bool
}

// SourceNumber returns the hash under which the time of an ingestor is stored.
func SourceNumber(name string) int64 { return int64(xxh3.HashString(name)) }

// Dated reports whether all rows have the times that their sources have read from them.
func (u *Upstream) Dated() bool { return len(u.Sources) > 0 && !u.Arrivals && !u.Redated }

// Files reports whether all sources read files on this cluster node.
func (u *Upstream) Files() bool {
	return len(u.Sources) > 0 && !slices.ContainsFunc(u.Sources, func(source watermark.Progress) bool {
		local, is := source.(*watermark.Source)
		return !is || !local.Lists()
	})
}

// OwnTimes reports whether the latest row of a window does not tell how far a source has come, because there is more than
// one ingestor or the row has another time. An endpoint has a source on each cluster node.
func (u *Upstream) OwnTimes() bool {
	return u.Redated || slices.ContainsFunc(u.Names, func(name int64) bool { return name != u.Names[0] })
}

// Ceiling returns a time that the watermark of a probe must not exceed if the probe is sent now.
//
// A finished source gives the domain time as its watermark, and a source that has sent nothing holds nobody back. Together they
// would make every row late that the second source has yet to send. So the watermark stays at the latest row of the finite
// sources until one of the other sources has begun.
func (u *Upstream) Ceiling() int64 {
	if !u.Dated() || !slices.Contains(u.Finite, true) || !slices.Contains(u.Finite, false) {
		return watermark.Any
	}
	ceiling := watermark.None
	for i, source := range u.Sources {
		latest := source.Confirmed()
		if !u.Finite[i] && latest != watermark.None {
			return watermark.Any
		}
		ceiling = max(ceiling, latest)
	}
	return ceiling
}
