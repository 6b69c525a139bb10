package execution

import (
	"context"
	"slices"
	"time"

	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/execution/holdings"
	"nervix/runtime/node"
	"nervix/runtime/replica"
)

// A step whose state must come from other nodes starts without it and waits (node.Task.Await). Its succession runs
// outside the turn of the domain, so it holds up no other step. Only the load takes the turn.

// awaitStates loads each state as it comes, until the context ends.
func (d *Domain) awaitStates(ctx context.Context, turn chan struct{}) {
	for {
		select {
		case <-d.held.Arrivals():
		case <-ctx.Done():
			return
		}
		select {
		case turn <- struct{}{}:
			d.receive(ctx)
			<-turn
		case <-ctx.Done():
			return
		}
	}
}

// receive gives the steps the states that have come. The caller has the turn. The domain may be nil.
func (d *Domain) receive(ctx context.Context) {
	if d == nil {
		return
	}
	next := *d.snapshot.Load()
	tasks, loaded := d.held.Receive(next.env, func(step revision.Identity) *node.Task { return d.steps[step].task })
	if !loaded {
		return
	}
	d.startSaving(ctx)
	next.describeState(d.held)
	d.snapshot.Store(&next)
	for _, task := range tasks {
		task.Resume()
	}
}

// settle comes before a drain, which fails the rows of a step that still waits: only an unavailable state may cost them.
// The caller has the turn. The domain may be nil.
func (d *Domain) settle(ctx context.Context) {
	if d != nil {
		limit, cancel := context.WithTimeout(ctx, d.config.GateTimeout)
		defer cancel()
		d.held.Successions()(limit)
		d.receive(ctx)
	}
}

// startSaving brings the holdings to the revision. The last write of a checkpointer that ends is bounded like a drain.
func (d *Domain) startSaving(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, d.config.GateTimeout)
	defer cancel()
	d.held.StartSaving(ctx, d.revision, d.layout.runs)
}

// describeState notes what readers of a snapshot that is not published yet are told of the holdings.
func (s *Snapshot) describeState(held *holdings.Holdings) {
	s.inMemory, s.leftOnDisk, s.emptied, s.reigns = held.Rows(), held.LeftOnDisk(), held.Emptied(), held.Reigns()
	s.awaited = held.Awaited()
}

const (
	// loadWait is below the deadline of the question that another node asks for readings.
	loadWait = 1500 * time.Millisecond
	loadPoll = 10 * time.Millisecond
)

// Loaded is Snapshot for a reader that counts state. After a restart or failover that may still be on its way, so this
// waits for a short time, unless the succession has stalled.
func (d *Domain) Loaded(ctx context.Context) *Snapshot {
	ctx, cancel := context.WithTimeout(ctx, loadWait)
	defer cancel()
	coming := func(r *replica.Reign) bool {
		standing := r.Standing()
		return standing.Stalled == nil && !standing.Deposed
	}
	for {
		if s := d.Snapshot(); !slices.ContainsFunc(s.awaited, coming) || !clock.Sleep(ctx, loadPoll) {
			return s
		}
	}
}

func (s *Snapshot) missingCopies() (copies int) {
	for _, reign := range s.reigns {
		copies += reign.Missing()
	}
	return copies
}
