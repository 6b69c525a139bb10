// Code generated from spec/ by go generate. DO NOT EDIT.

package session

import (
	"log/slog"
)

// PreviewIdentity: Identifies the preview of a transaction that a COMMIT expects to apply.
type PreviewIdentity struct {
	// Transaction id.
	// At most 64 bytes.
	Transaction string
	// Accepted queue position the preview covers.
	Position uint64
	// Digest of the whole planning basis.
	// At most 64 bytes.
	Basis []byte
}

// Authenticate: Proves who the client is. Must be the first frame, and only the first.
type Authenticate struct {
	// Fingerprint of the client's schema: the 32 bytes that session.fingerprint beside it holds as
	// hex. The server takes its own and those of earlier releases.
	// At most 32 bytes.
	Fingerprint []byte
	// User name.
	// At most 256 bytes.
	User string
	// Password or token, in clear text. Only TLS protects it, and a server has none by default.
	// At most 1024 bytes.
	Password string
	// Name and version of the client program, for operators.
	// At most 256 bytes.
	Client string
}

// String hides the content, which holds a secret.
func (x Authenticate) String() string { return "Authenticate{<masked>}" }

// GoString hides the content, which holds a secret.
func (x Authenticate) GoString() string { return "Authenticate{<masked>}" }

// LogValue hides the content, which holds a secret.
func (x Authenticate) LogValue() slog.Value { return slog.StringValue("Authenticate{<masked>}") }

// Execute: Runs NSPL text. Answered by Result. USE, LIST DOMAINS and UPLOAD RESOURCE are refused here; they
// have requests of their own.
type Execute struct {
	// Execution reference, a UUIDv7 in its canonical text form. A persistent command is repeated
	// under the same reference after a redirect, a reconnect or an uncertain outcome. When it is
	// absent the server chooses one, and a command whose answer was lost cannot be repeated safely.
	// At most 64 bytes.
	Reference string
	// NSPL text. It may hold credentials.
	// At most 4194304 bytes.
	Text string
	// Selected domain; empty when none is selected.
	// At most 1024 bytes.
	Domain string
	// The preview a COMMIT expects to apply.
	ExpectedPreview *PreviewIdentity
	// The queue position that the first statement expects to take in the bound transaction. Positions
	// count from 1, so the next one is TransactionStatus.pending + 1. 0 turns the check off.
	ExpectedPosition *uint64
	// How long to wait for the outcome, in milliseconds; 0 waits without a bound.
	WaitMillis uint64
}

// String hides the content, which holds a secret.
func (x Execute) String() string { return "Execute{<masked>}" }

// GoString hides the content, which holds a secret.
func (x Execute) GoString() string { return "Execute{<masked>}" }

// LogValue hides the content, which holds a secret.
func (x Execute) LogValue() slog.Value { return slog.StringValue("Execute{<masked>}") }

// Complete: Asks what may follow at a place in NSPL text. Answered by Completions, or by Result on failure.
type Complete struct {
	// NSPL text. It may hold credentials.
	// At most 4194304 bytes.
	Text string
	// Byte offset of the cursor in the text.
	Cursor uint32
	// Selected domain; empty when none is selected.
	// At most 1024 bytes.
	Domain string
}

// String hides the content, which holds a secret.
func (x Complete) String() string { return "Complete{<masked>}" }

// GoString hides the content, which holds a secret.
func (x Complete) GoString() string { return "Complete{<masked>}" }

// LogValue hides the content, which holds a secret.
func (x Complete) LogValue() slog.Value { return slog.StringValue("Complete{<masked>}") }

// SelectDomain: Checks that a domain exists and may be selected: the USE statement. Answered by Result.
type SelectDomain struct {
	// Domain name.
	// At most 1024 bytes.
	Domain string
}

// ListDomains: Lists the domains: the LIST DOMAINS statement. Answered by Domains, or by Result on failure.
type ListDomains struct {
}

// UploadFile: One file of an upload.
type UploadFile struct {
	// Relative path with slashes.
	// At most 1024 bytes.
	Path string
	// Bytes.
	Size uint64
	// SHA-256 of its content: 32 bytes.
	// At most 32 bytes.
	Sha256 []byte
}

// BeginUpload: Begins UPLOAD RESOURCE: the files of the next version, by path. Answered by Result: one that wants
// content asks for UploadPart and EndUpload, any other is that of the whole statement. A session has one
// upload at a time; a new one gives up what is not ended.
type BeginUpload struct {
	// Execution reference, a UUIDv7 in its canonical text form; an upload is repeated under it.
	// At most 64 bytes.
	Reference string
	// Selected domain; empty when none is selected.
	// At most 1024 bytes.
	Domain string
	// Resource.
	// At most 1024 bytes.
	Resource string
	// Files in the order of their paths, segment by segment.
	// At most 65536 elements.
	Files []UploadFile
}

// UploadPart: The next bytes of the files of an upload, one file after the other. Answered by Result.
type UploadPart struct {
	// The bytes.
	// At most 1048576 bytes.
	Bytes []byte
}

// EndUpload: Ends an upload whose files are complete and makes them a version. Answered by Result.
type EndUpload struct {
	// How long to wait for the outcome, in milliseconds; 0 waits without a bound.
	WaitMillis uint64
}

// Credit: Lets the server send more row batches of one subscription. No answer.
type Credit struct {
	// Subscription number from SubscriptionOpened.
	Subscription uint64
	// Further SubscriptionRows frames the client can take. The number outstanding never exceeds
	// the window announced in Welcome.
	Batches uint32
}

