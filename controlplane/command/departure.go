package command

import (
	"context"
	"slices"
	"strings"
	"time"

	"nervix/controlplane/handoff"
	"nervix/generated/failure"
	"nervix/generated/message"
	contract "nervix/generated/operation"
	"nervix/runtime/clock"
	"nervix/runtime/interconnect"
)

const (
	// departureWait is how long the request of a stopping node waits before it is answered that the moves go on.
	departureWait = 250 * time.Millisecond
	// departurePoll lies between two looks at what a stopping node is still needed for. Not all of that is in the log.
	departurePoll = 10 * time.Millisecond
	// departureNotice bounds the wait for the request of another node that stops. It may have been killed since.
	departureNotice = time.Second
)

// departure is the drain of one stopping process. It sets no cordon: the mark of the process keeps new work away.
type departure struct {
	process uint64
	// moved tells that its moves have ended. Service.mu guards it.
	moved bool
	done  chan struct{}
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
		if d.status, d.err = s.vacate(t, d, node, time.Now().Add(budget)); d.err != nil {
			s.mu.Lock()
			defer s.mu.Unlock()
			delete(t.departures, node)
		}
	})
	return d
}

// vacate makes the moves of DRAIN NODE, and waits until the node is not needed, until an end. An error tells that it was interrupted.
func (s *Service) vacate(t *tenure, d *departure, node string, end time.Time) (message.DepartureStatus, error) {
	ctx := t.ctx
	limit, cancel := context.WithDeadline(ctx, end)
	defer cancel()
	account, err := s.moveAll(limit, end, func(c handoff.Cluster) ([]handoff.Batch, error) { return c.Drain(node) })
	s.mu.Lock()
	d.moved = true
	s.mu.Unlock()
	for since := time.Now(); err == nil && (s.copying(node) || s.othersMove(t, time.Since(since) < departureNotice)); {
		if !clock.Sleep(limit, departurePoll) {
			err = limit.Err()
		}
	}
	status := message.DepartureStatus{Done: true, Failed: account.Failed() || err != nil}
	result := "drained"
	if status.Failed {
		result = "could not drain"
	}
	status.Account = account.Lines(result+" node '"+node+"'", "moved")
	if undecided(ctx, err) && time.Now().Before(end) {
		s.config.Logger.Warn("the drain of a stopping node was interrupted", "node", node, "account", strings.Join(status.Account[1:], "; "), "error", err)
		return status, err
	}
	if err != nil {
		status.Account = append(status.Account, err.Error())
	}
	return status, nil
}

// copying reports whether a node that stops is about to be replaced as a replica, or has been and is still a holder.
// A new partition may also have yet to fetch its state from there.
func (s *Service) copying(node string) bool {
	view, members := s.View(), s.config.members()
	for _, d := range view.Domains() {
		for _, entry := range d.Record.Nodes {
			switch {
			case entry.Primary != node && view.Inherits(d.Record.Name, entry.Key, node):
				return true
			case entry.Primary == node || !slices.Contains(members.Live, entry.Primary):
			case slices.Contains(entry.Replicas, node):
				if members.Replaces(&entry, node) {
					return true
				}
			case slices.Contains(view.Holders(d.Record.Name, entry.Key), node):
				return true
			}
		}
	}
	return false
}

// othersMove reports whether the steps of a stopping node have yet to move. Every live node takes part in that, so one that
// had finished, and could not say that it is gone, would hold those moves up until it is lost. With unasked, a node counts
// that has not asked for its moves yet.
func (s *Service) othersMove(t *tenure, unasked bool) bool {
	view, members := s.View(), s.config.members()
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.ContainsFunc(members.Leaving, func(node string) bool {
		if d := t.departures[node]; d != nil && !d.moved {
			return true // Its last move may be stored, and not yet installed.
		}
		return unasked && t.departures[node] == nil && view.CountOwned(node) > 0
	})
}
