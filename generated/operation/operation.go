// Code generated from spec/ by go generate. DO NOT EDIT.

// Package operation holds the wire contract between nodes: what they may ask of each other, and with
// which capacity. It sends nothing; package interconnect does.
//
// Main types: Operation, and its five forms Event, Request, Download, Duplex and Delivery.
package operation

import (
	"time"

	"nervix/generated/message"
)

// Fingerprint covers all operations, capacities and records of this build. Only a peer that has shown the same one
// can decode what was added since the last release.
const Fingerprint = "c4a7c9c7dc82da205a71f403a99517fb54fdb185fd0481d9c5c13dc0d91e4f7f"

// Contract is the fingerprint of the last release, which this build speaks too until the release of the cluster is raised.
const Contract = "41e273eb26d0eabe31779ea97c5b2d915d49ed11e19ce64adf4f1286c5d283af"

// Bounds and timers of the transport.
const (
	// MaxPeers is the number of other nodes that a node connects to.
	MaxPeers = 64
	// MaxHandshakes is the number of concurrent TLS handshakes, half for each direction.
	MaxHandshakes = 32
	// MaxOverlap is the number of inbound connections for one slot of a peer: the current one, one
	// draining for a rotation at each end, and a bootstrap exchange.
	MaxOverlap = 4
	// StreamWindow is the HTTP/2 receive window of a stream in bytes.
	StreamWindow = 65536
	// ConnectionWindow is the HTTP/2 receive window of a connection in bytes.
	ConnectionWindow = 262144
	// WideStreamWindow is the receive window of a stream at the listener of a wide connection.
	WideStreamWindow = 1048576
	// WideConnectionWindow is the receive window of a wide connection at its listener.
	WideConnectionWindow = 4194304
	// WideFrame is the largest HTTP/2 frame that the listener of a wide connection takes.
	WideFrame = 262144
	// KeptBody is the largest body that follows its offer at once on a kept stream.
	KeptBody = 262144
	// MaxHeaderBytes is the size of the headers of a request or response.
	MaxHeaderBytes = 16384
	// MaxNoticeBytes is the size of an encoded hello, welcome, reconnect or refusal.
	MaxNoticeBytes = 8192
	// SetupDeadline is the time for name resolution, TCP, TLS, HTTP/2 and the hello together.
	SetupDeadline = 5 * time.Second
	// DrainDeadline is the time that a retired connection gives its streams.
	DrainDeadline = 10 * time.Second
	// KeptIdle is the time without a delivery after which a kept stream is closed.
	KeptIdle = 50 * time.Millisecond
	// PingInterval is the silence after which a connection sends a PING.
	PingInterval = 15 * time.Second
	// PingDeadline is the time to answer a PING.
	PingDeadline = 10 * time.Second
	// FirstBackoff is the pause after a connection failed. It doubles with each further failure.
	FirstBackoff = 200 * time.Millisecond
	// LastBackoff is the longest pause between connection attempts.
	LastBackoff = 5 * time.Second
	// WatchInterval is the time between two reads of the credential files.
	WatchInterval = 1 * time.Second
)

// Crew names the workers that encode and decode for some classes.
type Crew uint8

// The crews.
const (
	CrewManagement Crew = 0
	CrewCommands   Crew = 1
	CrewRelay      Crew = 2
	CrewBulk       Crew = 3
	CrewState      Crew = 4
)

// Crews says how many jobs of each crew run, and how many more may wait.
var Crews = [...]struct {
	Name             string
	Workers, Waiting int
}{
	CrewManagement: {Name: "management", Workers: 2, Waiting: 256},
	CrewCommands:   {Name: "commands", Workers: 2, Waiting: 128},
	CrewRelay:      {Name: "relay", Workers: 4, Waiting: 128},
	CrewBulk:       {Name: "bulk", Workers: 2, Waiting: 32},
	CrewState:      {Name: "state", Workers: 2, Waiting: 256},
}

// Budget names a part of the memory of the transport. No budget borrows from another.
type Budget uint8