// Cancel: Gives up waiting for an earlier request. A queued request is not started; one that runs ends
// its wait, while admitted work goes on. The cancelled request still gets its one answer.
type Cancel struct {
	// Id of the request to cancel.
	Request uint64
}

// Ping: Asks whether the session lives. Answered by Pong at once, whatever else waits.
type Ping struct {
}

// Close: Ends the session cleanly. The server sends no answer but Bye and then ends the stream. With no
// request in flight it also reverts the open transaction bound to the session.
type Close struct {
}

// HandleField: One field of the batches of a handle.
type HandleField struct {
	// Field name.
	// At most 1024 bytes.
	Name string
	// NSPL type in its canonical text, such as VEC<I64>.
	// At most 65536 bytes.
	Type string
	// Its values may be null.
	Optional bool
	// It is declared SENSITIVE. Handles carry its values unmasked.
	Sensitive bool
}

// OpenProducer: Opens a producer of a client ingestor. Answered by Opened, or by Result on failure: one with the
// disposition Redirect names the node that owns the ingestor.
type OpenProducer struct {
	// Domain name.
	// At most 1024 bytes.
	Domain string
	// Ingestor name.
	// At most 1024 bytes.
	Ingestor string
	// If any are given, the fields must be these.
	// At most 65536 elements.
	Fields []HandleField
	// If it is given, the contract must be this one.
	// At most 64 bytes.
	Contract []byte
	// Wanted credit: batches without an outcome.
	Batches uint32
	// Wanted credit: the bytes of their Arrow streams.
	Bytes uint64
	// If it is given, the batches have offsets in this log of the user, and state counts a repeated row once.
	// At most 256 bytes.
	Log string
	// That of Opened, when a producer with a log is opened again. 0 takes the log from any other producer.
	Epoch uint64
}

// Submit: Gives a batch to a producer. Answered by Outcome when that is known, which returns the credit.
type Submit struct {
	// Handle number from Opened.
	Handle uint64
	// A complete Arrow IPC stream: schema and one record batch.
	// At most 268435456 bytes.
	Arrow []byte
	// This is the first batch that a pause has refused, or that has failed in a log. Until it comes, all later ones are refused too.
	Resumes bool
	// With a log: the offset of the first row; the others follow it. At most 2^62.
	Offset uint64
	// With a log: every row before this offset is Completed. At most offset.
	Lowest uint64
}

// String hides the content, which holds a secret.
func (x Submit) String() string { return "Submit{<masked>}" }

// GoString hides the content, which holds a secret.
func (x Submit) GoString() string { return "Submit{<masked>}" }

// LogValue hides the content, which holds a secret.
func (x Submit) LogValue() slog.Value { return slog.StringValue("Submit{<masked>}") }

// OpenConsumer: Opens a consumer of a client emitter. Answered like OpenProducer.
type OpenConsumer struct {
	// Domain name.
	// At most 1024 bytes.
	Domain string
	// Emitter name.
	// At most 1024 bytes.
	Emitter string
	// If any are given, the fields must be these.
	// At most 65536 elements.
	Fields []HandleField
	// If it is given, the contract must be this one.
	// At most 64 bytes.
	Contract []byte
	// Wanted credit: attempts that are neither settled nor revoked.
	Batches uint32
	// Wanted credit: the bytes of their Arrow streams.
	Bytes uint64
}

// Settle: Gives the verdict on an attempt. Answered by Settled.
type Settle struct {
	// Handle number from Opened.
	Handle uint64
	// Attempt from Output.
	Attempt uint64
	// The verdict. All but Working return the credit.
	Verdict Verdict
	// For Reject. It appears in error records and logs.
	// At most 1024 bytes.
	Reason string
}

// CloseHandle: Ends a handle. Answered by HandleEnded after the last Outcome, or by Result if it is not open.
type CloseHandle struct {
	// Handle number from Opened.
	Handle uint64
}

// Edit: Gives the language server of the session one message. Answered by Edited, or by Result on failure.
// The server keeps one document of at most 1 MiB, and reads no files.
type Edit struct {
	// One message of the language server protocol as JSON, without headers. It may hold credentials.
	// At most 4194304 bytes.
	Message string
	// The domain that the document describes; empty when none is selected.
	// At most 1024 bytes.
	Domain string
}

// String hides the content, which holds a secret.
func (x Edit) String() string { return "Edit{<masked>}" }

// GoString hides the content, which holds a secret.
func (x Edit) GoString() string { return "Edit{<masked>}" }

// LogValue hides the content, which holds a secret.
func (x Edit) LogValue() slog.Value { return slog.StringValue("Edit{<masked>}") }

// Plan: Asks what `nervix-cli apply` would do with a text, and changes nothing. It needs the right of SHOW
// CREATE DOMAIN. Answered by Result, whose document is a Plan; its failures have spans in the text.
type Plan struct {
	// The text of one domain, at most 1 MiB. It may hold credentials.
	// At most 4194304 bytes.
	Text string
	// The domain; empty when the text names it.
	// At most 1024 bytes.
	Domain string
}

// String hides the content, which holds a secret.
func (x Plan) String() string { return "Plan{<masked>}" }

// GoString hides the content, which holds a secret.
func (x Plan) GoString() string { return "Plan{<masked>}" }

// LogValue hides the content, which holds a secret.
func (x Plan) LogValue() slog.Value { return slog.StringValue("Plan{<masked>}") }

