// Code generated from spec/ by go generate. DO NOT EDIT.

package message

import "nervix/generated/datatype"

// Hello: Binds a connection. The fingerprint travels in a header, because it must be compared
// before anything is decoded.
type Hello struct {
	// Node: The dialling node.
	Node string
	// Class: The traffic class of the connection.
	Class uint8
	// Endpoint: The host and port that the dialling node advertises.
	Endpoint string
	// Epoch: The dialling process.
	Epoch uint64
}

// Welcome: Accepts a hello.
type Welcome struct {
	// Epoch: The listening process.
	Epoch uint64
}

// Reconnect: Follows the welcome on its stream, and asks the dialling node to replace this
// connection.
type Reconnect struct {
	// Generation: The generation of the listener's credentials that was replaced.
	Generation uint64
}

// Refusal: Ends an exchange in place of an answer.
type Refusal struct {
	// Ground: What the caller decides on.
	Ground Ground
	// Subject: What was refused.
	Subject string
	// Reason: Text for operators; only with FAILED and MALFORMED.
	Reason string
}

// Process: One run of a node.
type Process struct {
	// Node: The stable name.
	Node string
	// Incarnation: Higher for a later run.
	Incarnation uint64
}

// GossipSummary: How much the sender knows of one process.
type GossipSummary struct {
	// Of: The process.
	Of Process
	// Heartbeat: Its rounds so far.
	Heartbeat uint64
	// Version: The sender has every change up to this one that still counts.
	Version uint64
	// Floor: The sender may lack the tombstones up to this version and holds no key that they
	// deleted.
	Floor uint64
}

// GossipEntry: The last change of one key.
type GossipEntry struct {
	// Key: The key.
	Key string
	// Value: Its value.
	Value string
	// Version: Number of the change among those of its process.
	Version uint64
	// Deleted: The entry is a tombstone.
	Deleted bool
}

// GossipDelta: The entries of one process in a range of versions.
type GossipDelta struct {
	// Known: What the sender knows of the process.
	Known GossipSummary
	// After: The range begins behind this version.
	After uint64
	// Through: Its last version.
	Through uint64
	// Entries: Oldest first.
	Entries []GossipEntry
}

// Gossip: A request or an answer of an exchange.
type Gossip struct {
	// Summaries: The processes that the sender speaks of; empty when it wants no answer.
	Summaries []GossipSummary
	// Deltas: What the receiver lacks.
	Deltas []GossipDelta
	// Birth: The cluster that the sender belongs to; 0 while it knows none.
	Birth uint64
}

// GossipAnswer: The other half of a gossip exchange, or why there is none.
type GossipAnswer struct {
	// Verdict: Whether the exchange was taken.
	Verdict GossipVerdict
	// Gossip: Empty unless it was.
	Gossip Gossip
}

// RaftMessage: One message of the consensus protocol.
type RaftMessage struct {
	// Encoded: The message in the encoding of the Raft library.
	Encoded []byte
}

// RaftMessages: Consensus messages for one member.
type RaftMessages struct {
	// Messages: In the order of sending.
	Messages []RaftMessage
}

// RaftRoute: Opens an append stream.
type RaftRoute struct {
	// Leader: Member id of the sender.
	Leader uint64
	// Follower: Member id of the receiver.
	Follower uint64
}

// Chunk: A part of a transfer that only the owning protocol reads.
type Chunk struct {
	// Bytes: The next bytes.
	Bytes []byte
}

// Receipt: Confirms a complete transfer.
type Receipt struct {
	// Length: Number of bytes taken.
	Length uint64
}

// Content: Names the files of a resource version.
type Content struct {
	// Root: Their digest.
	Root []byte
}

// ContentQuestion: Asks what a node has.
type ContentQuestion struct {
	// Contents: What is asked for.
	Contents []Content
	// Awaited: If an upload waits, the log index that the node must have applied; otherwise 0.
	Awaited uint64
}

// ContentStatus: What a node has of one content.
type ContentStatus struct {
	// Ready: It is installed and verified.
	Ready bool
	// Fault: Why the node cannot store it; only for an upload that waits.
	Fault string
}

// ContentAnswer: Tells what a node has.
type ContentAnswer struct {
	// Contents: In the order of the question.
	Contents []ContentStatus
}

// Channel: One way of the batches of a relay between two nodes.
type Channel struct {
	// Domain: The domain.
	Domain string
	// Relay: The relay.
	Relay string
	// Role: What the batches are.
	Role Role
}