// The budgets.
const (
	BudgetManagement   Budget = 0
	BudgetLiveness     Budget = 1
	BudgetDiscovery    Budget = 2
	BudgetAdmission    Budget = 3
	BudgetTerminal     Budget = 4
	BudgetCancellation Budget = 5
	BudgetProgress     Budget = 6
	BudgetCommands     Budget = 7
	BudgetRelay        Budget = 8
	BudgetBulk         Budget = 9
	BudgetState        Budget = 10
)

// Budgets says how large each budget is, and how many of its bytes are reserved for sending and answers.
var Budgets = [...]struct {
	Name           string
	Bytes, Reserve int
}{
	BudgetManagement:   {Name: "management", Bytes: 8192 << 10},
	BudgetLiveness:     {Name: "liveness", Bytes: 512 << 10},
	BudgetDiscovery:    {Name: "discovery", Bytes: 2048 << 10},
	BudgetAdmission:    {Name: "admission", Bytes: 2048 << 10},
	BudgetTerminal:     {Name: "terminal", Bytes: 1536 << 10},
	BudgetCancellation: {Name: "cancellation", Bytes: 512 << 10},
	BudgetProgress:     {Name: "progress", Bytes: 1536 << 10},
	BudgetCommands:     {Name: "commands", Bytes: 49152 << 10, Reserve: 8192 << 10},
	BudgetRelay:        {Name: "relay", Bytes: 163840 << 10, Reserve: 1024 << 10},
	BudgetBulk:         {Name: "bulk", Bytes: 32768 << 10, Reserve: 1024 << 10},
	BudgetState:        {Name: "state", Bytes: 65536 << 10, Reserve: 18432 << 10},
}

// Class is a kind of traffic. A connection has one class for life.
type Class uint8

// The classes.
const (
	ClassManagement  Class = 0
	ClassCommands    Class = 1
	ClassReplication Class = 2
	ClassRelay       Class = 3
	ClassBulk        Class = 4
	ClassState       Class = 5
)

// Classes says how many connections of each class a node opens to a peer.
var Classes = [...]struct {
	Name        string
	Connections int
	Crew        Crew
	// OnDemand connections open at their first use.
	OnDemand bool
	// Wide connections have larger windows and frames towards their listener.
	Wide bool
}{
	ClassManagement:  {Name: "management", Connections: 1, Crew: CrewManagement},
	ClassCommands:    {Name: "commands", Connections: 1, Crew: CrewCommands},
	ClassReplication: {Name: "replication", Connections: 1, Crew: CrewCommands},
	ClassRelay:       {Name: "relay", Connections: 2, Crew: CrewRelay, Wide: true},
	ClassBulk:        {Name: "bulk", Connections: 1, Crew: CrewBulk, OnDemand: true},
	ClassState:       {Name: "state", Connections: 1, Crew: CrewState, OnDemand: true, Wide: true},
}

// Quota names a reserved part of the streams of a class.
type Quota uint8

// The quotas.
const (
	QuotaManagement   Quota = 0
	QuotaLiveness     Quota = 1
	QuotaDiscovery    Quota = 2
	QuotaAdmission    Quota = 3
	QuotaTerminal     Quota = 4
	QuotaCancellation Quota = 5
	QuotaProgress     Quota = 6
	QuotaCommands     Quota = 7
	QuotaReplication  Quota = 8
	QuotaAppend       Quota = 9
	QuotaRelay        Quota = 10
	QuotaBulk         Quota = 11
	QuotaResource     Quota = 12
	QuotaSnapshot     Quota = 13
	QuotaState        Quota = 14
)

