package execution

import (
	"time"

	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/report"
)

// Traffic returns what the steps and relays of the graph have done here and are doing, for the topic TRAFFIC.
func (s *Snapshot) Traffic() (nodes []message.NodeReading, branches []message.BranchReading) {
	edges := s.summaries.Totals()
	for i := range s.Revision.Nodes {
		identity := s.Revision.Nodes[i].Identity
		reading := message.NodeReading{Kind: uint8(identity.Kind), Name: identity.Name, Edges: edges[identity], Retained: uint64(s.kept(identity))}
		if found, runs := s.byID[identity]; runs {
			reading.MessageErrors, reading.GeneralErrors = found.task.Errors()
			reading.Waiting, reading.Activity = uint64(found.task.Waiting()), s.activity(found)
		} else if relay := s.Relays[identity.Name]; identity.Kind == revision.NodeKindRelay && relay != nil {
			reading.Activity = &message.Activity{Subscribed: uint64(relay.Subscribed())}
		}
		if reading.Edges != nil || reading.Activity != nil || reading.Retained > 0 {
			nodes = append(nodes, reading)
		}
	}
	for name, registry := range s.Branches {
		branches = append(branches, message.BranchReading{Name: name, Live: uint64(registry.Len())})
	}
	return nodes, branches
}

// kept is the size of the state of a step: its rows, or the keys of a deduplicator that runs.
func (s *Snapshot) kept(identity revision.Identity) int {
	if identity.Kind != revision.NodeKindDeduplicator {
		return s.Retained(identity)
	}
	if found, runs := s.byID[identity]; runs {
		return found.task.Remembers()
	}
	return 0
}

func (s *Snapshot) activity(of step) *message.Activity {
	a := of.task.Activity()
	if r := of.readiness(); r != nil {
		a.Connection = &message.ConnectionReading{}
		if r.Err != nil {
			a.Connection.Fault = report.FaultOf(r.Err)
		}
		if r.Err != nil && r.Backoff > 0 {
			a.Connection.NextTry = new(int64(max(0, r.Backoff-time.Since(r.Since))))
		}
	}
	if reign := s.reigns[of.task.Identity()]; reign != nil {
		if stalled := reign.Standing().Stalled; stalled != nil {
			a.Stalled = report.FaultOf(stalled).Message
		}
	}
	return a
}

// Errors returns the latest events of a domain on this node.
func (h *Host) Errors(domain string) []message.ErrorReading { return h.journal.Entries(domain) }
