// Code generated from spec/ by go generate. DO NOT EDIT.

// Package document holds the JSON documents that statements and the frame Plan answer with.
package document

import "encoding/json"

// List is a list that is never written as null.
type List[T any] []T

// MarshalJSON implements json.Marshaler.
func (l List[T]) MarshalJSON() ([]byte, error) {
	if l == nil {
		return []byte("[]"), nil
	}
	return json.Marshal([]T(l))
}

// EdgeKind: what passes along an edge.
type EdgeKind string

const (
	// EdgeKindRows: the rows of a route or an input.
	EdgeKindRows EdgeKind = "rows"
	// EdgeKindError: the records of an error policy.
	EdgeKindError EdgeKind = "error"
	// EdgeKindTimeout: the rows of a correlator or join that found no partner.
	EdgeKindTimeout EdgeKind = "timeout"
	// EdgeKindState: reads of materialized state. They are not counted.
	EdgeKindState EdgeKind = "state"
	// EdgeKindLeft: the left input of a correlator or join.
	EdgeKindLeft EdgeKind = "left"
	// EdgeKindRight: its right input.
	EdgeKindRight EdgeKind = "right"
)

// QuiesceMode: what the senders of an ingestor meet during a pause.
type QuiesceMode string

const (
	// QuiesceModeSuspend: the source is not read. Its system keeps the records.
	QuiesceModeSuspend QuiesceMode = "SUSPEND"
	// QuiesceModeBuffer: records wait in memory. A full buffer drops some.
	QuiesceModeBuffer QuiesceMode = "BUFFER"
	// QuiesceModeDrop: records are lost.
	QuiesceModeDrop QuiesceMode = "DROP"
	// QuiesceModeReject: senders are told to try again.
	QuiesceModeReject QuiesceMode = "REJECT"
)

// Reason: why a part holds rows up.
type Reason string

const (
	// ReasonWorking: it is busy with its rows.
	ReasonWorking Reason = "working"
	// ReasonSlowSink: it waits for its sink or for its consumers.
	ReasonSlowSink Reason = "slow_sink"
	// ReasonFailingSink: its sink fails, and it tries again.
	ReasonFailingSink Reason = "failing_sink"
	// ReasonMissingState: rows wait for materialized state, or the part for its own.
	ReasonMissingState Reason = "missing_state"
	// ReasonNoConsumer: no program takes the batches of a client emitter.
	ReasonNoConsumer Reason = "no_consumer"
	// ReasonPause: a change or a move holds it.
	ReasonPause Reason = "pause"
	// ReasonMemoryPressure: its node takes no records until memory is free.
	ReasonMemoryPressure Reason = "memory_pressure"
	// ReasonSubscriber: a BLOCKING subscription of the relay reads too slowly.
	ReasonSubscriber Reason = "subscriber"
	// ReasonNetwork: the batches of the relay wait on their way between two nodes.
	ReasonNetwork Reason = "network"
	// ReasonUnknown: its node does not answer or runs a release that measures no times, or the waits
	// form a cycle.
	ReasonUnknown Reason = "unknown"
	// ReasonJoin: the buffer of the join is full, so it pauses the sources that are ahead.
	ReasonJoin Reason = "join"
)

// LagUnit: what the lag of a source counts.
type LagUnit string

const (
	// LagUnitRecords: records of Kafka, JetStream or a Redis stream.
	LagUnitRecords LagUnit = "records"
	// LagUnitBytes: bytes of the WAL of PostgreSQL.
	LagUnitBytes LagUnit = "bytes"
	// LagUnitFiles: files.
	LagUnitFiles LagUnit = "files"
)

// Role: what a node is to the consensus.
type Role string

const (
	// RoleLeader: it decides.
	RoleLeader Role = "leader"
	// RoleVoter: it counts for the quorum.
	RoleVoter Role = "voter"
	// RoleLearner: it follows without a vote.
	RoleLearner Role = "learner"
)

// Health: how the answering node sees another.
type Health string

const (
	// HealthOk: it answers.
	HealthOk Health = "ok"
	// HealthSilent: it does not answer, and keeps its parts so far.
	HealthSilent Health = "silent"
	// HealthUnavailable: the cluster goes on without it.
	HealthUnavailable Health = "unavailable"
)

// Action: what applying a text does to one thing.
type Action string

