package cluster

import (
	"context"
	"errors"
	"time"

	"nervix/controlplane/cluster/gossip"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/clock"
	"nervix/runtime/interconnect"
)

// carrier returns the node that took a gossip request, and its answer.
type carrier func(*message.Gossip) (node string, _ *message.GossipAnswer, _ error)

func (c *Cluster) toNode(ctx context.Context, node string) carrier {
	return func(m *message.Gossip) (string, *message.GossipAnswer, error) {
		answer, err := interconnect.Call(ctx, c.config.Hub, node, operation.GossipExchange, m)
		return node, answer, err
	}
}

func (c *Cluster) toEndpoint(endpoint string) carrier {
	return func(m *message.Gossip) (string, *message.GossipAnswer, error) {
		peer, answer, err := interconnect.Bootstrap(c.life, c.config.Hub, interconnect.Seed{Endpoint: endpoint}, operation.GossipExchange, m)
		return peer.Node, answer, err
	}
}

func (c *Cluster) gossipRounds() {
	for c.gossipRound(); clock.Sleep(c.life, gossip.Interval); {
		c.gossipRound()
	}
}

// gossipRound starts at most one exchange for each peer, and waits for none (IC-360).
func (c *Cluster) gossipRound() {
	c.mu.Lock()
	defer c.mu.Unlock()
	chosen := c.gossip.Round(time.Now())
	c.refresh()
	for _, process := range chosen {
		p := c.peers[process.Node]
		if p == nil || p.exchanging || p.target.Endpoint == "" {
			continue
		}
		carry := c.toEndpoint(p.target.Endpoint)
		if p.joined {
			carry = c.toNode(c.life, process.Node)
		}
		p.exchanging = true
		c.tasks.Go(func() {
			if _, err := c.exchange(carry); err != nil {
				c.config.Logger.Debug("gossip exchange failed", "node", process.Node, "error", err)
			}
			c.mu.Lock()
			defer c.mu.Unlock()
			p.exchanging = false
		})
	}
}

// exchange returns the node that it reached, even with an error.
func (c *Cluster) exchange(carry carrier) (string, error) {
	request, err := c.speak("", 0, c.gossip.Open)
	if err != nil {
		return "", err
	}
	node, answer, err := carry(request)
	switch {
	case err != nil:
		return node, err
	case answer.Verdict == message.GossipVerdictForeign:
		c.mu.Lock()
		defer c.mu.Unlock()
		return node, c.meet(node, true)
	case answer.Verdict != message.GossipVerdictTaken:
		return node, &failure.RemoteRejected{Subject: "gossip"}
	}
	rest, err := c.speak(node, answer.Gossip.Birth, func(now time.Time) *message.Gossip { return c.gossip.Close(&answer.Gossip, now) })
	if rest != nil {
		_, _, err = carry(rest)
	}
	c.endIfNewer() // Only now has the other side heard of this store, and can warn of it.
	return node, err
}

func (c *Cluster) answerGossip(_ context.Context, from interconnect.Peer, request *message.Gossip) (*message.GossipAnswer, error) {
	if c.life.Err() != nil {
		return &message.GossipAnswer{Verdict: message.GossipVerdictStopped}, nil
	}
	answer, err := c.speak(from.Node, request.Birth, func(now time.Time) *message.Gossip { return c.gossip.Answer(request, now) })
	switch {
	case errors.Is(err, failure.CodeForeignCluster):
		return &message.GossipAnswer{Verdict: message.GossipVerdictForeign}, nil
	case err != nil:
		return nil, err
	}
	return &message.GossipAnswer{Verdict: message.GossipVerdictTaken, Gossip: *answer}, nil
}

// speak runs one step of an exchange with a node of the given birth, and returns the message to send.
func (c *Cluster) speak(node string, birth uint64, step func(time.Time) *message.Gossip) (*message.Gossip, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.belongTo(c.node.Status().Membership.Birth)
	if c.founding && c.birth == 0 {
		return nil, &failure.RemoteNotReady{Subject: "the cluster"}
	}
	if err := c.meet(node, c.foreign(birth)); err != nil {
		return nil, err
	}
	c.belongTo(birth)
	m := step(time.Now())
	c.refresh()
	if m != nil {
		m.Birth = c.birth
	}
	return m, nil
}
