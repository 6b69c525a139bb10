package execution

import (
	"math"
	"strings"

	"github.com/prometheus/client_golang/prometheus"

	"nervix/generated/message"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/branch"
	"nervix/runtime/node"
	"nervix/runtime/relay"
	"nervix/runtime/summary"
)

// newTracker makes the tracker of a domain, which counts outcomes.
func newTracker(config *Config, domain string) *ack.Tracker {
	outcomes := func(outcome string) prometheus.Counter {
		return config.Metrics.AckOutcomesTotal.With(metric.DomainOutcomeLabels{Domain: domain, Outcome: outcome})
	}
	succeeded, failed := outcomes(metric.OutcomeSuccess), outcomes(metric.OutcomeFailure)
	return &ack.Tracker{Settled: func(success, failure int) {
		succeeded.Add(float64(success))
		failed.Add(float64(failure))
	}}
}

// newMeter measures a relay; depth and depths are what DESCRIBE shows of it and of its branches.
func newMeter(config *Config, domain, name string, depth *summary.Distribution, depths *relay.Depths) *relay.Meter {
	labels := metric.NodeLabels{
		Domain: domain, TargetKind: revision.NodeKindRelay.String(), Target: name, PhysicalNodeID: config.Node,
		Direction: "received", Relay: name, PeerKind: metric.None, Peer: metric.None,
	}
	return &relay.Meter{
		Messages: config.Metrics.MessagesTotal.With(labels), Batches: config.Metrics.BatchesTotal.With(labels),
		Bytes: config.Metrics.BytesTotal.With(labels), Depth: depth, Depths: depths,
		Waiting: config.Metrics.RelayBufferLen.With(metric.RelayLabels{Domain: domain, Relay: name, PhysicalNodeID: config.Node}),
	}
}

// watch exposes what a snapshot holds: open source groups, branches and queues; of a stopped domain
// only its branches. It replaces the watches of the previous snapshot and ends the series of what
// that one alone held.
func (d *Domain) watch(previous, s *Snapshot) {
	before, domain := d.watches, s.Revision.Domain
	d.watches = nil
	if s.Revision.Mode == revision.BuildModeRunning {
		d.watches = append(d.watches, d.config.Metrics.AckPending.Watch(metric.DomainLabels{Domain: domain}, number(d.tracker.Outstanding)))
	} else {
		// Nothing runs, so that relays and acknowledgements have nothing to show.
		forgetDomain(d.config, domain)
	}
	if len(s.reigns) > 0 && len(s.layout.placed) > 0 {
		d.watches = append(d.watches, d.config.Metrics.StateCopiesMissing.Watch(metric.DomainLabels{Domain: domain}, number(s.missingCopies)))
	}
	if len(s.leftOnDisk)+len(previous.leftOnDisk) > 0 {
		stranded := 0
		for _, rows := range s.leftOnDisk {
			stranded += rows
		}
		d.config.Metrics.StrandedRows.With(metric.DomainLabels{Domain: domain}).Set(float64(stranded))
	}
	for name, registry := range s.Branches {
		d.watches = append(d.watches, d.config.Metrics.BranchInstances.Watch(
			metric.BranchLabels{Domain: domain, Branch: name, PhysicalNodeID: d.config.Node}, number(registry.Len)))
	}
	for _, declared := range s.Steps() {
		d.watchStep(declared, s.running(declared))
	}
	// A watch that was replaced above stays.
	for _, stop := range before {
		stop()
	}
	for name := range previous.Relays {
		if s.Relays[name] == nil {
			d.config.Metrics.Forget(prometheus.Labels{"domain": domain, "relay": name})
		}
	}
	for name := range previous.HashMaps {
		if s.HashMaps[name] == nil {
			d.forgetNode(revision.Identity{Kind: revision.NodeKindLookup, Name: name})
		}
	}
	for name := range previous.Branches {
		if s.Branches[name] == nil {
			d.config.Metrics.Forget(prometheus.Labels{"domain": domain, "branch": name})
		}
	}
}