// Stamp: The revision of a domain that a node runs.
type Stamp struct {
	// Source: Its source digest.
	Source []byte
	// Revision: The cluster revision at which the node planned it.
	Revision uint64
}

// SourceLog: A sequence of records that its source can deliver again.
type SourceLog struct {
	// ID: The same in every process.
	ID uint64
	// Committed: The first offset that may come again.
	Committed int64
	// Opened: As in package ack; 0 until the release is raised to 3.
	Opened int64
}

// Offer: Announces a batch, or asks what became of it.
type Offer struct {
	// Channel: Its way.
	Channel Channel
	// Stamp: What the sender runs.
	Stamp Stamp
	// Sender: Higher for a later sender of the process.
	Sender uint64
	// Sequence: Higher for a later batch of the sender.
	Sequence uint64
	// Receiver: The receiver that the sender knows; 0 for none.
	Receiver uint64
	// Registration: The number under which outcomes are reported; 0 when no row is awaited.
	Registration uint64
	// Logs: What the positions of the rows refer to.
	Logs []SourceLog
}

// Fault: Why rows failed.
type Fault struct {
	// Code: Stable code; empty for a failure without one.
	Code string
	// Class: How callers decide on it.
	Class string
	// Message: Text without values.
	Message string
	// Hint: Advice. Only a fault that goes to a client has this and what follows.
	Hint string
	// Fields: Its subject.
	Fields []FaultField
	// Causes: What led to it.
	Causes []Fault
}

// FaultField: One subject field of a failure.
type FaultField struct {
	// Name: Its name.
	Name string
	// Value: Never a value of a row.
	Value string
}

// Verdict: Answers an offer or its cancellation.
type Verdict struct {
	// Standing: How far the batch has come.
	Standing Standing
	// Receiver: The present receiver.
	Receiver uint64
	// Epoch: Its process.
	Epoch uint64
	// Fault: Why the batch is refused.
	Fault *Fault
}

// FailedRows: Rows with one kind of failure.
type FailedRows struct {
	// Fault: The failure of the first of them.
	Fault Fault
	// Rows: One bit for each awaited row.
	Rows []byte
}

// Outcomes: Everything that is known of the awaited rows of one batch. It may be told again.
type Outcomes struct {
	// Registration: The batch.
	Registration uint64
	// Succeeded: One bit for each awaited row.
	Succeeded []byte
	// Failed: The failures.
	Failed []FailedRows
}

// Report: Tells a sender what became of its rows.
type Report struct {
	// Epoch: The process that registered them.
	Epoch uint64
	// Outcomes: The batches with news.
	Outcomes []Outcomes
	// Held: The registrations that still have open rows.
	Held []uint64
}

// AbandonedRows: Rows for which nobody waits any more.
type AbandonedRows struct {
	// Registration: The batch.
	Registration uint64
	// Rows: One bit for each awaited row; empty for all.
	Rows []byte
}

// ReportAnswer: Confirms a report.
type ReportAnswer struct {
	// Abandoned: Of the batches that are held.
	Abandoned []AbandonedRows
	// Hurried: The registrations whose rows are to wait for no flush or commit any more.
	Hurried []uint64
}

// Interests: All relays that sessions of a process subscribe to.
type Interests struct {
	// Version: Higher for a later list of the process.
	Version uint64
	// Channels: The relays.
	Channels []Channel
}

// Passage: A channel that a barrier has passed.
type Passage struct {
	// Channel: The relay and the role.
	Channel Channel
	// From: The sending node.
	From string
	// To: The receiving node.
	To string
}

// ListenerReading: How far in time an endpoint has come on one node.
type ListenerReading struct {
	// Ingestor: Its name.
	Ingestor string
	// Node: The cluster node.
	Node string
	// Latest: The latest time that it has read.
	Latest int64
	// Mark: Its watermark.
	Mark int64
	// Busy: It may still bring rows from before the times of other nodes.
	Busy bool
}

// SourceReading: What a source tells a join.
type SourceReading struct {
	// Progress: How far in time it has come.
	Progress ListenerReading
	// Listens: Other nodes run the same ingestor.
	Listens bool
	// Silence: The domain time for which it has run without a row; 0 while it has records to read.
	Silence int64
	// Lag: The age of the time that it has caught up with; negative without one.
	Lag int64
}

