// Code generated from spec/ by go generate. DO NOT EDIT.

package metric

import "github.com/prometheus/client_golang/prometheus"

// Families holds every metric family of the process.
type Families struct {
	// ClusterVoters: members that vote.
	ClusterVoters Watched
	// ClusterUnavailableMembers: members that this node counts as unavailable, or has not heard of.
	ClusterUnavailableMembers Watched
	// InterconnectConnections: connections to other nodes.
	InterconnectConnections PoolWatched
	// InterconnectExchanges: exchanges in flight.
	InterconnectExchanges QuotaWatched
	// InterconnectWaitingExchanges: outbound exchanges that wait for a connection or a free stream.
	InterconnectWaitingExchanges QuotaWatched
	// InterconnectMemoryBytes: memory that exchanges hold.
	InterconnectMemoryBytes BudgetWatched
	// InterconnectJobs: jobs that run or wait.
	InterconnectJobs CrewWatched
	// InterconnectRefusedTotal: exchanges that their quota did not admit.
	InterconnectRefusedTotal QuotaCounter
	// InterconnectResetsTotal: exchanges that this node ended because their deadline had passed or
	// their bytes stood still.
	InterconnectResetsTotal QuotaCounter
	// InterconnectBytesTotal: bytes of records and bodies that exchanges have sent and received;
	// bulk, resource and snapshot are the bulk transfers.
	InterconnectBytesTotal QuotaCounter
	// InterconnectRequestsTotal: outbound requests and events that have ended in success or failure.
	InterconnectRequestsTotal QuotaOutcomeCounter
	// InterconnectRequestSeconds: time from the beginning of an outbound request or event to its
	// answer or failure.
	InterconnectRequestSeconds QuotaHistogram
	// InterconnectGrantsTotal: batches of other nodes for which this node has reserved room.
	InterconnectGrantsTotal prometheus.Counter
	// InterconnectConnectionFailuresTotal: outbound connections that failed or were lost.
	InterconnectConnectionFailuresTotal ReasonCounter
	// InterconnectCredentialsExpirySeconds: unix time at which the certificate of the node ends.
	InterconnectCredentialsExpirySeconds Watched
	// InterconnectCredentialsGeneration: number of the credentials in use; it grows by one with each
	// rotation.
	InterconnectCredentialsGeneration Watched
	// ForwardedRowsTotal: rows that another cluster node has admitted.
	ForwardedRowsTotal ChannelCounter
	// ForwardedBytesTotal: bytes of their encoded batches.
	ForwardedBytesTotal ChannelCounter
	// ForwardWaitSeconds: how long the batch on its way has waited for its admission; 0 without one.
	ForwardWaitSeconds ChannelWatched
	// ForwardAwaitedBatches: batches whose rows other cluster nodes have yet to settle.
	ForwardAwaitedBatches Watched
	// StrandedRows: retained rows on this cluster node's disk whose node of the graph has another
	// owner now.
	StrandedRows DomainGauge
	// StateCopiesMissing: copies that the states of this cluster node's steps should have and do not.
	StateCopiesMissing DomainWatched
	// StateConfirmSeconds: time from the beginning of a write of state until all holders have it.
	StateConfirmSeconds DomainHistogram
	// StateSuccessionSeconds: time that a new owner took to fence the former one and to get the
	// newest copy of a state.
	StateSuccessionSeconds DomainHistogram
	// FailoversTotal: nodes of a graph that this cluster node, as the leader, gave to another owner,
	// or began anew because its store was emptied.
	FailoversTotal DomainCounter
	// ForwardOldestAwaitedSeconds: age of the oldest of those batches; 0 without one.
	ForwardOldestAwaitedSeconds Watched
	// Sessions: open sessions.
	Sessions Watched
	// SessionRequestsTotal: finished requests by failure class.
	SessionRequestsTotal ClassCounter
	// SessionRequestSeconds: time from the arrival of a request to its result.
	SessionRequestSeconds prometheus.Observer
	// ConnectionsRefusedTotal: connections that a listener ended to keep its bounds.
	ConnectionsRefusedTotal DoorCounter
	// StreamsRefusedTotal: streams that did not become sessions, and request bodies that were ended
	// for their rate or compression.
	StreamsRefusedTotal DoorCounter
	// SessionEventsDroppedTotal: notices discarded for slow clients, and rows that DROPPING or
	// stalled subscriptions lost.
	SessionEventsDroppedTotal prometheus.Counter
	// AuthenticationFailuresTotal: refused authentications.
	AuthenticationFailuresTotal prometheus.Counter
	// PermissionDeniedTotal: requests of sessions that were refused for a missing right.
	PermissionDeniedTotal prometheus.Counter
	// AuditWriteFailuresTotal: audit lines that could not be written to their file and went to
	// standard error.
	AuditWriteFailuresTotal prometheus.Counter
	// CommandsTotal: executions of ordered commands by how they ended on this node.
	CommandsTotal DispositionCounter
	// CommandSeconds: time from the start of an execution to its terminal result, waits for locks
	// included.
	CommandSeconds prometheus.Observer
	// CommandHistory: executions in the command history.
	CommandHistory Watched
	// TransactionsLive: OPEN and COMMITTING transactions.
	TransactionsLive Watched
	// ChangesTotal: applied changes by executed quiesce level.
	ChangesTotal LevelCounter
	// DrainSeconds: time a pause needed to drain.
	DrainSeconds LevelHistogram
	// DomainAppliedRevision: cluster revision that the node applied for a domain.
	DomainAppliedRevision DomainGauge
	// DomainRunning: 1 while the domain runs.
	DomainRunning DomainGauge
	// RaftLeader: 1 while the node leads.
	RaftLeader Watched
	// RaftTerm: current term.
	RaftTerm Watched
	// RaftCommittedIndex: last committed log entry.
	RaftCommittedIndex Watched
	// RaftAppliedIndex: last log entry applied durably.
	RaftAppliedIndex Watched
	// RaftLogEntries: entries that the log keeps until its next compaction.
	RaftLogEntries Watched
	// RaftLogBytes: bytes of those entries.
	RaftLogBytes Watched
	// RaftProposalsTotal: changes proposed on this node by outcome.
	RaftProposalsTotal OutcomeCounter
	// RaftProposalSeconds: time from a proposal to its durable application or its refusal.
	RaftProposalSeconds prometheus.Observer
	// RaftSnapshotsTotal: log compactions to a snapshot.
	RaftSnapshotsTotal prometheus.Counter
	// StoreSyncSeconds: time of one synced write of the log.
	StoreSyncSeconds prometheus.Observer
	// StoreHealthy: 1 while the directories of the store are in place, are writable and have room; at
	// 0 changes are refused.
	StoreHealthy Watched
	// StoreSizeBytes: bytes of all files below the store's directory.
	StoreSizeBytes Watched
	// BackupsTotal: backups that ended on this node, by whether their archive was made.
	BackupsTotal OutcomeCounter
	// BackupLastSuccessTimestampSeconds: when a client last took a whole archive from this process; 0
	// before the first.
	BackupLastSuccessTimestampSeconds Watched
	// MessagesTotal: records received or sent.
	MessagesTotal NodeCounter
	// BatchesTotal: batches received or sent.
	BatchesTotal NodeCounter
	// BytesTotal: logical Arrow bytes received or sent, payload bytes at ingestors.
	BytesTotal NodeCounter
	// MessagesPerBatch: records of one batch.
	MessagesPerBatch NodeHistogram
	// DeliveryLatencySeconds: time from ingestion to this edge, of every record.
	DeliveryLatencySeconds NodeTally
	// RelayBufferLen: batches waiting in a relay channel when one was added.
	RelayBufferLen RelayHistogram
	// BranchInstances: concrete branches that are alive.
	BranchInstances BranchWatched
	// BranchEvictionsTotal: concrete branches evicted, once per key and node.
	BranchEvictionsTotal EvictionCounter
	// SessionSubscriptions: session subscriptions of a relay.
	SessionSubscriptions SubscriptionGauge
	// MessageErrorsTotal: records that met their message error policy.
	MessageErrorsTotal MessageErrorCounter
	// IngestErrorsTotal: failures of an ingestor that are not tied to one record's route.
	IngestErrorsTotal IngestErrorCounter
	// IngestorHeld: 1 while a pause keeps records out of the ingestor.
	IngestorHeld HoldGauge
	// ConnectionReady: 1 while an ingestor, emitter or lookup is connected to its external system.
	ConnectionReady TargetGauge
	// ConnectionFailuresTotal: times a connection to an external system was found unusable, retries
	// included.
	ConnectionFailuresTotal TargetCounter
	// AckPending: groups of source records that wait for an outcome.
	AckPending DomainWatched
	// AckOutcomesTotal: outcomes of source records; a group of a source without acknowledgement
	// counts once.
	AckOutcomesTotal DomainOutcomeCounter
	// RowsLostTotal: rows that are gone for good. Once read, only those of sources and emitters
	// without acknowledgement, those of DETACHED consumers and those whose dead letter fails can be
	// lost.
	RowsLostTotal LossCounter
	// RowsWaitingForState: rows that REQUIRED WAIT holds in a step until the relay has a row for
	// their branch.
	RowsWaitingForState StateWatched
	// RowsSkippedTotal: rows that REQUIRED SKIP has dropped because the relay had no row for their
	// branch.
	RowsSkippedTotal StateCounter
	// LateRowsTotal: rows older than the start of the window that counted them, rows that missed one
	// or all of their ALIGNED windows, and rows that reached a join behind its horizon.
	LateRowsTotal TargetCounter
	// MissingRowsTotal: left rows of a join that went to ON MISSING.
	MissingRowsTotal TargetCounter
	// JoinBufferBytes: bytes of the rows that a join stores, without the newest row of each key of
	// its table.
	JoinBufferBytes TargetGauge
	// JoinWaitingRows: left rows that a join stores, by the source that it waits for.
	JoinWaitingRows AwaitedGauge
	// LookupKeysTotal: keys that a join has asked another system for, and got an answer.
	LookupKeysTotal TargetCounter
	// LookupCacheHitsTotal: keys that a join has found in its cache.
	LookupCacheHitsTotal TargetCounter
	// RetainedWalBytes: bytes of WAL that PostgreSQL keeps for the slot of an ingestor.
	RetainedWalBytes TargetGauge
	// SourceLagRecords: records of Kafka, JetStream or a Redis stream that an ingestor has not
	// finished; absent while unknown. Each node with an instance reports the whole lag.
	SourceLagRecords TargetWatched
	// SourceLagBytes: bytes of WAL by which an ingestor is behind PostgreSQL; absent while unknown.
	SourceLagBytes TargetWatched
	// SourceLagFiles: files that an ingestor has not finished; absent while unknown.
	SourceLagFiles TargetWatched
	// RetainedRowsDiscardedTotal: rows that windows, joins, correlators and reorderers retained until
	// a change, a DROP or the end of their branch discarded them.
	RetainedRowsDiscardedTotal LossCounter
	// GuestCallbacksTotal: batches, timers and flushes that the guest of a WASM processor was called
	// for.
	GuestCallbacksTotal TargetCounter
	// GuestSecondsTotal: time in those callbacks, with the starts, loads and saves that they needed.
	GuestSecondsTotal TargetCounter
	// GuestFuelTotal: fuel that the guest has used.
	GuestFuelTotal TargetCounter
	// GuestStartsTotal: instances of the guest that were started; one that grows with the callbacks
	// asks for more --guest-memory.
	GuestStartsTotal TargetCounter
	// GuestInstances: instances of the guest that are open.
	GuestInstances TargetGauge
	// GuestSavesBytes: bytes of the saves of all branches of a WASM processor.
	GuestSavesBytes TargetGauge
	// StateSavesTotal: writes of node state to the store of the node, summaries aside.
	StateSavesTotal DomainOutcomeCounter
	// StateSavedBytesTotal: bytes of node state that were written, summaries aside.
	StateSavedBytesTotal DomainCounter
	// StateSaveSeconds: time from the capture of node state until it is durable.
	StateSaveSeconds DomainHistogram
	// TaskSecondsTotal: time that a step has spent in each state, a wait under way included.
	TaskSecondsTotal TimeWatched
	// QueueLength: what a bounded queue holds now, in the unit of the queue.
	QueueLength QueueWatched
	// QueueCapacity: what the queue may hold.
	QueueCapacity QueueWatched
	// IntakeRequestsTotal: answered requests of the HTTP endpoint listener by status code.
	IntakeRequestsTotal CodeCounter
	// IntakeInFlight: requests of the HTTP endpoint listener being answered.
	IntakeInFlight Watched
	// IntakeRequestSeconds: time to answer a request of the HTTP endpoint listener, backpressure
	// included.
	IntakeRequestSeconds prometheus.Observer
	// MemoryLimitBytes: memory that the process may use.
	MemoryLimitBytes Watched
	// MemoryHighWatermarkBytes: every ingestor and generator pauses when the memory in use reaches
	// this.
	MemoryHighWatermarkBytes Watched
	// MemoryLowWatermarkBytes: paused ingestors and generators resume when the memory in use has
	// fallen to this; what client libraries hold for paused ingestors does not count.
	MemoryLowWatermarkBytes Watched
	// MemoryUsedBytes: what is compared with the watermarks: the live heap or the reservations,
	// whichever is larger.
	MemoryUsedBytes Watched
	// MemoryReservedBytes: reservations: logical bytes of what is held, summed over the process.
	MemoryReservedBytes HoldingWatched
	// MemoryPressure: 1 while memory pressure pauses an ingestor or generator.
	MemoryPressure Watched
	// MemoryPressureTotal: times memory pressure paused the ingestors and generators.
	MemoryPressureTotal prometheus.Counter
	// AllocatorActiveBytes: heap pages in use.
	AllocatorActiveBytes Watched
	// AllocatorAllocatedBytes: heap objects, live ones and those that the collector has not swept.
	AllocatorAllocatedBytes Watched
	// AllocatorMappedBytes: address space that the Go runtime mapped.
	AllocatorMappedBytes Watched
	// AllocatorMetadataBytes: what the allocator itself needs.
	AllocatorMetadataBytes Watched
	// AllocatorResidentBytes: mapped memory that was not returned to the system.
	AllocatorResidentBytes Watched
	// AllocatorRetainedBytes: mapped memory that was returned to the system.
	AllocatorRetainedBytes Watched

	series map[string]series
}

