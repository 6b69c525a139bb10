package ingest

import (
	"context"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"nervix/generated/message"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
	"nervix/runtime/watermark"
)

// longestPause is the wall time for which a source waits for the next barrier of a join that has paused it.
const longestPause = time.Minute

// joins is what the joins downstream have asked of a source.
type joins struct {
	mu sync.Mutex
	// awaited tells that a join may wait for the source in a way that no watermark shows.
	awaited bool
	// resumed have told the source their latest time.
	resumed map[joinSide]bool
	// pauses holds the domain time at which each ends.
	pauses map[joinSide]int64
}

// joinSide is one side of a partition of a join.
type joinSide struct {
	join string
	side uint8
}

// Relink forgets what joins have asked, because the graph has changed: those that are left ask again. With awaited, the
// source checks its backlog and is never paused.
func (n *Ingestor) Relink(awaited bool) {
	j := &n.work.joins
	j.mu.Lock()
	defer j.mu.Unlock()
	n.work.progress.Await(awaited)
	j.awaited, j.resumed, j.pauses = awaited, map[joinSide]bool{}, map[joinSide]int64{}
	n.Release(metric.HoldJoin)
}

func (n *ingestor) Heed(probe *message.SideProbe) {
	j, from, name := &n.joins, joinSide{probe.Join, probe.Side}, n.host.Identity().Name
	queued := n.Held() > 0
	j.mu.Lock()
	defer j.mu.Unlock()
	// Only once: the times of an attempt that has failed must not come back.
	for _, known := range probe.Resume {
		if !j.resumed[from] && known.Ingestor == operator.SourceNumber(name) && n.progress.Dated() {
			n.progress.Resume(known.Latest)
		}
	}
	j.resumed[from] = true
	r := n.progress.Tell(name, n.host.Env().Host)
	r.Listens = n.listens && n.progress.Dated()
	if queued { // a full relay may have kept these rows from being observed
		r.Silence = 0
	}
	if n.unread > 0 {
		r.Lag = watermark.NoLag
	}
	if n.stale() != nil { // the source is held, and only looks idle
		r.Lag, r.Progress.Mark, r.Progress.Busy = watermark.NoLag, watermark.None, true
	}
	// The rows before a later reading may not have passed every path.
	if !r.Listens || !slices.ContainsFunc(probe.Readings, func(other message.SourceReading) bool {
		return other.Progress.Ingestor == name && other.Progress.Node == r.Progress.Node
	}) {
		probe.Readings = append(probe.Readings, r)
	}
	if probe.Pause == nil {
		return
	}
	delete(j.pauses, from)
	if !j.awaited && !dropsWhileHeld(n.plan.Quiesce) && name != probe.Pause.Awaited && n.reached(r.Progress) > probe.Pause.Above {
		j.pauses[from] = clock.Add(n.host.Clock().Now(), n.host.DomainTime(longestPause))
	}
	n.obey()
}

// reached returns how far ahead the source has brought rows. Silence fills no buffer, whatever it does to the watermark.
func (n *ingestor) reached(r message.ListenerReading) int64 {
	if n.progress.Dated() {
		return min(r.Mark, r.Latest)
	}
	return r.Mark
}

func dropsWhileHeld(q revision.Quiesce) bool {
	return q.Mode == revision.QuiesceModeDrop || q.Mode == revision.QuiesceModeBuffer && q.Overflow != revision.OverflowBackpressure
}

// obey holds the source while any join pauses it. The lock is held.
func (n *ingestor) obey() {
	if len(n.joins.pauses) > 0 {
		n.hold(metric.HoldJoin)
	} else {
		n.release(metric.HoldJoin)
	}
}

// Deadline is the end of the first pause.
func (n *ingestor) Deadline() (int64, bool) {
	n.joins.mu.Lock()
	defer n.joins.mu.Unlock()
	first := int64(math.MaxInt64)
	for _, until := range n.joins.pauses {
		first = min(first, until)
	}
	return first, len(n.joins.pauses) > 0
}

func (n *ingestor) Tick(_ context.Context, now int64) bool {
	n.endPauses(now)
	return false
}

// endPauses ends those that last until a time at most.
func (n *ingestor) endPauses(by int64) {
	n.joins.mu.Lock()
	defer n.joins.mu.Unlock()
	maps.DeleteFunc(n.joins.pauses, func(_ joinSide, until int64) bool { return until <= by })
	n.obey()
}

// pausedBy returns the declared names of the joins that pause the source.
func (n *ingestor) pausedBy() (names []string) {
	n.joins.mu.Lock()
	defer n.joins.mu.Unlock()
	for from := range n.joins.pauses {
		names = append(names, partition.Declared(from.join))
	}
	slices.Sort(names)
	return slices.Compact(names)
}
