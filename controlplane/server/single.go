package server

import (
	"context"

	"nervix/controlplane/agent"
	"nervix/controlplane/command"
	"nervix/controlplane/consensus"
	"nervix/controlplane/frontend"
	"nervix/controlplane/inspect"
	"nervix/generated/failure"
	"nervix/runtime/execution"
	"nervix/runtime/replica"
)

// single is the topology of a server without an interconnect: a cluster of one.
type single struct{ *Server }

func (s single) openLog(ctx context.Context, config consensus.Config) (*consensus.Node, error) {
	membership := s.state.View().Membership
	if len(membership.Members) > 1 {
		return nil, invalid("interconnect-listen", "is needed, because the store belongs to a cluster of several nodes")
	}
	if membership.Birth != 0 {
		config.Self.ID = 0 // The store has drawn its own.
	}
	return consensus.Open(ctx, config)
}

func (s single) replicas() (*replica.Node, error) {
	self := s.settings.NodeID
	log := &agent.Copies{Self: self, State: s.state, Consensus: s.consensus, Leader: func() string { return self }}
	s.submit = log.Submit
	return replica.New(replica.Config{Self: self, Store: s.nodes, Log: log, Logger: s.log}), nil
}

func (s single) cluster() command.Cluster {
	return command.NewSingle(s.settings.NodeID, s.agent, s.domains)
}

func (s single) connect() error {
	s.frontend.Peers, s.frontend.Absent = frontend.NoPeers(s.settings.NodeID), s.commands.Failure
	return nil
}

// beforeFirstTenure reports versions whose content is missing or damaged, because no other node can send it.
func (s single) beforeFirstTenure() {
	view := s.state.View()
	for _, r := range view.Declared() {
		for i := range r.Versions {
			if !s.resources.Has(r.Versions[i].Root) {
				missing := &failure.ResourceMissing{Resource: r.Name, Version: uint64(i + 1)}
				s.log.Error("a resource is not usable", "domain", r.Domain, "error", missing)
			}
		}
	}
	s.removeUnusedContent()
}

// awaitDeposed keeps the tenure even when consensus ends. Commands then fail with that reason, and the process stops.
func (single) awaitDeposed(ctx context.Context, _ uint64) { <-ctx.Done() }

// openSessions waits for the tenure, since no other node could lead. Records wait for their domains for a moment.
func (s single) openSessions(ctx context.Context, serve func(context.Context)) bool {
	if !s.recovered.await(ctx) {
		return false
	}
	early, cancel := context.WithTimeout(ctx, startDelay)
	defer cancel()
	serve(early)
	s.log.Info("sessions are served; domains are coming up", "sessions", address(s.listeners.session))
	s.usable.await(early)
	return true
}

func (s single) close() error {
	if s.consensus == nil {
		return nil
	}
	return s.consensus.Close()
}

func (single) peers() (*execution.Peers, error) { return nil, nil }
func (single) tasks() []func(context.Context)   { return nil }
func (single) setUnfit(bool)                    {}
func (single) yield(context.Context)            {}
func (single) resign(context.Context)           {}
func (single) terminate(context.Context)        {}
func (single) handOver(context.Context) bool    { return false }
func (single) leave(context.Context)            {}
func (single) describe(*inspect.Cluster)        {}
func (single) isolated() bool                   { return false }
func (single) foreigners() []string             { return nil }
func (single) err() error                       { return nil }