const (
	// ActionCreate: it is new.
	ActionCreate Action = "create"
	// ActionUpload: a resource gets a version.
	ActionUpload Action = "upload"
	// ActionReplace: it gets another definition.
	ActionReplace Action = "replace"
	// ActionAlter: the domain gets another placement.
	ActionAlter Action = "alter"
	// ActionDrop: it goes.
	ActionDrop Action = "drop"
	// ActionStart: the domain starts.
	ActionStart Action = "start"
	// ActionStop: the domain stops.
	ActionStop Action = "stop"
	// ActionRewind: an ingestor reads its data again.
	ActionRewind Action = "rewind"
)

// Key: names a definition. Two of different kinds may have one name.
type Key struct {
	// Kind: in lower case, such as relay or window processor.
	Kind string `json:"kind"`
	// Name: its name in the domain.
	Name string `json:"name"`
}

// Graph: the parts of a domain and what connects them.
type Graph struct {
	// Domain: its name.
	Domain string `json:"domain"`
	// Revision: grows whenever a definition or an owner changes. 0 for a draft.
	Revision uint64 `json:"revision"`
	// Status: running, Stopped or Paused.
	Status string `json:"status"`
	// Parts: relays and steps, by kind and name.
	Parts List[Part] `json:"parts"`
	// Edges: each has a relay at one end.
	Edges List[Edge] `json:"edges"`
	// Branches: by name.
	Branches List[Branch] `json:"branches"`
}

// Part: a relay or a step.
type Part struct {
	Key
	// Owners: the nodes that run it: one, or all live ones for an endpoint. Empty in a draft.
	Owners List[string] `json:"owners"`
	// Replicas: the nodes that should have a copy of its state.
	Replicas List[string] `json:"replicas"`
	// Branch: the branch that it works in. Ingestors and reingestors stand outside; an emitter too.
	Branch string `json:"branch,omitempty"`
	// Connector: the system of an ingestor or emitter, such as KAFKA.
	Connector string `json:"connector,omitempty"`
	// OnQuiesce: of an ingestor.
	OnQuiesce *OnQuiesce `json:"on_quiesce,omitempty"`
	// EmitEach: the interval of a window processor with EMIT EACH, whose retained rows are its
	// groups.
	EmitEach string `json:"emit_each,omitempty"`
	// LatestBy: the key of a window processor with LATEST BY, which retains the newest row of each
	// key instead.
	LatestBy List[string] `json:"latest_by,omitempty"`
	// Match: of a join: LATEST, ASOF, WITHIN or LOOKUP.
	Match string `json:"match,omitempty"`
	// Schema: of a relay.
	Schema string `json:"schema,omitempty"`
	// Capacity: of a relay: the batches that each consumer may queue for each concrete branch.
	Capacity uint64 `json:"capacity,omitempty"`
	// Materialized: the relay keeps its latest rows.
	Materialized bool `json:"materialized,omitempty"`
	// Detached: sources do not wait for the step.
	Detached bool `json:"detached,omitempty"`
	// Uses: the definitions and resources that it needs, directly or through others; no relays.
	Uses List[Use] `json:"uses"`
	// Width: what ends a window of a window processor, such as 50 MESSAGES, 1m DURATION, DAY, GAP 5m
	// or ALL.
	Width string `json:"width,omitempty"`
	// Lateness: of a window processor that follows the watermark.
	Lateness string `json:"lateness,omitempty"`
	// Externals: what it reads or writes in another system.
	Externals List[External] `json:"externals,omitempty"`
	// Address: the scheme and hosts of that system, without login, path and query; or its folder. It
	// comes from CONFIG, so only SHOW GRAPH has it, and only with the right CHANGE.
	Address string `json:"address,omitempty"`
	// Endpoint: of an ingestor that reads one.
	Endpoint *Endpoint `json:"endpoint,omitempty"`
}

// External: a name in another system.
type External struct {
	// Clause: such as TOPIC, TABLE or LOCATION.
	Clause string `json:"clause"`
	// Name: the name. The PATH of an HTTP emitter is an expression in NSPL.
	Name string `json:"name"`
}

// Endpoint: where senders reach an ingestor. The cluster status has the ports.
type Endpoint struct {
	// Scheme: http, https, ws or wss.
	Scheme string `json:"scheme"`
	// Hosts: those of its vhost.
	Hosts List[string] `json:"hosts"`
	// Path: its path.
	Path string `json:"path"`
}

// OnQuiesce: ON QUIESCE of an ingestor.
type OnQuiesce struct {
	// Mode: the mode.
	Mode QuiesceMode `json:"mode"`
	// Text: the clause in NSPL.
	Text string `json:"text"`
	// MayDrop: a pause can lose records.
	MayDrop bool `json:"may_drop"`
}

