package server

import (
	"context"
	"slices"
	"strings"
	"time"

	"nervix/controlplane/cluster"
	"nervix/controlplane/resource/distribution"
	"nervix/runtime/clock"
)

// holders lists the members, with whether each can send content. A node that is no member gets no state, and so would never fetch.
func (m *member) holders() []distribution.Node {
	nodes := []distribution.Node{{Name: m.settings.NodeID, Available: true}}
	peers := m.group.Peers()
	for _, each := range m.consensus.Status().Membership.Members {
		// A node that replaces its store is a member twice.
		if slices.ContainsFunc(nodes, func(known distribution.Node) bool { return known.Name == each.Node }) {
			continue
		}
		holder := distribution.Node{Name: each.Node}
		if at := slices.IndexFunc(peers, func(p cluster.Peer) bool { return p.Node == each.Node }); at >= 0 {
			// A new process answers probes before gossip counts it as live.
			holder.Incarnation, holder.Available = peers[at].Incarnation, peers[at].Available || peers[at].Health.Outcome == cluster.Healthy
		}
		nodes = append(nodes, holder)
	}
	slices.SortFunc(nodes, func(a, b distribution.Node) int { return strings.Compare(a.Name, b.Name) })
	return nodes
}

// sweepWhenReady removes what a crash has left and what was dropped while this node was down. It waits until
// the state is current, because this node may be the only one that has the content of the newest upload.
func (m *member) sweepWhenReady(ctx context.Context) {
	for m.usable.await(ctx) {
		if _, err := m.consensus.ReadIndex(ctx); err == nil {
			m.removeUnusedContent()
			return
		}
		if !clock.Sleep(ctx, time.Second) {
			return
		}
	}
}