// New makes the families and registers them, together with the collectors of the Go runtime and
// the process. A nil registerer registers nothing. All faults are joined.
func New(registerer prometheus.Registerer) (*Families, error) {
	r := &registry{registerer: registerer}
	families := &Families{
		ClusterVoters:                        Watched{r.watched("nervix_cluster_voters", "Members that vote.")},
		ClusterUnavailableMembers:            Watched{r.watched("nervix_cluster_unavailable_members", "Members that this node counts as unavailable, or has not heard of.")},
		InterconnectConnections:              PoolWatched{r.watched("nervix_interconnect_connections", "Connections to other nodes.", "pool", "way")},
		InterconnectExchanges:                QuotaWatched{r.watched("nervix_interconnect_exchanges", "Exchanges in flight.", "quota", "way")},
		InterconnectWaitingExchanges:         QuotaWatched{r.watched("nervix_interconnect_waiting_exchanges", "Outbound exchanges that wait for a connection or a free stream.", "quota", "way")},
		InterconnectMemoryBytes:              BudgetWatched{r.watched("nervix_interconnect_memory_bytes", "Memory that exchanges hold.", "budget")},
		InterconnectJobs:                     CrewWatched{r.watched("nervix_interconnect_jobs", "Jobs that run or wait.", "crew")},
		InterconnectRefusedTotal:             QuotaCounter{r.counters("nervix_interconnect_refused_total", "Exchanges that their quota did not admit.", "quota", "way")},
		InterconnectResetsTotal:              QuotaCounter{r.counters("nervix_interconnect_resets_total", "Exchanges that this node ended because their deadline had passed or their bytes stood still.", "quota", "way")},
		InterconnectBytesTotal:               QuotaCounter{r.counters("nervix_interconnect_bytes_total", "Bytes of records and bodies that exchanges have sent and received; bulk, resource and snapshot are the bulk transfers.", "quota", "way")},
		InterconnectRequestsTotal:            QuotaOutcomeCounter{r.counters("nervix_interconnect_requests_total", "Outbound requests and events that have ended in success or failure.", "quota", "outcome")},
		InterconnectRequestSeconds:           QuotaHistogram{r.histograms("nervix_interconnect_request_seconds", "Time from the beginning of an outbound request or event to its answer or failure.", []float64{0.001, 0.005, 0.025, 0.1, 0.5, 2.0, 10.0}, "quota", "way")},
		InterconnectGrantsTotal:              r.counter("nervix_interconnect_grants_total", "Batches of other nodes for which this node has reserved room."),
		InterconnectConnectionFailuresTotal:  ReasonCounter{r.counters("nervix_interconnect_connection_failures_total", "Outbound connections that failed or were lost.", "reason")},
		InterconnectCredentialsExpirySeconds: Watched{r.watched("nervix_interconnect_credentials_expiry_seconds", "Unix time at which the certificate of the node ends.")},
		InterconnectCredentialsGeneration:    Watched{r.watched("nervix_interconnect_credentials_generation", "Number of the credentials in use; it grows by one with each rotation.")},
		ForwardedRowsTotal:                   ChannelCounter{r.counters("nervix_forwarded_rows_total", "Rows that another cluster node has admitted.", "domain", "relay", "node")},
		ForwardedBytesTotal:                  ChannelCounter{r.counters("nervix_forwarded_bytes_total", "Bytes of their encoded batches.", "domain", "relay", "node")},
		ForwardWaitSeconds:                   ChannelWatched{r.watched("nervix_forward_wait_seconds", "How long the batch on its way has waited for its admission; 0 without one.", "domain", "relay", "node")},
		ForwardAwaitedBatches:                Watched{r.watched("nervix_forward_awaited_batches", "Batches whose rows other cluster nodes have yet to settle.")},
		StrandedRows:                         DomainGauge{r.gauges("nervix_stranded_rows", "Retained rows on this cluster node's disk whose node of the graph has another owner now.", "domain")},
		StateCopiesMissing:                   DomainWatched{r.watched("nervix_state_copies_missing", "Copies that the states of this cluster node's steps should have and do not.", "domain")},
		StateConfirmSeconds:                  DomainHistogram{r.histograms("nervix_state_confirm_seconds", "Time from the beginning of a write of state until all holders have it.", []float64{0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1.0, 5.0, 30.0}, "domain")},
		StateSuccessionSeconds:               DomainHistogram{r.histograms("nervix_state_succession_seconds", "Time that a new owner took to fence the former one and to get the newest copy of a state.", []float64{0.01, 0.05, 0.1, 0.5, 1.0, 5.0, 30.0, 300.0}, "domain")},
		FailoversTotal:                       DomainCounter{r.counters("nervix_failovers_total", "Nodes of a graph that this cluster node, as the leader, gave to another owner, or began anew because its store was emptied.", "domain")},
		ForwardOldestAwaitedSeconds:          Watched{r.watched("nervix_forward_oldest_awaited_seconds", "Age of the oldest of those batches; 0 without one.")},
		Sessions:                             Watched{r.watched("nervix_sessions", "Open sessions.")},
		SessionRequestsTotal:                 ClassCounter{r.counters("nervix_session_requests_total", "Finished requests by failure class.", "class")},
		SessionRequestSeconds:                r.histogram("nervix_session_request_seconds", "Time from the arrival of a request to its result.", []float64{0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1.0, 5.0, 30.0, 60.0}),
		ConnectionsRefusedTotal:              DoorCounter{r.counters("nervix_connections_refused_total", "Connections that a listener ended to keep its bounds.", "listener", "cause")},
		StreamsRefusedTotal:                  DoorCounter{r.counters("nervix_streams_refused_total", "Streams that did not become sessions, and request bodies that were ended for their rate or compression.", "listener", "cause")},
		SessionEventsDroppedTotal:            r.counter("nervix_session_events_dropped_total", "Notices discarded for slow clients, and rows that DROPPING or stalled subscriptions lost."),
		AuthenticationFailuresTotal:          r.counter("nervix_authentication_failures_total", "Refused authentications."),
		PermissionDeniedTotal:                r.counter("nervix_permission_denied_total", "Requests of sessions that were refused for a missing right."),
		AuditWriteFailuresTotal:              r.counter("nervix_audit_write_failures_total", "Audit lines that could not be written to their file and went to standard error."),
		CommandsTotal:                        DispositionCounter{r.counters("nervix_commands_total", "Executions of ordered commands by how they ended on this node.", "disposition")},
		CommandSeconds:                       r.histogram("nervix_command_seconds", "Time from the start of an execution to its terminal result, waits for locks included.", []float64{0.005, 0.01, 0.05, 0.1, 0.5, 1.0, 5.0, 10.0, 30.0, 60.0}),
		CommandHistory:                       Watched{r.watched("nervix_command_history", "Executions in the command history.")},
		TransactionsLive:                     Watched{r.watched("nervix_transactions_live", "OPEN and COMMITTING transactions.")},
		ChangesTotal:                         LevelCounter{r.counters("nervix_changes_total", "Applied changes by executed quiesce level.", "level")},
		DrainSeconds:                         LevelHistogram{r.histograms("nervix_drain_seconds", "Time a pause needed to drain.", []float64{0.001, 0.01, 0.1, 0.5, 1.0, 5.0, 10.0, 30.0, 60.0}, "level")},
		DomainAppliedRevision:                DomainGauge{r.gauges("nervix_domain_applied_revision", "Cluster revision that the node applied for a domain.", "domain")},
		DomainRunning:                        DomainGauge{r.gauges("nervix_domain_running", "1 while the domain runs.", "domain")},
		RaftLeader:                           Watched{r.watched("nervix_raft_leader", "1 while the node leads.")},
		RaftTerm:                             Watched{r.watched("nervix_raft_term", "Current term.")},
		RaftCommittedIndex:                   Watched{r.watched("nervix_raft_committed_index", "Last committed log entry.")},
		RaftAppliedIndex:                     Watched{r.watched("nervix_raft_applied_index", "Last log entry applied durably.")},
		RaftLogEntries:                       Watched{r.watched("nervix_raft_log_entries", "Entries that the log keeps until its next compaction.")},
		RaftLogBytes:                         Watched{r.watched("nervix_raft_log_bytes", "Bytes of those entries.")},
		RaftProposalsTotal:                   OutcomeCounter{r.counters("nervix_raft_proposals_total", "Changes proposed on this node by outcome.", "outcome")},
		RaftProposalSeconds:                  r.histogram("nervix_raft_proposal_seconds", "Time from a proposal to its durable application or its refusal.", []float64{0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1.0, 5.0}),
		RaftSnapshotsTotal:                   r.counter("nervix_raft_snapshots_total", "Log compactions to a snapshot."),
		StoreSyncSeconds:                     r.histogram("nervix_store_sync_seconds", "Time of one synced write of the log.", []float64{0.0005, 0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1.0}),
		StoreHealthy:                         Watched{r.watched("nervix_store_healthy", "1 while the directories of the store are in place, are writable and have room; at 0 changes are refused.")},
		StoreSizeBytes:                       Watched{r.watched("nervix_store_size_bytes", "Bytes of all files below the store's directory.")},
		BackupsTotal:                         OutcomeCounter{r.counters("nervix_backups_total", "Backups that ended on this node, by whether their archive was made.", "outcome")},
		BackupLastSuccessTimestampSeconds:    Watched{r.watched("nervix_backup_last_success_timestamp_seconds", "When a client last took a whole archive from this process; 0 before the first.")},
		MessagesTotal:                        NodeCounter{r.counters("nervix_messages_total", "Records received or sent.", "domain", "target_kind", "target", "physical_node_id", "direction", "relay", "peer_kind", "peer")},
		BatchesTotal:                         NodeCounter{r.counters("nervix_batches_total", "Batches received or sent.", "domain", "target_kind", "target", "physical_node_id", "direction", "relay", "peer_kind", "peer")},
		BytesTotal:                           NodeCounter{r.counters("nervix_bytes_total", "Logical Arrow bytes received or sent, payload bytes at ingestors.", "domain", "target_kind", "target", "physical_node_id", "direction", "relay", "peer_kind", "peer")},
		MessagesPerBatch:                     NodeHistogram{r.histograms("nervix_messages_per_batch", "Records of one batch.", []float64{1.0, 2.0, 5.0, 10.0, 50.0, 100.0, 500.0, 1000.0}, "domain", "target_kind", "target", "physical_node_id", "direction", "relay", "peer_kind", "peer")},
		DeliveryLatencySeconds:               NodeTally{r.tallies("nervix_delivery_latency_seconds", "Time from ingestion to this edge, of every record.", []float64{0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1.0, 5.0, 30.0}, "domain", "target_kind", "target", "physical_node_id", "direction", "relay", "peer_kind", "peer")},
		RelayBufferLen:                       RelayHistogram{r.histograms("nervix_relay_buffer_len", "Batches waiting in a relay channel when one was added.", []float64{1.0, 2.0, 4.0, 8.0, 16.0, 32.0, 64.0, 128.0, 256.0, 512.0, 1024.0, 2048.0}, "domain", "relay", "physical_node_id")},
		BranchInstances:                      BranchWatched{r.watched("nervix_branch_instances", "Concrete branches that are alive.", "domain", "branch", "physical_node_id")},
		BranchEvictionsTotal:                 EvictionCounter{r.counters("nervix_branch_evictions_total", "Concrete branches evicted, once per key and node.", "domain", "branch", "physical_node_id", "reason")},
		SessionSubscriptions:                 SubscriptionGauge{r.gauges("nervix_session_subscriptions", "Session subscriptions of a relay.", "domain", "relay")},
		MessageErrorsTotal:                   MessageErrorCounter{r.counters("nervix_message_errors_total", "Records that met their message error policy.", "domain", "target_kind", "target", "operation", "policy")},
		IngestErrorsTotal:                    IngestErrorCounter{r.counters("nervix_ingest_errors_total", "Failures of an ingestor that are not tied to one record's route.", "domain", "target_kind", "target", "stage")},
		IngestorHeld:                         HoldGauge{r.gauges("nervix_ingestor_held", "1 while a pause keeps records out of the ingestor.", "domain", "target_kind", "target", "hold")},
		ConnectionReady:                      TargetGauge{r.gauges("nervix_connection_ready", "1 while an ingestor, emitter or lookup is connected to its external system.", "domain", "target_kind", "target")},
		ConnectionFailuresTotal:              TargetCounter{r.counters("nervix_connection_failures_total", "Times a connection to an external system was found unusable, retries included.", "domain", "target_kind", "target")},
		AckPending:                           DomainWatched{r.watched("nervix_ack_pending", "Groups of source records that wait for an outcome.", "domain")},
		AckOutcomesTotal:                     DomainOutcomeCounter{r.counters("nervix_ack_outcomes_total", "Outcomes of source records; a group of a source without acknowledgement counts once.", "domain", "outcome")},
		RowsLostTotal:                        LossCounter{r.counters("nervix_rows_lost_total", "Rows that are gone for good. Once read, only those of sources and emitters without acknowledgement, those of DETACHED consumers and those whose dead letter fails can be lost.", "loss")},
		RowsWaitingForState:                  StateWatched{r.watched("nervix_rows_waiting_for_state", "Rows that REQUIRED WAIT holds in a step until the relay has a row for their branch.", "domain", "target_kind", "target", "relay")},
		RowsSkippedTotal:                     StateCounter{r.counters("nervix_rows_skipped_total", "Rows that REQUIRED SKIP has dropped because the relay had no row for their branch.", "domain", "target_kind", "target", "relay")},
		LateRowsTotal:                        TargetCounter{r.counters("nervix_late_rows_total", "Rows older than the start of the window that counted them, rows that missed one or all of their ALIGNED windows, and rows that reached a join behind its horizon.", "domain", "target_kind", "target")},
		MissingRowsTotal:                     TargetCounter{r.counters("nervix_missing_rows_total", "Left rows of a join that went to ON MISSING.", "domain", "target_kind", "target")},
		JoinBufferBytes:                      TargetGauge{r.gauges("nervix_join_buffer_bytes", "Bytes of the rows that a join stores, without the newest row of each key of its table.", "domain", "target_kind", "target")},
		JoinWaitingRows:                      AwaitedGauge{r.gauges("nervix_join_waiting_rows", "Left rows that a join stores, by the source that it waits for.", "domain", "target_kind", "target", "ingestor")},
		LookupKeysTotal:                      TargetCounter{r.counters("nervix_lookup_keys_total", "Keys that a join has asked another system for, and got an answer.", "domain", "target_kind", "target")},
		LookupCacheHitsTotal:                 TargetCounter{r.counters("nervix_lookup_cache_hits_total", "Keys that a join has found in its cache.", "domain", "target_kind", "target")},
		RetainedWalBytes:                     TargetGauge{r.gauges("nervix_retained_wal_bytes", "Bytes of WAL that PostgreSQL keeps for the slot of an ingestor.", "domain", "target_kind", "target")},
		SourceLagRecords:                     TargetWatched{r.watched("nervix_source_lag_records", "Records of Kafka, JetStream or a Redis stream that an ingestor has not finished; absent while unknown. Each node with an instance reports the whole lag.", "domain", "target_kind", "target")},
		SourceLagBytes:                       TargetWatched{r.watched("nervix_source_lag_bytes", "Bytes of WAL by which an ingestor is behind PostgreSQL; absent while unknown.", "domain", "target_kind", "target")},
		SourceLagFiles:                       TargetWatched{r.watched("nervix_source_lag_files", "Files that an ingestor has not finished; absent while unknown.", "domain", "target_kind", "target")},
		RetainedRowsDiscardedTotal:           LossCounter{r.counters("nervix_retained_rows_discarded_total", "Rows that windows, joins, correlators and reorderers retained until a change, a DROP or the end of their branch discarded them.", "loss")},
		GuestCallbacksTotal:                  TargetCounter{r.counters("nervix_guest_callbacks_total", "Batches, timers and flushes that the guest of a WASM processor was called for.", "domain", "target_kind", "target")},
		GuestSecondsTotal:                    TargetCounter{r.counters("nervix_guest_seconds_total", "Time in those callbacks, with the starts, loads and saves that they needed.", "domain", "target_kind", "target")},
		GuestFuelTotal:                       TargetCounter{r.counters("nervix_guest_fuel_total", "Fuel that the guest has used.", "domain", "target_kind", "target")},
		GuestStartsTotal:                     TargetCounter{r.counters("nervix_guest_starts_total", "Instances of the guest that were started; one that grows with the callbacks asks for more --guest-memory.", "domain", "target_kind", "target")},
		GuestInstances:                       TargetGauge{r.gauges("nervix_guest_instances", "Instances of the guest that are open.", "domain", "target_kind", "target")},
		GuestSavesBytes:                      TargetGauge{r.gauges("nervix_guest_saves_bytes", "Bytes of the saves of all branches of a WASM processor.", "domain", "target_kind", "target")},
		StateSavesTotal:                      DomainOutcomeCounter{r.counters("nervix_state_saves_total", "Writes of node state to the store of the node, summaries aside.", "domain", "outcome")},
		StateSavedBytesTotal:                 DomainCounter{r.counters("nervix_state_saved_bytes_total", "Bytes of node state that were written, summaries aside.", "domain")},
		StateSaveSeconds:                     DomainHistogram{r.histograms("nervix_state_save_seconds", "Time from the capture of node state until it is durable.", []float64{0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1.0, 5.0, 30.0}, "domain")},
		TaskSecondsTotal:                     TimeWatched{r.watched("nervix_task_seconds_total", "Time that a step has spent in each state, a wait under way included.", "domain", "target_kind", "target", "state")},
		QueueLength:                          QueueWatched{r.watched("nervix_queue_length", "What a bounded queue holds now, in the unit of the queue.", "queue", "domain", "owner")},
		QueueCapacity:                        QueueWatched{r.watched("nervix_queue_capacity", "What the queue may hold.", "queue", "domain", "owner")},
		IntakeRequestsTotal:                  CodeCounter{r.counters("nervix_intake_requests_total", "Answered requests of the HTTP endpoint listener by status code.", "code")},
		IntakeInFlight:                       Watched{r.watched("nervix_intake_in_flight", "Requests of the HTTP endpoint listener being answered.")},
		IntakeRequestSeconds:                 r.histogram("nervix_intake_request_seconds", "Time to answer a request of the HTTP endpoint listener, backpressure included.", []float64{0.0001, 0.0005, 0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1.0, 5.0, 30.0}),
		MemoryLimitBytes:                     Watched{r.watched("nervix_memory_limit_bytes", "Memory that the process may use.")},
		MemoryHighWatermarkBytes:             Watched{r.watched("nervix_memory_high_watermark_bytes", "Every ingestor and generator pauses when the memory in use reaches this.")},
		MemoryLowWatermarkBytes:              Watched{r.watched("nervix_memory_low_watermark_bytes", "Paused ingestors and generators resume when the memory in use has fallen to this; what client libraries hold for paused ingestors does not count.")},
		MemoryUsedBytes:                      Watched{r.watched("nervix_memory_used_bytes", "What is compared with the watermarks: the live heap or the reservations, whichever is larger.")},
		MemoryReservedBytes:                  HoldingWatched{r.watched("nervix_memory_reserved_bytes", "Reservations: logical bytes of what is held, summed over the process.", "holding")},
		MemoryPressure:                       Watched{r.watched("nervix_memory_pressure", "1 while memory pressure pauses an ingestor or generator.")},
		MemoryPressureTotal:                  r.counter("nervix_memory_pressure_total", "Times memory pressure paused the ingestors and generators."),
		AllocatorActiveBytes:                 Watched{r.watched("nervix_allocator_active_bytes", "Heap pages in use.")},
		AllocatorAllocatedBytes:              Watched{r.watched("nervix_allocator_allocated_bytes", "Heap objects, live ones and those that the collector has not swept.")},
		AllocatorMappedBytes:                 Watched{r.watched("nervix_allocator_mapped_bytes", "Address space that the Go runtime mapped.")},
		AllocatorMetadataBytes:               Watched{r.watched("nervix_allocator_metadata_bytes", "What the allocator itself needs.")},
		AllocatorResidentBytes:               Watched{r.watched("nervix_allocator_resident_bytes", "Mapped memory that was not returned to the system.")},
		AllocatorRetainedBytes:               Watched{r.watched("nervix_allocator_retained_bytes", "Mapped memory that was returned to the system.")},
	}
	families.series = r.series
	r.runtime()
	return families, r.join()
}