// Use: a definition or resource that a part needs.
type Use struct {
	Key
	// Version: of a resource.
	Version uint64 `json:"version,omitempty"`
}

// Edge: one way between a step and a relay.
type Edge struct {
	// From: where rows or state come from.
	From Key `json:"from"`
	// To: where they go.
	To Key `json:"to"`
	// Kind: what passes.
	Kind EdgeKind `json:"kind"`
}

// Branch: a declared branch.
type Branch struct {
	// Name: its name.
	Name string `json:"name"`
	// Fields: those of its key.
	Fields List[string] `json:"fields"`
	// TTL: as it was written.
	TTL string `json:"ttl"`
	// MaxInstances: its bound.
	MaxInstances uint64 `json:"max_instances,omitempty"`
	// Partitions: absent for one.
	Partitions uint64 `json:"partitions,omitempty"`
}

// Traffic: what the parts of a domain have done. Rates are differences between two of these; a
// counter that falls has begun anew.
type Traffic struct {
	// Domain: its name.
	Domain string `json:"domain"`
	// Revision: that of the graph.
	Revision uint64 `json:"revision"`
	// Status: running, Stopped or Paused.
	Status string `json:"status"`
	// UnixMillis: when the nodes were asked. Askers within 500 ms get the same reading.
	UnixMillis int64 `json:"unix_millis"`
	// Parts: in the order of the graph.
	Parts List[PartTraffic] `json:"parts"`
	// Edges: those of steps with figures. Edges of several kinds between the same two parts count as
	// one.
	Edges List[EdgeTraffic] `json:"edges"`
	// Branches: those that an answering node has counted.
	Branches List[BranchTraffic] `json:"branches"`
	// Causes: what holds rows up, first that which slows most parts.
	Causes List[Cause] `json:"causes"`
	// Silent: the nodes that did not answer.
	Silent List[string] `json:"silent"`
	// Absent: the nodes on which the domain could not be installed.
	Absent List[Absence] `json:"absent"`
	// Dropped: the parts that have dropped rows since RESET DROPPED ROWS, the highest count first.
	Dropped List[DroppedRows] `json:"dropped,omitempty"`
}

// DroppedRows: the rows that a part has dropped on all nodes that answered.
type DroppedRows struct {
	// Part: the part, which may have left the graph since.
	Part Key `json:"part"`
	// Rows: rows that were lost, or that failed without reaching a dead letter.
	Rows uint64 `json:"rows"`
	// LastUnixMillis: the time of the last drop.
	LastUnixMillis int64 `json:"last_unix_millis"`
}

// PartTraffic: what one part has done.
type PartTraffic struct {
	Key
	// Silent: those of its owners that did not answer.
	Silent List[string] `json:"silent"`
	// Figures: null when no owner has answered.
	Figures *Figures `json:"figures"`
	// Queue: the fullest input of a step, or the fullest consumer of a relay. Null without one, and
	// where that is not known.
	Queue *Queue `json:"queue"`
	// Times: seconds since the step started, summed over its owners. Null for a relay, a step that
	// does not run, and on a node of release 2.
	Times *Times `json:"times"`
	// Recent: the same as shares of about the last second, on the owner that was idle least. They add
	// up to 1.
	Recent *Times `json:"recent"`
	// Connection: null until a source or sink has tried.
	Connection *Connection `json:"connection"`
	// Held: what keeps records out of an ingestor: entity_pause, domain_pause, handoff,
	// memory_pressure or join.
	Held List[string] `json:"held"`
	// Awaiting: the share of about the last second in which the source of an ingestor took no records
	// because it waited for acknowledgements.
	Awaiting float64 `json:"awaiting,omitempty"`
	// PausedBy: the joins that pause an ingestor.
	PausedBy List[string] `json:"paused_by,omitempty"`
	// Join: of a join that runs.
	Join *JoinTraffic `json:"join,omitempty"`
	// Window: of a window processor that runs. Nodes of release 3 do not tell it.
	Window *WindowTraffic `json:"window,omitempty"`
	// Lag: of an ingestor. Absent while the lag is unknown.
	Lag *Lag `json:"lag,omitempty"`
	// Facts: the lines that the source of an ingestor adds to DESCRIBE, such as the snapshot and the
	// retained WAL.
	Facts List[SourceFact] `json:"facts,omitempty"`
}