// SourceLatest: The latest time that an ingestor is known to have read.
type SourceLatest struct {
	// Ingestor: The hash of its name.
	Ingestor int64
	// Latest: The time.
	Latest int64
}

// SourcePause: Tells which sources of a side are too far ahead.
type SourcePause struct {
	// Above: The watermark above which a source pauses.
	Above int64
	// Awaited: The slowest ingestor, which goes on in any case.
	Awaited string
}

// SideProbe: What a join tells the sources of one side, and learns of them.
type SideProbe struct {
	// Join: The join that asks, with its partition.
	Join string
	// Side: 0 for the left side, 1 for the right.
	Side uint8
	// Resume: The times from which sources go on that have started anew.
	Resume []SourceLatest
	// Pause: With it, the barrier waits for no rows.
	Pause *SourcePause
	// Readings: The sources so far.
	Readings []SourceReading
	// Behind: A step on the way still owes rows whose sources have settled them.
	Behind bool
}

// Barrier: What a window processor or a join learns on the way from its sources.
type Barrier struct {
	// Window: The processor that asks.
	Window string
	// Aligned: It asks for the watermark.
	Aligned bool
	// Mark: The smallest watermark of the sources so far.
	Mark int64
	// Held: The earliest time of what nodes on the way retain.
	Held int64
	// Floor: The time before which an idle source holds nobody back.
	Floor int64
	// Listeners: The endpoints so far.
	Listeners []ListenerReading
	// Passed: The channels so far.
	Passed []Passage
	// Side: Present if a join asks.
	Side *SideProbe
}

// Probe: Asks the sender of a channel to send a barrier through all that lies before it.
type Probe struct {
	// Channel: The channel.
	Channel Channel
	// Number: The same in every repetition of the question.
	Number uint64
	// Barrier: What is known so far.
	Barrier Barrier
}

// ProbeAnswer: Tells whether a barrier has arrived.
type ProbeAnswer struct {
	// Barrier: Absent while it is on its way.
	Barrier *Barrier
}

// SourceProgress: What windows on other nodes need of an ingestor.
type SourceProgress struct {
	// Ingestor: Its name.
	Ingestor string
	// Run: Differs for each of its starts.
	Run uint64
	// Started: It has come far enough to deliver.
	Started bool
	// Stalled: The domain time that this run has been stalled for.
	Stalled int64
	// Latest: The latest time that it has read. In a question, the time from which it shall go on.
	Latest int64
	// Snapshot: The number of its first snapshot that is not complete: 1 at the beginning, and N + 1
	// for rewind N. 0 for a source without snapshots.
	Snapshot uint64
}

// Progresses: Asks for the progress of ingestors, and answers for those that run.
type Progresses struct {
	// Domain: The domain.
	Domain string
	// Sources: The ingestors.
	Sources []SourceProgress
}

// BranchQuestion: Asks when concrete branches were last ingested.
type BranchQuestion struct {
	// Domain: The domain.
	Domain string
	// Branch: The declared branch.
	Branch string
	// Keys: The encoded keys.
	Keys []Chunk
}

// BranchAnswer: Tells when concrete branches were last ingested.
type BranchAnswer struct {
	// Times: In the order of the question; the smallest number for an unknown branch.
	Times []int64
}

// Subject: Names a domain.
type Subject struct {
	// Domain: The domain.
	Domain string
	// Topic: Only for a reading.
	Topic Topic
}

// Moves: Tells how much a domain has moved on a node.
type Moves struct {
	// Count: It stands still while no row goes from one task to another.
	Count uint64
}

// Roll: A heartbeat of the leader.
type Roll struct {
	// Term: The term of the leader.
	Term uint64
	// Current: The incarnation of the node on which every domain has been installed; 0 for none.
	Current uint64
}

// Attendance: Answers a heartbeat.
type Attendance struct {
	// Run: The incarnation; it differs for each process.
	Run uint64
	// Arrivals: It grows when the content of a resource arrives.
	Arrivals uint64
	// Stuck: The replicas that have stored none of this node's writes for the unavailability
	// interval.
	Stuck []string
}

// Frontier: How far the clock of a paced domain has come.
type Frontier struct {
	// Domain: The domain.
	Domain string
	// Started: The UTC of its START in the committed mapping, in Unix nanoseconds. It names the
	// clock.
	Started int64
	// Elapsed: The nanoseconds of UTC since then. The mapping turns them into domain time.
	Elapsed int64
}