// BeginBackup: Runs BACKUP. Answered by Result, whose document has the size and digest of the archive; FetchArchive
// then gets its bytes.
type BeginBackup struct {
	// Execution reference, a UUIDv7 in its canonical text form; a backup is repeated under it.
	// At most 64 bytes.
	Reference string
	// The statement. Its file means nothing to the server.
	// At most 65536 bytes.
	Text string
	// Selected domain; empty when none is selected.
	// At most 1024 bytes.
	Domain string
}

// FetchArchive: Asks for the next bytes of the archive of a backup. Answered by ArchivePart, or by Result on failure:
// one with the disposition Redirect names the node that has the archive.
type FetchArchive struct {
	// Execution reference of the backup.
	// At most 64 bytes.
	Reference string
	// The first byte that is wanted. The size of the archive tells that the client has all, and removes it.
	Offset uint64
}

// BeginRestore: Begins RESTORE. Answered by Result, like BeginUpload: one that wants content asks for the archive in
// UploadPart and for EndUpload.
type BeginRestore struct {
	// Execution reference, a UUIDv7 in its canonical text form; a restore is repeated under it.
	// At most 64 bytes.
	Reference string
	// The statement. Its file means nothing to the server.
	// At most 65536 bytes.
	Text string
	// Bytes of the archive.
	Size uint64
	// Their BLAKE3: 32 bytes.
	// At most 32 bytes.
	Digest []byte
}

// FetchResource: Asks for the next bytes of a resource version: the length of its manifest in eight bytes, the manifest,
// and its files. Answered by ArchivePart, or by Result on failure.
type FetchResource struct {
	// Domain name.
	// At most 1024 bytes.
	Domain string
	// Resource.
	// At most 1024 bytes.
	Resource string
	// Its version, from 1.
	Version uint64
	// The first byte that is wanted.
	Offset uint64
}

// Request: A frame of the client.
type Request struct {
	// Chosen by the client, unique among its unanswered requests; events answer with it. 0 is
	// allowed only for requests that get no answer.
	ID uint64
	// What is asked for.
	Action Action
}

// FailureField: One named value that belongs to a failure.
type FailureField struct {
	// Field name.
	// At most 256 bytes.
	Name string
	// Its value as text; never a value of a sensitive field.
	// At most 65536 bytes.
	Value string
}

// Failure: Why something was refused or failed. Decide on `code` and `class`, never on text.
type Failure struct {
	// Stable code of the failure.
	// At most 256 bytes.
	Code string
	// Failure class.
	// At most 256 bytes.
	Class string
	// Text for people.
	// At most 1048576 bytes.
	Message string
	// What to do about it, for people.
	// At most 65536 bytes.
	Hint string
	// What the span below points into; empty for the text of the request.
	// At most 4096 bytes.
	Path string
	// First byte of the span in the text; start = end means there is no span.
	SpanStart uint32
	// Byte after the span.
	SpanEnd uint32
	// Typed details.
	// At most 64 elements.
	Fields []FailureField
	// What led to this failure.
	// At most 64 elements.
	Causes []Failure
}

// SessionLimits: Bounds that the server enforces on this session.
type SessionLimits struct {
	// Largest frame that the server takes or sends, in bytes.
	FrameBytes uint64
	// Commands that may wait or run at once.
	Commands uint32
	// Complete, SelectDomain, ListDomains, Edit, Plan, OpenProducer and OpenConsumer requests that may wait or run at once.
	Inspections uint32
	// Subscriptions that may be open at once.
	Subscriptions uint32
	// SubscriptionRows frames of one subscription that may be outstanding before Credit.
	Window uint32
}

// ClusterNode: Where clients reach one node of a cluster.
type ClusterNode struct {
	// Node name.
	// At most 1024 bytes.
	Name string
	// Host and port of its sessions over gRPC.
	// At most 4096 bytes.
	Endpoint string
	// Host and port of its sessions over WebSocket; empty when it has none.
	// At most 4096 bytes.
	Console string
}

// Welcome: The session is open.
type Welcome struct {
	// Session id, unique in the cluster.
	// At most 64 bytes.
	Session string
	// Server version.
	// At most 256 bytes.
	Server string
	// Name of the serving node.
	// At most 1024 bytes.
	Node string
	// Fingerprint of the schema that the session keeps to, which is the client's: 32 bytes.
	// At most 32 bytes.
	Fingerprint []byte
	// Bounds of this session.
	Limits *SessionLimits
	// The nodes of the cluster, to try when this one goes away; empty on a single server.
	// At most 1024 elements.
	Nodes []ClusterNode
}

// Pong: Answers Ping.
type Pong struct {
}

// Refused: The session is not opened; the stream ends.
type Refused struct {
	// Why.
	Failure *Failure
}

// Redirection: The node a request should be repeated at: the leader, or for a handle the owner of its step.
type Redirection struct {
	// Leader node name.
	// At most 1024 bytes.
	Leader string
	// Its client endpoint; empty while it is unknown.
	// At most 4096 bytes.
	Endpoint string
	// Host and port of its sessions over WebSocket; empty while `endpoint` is, or when it has none.
	// At most 4096 bytes.
	Console string
}

// TransactionStatus: The session's own transaction after the request.
type TransactionStatus struct {
	// Transaction id.
	// At most 64 bytes.
	ID string
	// Domain it is bound to.
	// At most 1024 bytes.
	Domain string
	// Where it is in its life.
	State TransactionState
	// Queued statements.
	Pending uint64
	// Its latest preview.
	Preview *PreviewIdentity
}