// Quotas says how many streams each quota has on one connection, and how many exchanges the whole
// node admits in each direction.
var Quotas = [...]struct {
	Name              string
	Class             Class
	Streams, Admitted int
	Budget            Budget
}{
	QuotaManagement:   {Name: "management", Class: ClassManagement, Streams: 32, Admitted: 256, Budget: BudgetManagement},
	QuotaLiveness:     {Name: "liveness", Class: ClassManagement, Streams: 4, Admitted: 192, Budget: BudgetLiveness},
	QuotaDiscovery:    {Name: "discovery", Class: ClassManagement, Streams: 4, Admitted: 128, Budget: BudgetDiscovery},
	QuotaAdmission:    {Name: "admission", Class: ClassManagement, Streams: 8, Admitted: 128, Budget: BudgetAdmission},
	QuotaTerminal:     {Name: "terminal", Class: ClassManagement, Streams: 8, Admitted: 128, Budget: BudgetTerminal},
	QuotaCancellation: {Name: "cancellation", Class: ClassManagement, Streams: 4, Admitted: 64, Budget: BudgetCancellation},
	QuotaProgress:     {Name: "progress", Class: ClassManagement, Streams: 4, Admitted: 128, Budget: BudgetProgress},
	QuotaCommands:     {Name: "commands", Class: ClassCommands, Streams: 16, Admitted: 128, Budget: BudgetCommands},
	QuotaReplication:  {Name: "replication", Class: ClassReplication, Streams: 6, Admitted: 64, Budget: BudgetCommands},
	QuotaAppend:       {Name: "append", Class: ClassReplication, Streams: 2, Admitted: 128, Budget: BudgetCommands},
	QuotaRelay:        {Name: "relay", Class: ClassRelay, Streams: 32, Admitted: 512, Budget: BudgetRelay},
	QuotaBulk:         {Name: "bulk", Class: ClassBulk, Streams: 1, Admitted: 8, Budget: BudgetBulk},
	QuotaResource:     {Name: "resource", Class: ClassBulk, Streams: 2, Admitted: 16, Budget: BudgetBulk},
	QuotaSnapshot:     {Name: "snapshot", Class: ClassBulk, Streams: 1, Admitted: 8, Budget: BudgetBulk},
	QuotaState:        {Name: "state", Class: ClassState, Streams: 32, Admitted: 256, Budget: BudgetState},
}

// Class returns the class that the quota is a part of.
func (q Quota) Class() Class { return Quotas[q].Class }

// Operation is what the transport knows of an operation of any form.
type Operation struct {
	Name  string
	Quota Quota
	// Deadline bounds an event or a request, and the opening of any other form. Queueing counts.
	Deadline time.Duration
	// Progress bounds how long the bytes of a stream may stand still; 0 for events and requests.
	Progress time.Duration
	// Limit is the size of the largest encoded record or delivered body.
	Limit int
	// LiveTarget operations fail as soon as discovery does not count their node as live.
	LiveTarget bool
	// Unreleased operations are unknown to the last release.
	Unreleased bool
}

// Record is a message with a canonical encoding.
type Record interface{ Encode() ([]byte, error) }

// Decoder validates and reads a record.
type Decoder[R Record] func([]byte) (R, error)

// Event is one record, confirmed once the receiver has accepted it.
type Event[Q Record] struct {
	Operation
	Request Decoder[Q]
}

// Request is one record that is answered with another.
type Request[Q, A Record] struct {
	Operation
	Request Decoder[Q]
	Answer  Decoder[A]
}

// Download is one record that is answered with a stream of bytes of a declared length.
type Download[Q Record] struct {
	Operation
	Request Decoder[Q]
}

// Duplex is one record that opens an ordered stream of frames one way, and of answers the other.
type Duplex[Q, F, A Record] struct {
	Operation
	Request Decoder[Q]
	Frame   Decoder[F]
	Answer  Decoder[A]
}

// Delivery is one record that offers a body, which is sent only after the receiver has reserved room.
type Delivery[Q, A Record] struct {
	Operation
	Request Decoder[Q]
	Answer  Decoder[A]
}

// ApplicationHealth names the process that the caller expects, and is answered with the process
// that runs.
var ApplicationHealth = &Request[*message.Process, *message.Process]{
	Operation: Operation{Name: "application_health", Quota: QuotaLiveness, Deadline: 1 * time.Second, Limit: 1 << 10},
	Request:   message.DecodeProcess,
	Answer:    message.DecodeProcess,
}

// GossipExchange trades digests and updates with a peer or a seed.
var GossipExchange = &Request[*message.Gossip, *message.GossipAnswer]{
	Operation: Operation{Name: "gossip_exchange", Quota: QuotaDiscovery, Deadline: 1 * time.Second, Limit: 64 << 10},
	Request:   message.DecodeGossip,
	Answer:    message.DecodeGossipAnswer,
}

