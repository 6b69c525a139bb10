package server

import (
	"context"
	"slices"
	"strings"
	"time"

	"nervix/controlplane/cluster"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/clock"
	"nervix/runtime/interconnect"
)

const (
	// announceTimeout bounds the wait for a node that does not take the news of a shutdown.
	announceTimeout = 250 * time.Millisecond
	// departurePause lies between two requests to the leader.
	departurePause = 20 * time.Millisecond
	// flushMoment lies between two looks at the other nodes while the last rows leave.
	flushMoment = 100 * time.Millisecond
	// lastMoveTimeout bounds the wait for a move that was begun just before all nodes were told to stop.
	lastMoveTimeout = time.Second
)

// In a cluster of release 2 a node announces and moves nothing, because state cannot move with its step.

func (m *member) announce(ctx context.Context, stage cluster.Stage) {
	ctx, cancel := context.WithTimeout(ctx, announceTimeout)
	defer cancel()
	m.group.Announce(ctx, stage)
}

func (m *member) terminate(ctx context.Context) {
	if m.state.View().Replicates() {
		m.announce(ctx, cluster.Terminating)
	}
}

func (m *member) handOver(ctx context.Context) (unfinished bool) {
	if !m.state.View().Replicates() {
		return false
	}
	if !m.moveSteps(ctx) {
		return m.hasSuccessor()
	}
	// Its last posts may wait for a node that is about to be lost. Only an agent that still runs hears of the new owners.
	for flushed := false; !flushed && ctx.Err() == nil && m.hasSuccessor(); {
		moment, cancel := context.WithTimeout(ctx, flushMoment)
		flushed = m.domains.Flush(moment)
		cancel()
	}
	return false
}

// moveSteps reports whether the leader has moved all that it could.
func (m *member) moveSteps(ctx context.Context) bool {
	for m.hasSuccessor() {
		// Leadership may come back, from another node that stops.
		m.yield(ctx)
		status, err := m.askToDepart(ctx)
		if err != nil && !m.state.View().Holds(m.settings.NodeID) {
			break // It needs no leader.
		}
		switch {
		case err == nil && status.Done && status.Failed:
			m.log.Warn("some steps stay on this node, and finish their work here", "account", strings.Join(status.Account, "; "))
			return false
		case err == nil && status.Done:
			m.log.Info("this node has handed its steps over", "account", strings.Join(status.Account, "; "))
			// Its own view must show that it holds nothing.
			ctx, cancel := context.WithTimeout(ctx, announceTimeout)
			defer cancel()
			_, _ = m.commands.Read(ctx)
			return true
		case !clock.Sleep(ctx, departurePause):
			m.log.Warn("the time to hand steps over has ended; those that are left finish their work here", "steps", m.state.View().CountOwned(m.settings.NodeID))
			return false
		}
	}
	// Nodes that left in the middle of a move would hold rows for revisions that the others never get.
	ctx, cancel := context.WithTimeout(ctx, lastMoveTimeout)
	defer cancel()
	_ = m.commands.AwaitRelocations(ctx)
	return true
}

// hasSuccessor reports whether another node may take steps of this one, and a majority may decide that. Whether that
// node is available is for the leader to say: this process may have started a moment ago, and have probed nobody.
func (m *member) hasSuccessor() bool {
	self, members := m.settings.NodeID, m.Members()
	// Without a majority nobody is away for schedules, however long it is lost.
	present := slices.DeleteFunc(slices.Clone(members.Live), func(node string) bool { return m.port.Node(node).Lost && node != self })
	barred := slices.Concat([]string{self}, members.Leaving, m.state.View().Cordoned)
	return m.err() == nil && slices.Contains(present, self) && 2*len(present) > len(members.Live)+len(members.Away) &&
		slices.ContainsFunc(present, func(node string) bool { return !slices.Contains(barred, node) })
}

func (m *member) askToDepart(ctx context.Context) (*message.DepartureStatus, error) {
	deadline, _ := ctx.Deadline()
	request := &message.Departure{Budget: int64(time.Until(deadline))}
	switch leader, _ := m.group.Leader(); leader {
	case "":
		return nil, m.Redirect()
	case m.settings.NodeID:
		return m.commands.Depart(ctx, leader, 0, request)
	default:
		return interconnect.Call(ctx, m.hub, leader, operation.StoppingNodeDrain, request)
	}
}

func (m *member) resign(ctx context.Context) {
	m.commands.Resign()
	m.yield(ctx)
}

func (m *member) leave(ctx context.Context) {
	m.links.Retire(ctx)
	view := m.state.View()
	// The time of the drain may be over, and the others must hear of that all the same.
	switch telling := context.WithoutCancel(ctx); {
	case !view.Replicates():
	case !view.Holds(m.settings.NodeID):
		m.announce(telling, cluster.Gone)
	default:
		m.announce(telling, cluster.Drained)
		draining := func(p cluster.Peer) bool { return p.Stage == cluster.Terminating && !m.port.Node(p.Node).Silent }
		// With a successor the others move their steps, and would wait for this node as long as it answers.
		for !m.hasSuccessor() && slices.ContainsFunc(m.group.Peers(), draining) && clock.Sleep(ctx, departurePause) {
		}
	}
}