// ClockProgress: The clocks of the leader.
type ClockProgress struct {
	// Term: The term of the leader.
	Term uint64
	// Frontiers: One for each paced domain that runs.
	Frontiers []Frontier
}

// ClockReceipt: Confirms that progress was checked against the leader and the clocks that the
// node knows.
type ClockReceipt struct {
	// Followed: The clocks that it counted for.
	Followed uint64
}

// Pause: What a pause engages.
type Pause struct {
	// Number: With the leader and its term it names the pause.
	Number uint64
	// Whole: The domain pauses.
	Whole bool
	// Relays: Otherwise the gates that close.
	Relays []string
	// Entities: The affected nodes.
	Entities []string
	// Forced: The emitters that do not drain.
	Forced []string
	// Handoff: Steps get another owner, so sources wait whatever their ON QUIESCE says.
	Handoff bool
	// Limit: Nanoseconds that the pause may last; 0 for the time of an alteration.
	Limit int64
	// Reset: The WASM processor that must start fresh guests before its reset; empty for none.
	Reset string
	// Branch: As in record.Reset.
	Branch []byte
	// Cut: It is for a backup, and waits for no emitter that is stuck.
	Cut bool
}

// Order: A request of the leader. Its repetitions ask how far the node has come.
type Order struct {
	// Term: The term of the leader.
	Term uint64
	// Number: Higher for a later request of the term; the same in every repetition.
	Number uint64
	// Duty: What to do.
	Duty Duty
	// Domain: The domain.
	Domain string
	// Index: The log index that the node must have applied.
	Index uint64
	// Base: The revision of the domain that the leader sees; 0 for a dropped one.
	Base uint64
	// Pause: For the requests about a pause.
	Pause Pause
	// Met: The number of the last wait at the barrier that all nodes have come to.
	Met uint64
	// Busy: Whether any node was busy at it.
	Busy bool
	// Detach: The node must finish without the others. Set only for a node that has named a phase.
	Detach bool
}

// Handover: The rows that a forced emitter left.
type Handover struct {
	// Emitter: Its name.
	Emitter string
	// Rows: They went to the successor.
	Rows uint64
	// Unconfirmed: They were sent to the old sink.
	Unconfirmed uint64
	// From: The earliest ingestion time of those.
	From int64
	// To: The latest one.
	To int64
	// Dropped: The successor does not read their relay.
	Dropped uint64
	// Undelivered: A NO_ACK sink took them without a confirmation.
	Undelivered uint64
}

// Compliance: The status of a request.
type Compliance struct {
	// Run: As in Attendance.
	Run uint64
	// Stage: How far the node has come.
	Stage Stage
	// Meeting: How often it has waited at the barrier.
	Meeting uint64
	// Busy: What it says there.
	Busy bool
	// Waited: It has left a wait because its time was over or it was detached.
	Waited bool
	// Widened: The domain was rebuilt in place of a narrower change.
	Widened bool
	// Outcome: A record.Outcome with the faults; empty without any.
	Outcome []byte
	// State: That of a pause.
	State uint8
	// Handovers: Those of a pause.
	Handovers []Handover
	// Phase: The state of machine drain in which it waits.
	Phase string
	// Compiling: It waits for the compilation of a guest, and has changed nothing yet.
	Compiling bool
}

// Departure: Asks the leader to move the work of the sender, which stops. Its repetitions ask how
// far that has come.
type Departure struct {
	// Budget: Nanoseconds for which the sender still waits.
	Budget int64
}

// DepartureStatus: Answers a departure.
type DepartureStatus struct {
	// Done: The leader moves nothing more.
	Done bool
	// Failed: A move has failed.
	Failed bool
	// Account: The moves with their results, for the log of the sender.
	Account []string
}

// Question: Asks a node for the answer to a statement that reads. The asking node has checked the
// right.
type Question struct {
	// Domain: The selected domain.
	Domain string
	// Statement: A statement.Statement.
	Statement []byte
}

// EdgeReading: The traffic of one edge of a node.
type EdgeReading struct {
	// Relay: The other end.
	Relay string
	// Sent: The direction.
	Sent bool
	// Flow: A checkpoint.Flow; empty for the topic TRAFFIC.
	Flow []byte
	// Rows: Only for that topic.
	Rows uint64
	// Bytes: Likewise.
	Bytes uint64
}