// DomainSelection: The session's selected domain changed; requests that follow carry the new one.
type DomainSelection struct {
	// Domain name; empty when none is selected.
	// At most 1024 bytes.
	Domain string
}

// Column: One column of a typed result table.
type Column struct {
	// Column name.
	// At most 1024 bytes.
	Name string
	// NSPL type of the cells.
	// At most 1024 bytes.
	Type string
	// Cells as text, one per row.
	// At most 1048576 elements.
	Cells []string
}

// Table: Output as columns, for programs; `lines` of the Result hold the same for people.
type Table struct {
	// Number of rows; every column has that many cells.
	Rows uint32
	// Columns in display order.
	// At most 1024 elements.
	Columns []Column
}

// Result: Answers Execute, SelectDomain and uploads, and any request that failed.
type Result struct {
	// Execution reference of the request.
	// At most 64 bytes.
	Reference string
	// How the command ended.
	Disposition Disposition
	// Output, one entry per line, without line ends.
	// At most 1048576 elements.
	Lines []string
	// Output as a typed table.
	Table *Table
	// Quiesce level: the one that a model change or COMMIT has executed, or that queued statements would need.
	Quiesce Quiesce
	// IF NOT EXISTS found the object.
	AlreadyExisted bool
	// Transaction bound to the session; absent when there is none.
	Transaction *TransactionStatus
	// Present when the selected domain changes.
	Selection *DomainSelection
	// Why it failed, in the order found.
	// At most 1024 elements.
	Failures []Failure
	// For OutcomeUnknown.
	UnknownCause UnknownCause
	// For ExecutionReferenceConflict.
	Conflict Conflict
	// For Redirect.
	Redirect *Redirection
	// For PreviewRefused: the preview the COMMIT named, if any.
	ExpectedPreview *PreviewIdentity
	// For PreviewRefused: the preview that describes the transaction now.
	CurrentPreview *PreviewIdentity
	// Output as one JSON document, where the statement has one; `lines` hold the same.
	// At most 16777216 bytes.
	Document string
	// The files of an upload are to be sent.
	WantsContent bool
}

// Completion: One offer of a completion.
type Completion struct {
	// Text to insert in place of the replaced range.
	// At most 65536 bytes.
	Text string
	// What is offered.
	Kind CompletionKind
	// Explanation for people, such as the kind of a named object.
	// At most 4096 bytes.
	Detail string
}

// Completions: Answers Complete.
type Completions struct {
	// First byte of the text an accepted offer replaces.
	ReplaceStart uint32
	// Byte after the replaced text.
	ReplaceEnd uint32
	// Offers in display order.
	// At most 4096 elements.
	Items []Completion
}

// Domain: One domain of a list.
type Domain struct {
	// Domain name.
	// At most 1024 bytes.
	Name string
	// Running, Stopped or Paused.
	// At most 64 bytes.
	Status string
	// PACED or UNPACED.
	// At most 64 bytes.
	Pace string
}

// Domains: Answers ListDomains.
type Domains struct {
	// Domains in name order.
	// At most 65536 elements.
	Domains []Domain
}

// SubscriptionOpened: A subscription exists; precedes the Result of its statement and every row.
type SubscriptionOpened struct {
	// Number of the subscription, never reused in its session.
	Subscription uint64
	// Name given by the statement.
	// At most 1024 bytes.
	Name string
	// Domain of the relay.
	// At most 1024 bytes.
	Domain string
	// Relay.
	// At most 1024 bytes.
	Relay string
	// How rows are treated that the session cannot take.
	Delivery Delivery
}

// BranchRun: Consecutive rows of one concrete branch.
type BranchRun struct {
	// Branch key as JSON text.
	// At most 1048576 bytes.
	Key string
	// Number of rows, at least one.
	Rows uint32
}

// SubscriptionRows: Rows of a relay. Sensitive fields are already masked.
type SubscriptionRows struct {
	// Subscription number.
	Subscription uint64
	// Subscription name.
	// At most 1024 bytes.
	Name string
	// Relay.
	// At most 1024 bytes.
	Relay string
	// A complete Arrow IPC stream: schema and one record batch. The frame_bytes of the session bound
	// it before its own limit does.
	// At most 268435456 bytes.
	Arrow []byte
	// Branches of the rows, in row order, covering every row; empty for an unbranched relay.
	// At most 1048576 elements.
	Branches []BranchRun
	// Rows discarded since the previous frame of this subscription.
	Dropped uint64
}

// SubscriptionClosed: A subscription ended; no rows follow.
type SubscriptionClosed struct {
	// Subscription number.
	Subscription uint64
	// Subscription name.
	// At most 1024 bytes.
	Name string
	// Why it ended.
	Reason SubscriptionEnd
	// Text for people.
	// At most 65536 bytes.
	Text string
	// Rows discarded since the last rows frame.
	Dropped uint64
	// For Failed.
	Failure *Failure
}

// Notice: Something happened that no request asked for: a runtime error, a server error, a membership
// change.
type Notice struct {
	// How urgent it is.
	Severity Severity
	// When, in nanoseconds since the Unix epoch.
	UnixNanos int64
	// Text for people.
	// At most 1048576 bytes.
	Text string
	// Stable code.
	// At most 256 bytes.
	Code string
	// Domain concerned; empty when none is.
	// At most 1024 bytes.
	Domain string
	// Node concerned; empty when none is.
	// At most 1024 bytes.
	Node string
	// Notices discarded before this one because the session could not take them.
	Dropped uint64
}