// RaftControl carries heartbeats, votes and every other consensus message without log entries.
var RaftControl = &Event[*message.RaftMessages]{
	Operation: Operation{Name: "raft_control", Quota: QuotaLiveness, Deadline: 1 * time.Second, Limit: 16 << 10},
	Request:   message.DecodeRaftMessages,
}

// RaftAppend carries log entries to one follower in order, and its answers back.
var RaftAppend = &Duplex[*message.RaftRoute, *message.RaftMessage, *message.RaftMessage]{
	Operation: Operation{Name: "raft_append", Quota: QuotaAppend, Deadline: 5 * time.Second, Progress: 5 * time.Second, Limit: 8192 << 10},
	Request:   message.DecodeRaftRoute,
	Frame:     message.DecodeRaftMessage,
	Answer:    message.DecodeRaftMessage,
}

// RaftSnapshot carries a snapshot to one follower, which answers once it has all of it.
var RaftSnapshot = &Duplex[*message.RaftMessage, *message.Chunk, *message.Receipt]{
	Operation: Operation{Name: "raft_snapshot", Quota: QuotaSnapshot, Deadline: 30 * time.Second, Progress: 5 * time.Second, Limit: 1024 << 10},
	Request:   message.DecodeRaftMessage,
	Frame:     message.DecodeChunk,
	Answer:    message.DecodeReceipt,
}

// ResourceStatus asks a node which of some contents of resources it has.
var ResourceStatus = &Request[*message.ContentQuestion, *message.ContentAnswer]{
	Operation: Operation{Name: "resource_status", Quota: QuotaManagement, Deadline: 2 * time.Second, Limit: 1024 << 10},
	Request:   message.DecodeContentQuestion,
	Answer:    message.DecodeContentAnswer,
}

// ResourceArchiveFetch fetches a content, as the length of its manifest in eight bytes, the
// manifest, and the bytes of its files.
var ResourceArchiveFetch = &Download[*message.Content]{
	Operation: Operation{Name: "resource_archive_fetch", Quota: QuotaResource, Deadline: 30 * time.Second, Progress: 5 * time.Second, Limit: 1 << 10},
	Request:   message.DecodeContent,
}

// RelayDelivery offers a batch to the receiver of a channel, and is answered with how far it has
// come.
var RelayDelivery = &Delivery[*message.Offer, *message.Verdict]{
	Operation: Operation{Name: "relay_delivery", Quota: QuotaRelay, Deadline: 2 * time.Second, Progress: 5 * time.Second, Limit: 32768 << 10},
	Request:   message.DecodeOffer,
	Answer:    message.DecodeVerdict,
}

// RelayCancellation withdraws an offer, unless its batch is admitted.
var RelayCancellation = &Request[*message.Offer, *message.Verdict]{
	Operation: Operation{Name: "relay_cancellation", Quota: QuotaCancellation, Deadline: 1 * time.Second, Limit: 16 << 10},
	Request:   message.DecodeOffer,
	Answer:    message.DecodeVerdict,
}

// RelayReport tells a sender the outcomes of its rows, and which are still held.
var RelayReport = &Request[*message.Report, *message.ReportAnswer]{
	Operation: Operation{Name: "relay_report", Quota: QuotaTerminal, Deadline: 5 * time.Second, Limit: 256 << 10},
	Request:   message.DecodeReport,
	Answer:    message.DecodeReportAnswer,
}

// RelayInterests tells a node which relays are subscribed to.
var RelayInterests = &Event[*message.Interests]{
	Operation: Operation{Name: "relay_interests", Quota: QuotaManagement, Deadline: 2 * time.Second, Limit: 1024 << 10},
	Request:   message.DecodeInterests,
}

// RelayProbe carries a barrier upstream.
var RelayProbe = &Request[*message.Probe, *message.ProbeAnswer]{
	Operation: Operation{Name: "relay_probe", Quota: QuotaManagement, Deadline: 2 * time.Second, Limit: 1024 << 10},
	Request:   message.DecodeProbe,
	Answer:    message.DecodeProbeAnswer,
}

