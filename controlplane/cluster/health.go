package cluster

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/clock"
	"nervix/runtime/interconnect"
)

const (
	probeInterval = time.Second
	maxProbes     = 32
	// isolatingProbes must fail in a row. A single one fails also when this process was frozen.
	isolatingProbes = 2
)

// Outcome is what a probe found.
type Outcome uint8

const (
	// Unobserved says that no probe has ended.
	Unobserved Outcome = iota
	// Healthy says that the expected process answered in time.
	Healthy
	// Failed says that it did not.
	Failed
	// Exhausted says that this node had no capacity for the probe.
	Exhausted
)

// String returns the word that SHOW CLUSTER STATUS prints.
func (o Outcome) String() string {
	return [...]string{Unobserved: "none", Healthy: "healthy", Failed: "failure", Exhausted: "capacity_exhausted"}[o]
}

// Health is the last observation of a peer.
type Health struct {
	Outcome Outcome
	At      time.Time
	// Since is the first observation of an unbroken run with this outcome.
	Since time.Time
	// Unreachable tells that the probe failed because no connection could be set up, and was not merely late.
	Unreachable bool
}

func (h *Health) observe(outcome Outcome, now time.Time, interval time.Duration) {
	if outcome != h.Outcome || now.Sub(h.At) >= interval {
		h.Since = now
	}
	h.Outcome, h.At = outcome, now
}

func (p *peer) available(now time.Time, interval time.Duration) bool {
	switch h := p.health; {
	case now.Sub(h.At) >= interval:
		return p.live
	case h.Outcome == Failed && h.At.Sub(h.Since) >= interval:
		return false
	}
	return p.wasLive
}

func (c *Cluster) probeRounds() {
	places := make(chan struct{}, maxProbes)
	for clock.Sleep(c.life, probeInterval) {
		c.mu.Lock()
		targets := slices.DeleteFunc(c.sorted(), func(p *peer) bool { return !p.joined })
		c.mu.Unlock()
		var round sync.WaitGroup
		for _, p := range targets {
			places <- struct{}{}
			round.Go(func() {
				outcome, err := c.probe(message.Process{Node: p.target.Node, Incarnation: p.target.Incarnation})
				<-places
				c.mu.Lock()
				defer c.mu.Unlock()
				p.health.observe(outcome, time.Now(), c.config.Unavailability())
				p.health.Unreachable = errors.Is(err, failure.CodePeerUnreachable)
				// A refusal has come back over the way to the process, so nothing speaks against that.
				if p.unreached++; outcome != Failed || errors.Is(err, failure.CodeRemoteNotReady) {
					p.unreached, p.oneWay = 0, false
				}
				c.logAvailability(p)
			})
		}
		round.Wait()
		c.logIsolation()
	}
}

// logAvailability writes one line when a peer goes and one when it returns. The caller holds the mutex.
func (c *Cluster) logAvailability(p *peer) {
	switch {
	case !p.missed && p.health.Outcome == Failed && !p.available(time.Now(), c.config.Unavailability()) && c.life.Err() == nil:
		p.missed = true
		c.config.Logger.Warn("a node is unavailable", "node", p.target.Node, "endpoint", p.target.Endpoint)
	case p.missed && p.health.Outcome == Healthy:
		p.missed = false
		c.config.Logger.Info("a node is available again", "node", p.target.Node)
	}
}

// probe also returns the error of a call that has failed.
func (c *Cluster) probe(expected message.Process) (Outcome, error) {
	answer, err := interconnect.Call(c.life, c.config.Hub, expected.Node, operation.ApplicationHealth, &expected)
	if full, is := errors.AsType[*failure.InterconnectFull](err); is && full.Node == c.self.Node {
		return Exhausted, nil
	}
	if err != nil || *answer != expected {
		return Failed, err
	}
	return Healthy, nil
}

// answerProbe refuses while this node is isolated. The others may well reach it, but it could not pass a row on.
func (c *Cluster) answerProbe(_ context.Context, from interconnect.Peer, _ *message.Process) (*message.Process, error) {
	c.mu.Lock()
	if p := c.peers[from.Node]; p != nil {
		p.oneWay = p.unreached >= isolatingProbes
	}
	c.mu.Unlock()
	if c.life.Err() != nil || c.Isolated() {
		return nil, &failure.RemoteNotReady{Subject: "the cluster"}
	}
	return &c.self, nil
}

// Isolated reports whether the last probes of this node have reached none of the other voters, or have missed a leader
// that still probes it: without the leader it can neither begin a reign nor change a replica. A refusal counts as
// reached, so that nodes which were all apart find together again.
func (c *Cluster) Isolated() bool {
	membership, leader := c.node.Status().Membership, c.node.Leader()
	c.mu.Lock()
	defer c.mu.Unlock()
	missed, reached := false, false
	for _, p := range c.peers {
		switch {
		case !p.joined || !membership.IsVoter(p.member):
		case p.member == leader && p.oneWay:
			return true
		case p.unreached >= isolatingProbes:
			missed = true
		default:
			reached = true
		}
	}
	return missed && !reached
}

// logIsolation writes one line when this node becomes isolated, and one when that ends.
func (c *Cluster) logIsolation() {
	switch isolated := c.Isolated(); {
	case isolated == c.isolated || c.life.Err() != nil:
	case isolated:
		c.isolated = true
		c.config.Logger.Warn("this node reaches no other, or not the leader; it counts as unavailable until it does")
	default:
		c.isolated = false
		c.config.Logger.Info("this node reaches the cluster again")
	}
}