// Bye: The server ends the session; the last frame of the stream.
type Bye struct {
	// Why.
	Reason ByeReason
	// Text for people.
	// At most 65536 bytes.
	Text string
	// For ProtocolViolation and Failed.
	Failure *Failure
}

// Opened: Answers OpenProducer and OpenConsumer; precedes every other event of the handle.
type Opened struct {
	// Number of the handle, never reused in its session.
	Handle uint64
	// The fields of its batches, in order.
	// At most 65536 elements.
	Fields []HandleField
	// The same as an Arrow IPC stream, whose record batch has no rows.
	// At most 268435456 bytes.
	Arrow []byte
	// Digest of the fields, the mode and the routes, without FLUSH.
	// At most 64 bytes.
	Contract []byte
	// Granted credit in batches.
	Batches uint32
	// Granted credit in bytes; at least largest_bytes.
	Bytes uint64
	// Most rows of one batch.
	LargestRows uint32
	// Most bytes of the Arrow stream of one batch.
	LargestBytes uint64
	// Batches under way: of all producers of the ingestor, or of one relay and branch of the emitter.
	Window uint64
	// ACK TIMEOUT in nanoseconds.
	AckTimeoutNanos int64
	// First delay of the RETRY POLICY in nanoseconds.
	BackoffNanos int64
	// Longest delay of the RETRY POLICY in nanoseconds.
	MaxBackoffNanos int64
	// Whether a producer may submit now.
	Admitting bool
	// With a log: higher than that of the producers that had it before.
	Epoch uint64
}

// Outcome: Answers Submit.
type Outcome struct {
	// What became of the batch.
	Outcome BatchOutcome
	// Why, unless it is Completed. For Failed, that of the first failed row.
	Failure *Failure
	// For Failed: row i has failed if bit i % 8 of byte i / 8 is set, counted from the lowest.
	// At most 8192 bytes.
	Failed []byte
}

// Admission: The ingestor of a producer pauses or goes on.
type Admission struct {
	// Handle number.
	Handle uint64
	// Whether the producer may submit now.
	Admitting bool
}

// Output: A batch for a consumer.
type Output struct {
	// Handle number.
	Handle uint64
	// The same whenever this batch is offered again. Rows that their source repeats form new batches.
	Batch uint64
	// Names this offer in Settle; new each time.
	Attempt uint64
	// How often the batch was sent, this time included.
	Tries uint32
	// The relay that the rows came from.
	// At most 1024 bytes.
	Relay string
	// Digest of their branch; empty for an unbranched relay.
	// At most 16 bytes.
	Branch []byte
	// Number of rows.
	Rows uint32
	// Domain time at which the batch was made, in nanoseconds since the Unix epoch.
	UnixNanos int64
	// A complete Arrow IPC stream: schema and one record batch.
	// At most 268435456 bytes.
	Arrow []byte
}

// String hides the content, which holds a secret.
func (x Output) String() string { return "Output{<masked>}" }

// GoString hides the content, which holds a secret.
func (x Output) GoString() string { return "Output{<masked>}" }

// LogValue hides the content, which holds a secret.
func (x Output) LogValue() slog.Value { return slog.StringValue("Output{<masked>}") }

// Settled: Answers Settle.
type Settled struct {
	// Whether the verdict counts.
	Settlement Settlement
}

// HandleEnded: A handle ended. Every batch that it admitted has had its Outcome, and its attempts are revoked.
type HandleEnded struct {
	// Handle number.
	Handle uint64
	// Why it ended.
	Reason HandleEnd
	// For RightLost and Violation.
	Failure *Failure
}

// Edited: Answers Edit.
type Edited struct {
	// The response to a request, and then the diagnostics that are due, each as JSON. There may be none.
	// At most 16 elements.
	Messages []string
}

// String hides the content, which holds a secret.
func (x Edited) String() string { return "Edited{<masked>}" }

// GoString hides the content, which holds a secret.
func (x Edited) GoString() string { return "Edited{<masked>}" }

// LogValue hides the content, which holds a secret.
func (x Edited) LogValue() slog.Value { return slog.StringValue("Edited{<masked>}") }

// ArchivePart: Answers FetchArchive and FetchResource.
type ArchivePart struct {
	// The bytes from the offset on; none at the end.
	// At most 262144 bytes.
	Bytes []byte
	// Bytes of the whole.
	Size uint64
	// BLAKE3 of a whole archive; the root checksum of a resource version.
	// At most 32 bytes.
	Digest []byte
}

// String hides the content, which holds a secret.
func (x ArchivePart) String() string { return "ArchivePart{<masked>}" }

// GoString hides the content, which holds a secret.
func (x ArchivePart) GoString() string { return "ArchivePart{<masked>}" }

// LogValue hides the content, which holds a secret.
func (x ArchivePart) LogValue() slog.Value { return slog.StringValue("ArchivePart{<masked>}") }

// Event: A frame of the server.
type Event struct {
	// Id of the request that caused or is answered by this event; 0 when there is none. Welcome
	// and Refused carry 0, whatever id Authenticate had.
	Request uint64
	// What is reported.
	Report Report
}

// Frame: One message of the stream.
type Frame struct {
	// A client sends only Request, a server only Event.
	Body Body
}

