package rollout

import (
	"context"
	"time"

	"nervix/controlplane/agent"
	"nervix/controlplane/scheduler"
)

// heartbeatInterval is the time between two heartbeats to a node.
const heartbeatInterval = 250 * time.Millisecond

// node is the leader's record of a live node. The lock of the Rollout guards it.
type node struct {
	// incarnation is 0 until the node has answered.
	incarnation, arrivals uint64
	// ready is the incarnation that has all domains, and told the one that the last heartbeat has named as that.
	ready, told uint64
	// calling tells that a heartbeat is under way.
	calling bool
	// live ends when the node is lost, and answering also when a heartbeat has failed. Waits for the node end with them.
	live, answering context.Context
	lose, fail      context.CancelFunc
}

// node returns the record of a node, a new one if there is none. The caller holds the lock.
func (r *Rollout) node(name string) *node {
	if r.nodes[name] == nil {
		n := new(node)
		n.live, n.lose = context.WithCancel(context.Background())
		n.answering, n.fail = context.WithCancel(n.live)
		r.nodes[name] = n
	}
	return r.nodes[name]
}

// dueHeartbeats returns the heartbeats to send: all at a tick, and between two those that tell a node that it is ready.
func (r *Rollout) dueHeartbeats(members scheduler.Members, tick bool) map[string]*agent.Heartbeat {
	r.mu.Lock()
	defer r.mu.Unlock()
	due := map[string]*agent.Heartbeat{}
	for _, name := range members.Live {
		n := r.node(name)
		if n.ready != n.incarnation && r.hasAllDomains(name, n.incarnation, members) {
			n.ready = n.incarnation
		}
		if !n.calling && (tick || n.told != n.ready) {
			n.calling, n.told = true, n.ready
			due[name] = &agent.Heartbeat{Term: r.config.Term, Current: n.ready}
		}
	}
	return due
}

// hasAllDomains reports whether an incarnation has finished every domain, well or not. The caller holds the lock.
func (r *Rollout) hasAllDomains(name string, incarnation uint64, members scheduler.Members) bool {
	for _, d := range r.config.State.View().Domains() {
		p := r.progress(d.Record.Name)
		if p.finished[name] != incarnation {
			return false
		}
		// The schedule is about to give the node its listeners, unless the domain cannot run.
		if p.err == nil && !p.unplaced && scheduler.Outdated(d.Schedule, members) {
			return false
		}
	}
	return true
}

func (r *Rollout) heartbeat(ctx context.Context, name string, beat *agent.Heartbeat) {
	presence, err := r.config.Nodes.Agent(name).Heartbeat(ctx, beat)
	r.mu.Lock()
	defer r.mu.Unlock()
	n := r.node(name)
	n.calling = false
	if err != nil {
		n.fail()
		return
	}
	if n.answering.Err() != nil {
		n.answering, n.fail = context.WithCancel(n.live)
	}
	if presence.Arrivals != n.arrivals {
		r.arrivals++
	}
	if presence.Run != n.incarnation || presence.Arrivals != n.arrivals || n.told != n.ready {
		r.wake()
	}
	n.incarnation, n.arrivals = presence.Run, presence.Arrivals
}
