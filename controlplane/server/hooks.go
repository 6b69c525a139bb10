package server

import (
	"nervix/controlplane/agent"
	"nervix/controlplane/cluster"
	"nervix/controlplane/command"
	"nervix/controlplane/consensus"
	"nervix/controlplane/session"
	"nervix/controlplane/state"
	"nervix/generated/metric"
	"nervix/runtime/budget"
	"nervix/runtime/connector/intake"
	"nervix/runtime/execution"
	"nervix/runtime/interconnect"
)

// Hooks are where a simulation injects faults and watches. Open calls each that is set, just before it makes the part.
type Hooks struct {
	// Each of these may change the finished configuration of a part. A single server has no group.
	Consensus func(*consensus.Config)
	Group     func(*cluster.Config)
	Host      func(*execution.Config)
	Commands  func(*command.Config)
	// Runtime stands between the agent and the domains, and Sessions between the sessions and the frontend.
	Runtime  func(agent.Runtime) agent.Runtime
	Sessions func(session.Handler) session.Handler
}

func adjusted[C any](hook func(*C), config C) C {
	if hook != nil {
		hook(&config)
	}
	return config
}

func wrapped[P any](hook func(P) P, part P) P {
	if hook == nil {
		return part
	}
	return hook(part)
}

// Parts are those of an open server that a simulation looks at.
type Parts struct {
	State     *state.Machine
	Consensus *consensus.Node
	Commands  *command.Service
	Domains   *agent.Domains
	Intake    *intake.Server
	Metrics   *metric.Families
	Budget    *budget.Budget
	// Hub and Group are nil for a single server.
	Hub   *interconnect.Hub
	Group *cluster.Cluster
}

// Parts returns them. The server stays their owner.
func (s *Server) Parts() Parts {
	parts := Parts{State: s.state, Consensus: s.consensus, Commands: s.commands, Domains: s.domains, Intake: s.intake, Metrics: s.metrics, Budget: s.budget}
	m, isMember := s.topology.(*member)
	if isMember {
		parts.Hub, parts.Group = m.hub, m.group
	}
	return parts
}