// Action: What a client asks for.
// It is implemented by pointers to its variants only.
type Action interface {
	visitAction(visitor ActionVisitor)
}

// ActionTag tells which variant a Action holds.
type ActionTag uint8

// Tags of Action.
const (
	// ActionTagNone is the tag of an absent union.
	ActionTagNone ActionTag = 0
	// ActionTagAuthenticate is the tag of *Authenticate.
	ActionTagAuthenticate ActionTag = 1
	// ActionTagExecute is the tag of *Execute.
	ActionTagExecute ActionTag = 2
	// ActionTagComplete is the tag of *Complete.
	ActionTagComplete ActionTag = 3
	// ActionTagSelectDomain is the tag of *SelectDomain.
	ActionTagSelectDomain ActionTag = 4
	// ActionTagListDomains is the tag of *ListDomains.
	ActionTagListDomains ActionTag = 5
	// ActionTagCredit is the tag of *Credit.
	ActionTagCredit ActionTag = 6
	// ActionTagCancel is the tag of *Cancel.
	ActionTagCancel ActionTag = 7
	// ActionTagClose is the tag of *Close.
	ActionTagClose ActionTag = 8
	// ActionTagBeginUpload is the tag of *BeginUpload.
	ActionTagBeginUpload ActionTag = 9
	// ActionTagUploadPart is the tag of *UploadPart.
	ActionTagUploadPart ActionTag = 10
	// ActionTagEndUpload is the tag of *EndUpload.
	ActionTagEndUpload ActionTag = 11
	// ActionTagPing is the tag of *Ping.
	ActionTagPing ActionTag = 12
	// ActionTagOpenProducer is the tag of *OpenProducer.
	ActionTagOpenProducer ActionTag = 13
	// ActionTagSubmit is the tag of *Submit.
	ActionTagSubmit ActionTag = 14
	// ActionTagOpenConsumer is the tag of *OpenConsumer.
	ActionTagOpenConsumer ActionTag = 15
	// ActionTagSettle is the tag of *Settle.
	ActionTagSettle ActionTag = 16
	// ActionTagCloseHandle is the tag of *CloseHandle.
	ActionTagCloseHandle ActionTag = 17
	// ActionTagEdit is the tag of *Edit.
	ActionTagEdit ActionTag = 18
	// ActionTagPlan is the tag of *Plan.
	ActionTagPlan ActionTag = 19
	// ActionTagBeginBackup is the tag of *BeginBackup.
	ActionTagBeginBackup ActionTag = 20
	// ActionTagFetchArchive is the tag of *FetchArchive.
	ActionTagFetchArchive ActionTag = 21
	// ActionTagBeginRestore is the tag of *BeginRestore.
	ActionTagBeginRestore ActionTag = 22
	// ActionTagFetchResource is the tag of *FetchResource.
	ActionTagFetchResource ActionTag = 23
)

// ActionVisitor has one method for every variant that Action had in release 1.
// The later ones reach only a FullActionVisitor.
type ActionVisitor interface {
	// Authenticate receives a *Authenticate.
	Authenticate(*Authenticate)
	// Execute receives a *Execute.
	Execute(*Execute)
	// Complete receives a *Complete.
	Complete(*Complete)
	// SelectDomain receives a *SelectDomain.
	SelectDomain(*SelectDomain)
	// ListDomains receives a *ListDomains.
	ListDomains(*ListDomains)
	// Credit receives a *Credit.
	Credit(*Credit)
	// Cancel receives a *Cancel.
	Cancel(*Cancel)
	// Close receives a *Close.
	Close(*Close)
	// BeginUpload receives a *BeginUpload.
	BeginUpload(*BeginUpload)
	// UploadPart receives a *UploadPart.
	UploadPart(*UploadPart)
	// EndUpload receives a *EndUpload.
	EndUpload(*EndUpload)
}

// EveryAction is embedded by a visitor that shall stop compiling when Action gains a variant.
type EveryAction struct{}

func (EveryAction) everyAction() {}

// FullActionVisitor has one method for every variant of Action. It is implemented by embedding EveryAction.
type FullActionVisitor interface {
	ActionVisitor
	everyAction()
	// Ping receives a *Ping.
	Ping(*Ping)
	// OpenProducer receives a *OpenProducer.
	OpenProducer(*OpenProducer)
	// Submit receives a *Submit.
	Submit(*Submit)
	// OpenConsumer receives a *OpenConsumer.
	OpenConsumer(*OpenConsumer)
	// Settle receives a *Settle.
	Settle(*Settle)
	// CloseHandle receives a *CloseHandle.
	CloseHandle(*CloseHandle)
	// Edit receives a *Edit.
	Edit(*Edit)
	// Plan receives a *Plan.
	Plan(*Plan)
	// BeginBackup receives a *BeginBackup.
	BeginBackup(*BeginBackup)
	// FetchArchive receives a *FetchArchive.
	FetchArchive(*FetchArchive)
	// BeginRestore receives a *BeginRestore.
	BeginRestore(*BeginRestore)
	// FetchResource receives a *FetchResource.
	FetchResource(*FetchResource)
}

// VisitAction calls the visitor's method for the variant. The value must not be nil.
func VisitAction(value Action, visitor ActionVisitor) { value.visitAction(visitor) }

func (x *Authenticate) visitAction(visitor ActionVisitor) { visitor.Authenticate(x) }

func (x *Execute) visitAction(visitor ActionVisitor) { visitor.Execute(x) }

