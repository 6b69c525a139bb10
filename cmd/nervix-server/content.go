package main

import (
	"context"
	"slices"
	"strings"
	"time"

	"nervix/controlplane/cluster"
	"nervix/controlplane/resource/distribution"
)

// openDistribution lets a node of several fetch and serve the content of resources.
func (n *node) openDistribution() (err error) {
	if n.cluster == nil {
		return nil
	}
	n.distributor, err = distribution.New(distribution.Config{
		Self: n.settings.NodeID, Hub: n.hub, Store: n.resources, Nodes: n.holders, Writable: n.directories.Check, Logger: n.log,
		Arrived: func() { n.fleet.ContentArrived() },
		Watch: func() (distribution.Named, <-chan struct{}) {
			view, changed := n.state.Watch()
			return distribution.Named{Index: view.Position.Index, Roots: view.Roots()}, changed
		},
	})
	return err
}

// holders is distribution.Config.Nodes. A node that is no member gets no state, and so would never fetch.
func (n *node) holders() []distribution.Node {
	nodes := []distribution.Node{{Name: n.settings.NodeID, Available: true}}
	peers := n.cluster.Peers()
	for _, m := range n.consensus.Status().Membership.Members {
		// A node that replaces its store is a member twice.
		if slices.ContainsFunc(nodes, func(known distribution.Node) bool { return known.Name == m.Node }) {
			continue
		}
		holder := distribution.Node{Name: m.Node}
		if at := slices.IndexFunc(peers, func(p cluster.Peer) bool { return p.Node == m.Node }); at >= 0 {
			// A new process answers probes before gossip counts it as live.
			holder.Incarnation, holder.Available = peers[at].Incarnation, peers[at].Available || peers[at].Health.Outcome == cluster.Healthy
		}
		nodes = append(nodes, holder)
	}
	slices.SortFunc(nodes, func(a, b distribution.Node) int { return strings.Compare(a.Name, b.Name) })
	return nodes
}

// sweepWhenCurrent removes what a crash has left and what was dropped while this node was down. It waits until
// the state is current, because this node may be the only one that has the content of the newest upload.
func (n *node) sweepWhenCurrent(ctx context.Context) {
	for n.usable.await(ctx) {
		if _, err := n.consensus.ReadIndex(ctx); err == nil {
			n.removeUnusedContent()
			return
		}
		select {
		case <-time.After(time.Second):
		case <-ctx.Done():
			return
		}
	}
}

// removeUnusedContent removes what no recorded version and no unfinished upload names.
func (n *node) removeUnusedContent() {
	if err := n.resources.Sweep(func() [][]byte { return n.state.View().Roots() }); err != nil {
		n.log.Warn("unused content of resources stays", "error", err)
	}
}
