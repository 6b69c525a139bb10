package server

import (
	"net"
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"nervix/controlplane/cluster"
	"nervix/controlplane/consensus"
	"nervix/generated/machine"
	"nervix/generated/metric"
)

// consensusEvents passes what consensus reports to the metrics and the log.
func (s *Server) consensusEvents() consensus.Events {
	outcome := func(name string) prometheus.Counter {
		return s.metrics.RaftProposalsTotal.With(metric.OutcomeLabels{Outcome: name})
	}
	proposals := map[consensus.ProposalOutcome]prometheus.Counter{
		consensus.ProposalApplied: outcome(metric.OutcomeSuccess), consensus.ProposalRefused: outcome(metric.OutcomeRefused),
		consensus.ProposalUnknown: outcome(metric.OutcomeUnknown),
	}
	return consensus.Events{
		ProposalEnded: func(how consensus.ProposalOutcome, took time.Duration) {
			proposals[how].Inc()
			s.metrics.RaftProposalSeconds.Observe(took.Seconds())
		},
		Synced:    func(_ int, _ uint64, took time.Duration) { s.metrics.StoreSyncSeconds.Observe(took.Seconds()) },
		Compacted: func(consensus.Position) { s.metrics.RaftSnapshotsTotal.Inc() },
		SlowSync: func(entries int, bytes uint64, took time.Duration) {
			s.log.Warn("the disk is slow", "entries", entries, "bytes", bytes, "took", took)
		},
		LeadershipChanged: func(l consensus.Leadership) {
			s.log.Debug("leadership changed", "term", l.Term, "leader", l.Leader, "leading", l.Leading)
		},
		Message: func(warning bool, text string) {
			if warning {
				s.log.Warn("consensus: " + text)
			} else {
				s.log.Debug("consensus: " + text)
			}
		},
	}
}

// watch exposes what is read when it is scraped: consensus, the committed state, the store and the
// bounded queues of the process. Everything read stays readable after the node has stopped.
func (s *Server) watch() {
	m := s.metrics
	m.RaftLeader.Watch(func() float64 {
		if s.consensus.Status().Leading {
			return 1
		}
		return 0
	})
	m.RaftTerm.Watch(func() float64 { return float64(s.consensus.Status().Term) })
	m.RaftCommittedIndex.Watch(func() float64 { return float64(s.consensus.Status().Committed) })
	m.RaftAppliedIndex.Watch(func() float64 { return float64(s.consensus.Status().Applied.Index) })
	m.RaftLogEntries.Watch(func() float64 { return float64(s.consensus.Observations().LogEntries) })
	m.RaftLogBytes.Watch(func() float64 { return float64(s.consensus.Observations().LogBytes) })
	m.ClusterVoters.Watch(func() float64 { return float64(len(s.consensus.Status().Membership.Voters)) })
	m.ClusterUnavailableMembers.Watch(s.unavailableMembers)
	m.CommandHistory.Watch(func() float64 { return float64(s.state.View().History()) })
	m.TransactionsLive.Watch(s.liveTransactions)
	m.StoreHealthy.Watch(func() float64 {
		if s.health.unfit.Load() == nil {
			return 1
		}
		return 0
	})
	m.StoreSizeBytes.Watch(func() float64 { return storeSize(s.config.store.root) })
	m.Sessions.Watch(func() float64 { return float64(s.sessions.Queues().Sessions) })
	m.IntakeInFlight.Watch(func() float64 { return float64(s.intake.InFlight()) })

	s.watchQueue(metric.QueueSessionLogins, func() (int, int) { return s.sessions.Unauthenticated(), s.config.sessions.Unauthenticated })
	s.watchQueue(metric.QueueSessionRequests, func() (int, int) { q := s.sessions.Queues(); return q.Requests, q.RequestLimit })
	s.watchQueue(metric.QueueSessionNotices, func() (int, int) { q := s.sessions.Queues(); return q.Notices, q.NoticeLimit })
	s.watchQueue(metric.QueueSessionRows, func() (int, int) { q := s.sessions.Queues(); return q.Rows, q.RowLimit })
	s.watchQueue(metric.QueueExecutions, func() (int, int) { return s.commands.Running(), s.commands.Concurrent() })
	s.watchQueue(metric.QueueRaftProposals, func() (int, int) { o := s.consensus.Observations(); return o.ProposalsInFlight, o.ProposalLimit })
	s.watchQueue(metric.QueueRaftReads, func() (int, int) { o := s.consensus.Observations(); return o.ReadsWaiting, o.ReadLimit })
	s.watchQueue(metric.QueueRaftMessages, func() (int, int) { o := s.consensus.Observations(); return o.InboundWaiting, o.InboundLimit })
	s.watchQueue(metric.QueueRaftApplyBytes, func() (int, int) {
		o := s.consensus.Observations()
		return int(o.ApplyingBytes), int(o.ApplyBytesLimit)
	})
	s.watchQueue(metric.QueueHTTPConnections, s.endpointConnections)
}

// endpointConnections returns the connections of the endpoint listeners and how many they may hold.
func (s *Server) endpointConnections() (length, capacity int) {
	for _, listener := range []net.Listener{s.listeners.intake, s.listeners.secure} {
		if listener != nil {
			capacity += s.config.intake.Connections
		}
	}
	return s.intake.Connections(), capacity
}

// watchQueue exposes a queue of which the process has one.
func (s *Server) watchQueue(kind string, read func() (length, capacity int)) {
	labels := metric.QueueLabels{Queue: kind, Domain: metric.None, Owner: metric.None}
	s.metrics.QueueLength.Watch(labels, func() float64 { length, _ := read(); return float64(length) })
	s.metrics.QueueCapacity.Watch(labels, func() float64 { _, capacity := read(); return float64(capacity) })
}

func (s *Server) liveTransactions() float64 {
	live := 0
	for _, transaction := range s.state.View().Transactions() {
		if !machine.TransactionState(transaction.State).Terminal() {
			live++
		}
	}
	return float64(live)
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