// watchStep exposes the queues and times of a step. Of its partitions the fullest queue counts, and all else adds up.
func (d *Domain) watchStep(declared revision.Identity, parts []step) {
	domain, metrics := d.layout.domain, d.config.Metrics
	queues, waits := map[metric.QueueLabels][]node.Queue{}, []node.StateWait(nil)
	for _, part := range parts {
		for _, queue := range part.task.Queues() {
			labels := metric.QueueLabels{Queue: queue.Kind, Domain: domain, Owner: queue.Owner}
			queues[labels] = append(queues[labels], queue)
		}
		waits = addWaits(waits, part.task.StateWaits())
	}
	for labels, list := range queues {
		d.watches = append(d.watches, metrics.QueueCapacity.Watch(labels, number(list[0].Capacity)), metrics.QueueLength.Watch(labels, func() (most float64) {
			for _, queue := range list {
				most = max(most, float64(queue.Length()))
			}
			return most
		}))
	}
	for o := message.Occupation(0); o.Valid() && len(parts) > 0; o++ {
		labels := metric.TimeLabels{Domain: domain, TargetKind: declared.Kind.String(), Target: declared.Name, State: strings.ToLower(o.String())}
		d.watches = append(d.watches, metrics.TaskSecondsTotal.Watch(labels, func() (sum float64) {
			for _, part := range parts {
				sum += part.task.Seconds(o)
			}
			return sum
		}))
	}
	if declared.Kind == revision.NodeKindIngestor && len(parts) > 0 {
		d.watchLag(declared, parts)
	}
	for _, wait := range waits {
		labels := metric.StateLabels{Domain: domain, TargetKind: declared.Kind.String(), Target: declared.Name, Relay: wait.Relay}
		d.watches = append(d.watches, metrics.RowsWaitingForState.Watch(labels, number(wait.Rows)))
	}
}

// watchLag exposes the lag of an ingestor in the family of its unit, for as long as the lag is known.
func (d *Domain) watchLag(declared revision.Identity, instances []step) {
	metrics := d.config.Metrics
	labels := metric.TargetLabels{Domain: d.layout.domain, TargetKind: declared.Kind.String(), Target: declared.Name}
	for unit, family := range map[message.LagUnit]metric.TargetWatched{
		message.LagUnitRecords: metrics.SourceLagRecords, message.LagUnitBytes: metrics.SourceLagBytes, message.LagUnitFiles: metrics.SourceLagFiles,
	} {
		d.watches = append(d.watches, family.Watch(labels, func() float64 {
			if lag := lagOf(instances); lag != nil && lag.Unit == unit {
				return float64(lag.Amount)
			}
			return math.NaN()
		}))
	}
}

func number(read func() int) func() float64 { return func() float64 { return float64(read()) } }

// forgetNode ends the series of a step that leaves.
func (d *Domain) forgetNode(identity revision.Identity) {
	d.config.Metrics.Forget(prometheus.Labels{
		"domain": d.revision.Domain, "target_kind": identity.Kind.String(), "target": identity.Name,
	})
}

// forgetDomain ends the series of a domain whose tasks have stopped. The count of its failovers stays: the installation of a
// failover may be what stops them.
func forgetDomain(config *Config, domain string) {
	config.Metrics.Forget(prometheus.Labels{"domain": domain}, "nervix_failovers_total")
}

// countEvictions counts ended branches, by runs of one branch and reason.
func (d *Domain) countEvictions(gone []branch.Eviction) {
	domain := d.snapshot.Load().Revision.Domain
	for start := 0; start < len(gone); {
		name, reason := gone[start].Key.Branch, gone[start].Reason
		end := start + 1
		for end < len(gone) && gone[end].Key.Branch == name && gone[end].Reason == reason {
			end++
		}
		d.config.Metrics.BranchEvictionsTotal.With(metric.EvictionLabels{
			Domain: domain, Branch: name, PhysicalNodeID: d.config.Node, Reason: string(reason),
		}).Add(float64(end - start))
		start = end
	}
}
