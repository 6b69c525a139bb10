package main

import (
	"context"

	"nervix/controlplane/consensus"
	"nervix/controlplane/frontend"
	"nervix/controlplane/rollout"
	"nervix/runtime/execution"
	"nervix/runtime/forward"
)

// openPort lets the relays of a node of several reach the others.
func (n *node) openPort() (err error) {
	if n.cluster == nil {
		return nil
	}
	membership := func() consensus.Membership { return n.consensus.Status().Membership }
	n.attendance = rollout.NewAttendance(n.settings.NodeID, n.config.member.Unavailability, membership, n.cluster.Peers)
	if n.port, err = forward.New(forward.Config{Self: n.settings.NodeID, Hub: n.hub, Nodes: n.attendance.Others, Metrics: n.metrics}); err != nil {
		return err
	}
	n.config.host.Peers, err = execution.NewPeers(n.port)
	return err
}

func (n *node) newFleet() *rollout.Fleet {
	return rollout.New(rollout.Config{
		Self: n.settings.NodeID, Hub: n.hub, Attendance: n.attendance, Application: n.application, Logger: n.log,
		Current: n.setCurrent,
		Applied: func(ctx context.Context, index uint64) error {
			_, err := n.consensus.WaitApplied(ctx, index)
			return err
		},
	})
}

// join lets an assembled node of several obey the leader and answer the others.
func (n *node) join() error {
	if n.cluster == nil {
		return nil
	}
	n.frontend.Peers = &frontend.Peers{Self: n.settings.NodeID, Hub: n.hub, Others: n.attendance.Others}
	n.export = n.frontend.Notices.Export(n.frontend.Peers)
	if err := n.frontend.Serve(); err != nil {
		return err
	}
	return n.fleet.Serve(n.commands)
}