// NodeReading: What one node of a graph has done on a cluster node.
type NodeReading struct {
	// Kind: Its revision.NodeKind.
	Kind uint8
	// Name: Its name.
	Name string
	// MessageErrors: Since its start.
	MessageErrors uint64
	// GeneralErrors: Since its start.
	GeneralErrors uint64
	// Retained: The rows in its state, or those that it has left on the disk of a former owner.
	Retained uint64
	// Pressed: Memory pressure pauses it.
	Pressed bool
	// Edges: Its traffic.
	Edges []EdgeReading
	// Waiting: The rows that it has not passed on yet, those in its state aside.
	Waiting uint64
	// Activity: For the topic TRAFFIC, of a step that runs on the node, and of a relay.
	Activity *Activity
	// Late: The late rows of the partitions of a window. 0 for a window without partitions.
	Late uint64
	// Skipped: The rows that REQUIRED SKIP has dropped since its start.
	Skipped uint64
	// Join: Of a join that runs on the node.
	Join *JoinReading
	// Window: For the topic TRAFFIC, of a window processor that runs on the node.
	Window *WindowReading
	// Lag: For the topic TRAFFIC, of an ingestor that knows its lag.
	Lag *LagReading
	// Facts: For the topic TRAFFIC, of an ingestor.
	Facts []FactReading
}

// LagReading: How far a whole ingestor is behind its source.
type LagReading struct {
	// Unit: What is counted.
	Unit LagUnit
	// Amount: The count.
	Amount uint64
}

// FactReading: A line that a source adds to DESCRIBE.
type FactReading struct {
	// Subject: The name of the line.
	Subject string
	// Text: The value.
	Text string
}

// DropReading: The rows that a step has dropped on a cluster node since the last reset.
type DropReading struct {
	// Kind: The revision.NodeKind of the step.
	Kind uint8
	// Name: The step.
	Name string
	// Rows: The count.
	Rows uint64
	// Last: The time of the last drop in Unix nanoseconds.
	Last int64
}

// WindowReading: How the partitions of a window processor stand on a cluster node.
type WindowReading struct {
	// Late: Late rows.
	Late uint64
	// Watermark: The earliest one of a partition that has one.
	Watermark *int64
	// Closes: The earliest watermark at which a window with rows closes.
	Closes *int64
	// Now: The domain time of the reading.
	Now int64
}

// JoinReading: How the partitions of a join stand on a cluster node.
type JoinReading struct {
	// Missing: Left rows without a partner.
	Missing uint64
	// Late: Late rows of both sides.
	Late uint64
	// Waiting: Stored left rows.
	Waiting uint64
	// Keys: Those of its table.
	Keys uint64
	// BufferRows: What is stored beside the newest row of each key of a table.
	BufferRows uint64
	// BufferBytes: Likewise.
	BufferBytes uint64
	// Limit: The bytes above which it pauses sources; 0 for none.
	Limit uint64
	// LeftTime: The earliest one of a partition that has one.
	LeftTime *int64
	// RightTime: Likewise.
	RightTime *int64
	// WaitsFor: The ingestors that the stored left rows wait for.
	WaitsFor []string
	// Lookup: Of a join that asks another system.
	Lookup *LookupReading
}

// LookupReading: What a join has asked another system, and what it keeps of the answers.
type LookupReading struct {
	// Asked: Keys that got an answer.
	Asked uint64
	// Hits: Keys that were found in the cache.
	Hits uint64
	// CacheKeys: Keys in the cache.
	CacheKeys uint64
	// CacheBytes: Its bytes.
	CacheBytes uint64
}

// Wait: A batch that waits for its admission on another node, or for room on this one.
type Wait struct {
	// Channel: Its way.
	Channel Channel
	// From: The sending node.
	From string
	// To: The receiving node.
	To string
	// Duration: Nanoseconds so far.
	Duration int64
	// Reason: Why it waits.
	Reason string
	// Branch: The concrete branch that is full, with sensitive values masked; empty for none.
	Branch string
}

// Viewer: A subscription for which its relay waits no more.
type Viewer struct {
	// Name: Its name.
	Name string
	// Relay: The relay.
	Relay string
	// User: Its user.
	User string
	// Address: That of the client.
	Address string
	// Lost: Rows so far.
	Lost uint64
}

// Trouble: Something on a cluster node that a person on call should know.
type Trouble struct {
	// Domain: Its readers may see the text.
	Domain string
	// Text: The line that people read.
	Text string
}

