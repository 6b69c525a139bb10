package execution

import (
	"context"
	"maps"
	"slices"
	"time"

	"nervix/generated/machine"
	"nervix/generated/revision"
	"nervix/runtime/forward"
	"nervix/runtime/node"
	"nervix/runtime/partition"
	"nervix/runtime/pause"
)

// viewerTimeout bounds the wait for the last rows of a relay to reach the subscriptions of other nodes.
const viewerTimeout = 500 * time.Millisecond

// handOver ends, behind closed gates, those of the moved steps that run here, and returns when all nodes have.
//
// Invariant: a new owner builds nothing of a step before the former one has written its state for the last time.
// The rows for an ended step fail until detach is called, so that a swap which fails later acknowledges none without it.
func (d *Domain) handOver(ctx context.Context, barrier pause.Barrier, moved []revision.Identity, gated []string, force forced) (detach func(), _ error) {
	if len(moved) == 0 {
		return func() {}, nil
	}
	s := d.snapshot.Load()
	behindGates := func(c forward.Channel) bool { return slices.Contains(gated, partition.Declared(c.Relay)) }
	// A source that has not heard of a success delivers the record again, and a deduplicator forgets its key.
	rounds(ctx, func() (uint64, bool) { return flushRound(ctx, s.channels.tasks(behindGates)) },
		func(busy bool) bool { return barrier.Wait(ctx, machine.DrainStateReporting, busy) })
	leaving := slices.DeleteFunc(slices.Clone(moved), func(step revision.Identity) bool { return !s.layout.runs(step) })
	d.flushViewers(ctx, leaving)
	tasks := s.tasks(func(f flow) bool { return slices.Contains(leaving, f.identity) })
	if err := d.retire(ctx, leaving, nil, force); err != nil {
		return nil, err
	}
	d.held.LetGo(ctx, leaving)
	rest := *s
	rest.byID, rest.Tasks = maps.Clone(d.steps), d.steps.tasks(d.revision)
	d.snapshot.Store(&rest)
	detach = refuse(tasks)
	barrier.Wait(ctx, machine.DrainStateHandedOver, false)
	return detach, nil
}

func refuse(stopped []*node.Task) (detach func()) {
	var each []func()
	for _, task := range stopped {
		each = append(each, task.Refuse())
	}
	return func() {
		for _, detach := range each {
			detach()
		}
	}
}

// flushViewers sends what the relays among some steps hold for the subscriptions of other nodes.
func (d *Domain) flushViewers(ctx context.Context, steps []revision.Identity) {
	ctx, cancel := context.WithTimeout(ctx, viewerTimeout)
	defer cancel()
	_ = flush(ctx, d.remoteSubscriptions.channels().tasks(func(c forward.Channel) bool {
		return slices.Contains(steps, revision.Identity{Kind: revision.NodeKindRelay, Name: c.Relay})
	}))
}
