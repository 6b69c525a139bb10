package windowprocessor

import (
	"time"

	"nervix/runtime/clock"
	"nervix/runtime/node/operator"
)

// snapshotPause is the wall time between two looks at the snapshots that an emission waits for.
const snapshotPause = 100 * time.Millisecond

// snapshots tells whether the rows of the sources' snapshots have all come. Until then, a partial total would overwrite a right
// total in the sink. A source takes its rows for settled while they still lie in a step between, so a barrier follows them.
type snapshots struct {
	// sum is that of Upstream.Snapshots when the barrier was sent through from.
	sum     uint64
	from    *operator.Upstream
	barrier *operator.Probe
}

// inSnapshot reports whether rows of a snapshot are known to be missing. A total that other rows look up does not wait: those rows
// would be dropped meanwhile, or would wait themselves and so keep the snapshot from ending.
func (w *processor) inSnapshot() bool {
	from, s := w.upstream(), &w.snapshots
	_, pending := from.Snapshots()
	return !from.Consulted && (pending || s.from == from && !s.barrier.Arrived)
}

// awaitSnapshots is inSnapshot, but first sends the barrier behind snapshots that have ended.
func (w *processor) awaitSnapshots() bool {
	from, s := w.upstream(), &w.snapshots
	sum, pending := from.Snapshots()
	if sum == 0 || from.Consulted {
		return false
	}
	if pending {
		*s = snapshots{}
		return true
	}
	if s.sum != sum || s.from != from {
		*s = snapshots{sum, from, from.Send(operator.PatientBarrier())}
	}
	return !s.barrier.Arrived
}

// delayForSnapshot puts off an emission. A long wait shows in the status, because the totals in the sink go stale meanwhile.
func (w *processor) delayForSnapshot(now int64) {
	const waits = "waits until the snapshot of its source is complete"
	due, _ := w.groups.NextEmission()
	if clock.Sub(now, due) < w.host.DomainTime(longDelay) {
		w.notices.Show(delaySubject, waits)
	} else {
		w.notices.Warn(delaySubject, "its totals are more than a minute late, because the step "+waits+"; DESCRIBE INGESTOR shows the progress")
	}
	w.rested = clock.Add(now, w.host.DomainTime(snapshotPause))
}
