package server

import (
	"context"
	"slices"
	"time"

	"nervix/controlplane/cluster"
	"nervix/generated/metric"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

// countInterval is how far the counters of the interconnect may trail its own totals.
const countInterval = time.Second

var ways = map[string]func(interconnect.Stats) interconnect.Traffic{
	metric.WayInbound:  func(s interconnect.Stats) interconnect.Traffic { return s.Incoming },
	metric.WayOutbound: func(s interconnect.Stats) interconnect.Traffic { return s.Outgoing },
}

// watchCluster exposes the members and what the interconnect holds.
func (s *Server) watchCluster() {
	m := s.metrics
	m.ClusterVoters.Watch(func() float64 { return float64(len(s.consensus.Status().Membership.Voters)) })
	m.ClusterUnavailableMembers.Watch(s.unavailableMembers)
	if s.hub == nil {
		return
	}
	m.InterconnectCredentialsExpirySeconds.Watch(func() float64 { return float64(s.hub.Expires().Unix()) })
	m.InterconnectCredentialsGeneration.Watch(func() float64 { return float64(s.hub.Stats().Generation) })
	for i, budget := range operation.Budgets {
		m.InterconnectMemoryBytes.Watch(metric.BudgetLabels{Budget: budget.Name}, func() float64 { return float64(s.hub.Stats().Memory[i]) })
	}
	for i, crew := range operation.Crews {
		m.InterconnectJobs.Watch(metric.CrewLabels{Crew: crew.Name}, func() float64 { return float64(s.hub.Stats().Jobs[i]) })
	}
	for way, of := range ways {
		for i, class := range operation.Classes {
			m.InterconnectConnections.Watch(metric.PoolLabels{Pool: class.Name, Way: way}, func() float64 { return float64(of(s.hub.Stats()).Connections[i]) })
		}
		for i, quota := range operation.Quotas {
			m.InterconnectExchanges.Watch(metric.QuotaLabels{Quota: quota.Name, Way: way}, func() float64 { return float64(of(s.hub.Stats()).Admitted[i]) })
		}
	}
}

func (s *Server) unavailableMembers() (count float64) {
	status := s.status()
	for _, m := range status.Members {
		if m.Name != status.Self && !slices.ContainsFunc(status.Peers, func(p cluster.Peer) bool { return p.Node == m.Name && p.Available }) {
			count++
		}
	}
	return count
}

// countInterconnect carries the totals of the hub into counters, until the context ends.
func (s *Server) countInterconnect(ctx context.Context) {
	ticker := time.NewTicker(countInterval)
	defer ticker.Stop()
	for before := (interconnect.Stats{}); ctx.Err() == nil; {
		now := s.hub.Stats()
		is, was := now.Failures, before.Failures
		for reason, more := range map[string]int{
			metric.ReasonResolution: is.Resolution - was.Resolution, metric.ReasonSetup: is.Setup - was.Setup,
			metric.ReasonHandshake: is.Handshake - was.Handshake, metric.ReasonCapacity: is.Capacity - was.Capacity, metric.ReasonClosed: is.Closed - was.Closed,
		} {
			s.metrics.InterconnectConnectionFailuresTotal.With(metric.ReasonLabels{Reason: reason}).Add(float64(more))
		}
		for way, of := range ways {
			for i, quota := range operation.Quotas {
				s.metrics.InterconnectRefusedTotal.With(metric.QuotaLabels{Quota: quota.Name, Way: way}).Add(float64(of(now).Refused[i] - of(before).Refused[i]))
			}
		}
		before = now
		select {
		case <-ticker.C:
		case <-ctx.Done():
		}
	}
}