// Lag: what the source has and the ingestor has not finished.
type Lag struct {
	// Amount: the count.
	Amount uint64 `json:"amount"`
	// Unit: what is counted.
	Unit LagUnit `json:"unit"`
}

// SourceFact: a fact about a source, for people.
type SourceFact struct {
	// Name: the name of the line in DESCRIBE.
	Name string `json:"name"`
	// Text: the value.
	Text string `json:"text"`
}

// WindowTraffic: how a window processor stands on all nodes that answered. Its times are those of
// the partition that is furthest behind.
type WindowTraffic struct {
	// LateRows: rows that came behind the start of their window.
	LateRows uint64 `json:"late_rows"`
	// WatermarkUnixMillis: null while there is none, and for windows that follow none.
	WatermarkUnixMillis *int64 `json:"watermark_unix_millis"`
	// LagSeconds: how far the watermark is behind the clock of the domain.
	LagSeconds *float64 `json:"lag_seconds"`
	// ClosesUnixMillis: the watermark at which the next window closes. Null while none has rows.
	ClosesUnixMillis *int64 `json:"closes_unix_millis"`
}

// JoinTraffic: how a join stands on all nodes that answered.
type JoinTraffic struct {
	// MissingRows: left rows that went to ON MISSING.
	MissingRows uint64 `json:"missing_rows"`
	// LateRows: rows that came behind its horizon.
	LateRows uint64 `json:"late_rows"`
	// BufferRows: stored rows, without the newest one of each key of its table.
	BufferRows uint64 `json:"buffer_rows"`
	// BufferBytes: their size.
	BufferBytes uint64 `json:"buffer_bytes"`
	// WaitsFor: the ingestors that the stored left rows wait for.
	WaitsFor List[string] `json:"waits_for"`
	// WaitingRows: left rows that wait for their partner or for an answer.
	WaitingRows uint64 `json:"waiting_rows"`
	// TableKeys: the keys of the table of MATCH LATEST or ASOF, or those in the cache of a lookup.
	TableKeys uint64 `json:"table_keys"`
	// LeftUnixMillis: the time that the left side has reached; null while it has none.
	LeftUnixMillis *int64 `json:"left_unix_millis"`
	// RightUnixMillis: that of the right side.
	RightUnixMillis *int64 `json:"right_unix_millis"`
}

// Figures: the counters and levels of a part on all nodes that answered.
type Figures struct {
	// RowsIn: from relays, or from the source of an ingestor. For a relay, from the steps that have
	// figures.
	RowsIn uint64 `json:"rows_in"`
	// RowsOut: to relays, or confirmed by the sink of an emitter. For a relay, the same as rows_in.
	RowsOut uint64 `json:"rows_out"`
	// BytesIn: likewise.
	BytesIn uint64 `json:"bytes_in"`
	// BytesOut: likewise.
	BytesOut uint64 `json:"bytes_out"`
	// MessageErrors: rows that failed, under any policy, since the step started.
	MessageErrors uint64 `json:"message_errors"`
	// GeneralErrors: other failures, such as each try of a sink.
	GeneralErrors uint64 `json:"general_errors"`
	// WaitingRows: rows that it has yet to pass on. Null on a node of release 2.
	WaitingRows *uint64 `json:"waiting_rows"`
	// RetainedRows: rows in its state, also those of a materialized relay.
	RetainedRows uint64 `json:"retained_rows"`
	// SkippedRows: rows that REQUIRED SKIP has dropped since the step started.
	SkippedRows uint64 `json:"skipped_rows,omitempty"`
}

// Queue: the batches that wait for one consumer of a relay.
type Queue struct {
	// Relay: the relay.
	Relay string `json:"relay"`
	// Batches: of all concrete branches, so there may be more than the capacity.
	Batches uint64 `json:"batches"`
	// Capacity: the bound for each concrete branch.
	Capacity uint64 `json:"capacity"`
}

// Times: how a step has spent its time. A wait under way counts.
type Times struct {
	// Idle: it had nothing to do.
	Idle float64 `json:"idle"`
	// Working: it processed rows or saved state.
	Working float64 `json:"working"`
	// Relay: it waited for room in a full relay.
	Relay float64 `json:"relay"`
	// Sink: it waited for its sink, for the next try, or for consumers.
	Sink float64 `json:"sink"`
	// Gate: it stood at a relay that a change has closed.
	Gate float64 `json:"gate"`
	// State: it waited for its state to come from another node.
	State float64 `json:"state"`
	// Relays: the time of relay by relay.
	Relays List[RelayTime] `json:"relays"`
}

