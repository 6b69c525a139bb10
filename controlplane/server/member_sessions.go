package server

import (
	"context"

	"nervix/controlplane/session"
	"nervix/generated/message"
	"nervix/generated/operation"
	wire "nervix/generated/session"
	"nervix/runtime/interconnect"
)

// clientEndpoints returns where clients reach the nodes. It leaves out nodes that were dropped.
func (m *member) clientEndpoints() (nodes []wire.ClusterNode) {
	membership := m.consensus.Status().Membership
	for _, p := range m.group.Peers() {
		if _, isMember := membership.Member(p.Member); p.Addresses.Session != "" && (isMember || p.Available) {
			nodes = append(nodes, wire.ClusterNode{Name: p.Node, Endpoint: p.Addresses.Session, Console: p.Addresses.Console})
		}
	}
	return nodes
}

// openPipe is session.Config.Pipe.
func (m *member) openPipe(ctx context.Context, node string, opening *message.PipeOpening) (session.Line, error) {
	return interconnect.Open(ctx, m.hub, node, operation.SessionPipe, opening)
}

func (m *member) servePipes() error {
	return interconnect.HandleStream(m.hub, operation.SessionPipe,
		func(ctx context.Context, opening *message.PipeOpening, line *interconnect.Stream[*message.PipePiece, *message.PipePiece]) error {
			m.sessions.ServePipe(ctx, opening, line)
			return nil
		})
}

// sessionAddress returns where clients reach one node; empty if that is not known.
func (m *member) sessionAddress(node string) string {
	for _, p := range m.group.Peers() {
		if p.Node == node {
			return p.Addresses.Session
		}
	}
	return ""
}
