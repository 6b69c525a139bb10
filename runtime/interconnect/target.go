package interconnect

import (
	"context"
	"maps"
	"slices"
	"sync/atomic"

	"nervix/generated/failure"
	"nervix/generated/operation"
)

// Target is a peer as discovery knows it.
type Target struct {
	Node, Endpoint string
	Incarnation    uint64
}

// target is the outbound side towards one Target. A change of the Target makes a new one.
type target struct {
	Target
	hub    *Hub
	joined *presence
	live   atomic.Pointer[presence] // ends with joined
	pools  [len(operation.Classes)]pool
	// streams has one queue for each quota, so that a returned stream wakes a waiter that can use it.
	streams [len(operation.Quotas)]semaphore
	waiting [len(operation.Quotas)]atomic.Int64
}

// presence is a context that ends with PeerDeparted.
type presence struct {
	ctx    context.Context
	depart func()
}

func newPresence(parent context.Context, node string) *presence {
	ctx, cancel := context.WithCancelCause(parent)
	return &presence{ctx, func() { cancel(&failure.PeerDeparted{Node: node}) }}
}

// Join makes a node a target and begins to connect. Joining the same Target again changes nothing.
// Another endpoint or incarnation replaces the connections and fails their exchanges.
func (h *Hub) Join(to Target) error {
	if _, err := hostOf(to.Endpoint); err != nil {
		return err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	targets := *h.targets.Load()
	switch former := targets[to.Node]; {
	case h.life.Err() != nil:
		return context.Cause(h.life)
	case to.Node == "":
		// Without a name, the certificate of any node would pass.
		return &failure.PeerDeparted{}
	case former == nil && len(targets) >= operation.MaxPeers:
		return h.full("peers")
	case former != nil && former.Target == to:
		return nil
	case former != nil:
		former.joined.depart()
	}
	targets = maps.Clone(targets)
	targets[to.Node] = h.newTarget(to)
	h.targets.Store(&targets)
	return nil
}

func (h *Hub) newTarget(to Target) *target {
	t := &target{Target: to, hub: h, joined: newPresence(context.Background(), to.Node)}
	t.live.Store(newPresence(t.joined.ctx, t.Node))
	t.setLive(h.live == nil || h.live[t.Node])
	for i, quota := range operation.Quotas {
		t.streams[i] = make(semaphore, quota.Streams*operation.Classes[quota.Class].Connections)
	}
	for i, class := range operation.Classes {
		t.pools[i] = pool{target: t, class: operation.Class(i), slots: make([]*link, class.Connections)}
		if !class.OnDemand {
			t.pools[i].start()
		}
	}
	return t
}

// Leave closes the connections to a node and fails their exchanges. Those from the node stay.
func (h *Hub) Leave(node string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	targets := maps.Clone(*h.targets.Load())
	if t := targets[node]; t != nil {
		t.joined.depart()
		delete(targets, node)
		h.targets.Store(&targets)
	}
}

// SetLive publishes all nodes that discovery counts as live. Operations that need a live target fail
// for any other, even in flight. Before the first call every target is live.
func (h *Hub) SetLive(nodes []string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.live = map[string]bool{}
	for _, node := range nodes {
		h.live[node] = true
	}
	targets := *h.targets.Load()
	for _, node := range slices.Sorted(maps.Keys(targets)) {
		targets[node].setLive(h.live[node])
	}
}

func (t *target) setLive(live bool) {
	if current := t.live.Load(); !live {
		current.depart()
	} else if current.ctx.Err() != nil {
		t.live.Store(newPresence(t.joined.ctx, t.Node))
	}
}

// Ready returns the process of a node, and true if all five standing connections to it are up.
func (h *Hub) Ready(node string) (Peer, bool) {
	t := (*h.targets.Load())[node]
	if t == nil {
		return Peer{}, false
	}
	var links []*link
	for i, class := range operation.Classes {
		if p := &t.pools[i]; !class.OnDemand {
			p.mu.Lock()
			links = append(links, p.slots...)
			p.mu.Unlock()
		}
	}
	for _, l := range links {
		if l == nil || l.peer != links[0].peer {
			return Peer{}, false
		}
	}
	return links[0].peer, true
}