// Readings: What a domain has done on a cluster node.
type Readings struct {
	// Nodes: The nodes with anything to tell.
	Nodes []NodeReading
	// Waits: What waits between the cluster nodes.
	Waits []Wait
	// Viewers: The slow subscriptions.
	Viewers []Viewer
	// Absent: Why the domain is not up there; empty when it is.
	Absent string
	// Troubles: Failing connections, long pauses, and rows that wait or are stranded.
	Troubles []Trouble
	// Topic: The one that is answered.
	Topic Topic
	// Branches: For TRAFFIC.
	Branches []BranchReading
	// Errors: For ERRORS.
	Errors []ErrorReading
	// Vitals: For VITALS.
	Vitals *Vitals
	// Dropped: For TRAFFIC and RESET_DROPPED.
	Dropped []DropReading
}

// Notice: A runtime event for sessions.
type Notice struct {
	// Severity: As in package report.
	Severity uint8
	// Time: Unix nanoseconds.
	Time int64
	// Last: Sessions that began later do not get it; 0 for all sessions.
	Last int64
	// Domain: The domain.
	Domain string
	// Code: Stable code of the cause.
	Code string
	// Text: The line that people read.
	Text string
}

// Notices: Events of one node.
type Notices struct {
	// Notices: Oldest first.
	Notices []Notice
}

// PipeOpening: What the node that a client has dialled knows of it beside its frames.
type PipeOpening struct {
	// Address: The network address of the client.
	Address string
	// Replaces: The sessions that it has lost.
	Replaces []string
	// OneRun: Its subscriptions end with the run of their relay.
	OneRun bool
}

// PipePiece: The next bytes of a frame of a session, or the receipt of such a piece.
type PipePiece struct {
	// Size: The bytes of the whole frame.
	Size uint64
	// Bytes: At most 1 MiB of them.
	Bytes []byte
	// Receipt: The sender has taken a piece, and has room for another.
	Receipt bool
}

// ClientOpening: Begins a link that carries producers or a consumer.
type ClientOpening struct {
	// Node: The node that serves their sessions.
	Node string
}

// ClientFrame: A word about one handle, more bytes of the last word, or with neither a heartbeat.
type ClientFrame struct {
	// Key: The handle. The serving process gives no key twice.
	Key uint64
	// Word: What is said.
	Word ClientWord
	// Size: The bytes of the Arrow stream that belongs to the word.
	Size uint64
	// Bytes: The next of them, at most 1 MiB.
	Bytes []byte
}

// HandleOpen: Asks the owner for the terms of a step, or with a grant for a handle.
type HandleOpen struct {
	// Domain: The domain.
	Domain string
	// Step: The ingestor or emitter.
	Step string
	// User: The user of the session.
	User string
	// Log: The log of a producer; empty for none.
	Log string
	// Epoch: Its epoch; 0 asks for a new one.
	Epoch uint64
	// Grant: What the session has agreed to.
	Grant *HandleGrant
}

// HandleGrant: What a session has agreed to.
type HandleGrant struct {
	// Contract: That of the terms.
	Contract []byte
	// Batches: The credit in batches.
	Batches uint64
	// Bytes: The credit in bytes.
	Bytes uint64
}

// HandleField: One column of a client step.
type HandleField struct {
	// Name: Its name.
	Name string
	// Type: Its type in the engine.
	Type datatype.Type
	// Declared: Its type in NSPL.
	Declared string
	// Nullable: Values may be null.
	Nullable bool
	// Sensitive: It is declared SENSITIVE.
	Sensitive bool
	// Document: Its texts are JSON.
	Document bool
}

// HandleTerms: Answers an open without a grant. The owner keeps nothing of it.
type HandleTerms struct {
	// Fields: In order.
	Fields []HandleField
	// Contract: Digest of the fields, the mode and the routes.
	Contract []byte
	// Window: Batches under way.
	Window uint64
	// AckTimeout: Nanoseconds.
	AckTimeout int64
	// Backoff: Nanoseconds.
	Backoff int64
	// MaxBackoff: Nanoseconds.
	MaxBackoff int64
	// Rows: The rows of the largest batch.
	Rows uint64
	// Bytes: The bytes of the largest batch of an emitter.
	Bytes uint64
	// Admitting: A producer may submit.
	Admitting bool
	// Epoch: That of a producer with a log.
	Epoch uint64
}

// HandleAdmission: Answers an open with a grant, and later tells a producer that its ingestor
// pauses or goes on.
type HandleAdmission struct {
	// Admitting: A producer may submit.
	Admitting bool
}

