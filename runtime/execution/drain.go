package execution

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"nervix/generated/machine"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/clock"
	"nervix/runtime/forward"
	"nervix/runtime/interconnect"
	"nervix/runtime/node"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
	"nervix/runtime/pause"
)

// roundPause lies between two rounds in which nothing has moved, for work that no flush speeds up, such as a group
// in decoding.
const roundPause = time.Millisecond

// awayPause lies between two looks at a node that has yet to answer.
const awayPause = 50 * time.Millisecond

// rounds flushes until again says no, or the context ends. A round returns the count of all moves so far and whether a
// task is busy; again learns whether there may be work left.
//
// One look finds every task idle also when rows slip from one to another behind its back. So only a round in which
// nothing has moved since the round before shows that no work is left, and the first one never does.
func rounds(ctx context.Context, round func() (moves uint64, busy bool), again func(busy bool) bool) {
	for last, first := uint64(0), true; ctx.Err() == nil; first = false {
		moves, busy := round()
		if !again(first || busy || moves != last) {
			return
		}
		if busy && moves == last {
			clock.Sleep(ctx, roundPause)
		}
		last = moves
	}
}

// flushRound flushes every task, and returns the count of their moves and whether any is busy.
func flushRound(ctx context.Context, tasks []*node.Task) (moves uint64, busy bool) {
	for _, task := range tasks {
		_ = task.Flush(ctx) // that of a subscription may have ended
	}
	busy = slices.ContainsFunc(tasks, func(task *node.Task) bool { return !task.Idle() })
	for _, task := range tasks {
		moves += task.Moves()
	}
	return moves, busy
}

// flush lets each task process and publish what it holds.
func flush(ctx context.Context, tasks []*node.Task) error {
	for _, task := range tasks {
		if err := task.Flush(ctx); err != nil {
			return err
		}
	}
	return nil
}

// empty flushes some tasks of this node until they hold nothing but rows that wait for materialized state.
func empty(ctx context.Context, tasks []*node.Task) {
	rounds(ctx, func() (uint64, bool) { return flushRound(ctx, tasks) }, func(busy bool) bool { return busy })
}

// drain empties the graph on all nodes at the barrier. Rows that wait for materialized state fail; see operator.Draining.
// A batch between two nodes keeps its outlet busy until it counts at the inlet, so no round misses it.
func (d *Domain) drain(ctx context.Context, barrier pause.Barrier, phase machine.DrainState) {
	defer during(d.snapshot.Load().Tasks, operator.Draining)()
	rounds(ctx, func() (uint64, bool) { return flushRound(ctx, d.all()) }, func(busy bool) bool { return barrier.Wait(ctx, phase, busy) })
	if barrier.Detached() {
		d.flushAcross(ctx) // it would otherwise end before the rows of the others have come
	}
}

// Flush brings what the domains hold to its next node or sink, while they go on following their revisions. It reports
// whether nothing was left before the context ended.
func (h *Host) Flush(ctx context.Context) bool {
	h.mu.Lock()
	names := slices.Collect(maps.Keys(h.slots))
	h.mu.Unlock()
	for _, name := range names {
		rounds(ctx, func() (uint64, bool) {
			if d := h.Domain(name); d != nil {
				return flushRound(ctx, d.all())
			}
			return 0, false
		}, func(busy bool) bool { return busy })
	}
	return ctx.Err() == nil
}

// flushAcross brings what this node has admitted through the other nodes, which go on. Their own records may keep the
// graph busy for ever, so the rounds are bounded: each takes the rows over one channel at least, and their outcomes back.
func (d *Domain) flushAcross(ctx context.Context) {
	s, port := d.snapshot.Load(), d.config.Peers.port
	others, left := s.layout.others(), 2*len(s.layout.edges())+4
	round := func() (uint64, bool) {
		left--
		moves, busy := flushRound(ctx, d.all())
		// A node that has stopped too is not asked again. The others may still hold rows for this one.
		others = slices.DeleteFunc(others, func(other string) bool {
			moved, answered := flushAt(ctx, port, other, s.Revision.Domain)
			moves += moved
			return !answered
		})
		return moves, busy
	}
	rounds(ctx, round, func(busy bool) bool { return busy && left > 0 })
}

// flushAt has another node flush a domain, and returns the count of its moves. The call would wait for a connection until
// its deadline, so it ends as soon as the node is known to be away.
func flushAt(ctx context.Context, port *forward.Port, other, domain string) (moves uint64, answered bool) {
	away := func() bool { n := port.Node(other); return n.Silent || n.Drained }
	if away() {
		return 0, false
	}
	var watching sync.WaitGroup
	defer watching.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	watching.Go(func() {
		defer cancel()
		for clock.Sleep(ctx, awayPause) && !away() {
		}
	})
	moved, err := interconnect.Call(ctx, port.Hub(), other, operation.DomainFlush, &message.Subject{Domain: domain})
	if err != nil {
		return 0, false
	}
	return moved.Count, true
}

// depart ends the channels of a node that stops while the others go on. What they send afterwards waits for its return.
//
// The inlets finish in the order of the flow. Rows may leave this node and come back, and those that it has admitted
// need the room that they make. The context has a deadline.
func (d *Domain) depart(ctx context.Context) {
	s := d.snapshot.Load()
	if len(s.layout.others()) == 0 {
		return
	}
	deadline, _ := ctx.Deadline()
	limit, cancel := context.WithTimeout(ctx, time.Until(deadline)/2) // behind a slow sink, flushAcross would use up all
	defer cancel()
	d.flushAcross(limit)
	_ = flush(ctx, s.tasks(func(f flow) bool { return len(f.from) == 0 }))
	for _, name := range s.inFlowOrder(slices.Collect(maps.Keys(s.Relays))) {
		for _, role := range []message.Role{message.RoleProduced, message.RoleRouted} {
			of := func(c forward.Channel) bool { return partition.Declared(c.Relay) == name && c.Role == role }
			for c, inlet := range s.channels.inlets {
				if of(c) {
					inlet.Receiver.Finish(ctx)
				}
			}
			_ = flush(ctx, s.channels.tasks(of))
		}
		_ = flush(ctx, s.consumersOf(s.layout.relayParts(name)...))
	}
}