// RelayTime: the wait at one full relay.
type RelayTime struct {
	// Relay: its name.
	Relay string `json:"relay"`
	// Time: seconds, or a share.
	Time float64 `json:"time"`
}

// Connection: the link of a step to its external system.
type Connection struct {
	// Ready: it works.
	Ready bool `json:"ready"`
	// Code: stable code of the failure.
	Code string `json:"code,omitempty"`
	// Error: its text.
	Error string `json:"error,omitempty"`
	// Hint: what to do about it.
	Hint string `json:"hint,omitempty"`
	// NextTrySeconds: from the time of the reading; 0 while a try is under way.
	NextTrySeconds *float64 `json:"next_try_seconds,omitempty"`
}

// EdgeTraffic: what has passed between a step and a relay. It outlasts changes and restarts.
type EdgeTraffic struct {
	// From: as in the graph.
	From Key `json:"from"`
	// To: as in the graph.
	To Key `json:"to"`
	// Rows: rows.
	Rows uint64 `json:"rows"`
	// Bytes: bytes of their columns.
	Bytes uint64 `json:"bytes"`
}

// BranchTraffic: the concrete branches of a declared one.
type BranchTraffic struct {
	// Name: its name.
	Name string `json:"name"`
	// Live: on the node that has most.
	Live uint64 `json:"live"`
}

// Cause: a part that holds rows up, and waits for no other part.
type Cause struct {
	// Part: the part.
	Part Key `json:"part"`
	// Node: where it does; empty when no node owns it.
	Node string `json:"node"`
	// Reason: why.
	Reason Reason `json:"reason"`
	// Text: a sentence for people.
	Text string `json:"text"`
	// Slows: the steps that wait because of it for over half of their time. There may be none.
	Slows List[Key] `json:"slows"`
}

// Absence: why a domain is not up on a node.
type Absence struct {
	// Node: the node.
	Node string `json:"node"`
	// Text: the failure.
	Text string `json:"text"`
}

// Errors: the last 100 kinds of failures, losses and warnings of a domain on each node, since the
// node started.
type Errors struct {
	// Domain: its name.
	Domain string `json:"domain"`
	// Errors: the latest first.
	Errors List[ErrorEntry] `json:"errors"`
	// Silent: the nodes that did not answer, or whose release keeps no errors.
	Silent List[string] `json:"silent"`
}

// ErrorEntry: events of one part on one node whose texts differ in numbers alone.
type ErrorEntry struct {
	// Node: the node.
	Node string `json:"node"`
	// Part: null for an event of the whole domain.
	Part *Key `json:"part"`
	// Kind: such as message error, general error or row loss.
	Kind string `json:"kind"`
	// Severity: info, warning or error.
	Severity string `json:"severity"`
	// Code: stable code; empty for an event without one.
	Code string `json:"code"`
	// Count: how often it was reported.
	Count uint64 `json:"count"`
	// Rows: the rows that it concerned.
	Rows uint64 `json:"rows"`
	// FirstUnixMillis: the first time.
	FirstUnixMillis int64 `json:"first_unix_millis"`
	// LastUnixMillis: the last time.
	LastUnixMillis int64 `json:"last_unix_millis"`
	// Text: that of a recent one. It holds no sensitive value.
	Text string `json:"text"`
	// Hint: what to do about it.
	Hint string `json:"hint,omitempty"`
	// Relay: the target of the route that failed.
	Relay string `json:"relay,omitempty"`
}

// ClusterStatus: the cluster as the answering node sees it.
type ClusterStatus struct {
	// Cluster: its name.
	Cluster string `json:"cluster"`
	// Self: the answering node.
	Self string `json:"self"`
	// Leader: null while none is known.
	Leader *string `json:"leader"`
	// Term: grows with each election.
	Term uint64 `json:"term"`
	// Release: the release that all members have reached.
	Release uint64 `json:"release"`
	// Members: by name.
	Members List[Member] `json:"members"`
	// Domains: by name.
	Domains List[DomainStatus] `json:"domains"`
	// Warnings: those that the user may read.
	Warnings List[string] `json:"warnings"`
	// HiddenWarnings: the number of the others.
	HiddenWarnings int `json:"hidden_warnings"`
	// HTTP: where the answering node listens for posts to endpoints; empty if nowhere.
	HTTP string `json:"http"`
	// HTTPS: the same for vhosts with TLS.
	HTTPS string `json:"https,omitempty"`
}

