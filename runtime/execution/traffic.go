package execution

import (
	"cmp"
	"time"

	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/node"
	"nervix/runtime/report"
)

// Traffic returns what the steps and relays of the graph have done here and are doing, for the topic TRAFFIC.
func (s *Snapshot) Traffic() (nodes []message.NodeReading, branches []message.BranchReading) {
	edges := s.summaries.Totals()
	for _, identity := range s.Steps() {
		reading := message.NodeReading{Kind: uint8(identity.Kind), Name: identity.Name, Edges: edges[identity], Retained: uint64(s.kept(identity))}
		for _, found := range s.running(identity) {
			failed, general := found.task.Errors()
			reading.MessageErrors, reading.GeneralErrors = reading.MessageErrors+failed, reading.GeneralErrors+general
			reading.Waiting += uint64(found.task.Waiting())
			reading.Skipped += found.task.Skipped()
			reading.Join = addJoins(reading.Join, joinOf(found.task))
			if identity.Kind == revision.NodeKindWindowProcessor {
				reading.Window = addWindow(reading.Window, found.task)
			}
			if a := s.activity(found); reading.Activity == nil || ease(a) < ease(reading.Activity) {
				reading.Activity = a
			}
		}
		if identity.Kind == revision.NodeKindIngestor {
			describeSource(&reading, s.running(identity))
		}
		if relay := s.Relays[identity.Name]; identity.Kind == revision.NodeKindRelay && relay != nil {
			reading.Activity = &message.Activity{Subscribed: uint64(relay.Subscribed())}
			for _, part := range relay.Partitions() {
				reading.Activity.Subscribed = max(reading.Activity.Subscribed, uint64(part.Subscribed()))
			}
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

// describeSource adds the lag and the facts of an ingestor to its reading.
func describeSource(reading *message.NodeReading, instances []step) {
	if len(instances) == 0 {
		return
	}
	if lag := lagOf(instances); lag != nil {
		reading.Lag = &lag.LagReading
	}
	for _, notice := range instances[0].task.Notices() {
		if notice.Kind == connector.NoticeFact {
			reading.Facts = append(reading.Facts, message.FactReading{Subject: notice.Subject, Text: report.Shown(notice.Text)})
		}
	}
}

// lagOf returns the lag of an ingestor, or nil. Each instance measures the whole lag, so the figures do not add up.
func lagOf(instances []step) (highest *connector.Lag) {
	for _, found := range instances {
		if lag := found.task.Lag(); lag != nil && (highest == nil || lag.Amount > highest.Amount) {
			highest = lag
		}
	}
	return highest
}

// addWindow adds one partition of a window processor to a reading, which may be nil.
func addWindow(sum *message.WindowReading, task *node.Task) *message.WindowReading {
	sum = cmp.Or(sum, &message.WindowReading{Now: task.Now()})
	sum.Late += uint64(task.Readings().Late.Load())
	sum.Watermark = earlier(sum.Watermark, task.Readings().Watermark.Load())
	sum.Closes = earlier(sum.Closes, task.Readings().Closes.Load())
	return sum
}

// kept is the size of the state of a step: its rows, or the keys of a deduplicator that runs.
func (s *Snapshot) kept(identity revision.Identity) (keys int) {
	if identity.Kind != revision.NodeKindDeduplicator {
		return s.Retained(identity)
	}
	for _, found := range s.running(identity) {
		keys += int(found.task.Readings().Keys.Load())
	}
	return keys
}

// ease is least for the partition that holds its step up: one that cannot go on, or else the one that was idle least.
func ease(a *message.Activity) (idle int64) {
	if a.Stalled != "" || len(a.Lacks) > 0 || a.Connection != nil && a.Connection.Fault != nil {
		return -1
	}
	for _, t := range a.Times {
		if t.Occupation == message.OccupationIdle {
			idle += t.Recent
		}
	}
	return idle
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

// Drops returns the counts of the rows that were dropped on this node.
func (h *Host) Drops() *report.Drops { return h.config.drops }
