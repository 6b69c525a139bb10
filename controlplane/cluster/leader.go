package cluster

import (
	"context"
	"slices"
)

// Leader returns the name of the node that leads and its addresses. Each is empty while it is not known.
func (c *Cluster) Leader() (node string, at Addresses) {
	id := c.node.Leader()
	if id == 0 {
		return "", Addresses{}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, p := range c.peers {
		if p.member == id {
			return p.target.Node, p.addresses
		}
	}
	m, _ := c.node.Status().Membership.Member(id)
	return m.Node, Addresses{}
}

// SetUnfit tells the others whether the store of this node takes changes. Nobody hands over to an unfit node.
func (c *Cluster) SetUnfit(unfit bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if unfit {
		c.publish(keyUnfit, 1)
	} else {
		c.publish(keyUnfit, 0)
	}
}

// HandOver lets another voter lead, which spares the cluster an election timeout. It returns when this node leads
// no more, when no voter could, or when the context ends.
func (c *Cluster) HandOver(ctx context.Context) {
	following, err := c.node.Following(ctx, promotionLag)
	status := c.node.Status()
	peers := c.Peers()
	next := slices.IndexFunc(peers, func(p Peer) bool {
		return p.Member != status.Self && status.Membership.IsVoter(p.Member) && slices.Contains(following, p.Member) &&
			p.Health.Outcome != Failed && !p.Unfit && p.Stage == Serving
	})
	if err != nil || next < 0 || c.node.TransferLeadership(ctx, peers[next].Member) != nil {
		return
	}
	// The successor may need the vote of this node.
	for l, changed := c.node.Leadership(); l.Leading || l.Leader == 0; l, changed = c.node.Leadership() {
		select {
		case <-changed:
		case <-c.node.Done():
			return
		case <-ctx.Done():
			return
		}
	}
}