// Member: one node.
type Member struct {
	// Name: its name.
	Name string `json:"name"`
	// Address: where the other nodes reach it; empty on a single server.
	Address string `json:"address"`
	// Role: what it is to the consensus.
	Role Role `json:"role"`
	// Health: whether it answers.
	Health Health `json:"health"`
	// SilentSeconds: for how long it has not; null when it does, or when that is not known.
	SilentSeconds *float64 `json:"silent_seconds"`
	// Cordoned: it gets no new parts.
	Cordoned bool `json:"cordoned"`
	// Draining: its parts are being moved away.
	Draining bool `json:"draining"`
	// Parts: the relays and steps that it owns in all domains. Endpoints belong to no node.
	Parts int `json:"parts"`
	// Version: that of its program. This and the following are null when it has not answered, or runs
	// release 2.
	Version *string `json:"version"`
	// Lag: the entries of the log by which it is behind the node that has applied most.
	Lag *uint64 `json:"lag"`
	// MemoryBytes: what it uses.
	MemoryBytes *uint64 `json:"memory_bytes"`
	// MemoryLimitBytes: what it may use.
	MemoryLimitBytes *uint64 `json:"memory_limit_bytes"`
}

// DomainStatus: one domain.
type DomainStatus struct {
	// Name: its name.
	Name string `json:"name"`
	// Status: running, Stopped or Paused.
	Status string `json:"status"`
	// Pace: PACED or UNPACED.
	Pace string `json:"pace"`
}

// Plan: what leads from a domain to the one that a text describes. Planning changes nothing.
type Plan struct {
	// Base: SHA-256 in hex of the lines of SHOW CREATE DOMAIN as this user gets them, joined by line
	// feeds; that of no text for a new domain.
	Base string `json:"base"`
	// Revision: that of the graph that was compared; 0 for a new domain.
	Revision uint64 `json:"revision"`
	// Preparations: statements that no transaction can hold, to be run first: CREATE DOMAIN.
	Preparations List[string] `json:"preparations"`
	// Statements: those between BEGIN and COMMIT, in order. They hold the CONFIG values that the user
	// may see.
	Statements List[string] `json:"statements"`
	// Difference: what people are shown.
	Difference Difference `json:"difference"`
	// Warnings: what is allowed and probably not meant.
	Warnings List[Warning] `json:"warnings"`
	// Graph: the draft.
	Graph Graph `json:"graph"`
	// Places: where each definition of the draft stands in the text.
	Places List[Place] `json:"places"`
	// Keep: the statement that keeps the text for SHOW TEXT, to be run last and outside of the
	// transaction. It holds CONFIG values. Absent if the text is kept already, or cannot be.
	Keep string `json:"keep,omitempty"`
}

// DomainText: a text that describes a domain as it is.
type DomainText struct {
	// Domain: its name.
	Domain string `json:"domain"`
	// Text: applying it changes no definition.
	Text string `json:"text"`
	// Applied: it is the text of the last apply, with its comments. Otherwise it is the short form,
	// without START.
	Applied bool `json:"applied"`
	// Withheld: the user lacks CHANGE, and so gets the short form with masked CONFIG values.
	Withheld bool `json:"withheld,omitempty"`
}

// Span: a piece of the text.
type Span struct {
	// Start: its first byte in UTF-8.
	Start int `json:"start"`
	// End: the byte after it.
	End int `json:"end"`
	// Line: that of its start, from 1.
	Line int `json:"line"`
}

// Place: the statement that makes a definition. A short statement makes several.
type Place struct {
	Key
	// Span: the statement, without its semicolon.
	Span Span `json:"span"`
}

// Warning: a remark on the text.
type Warning struct {
	// Code: stable code.
	Code string `json:"code"`
	// Message: its text.
	Message string `json:"message"`
	// Hint: what to do about it.
	Hint string `json:"hint,omitempty"`
	// Span: its place.
	Span Span `json:"span"`
}

// Difference: what applying a text does to a domain, as `nervix-cli apply` shows it.
type Difference struct {
	// Domain: its name.
	Domain string `json:"domain"`
	// Changes: empty when the domain is as the text describes it.
	Changes List[Change] `json:"changes"`
	// Level: DYNAMIC, ENTITY_PAUSE or DOMAIN_PAUSE.
	Level string `json:"quiesce_level"`
	// Paused: the parts that wait while the change is made.
	Paused List[Key] `json:"paused"`
	// Discards: the parts whose state ends.
	Discards List[Discard] `json:"discards"`
	// Replaced: they keep their rows, but a saved value gives way to a new one that is null in them.
	Replaced List[Key] `json:"replaced,omitempty"`
	// Skipped: the forms of the statements that are not run.
	Skipped List[string] `json:"skipped"`
}

