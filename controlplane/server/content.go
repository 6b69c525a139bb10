package server

import (
	"context"
	"slices"
	"strings"
	"time"

	"nervix/controlplane/cluster"
	"nervix/controlplane/resource/distribution"
)

// openDistribution lets a node of several fetch and serve the content of resources.
func (s *Server) openDistribution() (err error) {
	if s.cluster == nil {
		return nil
	}
	s.distributor, err = distribution.New(distribution.Config{
		Self: s.settings.NodeID, Hub: s.hub, Store: s.resources, Nodes: s.holders, Writable: s.directories.Check, Logger: s.log,
		Arrived: func() { s.fleet.ContentArrived() },
		Watch: func() (distribution.Named, <-chan struct{}) {
			view, changed := s.state.Watch()
			return distribution.Named{Index: view.Position.Index, Roots: view.Roots()}, changed
		},
	})
	return err
}

// holders is distribution.Config.Nodes. A node that is no member gets no state, and so would never fetch.
func (s *Server) holders() []distribution.Node {
	nodes := []distribution.Node{{Name: s.settings.NodeID, Available: true}}
	peers := s.cluster.Peers()
	for _, m := range s.consensus.Status().Membership.Members {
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
func (s *Server) sweepWhenCurrent(ctx context.Context) {
	for s.usable.await(ctx) {
		if _, err := s.consensus.ReadIndex(ctx); err == nil {
			s.removeUnusedContent()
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
func (s *Server) removeUnusedContent() {
	if err := s.resources.Sweep(func() [][]byte { return s.state.View().Roots() }); err != nil {
		s.log.Warn("unused content of resources stays", "error", err)
	}
}
