package gossip

import (
	"time"

	"nervix/generated/message"
)

// MaxMessage bounds an encoded message in bytes (IC-356).
const MaxMessage = 48 << 10

// What the parts of an encoded message need at most beside their texts.
const (
	messageBytes = 128
	summaryBytes = 56
	deltaBytes   = 40 + summaryBytes
	entryBytes   = 48
)

// Open returns the first request of an exchange.
func (g *Gossip) Open(now time.Time) *message.Gossip {
	m := &message.Gossip{}
	for _, r := range g.sorted() {
		if g.speaksOf(r, now) {
			m.Summaries = append(m.Summaries, r.summary())
		}
	}
	return m
}

// Answer takes a request and returns its answer, which is empty for the second request of an exchange.
func (g *Gossip) Answer(request *message.Gossip, now time.Time) *message.Gossip {
	if g.take(request, now); len(request.Summaries) == 0 {
		return &message.Gossip{}
	}
	return g.fill(g.Open(now), request.Summaries, now)
}

// Close takes the answer to a first request. It returns the second request, or nil when the peer lacks nothing.
func (g *Gossip) Close(answer *message.Gossip, now time.Time) *message.Gossip {
	g.take(answer, now)
	if rest := g.fill(&message.Gossip{}, answer.Summaries, now); len(rest.Deltas) > 0 {
		return rest
	}
	return nil
}

func (g *Gossip) speaksOf(r *replica, now time.Time) bool {
	return r == g.self || now.Sub(r.last) < Retention/2
}

// fill adds what a peer lacks to a message. The order is random, so that one busy process starves no other.
func (g *Gossip) fill(m *message.Gossip, peer []message.GossipSummary, now time.Time) *message.Gossip {
	room := MaxMessage - messageBytes
	for _, s := range m.Summaries {
		room -= summaryBytes + len(s.Of.Node)
	}
	known := map[message.Process]message.GossipSummary{}
	for _, s := range peer {
		known[s.Of] = s
	}
	for _, r := range g.shuffled() {
		if !g.speaksOf(r, now) {
			continue
		}
		if d, size := r.delta(known[r.identity], room); size > 0 {
			m.Deltas, room = append(m.Deltas, d), room-size
		}
	}
	return m
}

func (g *Gossip) take(m *message.Gossip, now time.Time) {
	for _, s := range m.Summaries {
		g.hear(s, now)
	}
	for i := range m.Deltas {
		if r := g.hear(m.Deltas[i].Known, now); r != nil {
			r.apply(&m.Deltas[i], now)
		}
	}
}

// hear takes the heartbeat of a process. It returns its replica, or nil when news of that process do not count.
func (g *Gossip) hear(s message.GossipSummary, now time.Time) *replica {
	r := g.replicas[s.Of.Node]
	switch {
	case r == g.self:
		g.replaced = g.replaced || s.Of.Incarnation > r.identity.Incarnation
		return nil
	case r == nil && (len(g.replicas) >= maxNodes || len(s.Of.Node) > maxName), r != nil && s.Of.Incarnation < r.identity.Incarnation:
		return nil
	case r == nil || s.Of != r.identity:
		r = newReplica(s.Of, s.Heartbeat, now)
		g.replicas[s.Of.Node] = r
	}
	r.hear(s.Heartbeat, now)
	return r
}
