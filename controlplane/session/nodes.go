package session

import (
	"slices"

	wire "nervix/generated/session"
)

// nodes returns where clients reach the nodes of the cluster; none on a single server.
func (s *Server) nodes() []wire.ClusterNode {
	if s.config.Nodes == nil {
		return nil
	}
	return s.config.Nodes()
}

func (s *Server) node(name string) (wire.ClusterNode, bool) {
	nodes := s.nodes()
	if at := slices.IndexFunc(nodes, func(n wire.ClusterNode) bool { return n.Name == name }); at >= 0 {
		return nodes[at], true
	}
	return wire.ClusterNode{}, false
}

// addConsole completes an answer that sends its client to the leader.
func (s *Server) addConsole(answer wire.Report) {
	if result, is := answer.(*wire.Result); is && result.Redirect != nil && result.Redirect.Endpoint != "" {
		leader, _ := s.node(result.Redirect.Leader)
		result.Redirect.Console = leader.Console
	}
}
