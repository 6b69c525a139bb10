package command

import (
	"context"
	"strings"
	"time"

	"nervix/controlplane/handoff"
	"nervix/generated/failure"
	"nervix/generated/message"
	contract "nervix/generated/operation"
	"nervix/runtime/interconnect"
)

// departureWait is how long the request of a stopping node waits before it is answered that the moves go on.
const departureWait = 250 * time.Millisecond

// departure is the drain of one stopping process. It sets no cordon: the mark of the process keeps new work away.
type departure struct {
	process uint64
	done    chan struct{}
	// status and err are readable once done is closed. The error tells that the drain was interrupted.
	status message.DepartureStatus
	err    error
}

// Serve answers the nodes that stop. A certificate names its node, so each can drain only itself.
func (s *Service) Serve(hub *interconnect.Hub) error {
	return interconnect.HandleCall(hub, contract.StoppingNodeDrain, func(ctx context.Context, from interconnect.Peer, request *message.Departure) (*message.DepartureStatus, error) {
		return s.Depart(ctx, from.Node, from.Epoch, request)
	})
}

// Depart moves the steps of a process that stops, within its budget, and tells after a moment how far that has come.
// The moves go on without the caller. It fails with failure.RemoteRejected unless this node leads.
func (s *Service) Depart(ctx context.Context, node string, process uint64, request *message.Departure) (*message.DepartureStatus, error) {
	d := s.departure(node, process, time.Duration(request.Budget))
	if d == nil {
		return nil, &failure.RemoteRejected{Subject: "a node that does not lead"}
	}
	limit, cancel := context.WithTimeout(ctx, departureWait)
	defer cancel()
	select {
	case <-d.done:
		if d.err != nil {
			return nil, &failure.RemoteRejected{Subject: "a drain that was interrupted"}
		}
		return &d.status, nil
	case <-limit.Done():
		return &message.DepartureStatus{}, nil
	}
}

// departure returns that of a process, a new one if there is none; nil outside of a tenure.
func (s *Service) departure(node string, process uint64, budget time.Duration) *departure {
	s.mu.Lock()
	defer s.mu.Unlock()
	t := s.tenure.Load()
	if t.ctx.Err() != nil || s.deposed() {
		return nil
	}
	if d := t.departures[node]; d != nil && d.process == process {
		return d
	}
	d := &departure{process: process, done: make(chan struct{})}
	t.departures[node] = d
	t.group.Go(func() {
		defer close(d.done)
		if d.status, d.err = s.vacate(t.ctx, node, time.Now().Add(budget)); d.err != nil {
			s.mu.Lock()
			defer s.mu.Unlock()
			delete(t.departures, node)
		}
	})
	return d
}

// vacate makes the moves of DRAIN NODE until an end. An error tells that they were interrupted.
func (s *Service) vacate(ctx context.Context, node string, end time.Time) (message.DepartureStatus, error) {
	limit, cancel := context.WithDeadline(ctx, end)
	defer cancel()
	account, err := s.moveAll(limit, end, func(c handoff.Cluster) ([]handoff.Move, error) { return c.Drain(node) })
	status := message.DepartureStatus{Done: true, Failed: account.Failed() || err != nil, Account: drainLines(account, node)}
	if undecided(ctx, err) && time.Now().Before(end) {
		s.config.Logger.Warn("the drain of a stopping node was interrupted", "node", node, "account", strings.Join(status.Account[1:], "; "), "error", err)
		return status, err
	}
	if err != nil {
		status.Account = append(account.Lines("could not drain node '"+node+"'", "moved"), err.Error())
	}
	return status, nil
}
