package interconnect

import (
	"errors"

	"nervix/generated/failure"
	"nervix/generated/operation"
)

// Stats is what a hub holds. The constants of package operation index its arrays. The values are read
// one after the other, so they need not belong to one instant.
type Stats struct {
	// Generation counts the credentials, from 1.
	Generation         uint64
	Peers              int
	Incoming, Outgoing Traffic
	// Waiting counts the outgoing exchanges that have no stream yet.
	Waiting [len(operation.Quotas)]int
	// Memory is in bytes.
	Memory [len(operation.Budgets)]int
	// Jobs run or wait.
	Jobs     [len(operation.Crews)]int
	Failures Failures
}

// Traffic is the part of Stats for one direction.
type Traffic struct {
	// Sockets include those that are still being set up.
	Sockets, Handshakes int
	// Connections are bound to their class, and may be draining.
	Connections [len(operation.Classes)]int
	// Admitted exchanges are in flight. Refused counts all that ever failed for want of admission.
	Admitted, Refused [len(operation.Quotas)]int
}

// Failures count the failed outbound pool connections by reason.
type Failures struct{ Resolution, Setup, Handshake, Capacity, Closed int }

// Stats returns a snapshot.
func (h *Hub) Stats() Stats {
	targets := *h.targets.Load()
	s := Stats{Generation: h.current.Load().number, Peers: len(targets), Incoming: h.in.traffic(), Outgoing: h.out.traffic()}
	for _, t := range targets {
		for i := range s.Waiting {
			s.Waiting[i] += int(t.waiting[i].Load())
		}
	}
	for i := range h.budgets {
		h.budgets[i].mu.Lock()
		s.Memory[i] = h.budgets[i].used
		h.budgets[i].mu.Unlock()
	}
	for i, c := range h.workerPools {
		s.Jobs[i] = len(c.present)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	s.Failures = h.failures
	return s
}

func (d *direction) traffic() Traffic {
	t := Traffic{Sockets: len(d.sockets), Handshakes: len(d.handshakes)}
	for i := range t.Connections {
		t.Connections[i] = int(d.connections[i].Load())
	}
	for i := range t.Admitted {
		t.Admitted[i], t.Refused[i] = len(d.admitted[i]), int(d.refused[i].Load())
	}
	return t
}

// Totals is what a hub has done since its start.
type Totals struct {
	Incoming, Outgoing [len(operation.Quotas)]Work
	// Grants counts the bodies of deliveries for which room was reserved.
	Grants int64
}

// Work is the part of Totals for one quota and direction.
type Work struct {
	// Bytes were sent or received. Resets counts the exchanges that ran out of time here.
	Bytes, Resets int64
}

// Totals returns a snapshot.
func (h *Hub) Totals() Totals {
	t := Totals{Grants: h.grants.Load()}
	for i := range operation.Quotas {
		t.Incoming[i], t.Outgoing[i] = Work{h.in.bytes[i].Load(), h.in.resets[i].Load()}, Work{h.out.bytes[i].Load(), h.out.resets[i].Load()}
	}
	return t
}

func (h *Hub) countFailure(err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	switch {
	case errors.Is(err, failure.CodePeerUnresolved):
		h.failures.Resolution++
	case errors.Is(err, failure.CodePeerUnreachable):
		h.failures.Setup++
	case errors.Is(err, failure.CodeInterconnectFull):
		h.failures.Capacity++
	case errors.Is(err, errLost):
		h.failures.Closed++
	default:
		h.failures.Handshake++
	}
}
