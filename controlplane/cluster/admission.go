package cluster

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"nervix/controlplane/cluster/gossip"
	"nervix/controlplane/consensus"
	"nervix/generated/failure"
)

const (
	admissionInterval = 200 * time.Millisecond
	// promotionLag is how many committed entries a learner may lack when it becomes a voter.
	promotionLag = 64
)

// MostVoters bounds the members that vote. Every further one would slow each commit; it stays a learner, and owns work.
const MostVoters = 5

// change is committed as one entry.
type change = []consensus.MembershipChange

type removal struct {
	node    string
	outcome chan error // capacity 1
}

// admit makes all changes of the membership, one at a time.
func (c *Cluster) admit() {
	defer c.changes.wait()
	for {
		select {
		case <-time.After(admissionInterval):
			if err := c.reconcile(); err != nil {
				c.config.Logger.Debug("membership change failed", "error", err)
			}
		case r := <-c.removals:
			r.outcome <- c.remove(r.node)
		case <-c.life.Done():
			return
		}
	}
}

func (c *Cluster) reconcile() error {
	if c.changes.open() {
		return nil
	}
	status := c.node.Status()
	if !status.Established || len(status.Membership.Outgoing) > 0 {
		return nil
	}
	if status.Membership.Birth == 0 {
		self, _ := status.Membership.Member(status.Self)
		return c.commit(change{{Kind: consensus.ChangeDescribe, Member: self, Lineage: consensus.Lineage{Birth: c.drawBirth()}}})
	}
	following, err := c.node.Following(c.life, promotionLag)
	if err != nil {
		return err
	}
	m, peers := status.Membership, c.Peers()
	room := len(m.Voters) < MostVoters || c.config.AllVote()
	for _, p := range peers {
		// A node that has replaced its store takes the seat of its former self.
		seated := room || slices.ContainsFunc(m.Members, func(former consensus.Member) bool { return former.Node == p.Node && m.IsVoter(former.ID) })
		if next := plan(m, p, seated && slices.Contains(following, p.Member)); next != nil {
			return c.commit(next)
		}
	}
	if len(m.Voters) > MostVoters && !room {
		return c.commit(demotion(m, status.Self, following))
	}
	return nil
}

// demotion makes a voter a learner: one that lags if there is any, so that the majority stays.
func demotion(m consensus.Membership, self consensus.MemberID, following []consensus.MemberID) change {
	others := slices.DeleteFunc(slices.Clone(m.Voters), func(id consensus.MemberID) bool { return id == self })
	chosen, _ := m.Member(others[max(0, slices.IndexFunc(others, func(id consensus.MemberID) bool { return !slices.Contains(following, id) }))])
	return change{{Kind: consensus.ChangeAddLearner, Member: chosen}}
}

// heir returns the promotion that goes with the removal of a voter. Learners own work only while all seats are taken, so
// none may be free in between.
func (c *Cluster) heir(node string) change {
	m := c.node.Status().Membership
	following, _ := c.node.Following(c.life, promotionLag) // The removal reports what is wrong.
	if len(m.Voters) != MostVoters || !slices.ContainsFunc(m.Members, func(each consensus.Member) bool { return each.Node == node && m.IsVoter(each.ID) }) {
		return nil
	}
	for _, p := range c.Peers() {
		if next := plan(m, p, slices.Contains(following, p.Member)); p.Node != node && p.Available && len(next) == 1 && next[0].Kind == consensus.ChangeAddVoter {
			return next
		}
	}
	return nil
}

func (c *Cluster) commit(next change) error {
	err := c.changes.run(func() error {
		_, err := c.node.ChangeMembership(c.life, next...)
		return err
	})
	if errors.Is(err, context.DeadlineExceeded) {
		c.config.Logger.Warn("a change of the members is not applied yet; no other begins before it has ended", "waited", changeTimeout)
	}
	return err
}

// plan returns the next step towards a process being the only member of its node and a voter, or nil.
func plan(m consensus.Membership, p Peer, caughtUp bool) change {
	if host, _, _ := net.SplitHostPort(p.Endpoint); host == "" || !p.Live || p.Member == 0 || m.Excludes(p.Node, p.Incarnation) {
		return nil
	}
	var replaced change
	for _, former := range m.Members {
		if former.Node != p.Node || former.ID == p.Member {
			continue
		}
		step := consensus.MembershipChange{Kind: consensus.ChangeRemove, Member: former}
		if !m.IsVoter(former.ID) {
			return change{step}
		}
		replaced = append(replaced, step)
	}
	wanted := consensus.Member{ID: p.Member, Node: p.Node, Address: p.Endpoint}
	switch recorded, isMember := m.Member(p.Member); {
	case !isMember:
		return change{{Kind: consensus.ChangeAddLearner, Member: wanted}}
	case recorded.Node != p.Node:
		return nil
	case recorded != wanted:
		return change{{Kind: consensus.ChangeDescribe, Member: wanted}}
	case !m.IsVoter(p.Member) && caughtUp:
		return append(replaced, consensus.MembershipChange{Kind: consensus.ChangeAddVoter, Member: wanted})
	}
	return nil
}

// Remove takes an unavailable node out of the membership, and keeps its known processes out for good.
// It is for the leader, and fails with failure.LiveNode or like consensus.Node.ChangeMembership.
func (c *Cluster) Remove(ctx context.Context, node string) error {
	r := removal{node, make(chan error, 1)}
	select {
	case c.removals <- r:
	case <-ctx.Done():
		return ctx.Err()
	case <-c.life.Done():
		return &failure.ConsensusStopped{}
	}
	select {
	case err := <-r.outcome:
		return err
	case <-ctx.Done():
		return new(failure.ProposalOutcomeUnknown).WithCause(ctx.Err())
	}
}

// unheardSince returns the newest incarnation that a node can have of which gossip knows nothing. It has been away since
// this process started, or for so long that it is forgotten.
func unheardSince(started uint64, now time.Time) uint64 {
	return max(started, uint64(now.Add(-gossip.Retention).UnixNano()))
}

func (c *Cluster) remove(node string) error {
	if c.changes.open() {
		return &failure.MembershipRefused{Reason: "an earlier change is not applied yet"}
	}
	fence := consensus.Removal{Node: node, Incarnation: unheardSince(c.self.Incarnation, time.Now())}
	for _, p := range c.Peers() {
		if p.Node != node {
			continue
		}
		if p.Available {
			return &failure.LiveNode{Node: node}
		}
		fence.Incarnation = p.Incarnation
	}
	var steps change
	for _, m := range c.node.Status().Membership.Members {
		if m.Node == node {
			steps = append(steps, consensus.MembershipChange{Kind: consensus.ChangeRemove, Member: m})
		}
	}
	if steps == nil {
		return &failure.MembershipRefused{Reason: fmt.Sprintf("node '%s' is no member", node)}
	}
	if time.Since(time.Unix(0, int64(c.self.Incarnation))) < c.config.Unavailability() {
		return &failure.LiveNode{Node: node} // This process is too young to tell.
	}
	steps[0].Lineage.Removals = []consensus.Removal{fence}
	return c.commit(append(steps, c.heir(node)...))
}