// HandleSubmit: Gives the owner a batch.
type HandleSubmit struct {
	// Batch: Its number within the handle.
	Batch uint64
	// Resumes: As in the session's Submit.
	Resumes bool
	// Offset: Likewise.
	Offset uint64
	// Lowest: Likewise.
	Lowest uint64
}

// HandleAdmitting: Tells that a batch has its place in the window, and waits for its clearance.
type HandleAdmitting struct {
	// Batch: Its number.
	Batch uint64
}

// HandleClear: Lets a batch enter the graph.
type HandleClear struct {
	// Batch: Its number.
	Batch uint64
}

// HandleOutcome: What became of a batch.
type HandleOutcome struct {
	// Batch: Its number.
	Batch uint64
	// Outcome: A BatchOutcome of the session.
	Outcome uint8
	// Fault: Why it is not completed.
	Fault *Fault
	// Failed: A bit for each row.
	Failed []byte
}

// HandleOutput: Gives a consumer an attempt. The fields are those of the session's Output.
type HandleOutput struct {
	// Batch: The same for each attempt.
	Batch uint64
	// Attempt: New each time.
	Attempt uint64
	// Tries: This one included.
	Tries uint32
	// Relay: Where the rows came from.
	Relay string
	// Branch: Digest of their branch.
	Branch []byte
	// Rows: Their number.
	Rows uint32
	// Time: Domain time in Unix nanoseconds.
	Time int64
}

// HandleSettle: Gives the verdict on an attempt.
type HandleSettle struct {
	// Request: Its number within the handle.
	Request uint64
	// Attempt: The attempt.
	Attempt uint64
	// Verdict: A Verdict of the session.
	Verdict uint8
	// Reason: For a rejection.
	Reason string
}

// HandleSettled: Answers a verdict.
type HandleSettled struct {
	// Request: Its number.
	Request uint64
	// Settlement: A Settlement of the session.
	Settlement uint8
}

// HandleClose: Asks the owner to end a handle.
type HandleClose struct {
	// Reason: A HandleEnd of the session.
	Reason uint8
	// Detach: The serving node has ended it already, and waits for no outcome.
	Detach bool
}

// HandleEnded: Is the owner's last word about a handle. It also refuses an open.
type HandleEnded struct {
	// Reason: A HandleEnd of the session.
	Reason uint8
	// Fault: Why an open is refused.
	Fault *Fault
}

// StatePlace: Names one saved state.
type StatePlace struct {
	// Domain: The domain.
	Domain string
	// Kind: The kind of its step, as people read it.
	Kind string
	// Name: The step.
	Name string
}

// StatePosition: Names one write of a state, and so what a copy holds after it.
type StatePosition struct {
	// Reign: The reign of its owner.
	Reign uint64
	// Write: It grows within the reign.
	Write uint64
}

// StatePiece: Consecutive sections of one write.
type StatePiece struct {
	// Fingerprint: Names the meaning of the state.
	Fingerprint []byte
	// At: The write.
	At StatePosition
	// After: What a copy must hold to take the write; absent for one that replaces the copy.
	After *StatePosition
	// Offset: The sections of the write before these.
	Offset uint64
	// Sections: As they are stored.
	Sections []Chunk
	// More: Another piece follows.
	More bool
	// Rewound: As in checkpoint.Header.
	Rewound bool
	// Restored: Likewise.
	Restored bool
}

// StateWrite: Brings a replica a piece.
type StateWrite struct {
	// Place: The state.
	Place StatePlace
	// Base: The index at which the owner has read the replicas.
	Base uint64
	// Piece: The piece.
	Piece StatePiece
}

// StateQuestion: Asks a holder for the position of its copy, or for a piece of it.
type StateQuestion struct {
	// Place: The state.
	Place StatePlace
	// Reign: That of the asking owner. The holder applies its beginning first.
	Reign uint64
	// Offset: The first section of the piece.
	Offset uint64
}

// StateAnswer: What a node says of its copy.
type StateAnswer struct {
	// Verdict: How the request has ended.
	Verdict StateVerdict
	// At: For a position; absent without a copy.
	At *StatePosition
	// Doubted: The store has lost its newest writes since that position.
	Doubted bool
}

// Applied: How far the leader has come.
type Applied struct {
	// Index: The last entry that it has applied.
	Index uint64
}