// RelayStateFetch fetches the materialized rows of a relay from its owner, as bodies of batches
// behind their lengths in four bytes.
var RelayStateFetch = &Download[*message.Offer]{
	Operation: Operation{Name: "relay_state_fetch", Quota: QuotaBulk, Deadline: 30 * time.Second, Progress: 5 * time.Second, Limit: 16 << 10},
	Request:   message.DecodeOffer,
}

// SourceProgress asks how far ingestors have come.
var SourceProgress = &Request[*message.Progresses, *message.Progresses]{
	Operation: Operation{Name: "source_progress", Quota: QuotaProgress, Deadline: 2 * time.Second, Limit: 256 << 10},
	Request:   message.DecodeProgresses,
	Answer:    message.DecodeProgresses,
}

// BranchIngestions asks when branches were last ingested, before they expire.
var BranchIngestions = &Request[*message.BranchQuestion, *message.BranchAnswer]{
	Operation: Operation{Name: "branch_ingestions", Quota: QuotaCommands, Deadline: 2 * time.Second, Limit: 8192 << 10},
	Request:   message.DecodeBranchQuestion,
	Answer:    message.DecodeBranchAnswer,
}

// DomainFlush lets the tasks of a domain publish what they hold, for a node that stops.
var DomainFlush = &Request[*message.Subject, *message.Moves]{
	Operation: Operation{Name: "domain_flush", Quota: QuotaCommands, Deadline: 5 * time.Second, Limit: 16 << 10},
	Request:   message.DecodeSubject,
	Answer:    message.DecodeMoves,
}

// RollCall is the heartbeat by which a leader tells a node that it counts on it.
var RollCall = &Request[*message.Roll, *message.Attendance]{
	Operation: Operation{Name: "roll_call", Quota: QuotaAdmission, Deadline: 1 * time.Second, Limit: 1 << 10},
	Request:   message.DecodeRoll,
	Answer:    message.DecodeAttendance,
}

// ClockProgress tells a node how far the paced clocks of the leader have come.
var ClockProgress = &Request[*message.ClockProgress, *message.ClockReceipt]{
	Operation: Operation{Name: "clock_progress", Quota: QuotaProgress, Deadline: 2 * time.Second, Limit: 256 << 10},
	Request:   message.DecodeClockProgress,
	Answer:    message.DecodeClockReceipt,
}

// DomainOrder carries a request of the leader, and is answered at the next barrier, at its end,
// or after a while.
var DomainOrder = &Request[*message.Order, *message.Compliance]{
	Operation: Operation{Name: "domain_order", Quota: QuotaCommands, Deadline: 2 * time.Second, Limit: 8192 << 10},
	Request:   message.DecodeOrder,
	Answer:    message.DecodeCompliance,
}

// DomainQuestion asks the owner of a node to describe it. The answer is a record.Outcome.
var DomainQuestion = &Request[*message.Question, *message.Chunk]{
	Operation: Operation{Name: "domain_question", Quota: QuotaCommands, Deadline: 10 * time.Second, Limit: 8192 << 10},
	Request:   message.DecodeQuestion,
	Answer:    message.DecodeChunk,
}

// DomainReadings asks what a domain has done on a node.
var DomainReadings = &Request[*message.Subject, *message.Readings]{
	Operation: Operation{Name: "domain_readings", Quota: QuotaCommands, Deadline: 2 * time.Second, Limit: 8192 << 10},
	Request:   message.DecodeSubject,
	Answer:    message.DecodeReadings,
}

// RuntimeNotices carries events to the sessions of another node.
var RuntimeNotices = &Event[*message.Notices]{
	Operation: Operation{Name: "runtime_notices", Quota: QuotaManagement, Deadline: 2 * time.Second, Limit: 1024 << 10},
	Request:   message.DecodeNotices,
}

// SessionPipe carries the frames of a session between the node that its client has dialled and
// the node that serves it.
var SessionPipe = &Duplex[*message.PipeOpening, *message.PipePiece, *message.PipePiece]{
	Operation: Operation{Name: "session_pipe", Quota: QuotaRelay, Deadline: 5 * time.Second, Progress: 5 * time.Second, Limit: 1025 << 10, LiveTarget: true},
	Request:   message.DecodePipeOpening,
	Frame:     message.DecodePipePiece,
	Answer:    message.DecodePipePiece,
}