// Change: one part of a difference.
type Change struct {
	// Action: what happens.
	Action Action `json:"action"`
	// Kind: that of a definition, or domain.
	Kind string `json:"kind"`
	// Name: its name.
	Name string `json:"name"`
	// Note: more for people.
	Note string `json:"note,omitempty"`
	// Diff: the lines of the definition, each prefixed with '+ ', '- ' or two spaces. CONFIG values
	// are masked.
	Diff List[string] `json:"diff,omitempty"`
}

// Discard: a part whose state ends.
type Discard struct {
	Key
	// Rows: what it retains now, where that is known.
	Rows int `json:"rows,omitempty"`
}

// Transaction: a transaction with what it will do, or has done.
type Transaction struct {
	// Status: where it is in its life.
	Status TransactionStatus `json:"status"`
	// Selected: the one that OPERATION names.
	Selected *Operation `json:"selected"`
	// Report: the whole report.
	Report Report `json:"report"`
}

// TransactionStatus: where a transaction is in its life.
type TransactionStatus struct {
	// Transaction: its id.
	Transaction string `json:"transaction"`
	// Owner: its user.
	Owner string `json:"owner"`
	// Domain: its domain.
	Domain string `json:"domain"`
	// State: OPEN, COMMITTING, COMMITTED, FAILED, REVERTED or EXPIRED.
	State string `json:"state"`
	// AgeSeconds: since BEGIN.
	AgeSeconds int64 `json:"age_seconds"`
	// IdleSeconds: since it was last used.
	IdleSeconds int64 `json:"idle_seconds"`
	// Operations: queued statements.
	Operations uint64 `json:"operations"`
	// Applied: those that have taken effect.
	Applied uint64 `json:"applied"`
	// Steps: the changes that they form.
	Steps uint64 `json:"steps"`
}

// Report: the plan of a transaction, and its outcome so far.
type Report struct {
	// Complete: it could be planned.
	Complete bool `json:"complete"`
	// Reason: why not.
	Reason string `json:"reason,omitempty"`
	// Basis: what it was planned on.
	Basis Basis `json:"basis"`
	// Level: the highest planned quiesce level.
	Level string `json:"level"`
	// Executed: the highest that was used.
	Executed *string `json:"executed_level"`
	// Pauses: what all steps pause.
	Pauses Impact `json:"pauses"`
	// Discards: retained rows that end.
	Discards List[RetainedRows] `json:"discards,omitempty"`
	// Ended: the parts whose state a change or a START ends, also where that is keys, offsets or
	// nothing yet.
	Ended List[Key] `json:"state_ended,omitempty"`
	// Incomplete: retained rows that lack a new value.
	Incomplete List[RetainedRows] `json:"incomplete,omitempty"`
	// Partial: groups of EMIT EACH in which a new aggregate counts from the change on.
	Partial List[RetainedRows] `json:"partial,omitempty"`
	// EmptyTables: the joins and windows whose table lacks the rows that its sources have already
	// sent.
	EmptyTables List[Key] `json:"empty_tables,omitempty"`
	// Operations: in order.
	Operations List[Operation] `json:"operations"`
	// Steps: in order.
	Steps List[Step] `json:"steps"`
	// Output: the lines of the COMMIT.
	Output List[string] `json:"output"`
	// Errors: why it failed.
	Errors List[Fault] `json:"errors"`
}

// Basis: what a preview covers.
type Basis struct {
	// Position: the queue position.
	Position uint64 `json:"position"`
	// Digest: of all that the plan rests on.
	Digest string `json:"digest"`
}

// RetainedRows: the rows in the state of a part.
type RetainedRows struct {
	// Node: the part.
	Node Key `json:"node"`
	// Rows: their number.
	Rows int `json:"rows"`
}

// Operation: one queued statement.
type Operation struct {
	// Number: from 1.
	Number uint64 `json:"number"`
	// Summary: its form and subject.
	Summary string `json:"summary"`
	// Step: the step that it belongs to.
	Step uint64 `json:"step"`
	// Impact: what it does.
	Impact Impact `json:"impact"`
}

