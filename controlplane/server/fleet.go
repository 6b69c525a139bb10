package server

import (
	"context"

	"nervix/controlplane/consensus"
	"nervix/controlplane/frontend"
	"nervix/controlplane/rollout"
	"nervix/runtime/execution"
	"nervix/runtime/forward"
)

// openPort lets the relays of a node of several reach the others.
func (s *Server) openPort() (err error) {
	if s.cluster == nil {
		return nil
	}
	membership := func() consensus.Membership { return s.consensus.Status().Membership }
	s.attendance = rollout.NewAttendance(s.settings.NodeID, s.config.member.Unavailability, membership, s.cluster.Peers)
	if s.port, err = forward.New(forward.Config{Self: s.settings.NodeID, Hub: s.hub, Nodes: s.attendance.Others, Metrics: s.metrics}); err != nil {
		return err
	}
	s.config.host.Peers, err = execution.NewPeers(s.port)
	return err
}

func (s *Server) newFleet() *rollout.Fleet {
	return rollout.New(rollout.Config{
		Self: s.settings.NodeID, Hub: s.hub, Attendance: s.attendance, Application: s.application, Logger: s.log,
		Current: s.setCurrent,
		Applied: func(ctx context.Context, index uint64) error {
			_, err := s.consensus.WaitApplied(ctx, index)
			return err
		},
	})
}

// join lets an assembled node of several obey the leader and answer the others.
func (s *Server) join() error {
	if s.cluster == nil {
		return nil
	}
	s.frontend.Peers = &frontend.Peers{Self: s.settings.NodeID, Hub: s.hub, Others: s.attendance.Others}
	s.export = s.frontend.Notices.Export(s.frontend.Peers)
	if err := s.frontend.Serve(); err != nil {
		return err
	}
	return s.fleet.Serve(s.commands)
}