// Activity: What a step or relay is doing on a cluster node.
type Activity struct {
	// Times: Empty for a relay.
	Times []TimeReading
	// Queues: The inputs of a step.
	Queues []QueueReading
	// Holds: What holds an ingestor, as the label hold names it.
	Holds []string
	// Lacks: The relays whose state rows wait for.
	Lacks []string
	// Connection: Absent until a source or sink has tried.
	Connection *ConnectionReading
	// Unattended: A client emitter has rows and no consumer.
	Unattended bool
	// Stalled: Why its state takes no rows; empty when it does.
	Stalled string
	// Subscribed: Of a relay: the batches in the fullest queue of a BLOCKING subscription.
	Subscribed uint64
	// Awaiting: Of an ingestor: the percentage of the recent time in which its source has only waited
	// for acknowledgements.
	Awaiting uint8
	// PausedBy: The joins that pause an ingestor.
	PausedBy []string
}

// TimeReading: The time of a task in one occupation.
type TimeReading struct {
	// Occupation: What it did.
	Occupation Occupation
	// Relay: The full relay; empty for other occupations.
	Relay string
	// Total: Nanoseconds since its start.
	Total int64
	// Recent: Those of about the last second.
	Recent int64
}

// QueueReading: One input of a step.
type QueueReading struct {
	// Relay: The relay.
	Relay string
	// Batches: Those that wait.
	Batches uint64
}

// ConnectionReading: The link of a step to its external system.
type ConnectionReading struct {
	// Fault: Absent while it works.
	Fault *Fault
	// NextTry: Nanoseconds until then; absent when that is not known.
	NextTry *int64
}

// BranchReading: A declared branch on a cluster node.
type BranchReading struct {
	// Name: Its name.
	Name string
	// Live: Its concrete branches.
	Live uint64
}

// ErrorReading: Equal events of one step.
type ErrorReading struct {
	// Kind: The revision.NodeKind of the step.
	Kind uint8
	// Name: The step; empty for an event of the domain.
	Name string
	// Event: A report.Kind.
	Event string
	// Severity: As in package report.
	Severity uint8
	// Fault: Code, text and hint.
	Fault Fault
	// Relay: The target of the failing route.
	Relay string
	// Count: The events.
	Count uint64
	// Rows: Their rows.
	Rows uint64
	// First: Unix nanoseconds.
	First int64
	// Last: Likewise.
	Last int64
}

// Vitals: How a cluster node is.
type Vitals struct {
	// Version: That of its program.
	Version string
	// Applied: The last entry of the log that it has applied.
	Applied uint64
	// Memory: The bytes that it uses.
	Memory uint64
	// MemoryLimit: Those that it may use.
	MemoryLimit uint64
}

// CutOrder: Asks a node for its part in the cut of a backup. Without a domain it only keeps what
// is pinned, or ends that.
type CutOrder struct {
	// Cut: Names the cut among those of the caller.
	Cut string
	// Domain: The domain.
	Domain string
	// Places: The states that the node saves.
	Places []StatePlace
	// Pin: It keeps them as they are then.
	Pin bool
	// End: It lets go of all that it keeps for the cut.
	End bool
}

// CutReport: Answers the order of a cut.
type CutReport struct {
	// Fault: Why a state is not saved; empty when all are.
	Fault string
	// Dropped: The records that ON QUIESCE has dropped in the present pause.
	Dropped uint64
	// Rejected: The requests that it has rejected.
	Rejected uint64
	// Offsets: Where the consumer groups of the node stand.
	Offsets []GroupOffset
	// Waiting: The rows in REQUIRED WAIT.
	Waiting uint64
	// Unsent: The rows that stuck emitters hold, and that no source or state delivers again.
	Unsent uint64
}

// GroupOffset: Where a consumer group stands in one partition.
type GroupOffset struct {
	// Ingestor: The ingestor that reads it.
	Ingestor string
	// Partition: Its number.
	Partition int32
	// Next: Offset of the first record that is not done; -1 when the ingestor does not know it.
	Next int64
	// TopicID: Tells the topic from another one of the same name; empty when it is not known.
	TopicID []byte
	// Topic: Empty for the only one that the ingestor names.
	Topic string
}

// CutQuestion: Asks for a piece of a pinned state.
type CutQuestion struct {
	// Cut: As in CutOrder.
	Cut string
	// Place: The state.
	Place StatePlace
	// Offset: The first section of the piece.
	Offset uint64
}