func (x *Complete) visitAction(visitor ActionVisitor) { visitor.Complete(x) }

func (x *SelectDomain) visitAction(visitor ActionVisitor) { visitor.SelectDomain(x) }

func (x *ListDomains) visitAction(visitor ActionVisitor) { visitor.ListDomains(x) }

func (x *Credit) visitAction(visitor ActionVisitor) { visitor.Credit(x) }

func (x *Cancel) visitAction(visitor ActionVisitor) { visitor.Cancel(x) }

func (x *Close) visitAction(visitor ActionVisitor) { visitor.Close(x) }

func (x *BeginUpload) visitAction(visitor ActionVisitor) { visitor.BeginUpload(x) }

func (x *UploadPart) visitAction(visitor ActionVisitor) { visitor.UploadPart(x) }

func (x *EndUpload) visitAction(visitor ActionVisitor) { visitor.EndUpload(x) }

func (x *Ping) visitAction(visitor ActionVisitor) {
	if full, is := visitor.(FullActionVisitor); is {
		full.Ping(x)
	}
}

func (x *OpenProducer) visitAction(visitor ActionVisitor) {
	if full, is := visitor.(FullActionVisitor); is {
		full.OpenProducer(x)
	}
}

func (x *Submit) visitAction(visitor ActionVisitor) {
	if full, is := visitor.(FullActionVisitor); is {
		full.Submit(x)
	}
}

func (x *OpenConsumer) visitAction(visitor ActionVisitor) {
	if full, is := visitor.(FullActionVisitor); is {
		full.OpenConsumer(x)
	}
}

func (x *Settle) visitAction(visitor ActionVisitor) {
	if full, is := visitor.(FullActionVisitor); is {
		full.Settle(x)
	}
}

func (x *CloseHandle) visitAction(visitor ActionVisitor) {
	if full, is := visitor.(FullActionVisitor); is {
		full.CloseHandle(x)
	}
}

func (x *Edit) visitAction(visitor ActionVisitor) {
	if full, is := visitor.(FullActionVisitor); is {
		full.Edit(x)
	}
}

func (x *Plan) visitAction(visitor ActionVisitor) {
	if full, is := visitor.(FullActionVisitor); is {
		full.Plan(x)
	}
}

func (x *BeginBackup) visitAction(visitor ActionVisitor) {
	if full, is := visitor.(FullActionVisitor); is {
		full.BeginBackup(x)
	}
}

func (x *FetchArchive) visitAction(visitor ActionVisitor) {
	if full, is := visitor.(FullActionVisitor); is {
		full.FetchArchive(x)
	}
}

func (x *BeginRestore) visitAction(visitor ActionVisitor) {
	if full, is := visitor.(FullActionVisitor); is {
		full.BeginRestore(x)
	}
}

func (x *FetchResource) visitAction(visitor ActionVisitor) {
	if full, is := visitor.(FullActionVisitor); is {
		full.FetchResource(x)
	}
}

// Report: What a server reports.
// It is implemented by pointers to its variants only.
type Report interface {
	visitReport(visitor ReportVisitor)
}

// ReportTag tells which variant a Report holds.
type ReportTag uint8

// Tags of Report.
const (
	// ReportTagNone is the tag of an absent union.
	ReportTagNone ReportTag = 0
	// ReportTagWelcome is the tag of *Welcome.
	ReportTagWelcome ReportTag = 1
	// ReportTagRefused is the tag of *Refused.
	ReportTagRefused ReportTag = 2
	// ReportTagResult is the tag of *Result.
	ReportTagResult ReportTag = 3
	// ReportTagCompletions is the tag of *Completions.
	ReportTagCompletions ReportTag = 4
	// ReportTagDomains is the tag of *Domains.
	ReportTagDomains ReportTag = 5
	// ReportTagSubscriptionOpened is the tag of *SubscriptionOpened.
	ReportTagSubscriptionOpened ReportTag = 6
	// ReportTagSubscriptionRows is the tag of *SubscriptionRows.
	ReportTagSubscriptionRows ReportTag = 7
	// ReportTagSubscriptionClosed is the tag of *SubscriptionClosed.
	ReportTagSubscriptionClosed ReportTag = 8
	// ReportTagNotice is the tag of *Notice.
	ReportTagNotice ReportTag = 9
	// ReportTagBye is the tag of *Bye.
	ReportTagBye ReportTag = 10
	// ReportTagPong is the tag of *Pong.
	ReportTagPong ReportTag = 11
	// ReportTagOpened is the tag of *Opened.
	ReportTagOpened ReportTag = 12
	// ReportTagOutcome is the tag of *Outcome.
	ReportTagOutcome ReportTag = 13
	// ReportTagAdmission is the tag of *Admission.
	ReportTagAdmission ReportTag = 14
	// ReportTagOutput is the tag of *Output.
	ReportTagOutput ReportTag = 15
	// ReportTagSettled is the tag of *Settled.
	ReportTagSettled ReportTag = 16
	// ReportTagHandleEnded is the tag of *HandleEnded.
	ReportTagHandleEnded ReportTag = 17
	// ReportTagEdited is the tag of *Edited.
	ReportTagEdited ReportTag = 18
	// ReportTagArchivePart is the tag of *ArchivePart.
	ReportTagArchivePart ReportTag = 19
)