// Step: one change of a COMMIT.
type Step struct {
	// Number: from 1.
	Number uint64 `json:"number"`
	// Kind: what kind of change it is.
	Kind string `json:"kind"`
	// Subject: what it names.
	Subject string `json:"subject,omitempty"`
	// First: its first operation.
	First uint64 `json:"first_operation"`
	// Last: its last one.
	Last uint64 `json:"last_operation"`
	// Outcome: how far it has come.
	Outcome string `json:"outcome"`
	// Level: its quiesce level.
	Level string `json:"planned_level"`
	// Executed: the one that was used.
	Executed *string `json:"executed_level"`
	// Impact: what it does.
	Impact Impact `json:"impact"`
	// Before: the concerned definitions before it.
	Before Topology `json:"before"`
	// After: and after it.
	After Topology `json:"after"`
	// Engagements: the pauses that it has made.
	Engagements List[Engagement] `json:"engagements"`
}

// Engagement: one pause of a step.
type Engagement struct {
	// Number: from 1.
	Number uint64 `json:"number"`
	// Level: its quiesce level.
	Level string `json:"level"`
	// Recovery: it was made to recover the step.
	Recovery bool `json:"recovery"`
	// States: those that it went through.
	States List[string] `json:"states"`
	// Gates: the closed relays.
	Gates List[Gate] `json:"gates"`
	// Ingestors: the held ingestors.
	Ingestors List[string] `json:"ingestors"`
	// Paused: the parts that waited.
	Paused List[Key] `json:"paused"`
	// Rebuilt: those that were built anew.
	Rebuilt List[Key] `json:"rebuilt"`
	// Attempts: how often it was tried.
	Attempts uint64 `json:"attempts"`
}

// Topology: definitions with their relations.
type Topology struct {
	// Nodes: the definitions.
	Nodes List[TopologyNode] `json:"nodes"`
	// Edges: the relations.
	Edges List[TopologyEdge] `json:"edges"`
}

// TopologyNode: a definition in a topology.
type TopologyNode struct {
	Key
	// Operations: those that concern it.
	Operations []uint32 `json:"operations"`
}

// TopologyEdge: a relation in a topology.
type TopologyEdge struct {
	// From: where it begins.
	From Key `json:"from"`
	// To: where it ends.
	To Key `json:"to"`
	// Kind: configuration, delivery, message error, correlation timeout or materialized state.
	Kind string `json:"kind"`
	// Path: the place of the reference in its definition.
	Path string `json:"path"`
	// Operations: those that concern it.
	Operations []uint32 `json:"operations"`
}

// Gate: a relay that takes no batches during a pause.
type Gate struct {
	// Relay: its name.
	Relay string `json:"relay"`
	// Branch: its branch.
	Branch *string `json:"branch"`
	// Owner: its node.
	Owner string `json:"owner"`
}

// Aspect: one thing that changes in a definition.
type Aspect struct {
	Key
	// Path: its place in the definition.
	Path string `json:"path"`
	// Aspect: what people call it.
	Aspect string `json:"aspect"`
	// Level: the quiesce level that it needs.
	Level string `json:"level"`
}

// Impact: what a change does.
type Impact struct {
	// Created: new definitions.
	Created List[Key] `json:"created"`
	// Dropped: those that go.
	Dropped List[Key] `json:"dropped"`
	// Changed: what changes in the others.
	Changed List[Aspect] `json:"changed"`
	// Moved: parts that get another owner.
	Moved List[Key] `json:"ownership_moved"`
	// Gates: the closed relays.
	Gates List[Gate] `json:"gates"`
	// Ingestors: the held ingestors.
	Ingestors List[string] `json:"ingestors"`
	// Paused: the parts that wait.
	Paused List[Key] `json:"paused"`
	// Flushed: those whose buffers are emptied.
	Flushed List[Key] `json:"force_flushed"`
	// Activated: those that start.
	Activated List[Key] `json:"activated"`
	// Rebuilt: those that are built anew.
	Rebuilt List[Key] `json:"rebuilt"`
	// Purged: those whose state ends.
	Purged List[Key] `json:"state_reset"`
	// Refreshed: the vhosts that get other certificates.
	Refreshed List[Key] `json:"https_listener_refresh"`
	// Forced: the emitters that are replaced without a drain.
	Forced List[Key] `json:"forced,omitempty"`
	// Recounted: the steps that count or write the rows of a rewound ingestor again.
	Recounted List[Key] `json:"counted_again,omitempty"`
}

// Fault: a failure of a transaction.
type Fault struct {
	// Code: stable code.
	Code string `json:"code"`
	// Class: its class.
	Class string `json:"class"`
	// Message: its text.
	Message string `json:"message"`
	// Causes: what led to it.
	Causes List[Fault] `json:"causes,omitempty"`
}