// ClientProducerLink carries all producers that one node serves for the ingestors of another.
var ClientProducerLink = &Duplex[*message.ClientOpening, *message.ClientFrame, *message.ClientFrame]{
	Operation: Operation{Name: "client_producer_link", Quota: QuotaRelay, Deadline: 5 * time.Second, Progress: 5 * time.Second, Limit: 32768 << 10},
	Request:   message.DecodeClientOpening,
	Frame:     message.DecodeClientFrame,
	Answer:    message.DecodeClientFrame,
}

// ClientConsumerStream carries one consumer between the node that serves its session and the
// owner of its emitter.
var ClientConsumerStream = &Duplex[*message.ClientOpening, *message.ClientFrame, *message.ClientFrame]{
	Operation: Operation{Name: "client_consumer_stream", Quota: QuotaRelay, Deadline: 5 * time.Second, Progress: 5 * time.Second, Limit: 32768 << 10},
	Request:   message.DecodeClientOpening,
	Frame:     message.DecodeClientFrame,
	Answer:    message.DecodeClientFrame,
}

// StoppingNodeDrain asks the leader to move the work of the authenticated node, and is answered
// at the end of that, or after a while.
var StoppingNodeDrain = &Request[*message.Departure, *message.DepartureStatus]{
	Operation: Operation{Name: "stopping_node_drain", Quota: QuotaCommands, Deadline: 2 * time.Second, Limit: 8192 << 10},
	Request:   message.DecodeDeparture,
	Answer:    message.DecodeDepartureStatus,
}

// StateReign asks the leader to propose a record.BeginReign, record.SetHolders or
// record.FinishRewind of the caller, and is answered once that is applied.
var StateReign = &Request[*message.Chunk, *message.Applied]{
	Operation: Operation{Name: "state_reign", Quota: QuotaCommands, Deadline: 2 * time.Second, Limit: 16 << 10},
	Request:   message.DecodeChunk,
	Answer:    message.DecodeApplied,
}

// StatePosition fences the former owner of a state, and asks what the copy of a holder has.
var StatePosition = &Request[*message.StateQuestion, *message.StateAnswer]{
	Operation: Operation{Name: "state_position", Quota: QuotaState, Deadline: 2 * time.Second, Limit: 16 << 10},
	Request:   message.DecodeStateQuestion,
	Answer:    message.DecodeStateAnswer,
}

// StateWrite brings a replica one piece of a write.
var StateWrite = &Request[*message.StateWrite, *message.StateAnswer]{
	Operation: Operation{Name: "state_write", Quota: QuotaState, Deadline: 10 * time.Second, Limit: 9216 << 10},
	Request:   message.DecodeStateWrite,
	Answer:    message.DecodeStateAnswer,
}

// StateFetch asks a holder for one piece of its copy.
var StateFetch = &Request[*message.StateQuestion, *message.StatePiece]{
	Operation: Operation{Name: "state_fetch", Quota: QuotaState, Deadline: 10 * time.Second, Limit: 9216 << 10},
	Request:   message.DecodeStateQuestion,
	Answer:    message.DecodeStatePiece,
}

// BackupCut has a node save some states and pin them for the caller, or let them go.
var BackupCut = &Request[*message.CutOrder, *message.CutReport]{
	Operation: Operation{Name: "backup_cut", Quota: QuotaState, Deadline: 30 * time.Second, Limit: 1024 << 10},
	Request:   message.DecodeCutOrder,
	Answer:    message.DecodeCutReport,
}

// BackupFetch asks for one piece of a pinned state.
var BackupFetch = &Request[*message.CutQuestion, *message.StatePiece]{
	Operation: Operation{Name: "backup_fetch", Quota: QuotaState, Deadline: 10 * time.Second, Limit: 9216 << 10},
	Request:   message.DecodeCutQuestion,
	Answer:    message.DecodeStatePiece,
}