// ReportVisitor has one method for every variant that Report had in release 1.
// The later ones reach only a FullReportVisitor.
type ReportVisitor interface {
	// Welcome receives a *Welcome.
	Welcome(*Welcome)
	// Refused receives a *Refused.
	Refused(*Refused)
	// Result receives a *Result.
	Result(*Result)
	// Completions receives a *Completions.
	Completions(*Completions)
	// Domains receives a *Domains.
	Domains(*Domains)
	// SubscriptionOpened receives a *SubscriptionOpened.
	SubscriptionOpened(*SubscriptionOpened)
	// SubscriptionRows receives a *SubscriptionRows.
	SubscriptionRows(*SubscriptionRows)
	// SubscriptionClosed receives a *SubscriptionClosed.
	SubscriptionClosed(*SubscriptionClosed)
	// Notice receives a *Notice.
	Notice(*Notice)
	// Bye receives a *Bye.
	Bye(*Bye)
}

// EveryReport is embedded by a visitor that shall stop compiling when Report gains a variant.
type EveryReport struct{}

func (EveryReport) everyReport() {}

// FullReportVisitor has one method for every variant of Report. It is implemented by embedding EveryReport.
type FullReportVisitor interface {
	ReportVisitor
	everyReport()
	// Pong receives a *Pong.
	Pong(*Pong)
	// Opened receives a *Opened.
	Opened(*Opened)
	// Outcome receives a *Outcome.
	Outcome(*Outcome)
	// Admission receives a *Admission.
	Admission(*Admission)
	// Output receives a *Output.
	Output(*Output)
	// Settled receives a *Settled.
	Settled(*Settled)
	// HandleEnded receives a *HandleEnded.
	HandleEnded(*HandleEnded)
	// Edited receives a *Edited.
	Edited(*Edited)
	// ArchivePart receives a *ArchivePart.
	ArchivePart(*ArchivePart)
}

// VisitReport calls the visitor's method for the variant. The value must not be nil.
func VisitReport(value Report, visitor ReportVisitor) { value.visitReport(visitor) }

func (x *Welcome) visitReport(visitor ReportVisitor) { visitor.Welcome(x) }

func (x *Refused) visitReport(visitor ReportVisitor) { visitor.Refused(x) }

func (x *Result) visitReport(visitor ReportVisitor) { visitor.Result(x) }

func (x *Completions) visitReport(visitor ReportVisitor) { visitor.Completions(x) }

func (x *Domains) visitReport(visitor ReportVisitor) { visitor.Domains(x) }

func (x *SubscriptionOpened) visitReport(visitor ReportVisitor) { visitor.SubscriptionOpened(x) }

func (x *SubscriptionRows) visitReport(visitor ReportVisitor) { visitor.SubscriptionRows(x) }

func (x *SubscriptionClosed) visitReport(visitor ReportVisitor) { visitor.SubscriptionClosed(x) }

func (x *Notice) visitReport(visitor ReportVisitor) { visitor.Notice(x) }

func (x *Bye) visitReport(visitor ReportVisitor) { visitor.Bye(x) }

func (x *Pong) visitReport(visitor ReportVisitor) {
	if full, is := visitor.(FullReportVisitor); is {
		full.Pong(x)
	}
}

func (x *Opened) visitReport(visitor ReportVisitor) {
	if full, is := visitor.(FullReportVisitor); is {
		full.Opened(x)
	}
}

func (x *Outcome) visitReport(visitor ReportVisitor) {
	if full, is := visitor.(FullReportVisitor); is {
		full.Outcome(x)
	}
}

func (x *Admission) visitReport(visitor ReportVisitor) {
	if full, is := visitor.(FullReportVisitor); is {
		full.Admission(x)
	}
}

func (x *Output) visitReport(visitor ReportVisitor) {
	if full, is := visitor.(FullReportVisitor); is {
		full.Output(x)
	}
}

func (x *Settled) visitReport(visitor ReportVisitor) {
	if full, is := visitor.(FullReportVisitor); is {
		full.Settled(x)
	}
}

func (x *HandleEnded) visitReport(visitor ReportVisitor) {
	if full, is := visitor.(FullReportVisitor); is {
		full.HandleEnded(x)
	}
}

func (x *Edited) visitReport(visitor ReportVisitor) {
	if full, is := visitor.(FullReportVisitor); is {
		full.Edited(x)
	}
}

func (x *ArchivePart) visitReport(visitor ReportVisitor) {
	if full, is := visitor.(FullReportVisitor); is {
		full.ArchivePart(x)
	}
}

// Body: The two directions of a session.
// It is implemented by pointers to its variants only.
type Body interface {
	visitBody(visitor BodyVisitor)
}

// BodyTag tells which variant a Body holds.
type BodyTag uint8

// Tags of Body.
const (
	// BodyTagNone is the tag of an absent union.
	BodyTagNone BodyTag = 0
	// BodyTagRequest is the tag of *Request.
	BodyTagRequest BodyTag = 1
	// BodyTagEvent is the tag of *Event.
	BodyTagEvent BodyTag = 2
)

// BodyVisitor has one method for every variant of Body.
type BodyVisitor interface {
	// Request receives a *Request.
	Request(*Request)
	// Event receives a *Event.
	Event(*Event)
}

// VisitBody calls the visitor's method for the variant. The value must not be nil.
func VisitBody(value Body, visitor BodyVisitor) { value.visitBody(visitor) }

func (x *Request) visitBody(visitor BodyVisitor) { visitor.Request(x) }

func (x *Event) visitBody(visitor BodyVisitor) { visitor.Event(x) }
