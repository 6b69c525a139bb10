package server

import (
	"context"
	"time"

	"nervix/generated/metric"
	"nervix/generated/operation"
	"nervix/runtime/clock"
	"nervix/runtime/interconnect"
)

// countInterval is how far the counters of the interconnect may trail its own totals.
const countInterval = time.Second

var ways = map[string]func(interconnect.Stats) interconnect.Traffic{
	metric.WayInbound:  func(all interconnect.Stats) interconnect.Traffic { return all.Incoming },
	metric.WayOutbound: func(all interconnect.Stats) interconnect.Traffic { return all.Outgoing },
}

// watchInterconnect exposes what the interconnect holds.
func (m *member) watchInterconnect() {
	m.metrics.InterconnectCredentialsExpirySeconds.Watch(func() float64 { return float64(m.hub.Expires().Unix()) })
	m.metrics.InterconnectCredentialsGeneration.Watch(func() float64 { return float64(m.hub.Stats().Generation) })
	for i, budget := range operation.Budgets {
		m.metrics.InterconnectMemoryBytes.Watch(metric.BudgetLabels{Budget: budget.Name}, func() float64 { return float64(m.hub.Stats().Memory[i]) })
	}
	for i, crew := range operation.Crews {
		m.metrics.InterconnectJobs.Watch(metric.CrewLabels{Crew: crew.Name}, func() float64 { return float64(m.hub.Stats().Jobs[i]) })
	}
	for i, quota := range operation.Quotas {
		labels := metric.QuotaLabels{Quota: quota.Name, Way: metric.WayOutbound}
		m.metrics.InterconnectWaitingExchanges.Watch(labels, func() float64 { return float64(m.hub.Stats().Waiting[i]) })
	}
	for way, of := range ways {
		for i, class := range operation.Classes {
			m.metrics.InterconnectConnections.Watch(metric.PoolLabels{Pool: class.Name, Way: way}, func() float64 { return float64(of(m.hub.Stats()).Connections[i]) })
		}
		for i, quota := range operation.Quotas {
			m.metrics.InterconnectExchanges.Watch(metric.QuotaLabels{Quota: quota.Name, Way: way}, func() float64 { return float64(of(m.hub.Stats()).Admitted[i]) })
		}
	}
}

// countInterconnect carries the totals of the hub into counters, until the context ends.
func (m *member) countInterconnect(ctx context.Context) {
	var counted interconnect.Totals
	for before := (interconnect.Stats{}); ctx.Err() == nil; {
		now, totals := m.hub.Stats(), m.hub.Totals()
		m.metrics.InterconnectGrantsTotal.Add(float64(totals.Grants - counted.Grants))
		for i, quota := range operation.Quotas {
			m.countWork(metric.QuotaLabels{Quota: quota.Name, Way: metric.WayInbound}, totals.Incoming[i], counted.Incoming[i])
			m.countWork(metric.QuotaLabels{Quota: quota.Name, Way: metric.WayOutbound}, totals.Outgoing[i], counted.Outgoing[i])
		}
		is, was := now.Failures, before.Failures
		for reason, more := range map[string]int{
			metric.ReasonResolution: is.Resolution - was.Resolution, metric.ReasonSetup: is.Setup - was.Setup,
			metric.ReasonHandshake: is.Handshake - was.Handshake, metric.ReasonCapacity: is.Capacity - was.Capacity, metric.ReasonClosed: is.Closed - was.Closed,
		} {
			m.metrics.InterconnectConnectionFailuresTotal.With(metric.ReasonLabels{Reason: reason}).Add(float64(more))
		}
		for way, of := range ways {
			for i, quota := range operation.Quotas {
				m.metrics.InterconnectRefusedTotal.With(metric.QuotaLabels{Quota: quota.Name, Way: way}).Add(float64(of(now).Refused[i] - of(before).Refused[i]))
			}
		}
		before, counted = now, totals
		clock.Sleep(ctx, countInterval)
	}
}

func (m *member) countWork(labels metric.QuotaLabels, is, was interconnect.Work) {
	m.metrics.InterconnectBytesTotal.With(labels).Add(float64(is.Bytes - was.Bytes))
	m.metrics.InterconnectResetsTotal.With(labels).Add(float64(is.Resets - was.Resets))
}

// timeRequest is interconnect.Config.Ended.
func (s *Server) timeRequest(quota operation.Quota, took time.Duration, err error) {
	outcome := metric.OutcomeSuccess
	if err != nil {
		outcome = metric.OutcomeFailure
	}
	s.metrics.InterconnectRequestsTotal.With(metric.QuotaOutcomeLabels{Quota: operation.Quotas[quota].Name, Outcome: outcome}).Inc()
	s.metrics.InterconnectRequestSeconds.With(metric.QuotaLabels{Quota: operation.Quotas[quota].Name, Way: metric.WayOutbound}).Observe(took.Seconds())
}
