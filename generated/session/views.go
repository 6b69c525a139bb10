// Code generated from spec/ by go generate. DO NOT EDIT.

package session

import (
	flatbuffers "github.com/google/flatbuffers/go"
)

// View gives the root of a frame that Verify accepted. Views alias the frame's bytes.
func View(frame []byte) FrameView {
	return FrameView{viewAt(frame, flatbuffers.GetUOffsetT(frame))}
}

// PreviewIdentityView reads a PreviewIdentity of a verified frame.
type PreviewIdentityView struct{ at view }

// Transaction: Transaction id.
func (v PreviewIdentityView) Transaction() string { return v.at.text(0) }

// Position: Accepted queue position the preview covers.
func (v PreviewIdentityView) Position() uint64 { return v.at.GetUint64Slot(6, 0) }

// Basis: Digest of the whole planning basis.
func (v PreviewIdentityView) Basis() []byte { return v.at.data(2) }

// AuthenticateView reads a Authenticate of a verified frame.
type AuthenticateView struct{ at view }

// Fingerprint: Fingerprint of the client's schema: the 32 bytes that session.fingerprint beside it holds as
// hex. The server takes its own and those of earlier releases.
func (v AuthenticateView) Fingerprint() []byte { return v.at.data(0) }

// User: User name.
func (v AuthenticateView) User() string { return v.at.text(1) }

// Password: Password or token, in clear text. Only TLS protects it, and a server has none by default.
func (v AuthenticateView) Password() string { return v.at.text(2) }

// Client: Name and version of the client program, for operators.
func (v AuthenticateView) Client() string { return v.at.text(3) }

// ExecuteView reads a Execute of a verified frame.
type ExecuteView struct{ at view }

// Reference: Execution reference, a UUIDv7 in its canonical text form. A persistent command is repeated
// under the same reference after a redirect, a reconnect or an uncertain outcome. When it is
// absent the server chooses one, and a command whose answer was lost cannot be repeated safely.
func (v ExecuteView) Reference() string { return v.at.text(0) }

// Text: NSPL text. It may hold credentials.
func (v ExecuteView) Text() string { return v.at.text(1) }

// Domain: Selected domain; empty when none is selected.
func (v ExecuteView) Domain() string { return v.at.text(2) }

// ExpectedPreview: The preview a COMMIT expects to apply.
// The second result tells whether it is present.
func (v ExecuteView) ExpectedPreview() (PreviewIdentityView, bool) {
	child, ok := v.at.child(3)
	return PreviewIdentityView{child}, ok
}

// ExpectedPosition: The queue position that the first statement expects to take in the bound transaction. Positions
// count from 1, so the next one is TransactionStatus.pending + 1. 0 turns the check off.
// The second result tells whether it is present.
func (v ExecuteView) ExpectedPosition() (uint64, bool) {
	o := v.at.field(4)
	if o == 0 {
		return *new(uint64), false
	}
	return v.at.GetUint64(v.at.Pos + o), true
}

// WaitMillis: How long to wait for the outcome, in milliseconds; 0 waits without a bound.
func (v ExecuteView) WaitMillis() uint64 { return v.at.GetUint64Slot(14, 0) }

// CompleteView reads a Complete of a verified frame.
type CompleteView struct{ at view }

// Text: NSPL text. It may hold credentials.
func (v CompleteView) Text() string { return v.at.text(0) }

// Cursor: Byte offset of the cursor in the text.
func (v CompleteView) Cursor() uint32 { return v.at.GetUint32Slot(6, 0) }

// Domain: Selected domain; empty when none is selected.
func (v CompleteView) Domain() string { return v.at.text(2) }

// SelectDomainView reads a SelectDomain of a verified frame.
type SelectDomainView struct{ at view }

// Domain: Domain name.
func (v SelectDomainView) Domain() string { return v.at.text(0) }

// ListDomainsView reads a ListDomains of a verified frame.
type ListDomainsView struct{ at view }

// UploadFileView reads a UploadFile of a verified frame.
type UploadFileView struct{ at view }

// Path: Relative path with slashes.
func (v UploadFileView) Path() string { return v.at.text(0) }

// Size: Bytes.
func (v UploadFileView) Size() uint64 { return v.at.GetUint64Slot(6, 0) }

// Sha256: SHA-256 of its content: 32 bytes.
func (v UploadFileView) Sha256() []byte { return v.at.data(2) }

// BeginUploadView reads a BeginUpload of a verified frame.
type BeginUploadView struct{ at view }

// Reference: Execution reference, a UUIDv7 in its canonical text form; an upload is repeated under it.
func (v BeginUploadView) Reference() string { return v.at.text(0) }

// Domain: Selected domain; empty when none is selected.
func (v BeginUploadView) Domain() string { return v.at.text(1) }

// Resource: Resource.
func (v BeginUploadView) Resource() string { return v.at.text(2) }

// Files: Files in the order of their paths, segment by segment.
// The index must be below FilesLen.
func (v BeginUploadView) Files(i int) UploadFileView { return UploadFileView{v.at.childAt(3, i)} }

// FilesLen is the number of elements of Files.
func (v BeginUploadView) FilesLen() int { return v.at.count(3) }

// UploadPartView reads a UploadPart of a verified frame.
type UploadPartView struct{ at view }

// Bytes: The bytes.
func (v UploadPartView) Bytes() []byte { return v.at.data(0) }

// EndUploadView reads a EndUpload of a verified frame.
type EndUploadView struct{ at view }

// WaitMillis: How long to wait for the outcome, in milliseconds; 0 waits without a bound.
func (v EndUploadView) WaitMillis() uint64 { return v.at.GetUint64Slot(4, 0) }

// CreditView reads a Credit of a verified frame.
type CreditView struct{ at view }

// Subscription: Subscription number from SubscriptionOpened.
func (v CreditView) Subscription() uint64 { return v.at.GetUint64Slot(4, 0) }

// Batches: Further SubscriptionRows frames the client can take. The number outstanding never exceeds
// the window announced in Welcome.
func (v CreditView) Batches() uint32 { return v.at.GetUint32Slot(6, 0) }

// CancelView reads a Cancel of a verified frame.
type CancelView struct{ at view }

// Request: Id of the request to cancel.
func (v CancelView) Request() uint64 { return v.at.GetUint64Slot(4, 0) }

// PingView reads a Ping of a verified frame.
type PingView struct{ at view }

// CloseView reads a Close of a verified frame.
type CloseView struct{ at view }

// HandleFieldView reads a HandleField of a verified frame.
type HandleFieldView struct{ at view }

// Name: Field name.
func (v HandleFieldView) Name() string { return v.at.text(0) }

// Type: NSPL type in its canonical text, such as VEC<I64>.
func (v HandleFieldView) Type() string { return v.at.text(1) }

// Optional: Its values may be null.
func (v HandleFieldView) Optional() bool { return v.at.GetBoolSlot(8, false) }

// Sensitive: It is declared SENSITIVE. Handles carry its values unmasked.
func (v HandleFieldView) Sensitive() bool { return v.at.GetBoolSlot(10, false) }

// OpenProducerView reads a OpenProducer of a verified frame.
type OpenProducerView struct{ at view }

// Domain: Domain name.
func (v OpenProducerView) Domain() string { return v.at.text(0) }

// Ingestor: Ingestor name.
func (v OpenProducerView) Ingestor() string { return v.at.text(1) }

// Fields: If any are given, the fields must be these.
// The index must be below FieldsLen.
func (v OpenProducerView) Fields(i int) HandleFieldView { return HandleFieldView{v.at.childAt(2, i)} }

// FieldsLen is the number of elements of Fields.
func (v OpenProducerView) FieldsLen() int { return v.at.count(2) }

// Contract: If it is given, the contract must be this one.
func (v OpenProducerView) Contract() []byte { return v.at.data(3) }

// Batches: Wanted credit: batches without an outcome.
func (v OpenProducerView) Batches() uint32 { return v.at.GetUint32Slot(12, 0) }

// Bytes: Wanted credit: the bytes of their Arrow streams.
func (v OpenProducerView) Bytes() uint64 { return v.at.GetUint64Slot(14, 0) }

// Log: If it is given, the batches have offsets in this log of the user, and state counts a repeated row once.
func (v OpenProducerView) Log() string { return v.at.text(6) }

// Epoch: That of Opened, when a producer with a log is opened again. 0 takes the log from any other producer.
func (v OpenProducerView) Epoch() uint64 { return v.at.GetUint64Slot(18, 0) }

// SubmitView reads a Submit of a verified frame.
type SubmitView struct{ at view }

// Handle: Handle number from Opened.
func (v SubmitView) Handle() uint64 { return v.at.GetUint64Slot(4, 0) }

// Arrow: A complete Arrow IPC stream: schema and one record batch.
func (v SubmitView) Arrow() []byte { return v.at.data(1) }

// Resumes: This is the first batch that a pause has refused, or that has failed in a log. Until it comes, all later ones are refused too.
func (v SubmitView) Resumes() bool { return v.at.GetBoolSlot(8, false) }

// Offset: With a log: the offset of the first row; the others follow it. At most 2^62.
func (v SubmitView) Offset() uint64 { return v.at.GetUint64Slot(10, 0) }

// Lowest: With a log: every row before this offset is Completed. At most offset.
func (v SubmitView) Lowest() uint64 { return v.at.GetUint64Slot(12, 0) }

// OpenConsumerView reads a OpenConsumer of a verified frame.
type OpenConsumerView struct{ at view }

// Domain: Domain name.
func (v OpenConsumerView) Domain() string { return v.at.text(0) }

// Emitter: Emitter name.
func (v OpenConsumerView) Emitter() string { return v.at.text(1) }

// Fields: If any are given, the fields must be these.
// The index must be below FieldsLen.
func (v OpenConsumerView) Fields(i int) HandleFieldView { return HandleFieldView{v.at.childAt(2, i)} }

// FieldsLen is the number of elements of Fields.
func (v OpenConsumerView) FieldsLen() int { return v.at.count(2) }

// Contract: If it is given, the contract must be this one.
func (v OpenConsumerView) Contract() []byte { return v.at.data(3) }

// Batches: Wanted credit: attempts that are neither settled nor revoked.
func (v OpenConsumerView) Batches() uint32 { return v.at.GetUint32Slot(12, 0) }

// Bytes: Wanted credit: the bytes of their Arrow streams.
func (v OpenConsumerView) Bytes() uint64 { return v.at.GetUint64Slot(14, 0) }

// SettleView reads a Settle of a verified frame.
type SettleView struct{ at view }

// Handle: Handle number from Opened.
func (v SettleView) Handle() uint64 { return v.at.GetUint64Slot(4, 0) }

// Attempt: Attempt from Output.
func (v SettleView) Attempt() uint64 { return v.at.GetUint64Slot(6, 0) }

// Verdict: The verdict. All but Working return the credit.
func (v SettleView) Verdict() Verdict { return Verdict(v.at.GetByteSlot(8, 0)) }

// Reason: For Reject. It appears in error records and logs.
func (v SettleView) Reason() string { return v.at.text(3) }

// CloseHandleView reads a CloseHandle of a verified frame.
type CloseHandleView struct{ at view }

// Handle: Handle number from Opened.
func (v CloseHandleView) Handle() uint64 { return v.at.GetUint64Slot(4, 0) }

// EditView reads a Edit of a verified frame.
type EditView struct{ at view }

// Message: One message of the language server protocol as JSON, without headers. It may hold credentials.
func (v EditView) Message() string { return v.at.text(0) }

// Domain: The domain that the document describes; empty when none is selected.
func (v EditView) Domain() string { return v.at.text(1) }

// PlanView reads a Plan of a verified frame.
type PlanView struct{ at view }

// Text: The text of one domain, at most 1 MiB. It may hold credentials.
func (v PlanView) Text() string { return v.at.text(0) }

// Domain: The domain; empty when the text names it.
func (v PlanView) Domain() string { return v.at.text(1) }

// BeginBackupView reads a BeginBackup of a verified frame.
type BeginBackupView struct{ at view }

// Reference: Execution reference, a UUIDv7 in its canonical text form; a backup is repeated under it.
func (v BeginBackupView) Reference() string { return v.at.text(0) }

// Text: The statement. Its file means nothing to the server.
func (v BeginBackupView) Text() string { return v.at.text(1) }

// Domain: Selected domain; empty when none is selected.
func (v BeginBackupView) Domain() string { return v.at.text(2) }

// FetchArchiveView reads a FetchArchive of a verified frame.
type FetchArchiveView struct{ at view }

// Reference: Execution reference of the backup.
func (v FetchArchiveView) Reference() string { return v.at.text(0) }

// Offset: The first byte that is wanted. The size of the archive tells that the client has all, and removes it.
func (v FetchArchiveView) Offset() uint64 { return v.at.GetUint64Slot(6, 0) }

// BeginRestoreView reads a BeginRestore of a verified frame.
type BeginRestoreView struct{ at view }

// Reference: Execution reference, a UUIDv7 in its canonical text form; a restore is repeated under it.
func (v BeginRestoreView) Reference() string { return v.at.text(0) }

// Text: The statement. Its file means nothing to the server.
func (v BeginRestoreView) Text() string { return v.at.text(1) }

// Size: Bytes of the archive.
func (v BeginRestoreView) Size() uint64 { return v.at.GetUint64Slot(8, 0) }

// Digest: Their BLAKE3: 32 bytes.
func (v BeginRestoreView) Digest() []byte { return v.at.data(3) }

// FetchResourceView reads a FetchResource of a verified frame.
type FetchResourceView struct{ at view }

// Domain: Domain name.
func (v FetchResourceView) Domain() string { return v.at.text(0) }

// Resource: Resource.
func (v FetchResourceView) Resource() string { return v.at.text(1) }

// Version: Its version, from 1.
func (v FetchResourceView) Version() uint64 { return v.at.GetUint64Slot(8, 0) }

// Offset: The first byte that is wanted.
func (v FetchResourceView) Offset() uint64 { return v.at.GetUint64Slot(10, 0) }

// RequestView reads a Request of a verified frame.
type RequestView struct{ at view }

// ID: Chosen by the client, unique among its unanswered requests; events answer with it. 0 is
// allowed only for requests that get no answer.
func (v RequestView) ID() uint64 { return v.at.GetUint64Slot(4, 0) }

// Action: What is asked for.
// The tag tells which of the accessors Action<Variant> may be called.
func (v RequestView) ActionTag() ActionTag { return ActionTag(v.at.GetByteSlot(6, 0)) }

// ActionAuthenticate reads the variant *Authenticate.
func (v RequestView) ActionAuthenticate() AuthenticateView {
	child, _ := v.at.child(2)
	return AuthenticateView{child}
}

// ActionExecute reads the variant *Execute.
func (v RequestView) ActionExecute() ExecuteView {
	child, _ := v.at.child(2)
	return ExecuteView{child}
}

// ActionComplete reads the variant *Complete.
func (v RequestView) ActionComplete() CompleteView {
	child, _ := v.at.child(2)
	return CompleteView{child}
}

// ActionSelectDomain reads the variant *SelectDomain.
func (v RequestView) ActionSelectDomain() SelectDomainView {
	child, _ := v.at.child(2)
	return SelectDomainView{child}
}

// ActionListDomains reads the variant *ListDomains.
func (v RequestView) ActionListDomains() ListDomainsView {
	child, _ := v.at.child(2)
	return ListDomainsView{child}
}

// ActionCredit reads the variant *Credit.
func (v RequestView) ActionCredit() CreditView {
	child, _ := v.at.child(2)
	return CreditView{child}
}

// ActionCancel reads the variant *Cancel.
func (v RequestView) ActionCancel() CancelView {
	child, _ := v.at.child(2)
	return CancelView{child}
}

// ActionClose reads the variant *Close.
func (v RequestView) ActionClose() CloseView {
	child, _ := v.at.child(2)
	return CloseView{child}
}

// ActionBeginUpload reads the variant *BeginUpload.
func (v RequestView) ActionBeginUpload() BeginUploadView {
	child, _ := v.at.child(2)
	return BeginUploadView{child}
}

// ActionUploadPart reads the variant *UploadPart.
func (v RequestView) ActionUploadPart() UploadPartView {
	child, _ := v.at.child(2)
	return UploadPartView{child}
}

// ActionEndUpload reads the variant *EndUpload.
func (v RequestView) ActionEndUpload() EndUploadView {
	child, _ := v.at.child(2)
	return EndUploadView{child}
}

// ActionPing reads the variant *Ping.
func (v RequestView) ActionPing() PingView {
	child, _ := v.at.child(2)
	return PingView{child}
}

// ActionOpenProducer reads the variant *OpenProducer.
func (v RequestView) ActionOpenProducer() OpenProducerView {
	child, _ := v.at.child(2)
	return OpenProducerView{child}
}

// ActionSubmit reads the variant *Submit.
func (v RequestView) ActionSubmit() SubmitView {
	child, _ := v.at.child(2)
	return SubmitView{child}
}

// ActionOpenConsumer reads the variant *OpenConsumer.
func (v RequestView) ActionOpenConsumer() OpenConsumerView {
	child, _ := v.at.child(2)
	return OpenConsumerView{child}
}

// ActionSettle reads the variant *Settle.
func (v RequestView) ActionSettle() SettleView {
	child, _ := v.at.child(2)
	return SettleView{child}
}

// ActionCloseHandle reads the variant *CloseHandle.
func (v RequestView) ActionCloseHandle() CloseHandleView {
	child, _ := v.at.child(2)
	return CloseHandleView{child}
}

// ActionEdit reads the variant *Edit.
func (v RequestView) ActionEdit() EditView {
	child, _ := v.at.child(2)
	return EditView{child}
}

// ActionPlan reads the variant *Plan.
func (v RequestView) ActionPlan() PlanView {
	child, _ := v.at.child(2)
	return PlanView{child}
}

// ActionBeginBackup reads the variant *BeginBackup.
func (v RequestView) ActionBeginBackup() BeginBackupView {
	child, _ := v.at.child(2)
	return BeginBackupView{child}
}

// ActionFetchArchive reads the variant *FetchArchive.
func (v RequestView) ActionFetchArchive() FetchArchiveView {
	child, _ := v.at.child(2)
	return FetchArchiveView{child}
}

// ActionBeginRestore reads the variant *BeginRestore.
func (v RequestView) ActionBeginRestore() BeginRestoreView {
	child, _ := v.at.child(2)
	return BeginRestoreView{child}
}

// ActionFetchResource reads the variant *FetchResource.
func (v RequestView) ActionFetchResource() FetchResourceView {
	child, _ := v.at.child(2)
	return FetchResourceView{child}
}

// FailureFieldView reads a FailureField of a verified frame.
type FailureFieldView struct{ at view }

// Name: Field name.
func (v FailureFieldView) Name() string { return v.at.text(0) }

// Value: Its value as text; never a value of a sensitive field.
func (v FailureFieldView) Value() string { return v.at.text(1) }

// FailureView reads a Failure of a verified frame.
type FailureView struct{ at view }

// Code: Stable code of the failure.
func (v FailureView) Code() string { return v.at.text(0) }

// Class: Failure class.
func (v FailureView) Class() string { return v.at.text(1) }

// Message: Text for people.
func (v FailureView) Message() string { return v.at.text(2) }

// Hint: What to do about it, for people.
func (v FailureView) Hint() string { return v.at.text(3) }

// Path: What the span below points into; empty for the text of the request.
func (v FailureView) Path() string { return v.at.text(4) }

// SpanStart: First byte of the span in the text; start = end means there is no span.
func (v FailureView) SpanStart() uint32 { return v.at.GetUint32Slot(14, 0) }

// SpanEnd: Byte after the span.
func (v FailureView) SpanEnd() uint32 { return v.at.GetUint32Slot(16, 0) }

// Fields: Typed details.
// The index must be below FieldsLen.
func (v FailureView) Fields(i int) FailureFieldView { return FailureFieldView{v.at.childAt(7, i)} }

// FieldsLen is the number of elements of Fields.
func (v FailureView) FieldsLen() int { return v.at.count(7) }

// Causes: What led to this failure.
// The index must be below CausesLen.
func (v FailureView) Causes(i int) FailureView { return FailureView{v.at.childAt(8, i)} }

// CausesLen is the number of elements of Causes.
func (v FailureView) CausesLen() int { return v.at.count(8) }

// SessionLimitsView reads a SessionLimits of a verified frame.
type SessionLimitsView struct{ at view }

// FrameBytes: Largest frame that the server takes or sends, in bytes.
func (v SessionLimitsView) FrameBytes() uint64 { return v.at.GetUint64Slot(4, 0) }

// Commands: Commands that may wait or run at once.
func (v SessionLimitsView) Commands() uint32 { return v.at.GetUint32Slot(6, 0) }

// Inspections: Complete, SelectDomain, ListDomains, Edit, Plan, OpenProducer and OpenConsumer requests that may wait or run at once.
func (v SessionLimitsView) Inspections() uint32 { return v.at.GetUint32Slot(8, 0) }

// Subscriptions: Subscriptions that may be open at once.
func (v SessionLimitsView) Subscriptions() uint32 { return v.at.GetUint32Slot(10, 0) }

// Window: SubscriptionRows frames of one subscription that may be outstanding before Credit.
func (v SessionLimitsView) Window() uint32 { return v.at.GetUint32Slot(12, 0) }

// ClusterNodeView reads a ClusterNode of a verified frame.
type ClusterNodeView struct{ at view }

// Name: Node name.
func (v ClusterNodeView) Name() string { return v.at.text(0) }

// Endpoint: Host and port of its sessions over gRPC.
func (v ClusterNodeView) Endpoint() string { return v.at.text(1) }

// Console: Host and port of its sessions over WebSocket; empty when it has none.
func (v ClusterNodeView) Console() string { return v.at.text(2) }

// WelcomeView reads a Welcome of a verified frame.
type WelcomeView struct{ at view }

// Session: Session id, unique in the cluster.
func (v WelcomeView) Session() string { return v.at.text(0) }

// Server: Server version.
func (v WelcomeView) Server() string { return v.at.text(1) }

// Node: Name of the serving node.
func (v WelcomeView) Node() string { return v.at.text(2) }

// Fingerprint: Fingerprint of the schema that the session keeps to, which is the client's: 32 bytes.
func (v WelcomeView) Fingerprint() []byte { return v.at.data(3) }

// Limits: Bounds of this session.
// The second result tells whether it is present.
func (v WelcomeView) Limits() (SessionLimitsView, bool) {
	child, ok := v.at.child(4)
	return SessionLimitsView{child}, ok
}

// Nodes: The nodes of the cluster, to try when this one goes away; empty on a single server.
// The index must be below NodesLen.
func (v WelcomeView) Nodes(i int) ClusterNodeView { return ClusterNodeView{v.at.childAt(5, i)} }

// NodesLen is the number of elements of Nodes.
func (v WelcomeView) NodesLen() int { return v.at.count(5) }

// PongView reads a Pong of a verified frame.
type PongView struct{ at view }

// RefusedView reads a Refused of a verified frame.
type RefusedView struct{ at view }

// Failure: Why.
// The second result tells whether it is present.
func (v RefusedView) Failure() (FailureView, bool) {
	child, ok := v.at.child(0)
	return FailureView{child}, ok
}

// RedirectionView reads a Redirection of a verified frame.
type RedirectionView struct{ at view }

// Leader: Leader node name.
func (v RedirectionView) Leader() string { return v.at.text(0) }

// Endpoint: Its client endpoint; empty while it is unknown.
func (v RedirectionView) Endpoint() string { return v.at.text(1) }

// Console: Host and port of its sessions over WebSocket; empty while `endpoint` is, or when it has none.
func (v RedirectionView) Console() string { return v.at.text(2) }

// TransactionStatusView reads a TransactionStatus of a verified frame.
type TransactionStatusView struct{ at view }

// ID: Transaction id.
func (v TransactionStatusView) ID() string { return v.at.text(0) }

// Domain: Domain it is bound to.
func (v TransactionStatusView) Domain() string { return v.at.text(1) }

// State: Where it is in its life.
func (v TransactionStatusView) State() TransactionState {
	return TransactionState(v.at.GetByteSlot(8, 0))
}

// Pending: Queued statements.
func (v TransactionStatusView) Pending() uint64 { return v.at.GetUint64Slot(10, 0) }

// Preview: Its latest preview.
// The second result tells whether it is present.
func (v TransactionStatusView) Preview() (PreviewIdentityView, bool) {
	child, ok := v.at.child(4)
	return PreviewIdentityView{child}, ok
}

// DomainSelectionView reads a DomainSelection of a verified frame.
type DomainSelectionView struct{ at view }

// Domain: Domain name; empty when none is selected.
func (v DomainSelectionView) Domain() string { return v.at.text(0) }

// ColumnView reads a Column of a verified frame.
type ColumnView struct{ at view }

// Name: Column name.
func (v ColumnView) Name() string { return v.at.text(0) }

// Type: NSPL type of the cells.
func (v ColumnView) Type() string { return v.at.text(1) }

// Cells: Cells as text, one per row.
// The index must be below CellsLen.
func (v ColumnView) Cells(i int) string { return v.at.textAt(2, i) }

// CellsLen is the number of elements of Cells.
func (v ColumnView) CellsLen() int { return v.at.count(2) }

// TableView reads a Table of a verified frame.
type TableView struct{ at view }

// Rows: Number of rows; every column has that many cells.
func (v TableView) Rows() uint32 { return v.at.GetUint32Slot(4, 0) }

// Columns: Columns in display order.
// The index must be below ColumnsLen.
func (v TableView) Columns(i int) ColumnView { return ColumnView{v.at.childAt(1, i)} }

// ColumnsLen is the number of elements of Columns.
func (v TableView) ColumnsLen() int { return v.at.count(1) }

// ResultView reads a Result of a verified frame.
type ResultView struct{ at view }

// Reference: Execution reference of the request.
func (v ResultView) Reference() string { return v.at.text(0) }

// Disposition: How the command ended.
func (v ResultView) Disposition() Disposition { return Disposition(v.at.GetByteSlot(6, 0)) }

// Lines: Output, one entry per line, without line ends.
// The index must be below LinesLen.
func (v ResultView) Lines(i int) string { return v.at.textAt(2, i) }

// LinesLen is the number of elements of Lines.
func (v ResultView) LinesLen() int { return v.at.count(2) }

// Table: Output as a typed table.
// The second result tells whether it is present.
func (v ResultView) Table() (TableView, bool) {
	child, ok := v.at.child(3)
	return TableView{child}, ok
}

// Quiesce: Quiesce level: the one that a model change or COMMIT has executed, or that queued statements would need.
func (v ResultView) Quiesce() Quiesce { return Quiesce(v.at.GetByteSlot(12, 0)) }

// AlreadyExisted: IF NOT EXISTS found the object.
func (v ResultView) AlreadyExisted() bool { return v.at.GetBoolSlot(14, false) }

// Transaction: Transaction bound to the session; absent when there is none.
// The second result tells whether it is present.
func (v ResultView) Transaction() (TransactionStatusView, bool) {
	child, ok := v.at.child(6)
	return TransactionStatusView{child}, ok
}

// Selection: Present when the selected domain changes.
// The second result tells whether it is present.
func (v ResultView) Selection() (DomainSelectionView, bool) {
	child, ok := v.at.child(7)
	return DomainSelectionView{child}, ok
}

// Failures: Why it failed, in the order found.
// The index must be below FailuresLen.
func (v ResultView) Failures(i int) FailureView { return FailureView{v.at.childAt(8, i)} }

// FailuresLen is the number of elements of Failures.
func (v ResultView) FailuresLen() int { return v.at.count(8) }

// UnknownCause: For OutcomeUnknown.
func (v ResultView) UnknownCause() UnknownCause { return UnknownCause(v.at.GetByteSlot(22, 0)) }

// Conflict: For ExecutionReferenceConflict.
func (v ResultView) Conflict() Conflict { return Conflict(v.at.GetByteSlot(24, 0)) }

// Redirect: For Redirect.
// The second result tells whether it is present.
func (v ResultView) Redirect() (RedirectionView, bool) {
	child, ok := v.at.child(11)
	return RedirectionView{child}, ok
}

// ExpectedPreview: For PreviewRefused: the preview the COMMIT named, if any.
// The second result tells whether it is present.
func (v ResultView) ExpectedPreview() (PreviewIdentityView, bool) {
	child, ok := v.at.child(12)
	return PreviewIdentityView{child}, ok
}

// CurrentPreview: For PreviewRefused: the preview that describes the transaction now.
// The second result tells whether it is present.
func (v ResultView) CurrentPreview() (PreviewIdentityView, bool) {
	child, ok := v.at.child(13)
	return PreviewIdentityView{child}, ok
}

// Document: Output as one JSON document, where the statement has one; `lines` hold the same.
func (v ResultView) Document() string { return v.at.text(14) }

// WantsContent: The files of an upload are to be sent.
func (v ResultView) WantsContent() bool { return v.at.GetBoolSlot(34, false) }

// CompletionView reads a Completion of a verified frame.
type CompletionView struct{ at view }

// Text: Text to insert in place of the replaced range.
func (v CompletionView) Text() string { return v.at.text(0) }

// Kind: What is offered.
func (v CompletionView) Kind() CompletionKind { return CompletionKind(v.at.GetByteSlot(6, 0)) }

// Detail: Explanation for people, such as the kind of a named object.
func (v CompletionView) Detail() string { return v.at.text(2) }

// CompletionsView reads a Completions of a verified frame.
type CompletionsView struct{ at view }

// ReplaceStart: First byte of the text an accepted offer replaces.
func (v CompletionsView) ReplaceStart() uint32 { return v.at.GetUint32Slot(4, 0) }

// ReplaceEnd: Byte after the replaced text.
func (v CompletionsView) ReplaceEnd() uint32 { return v.at.GetUint32Slot(6, 0) }

// Items: Offers in display order.
// The index must be below ItemsLen.
func (v CompletionsView) Items(i int) CompletionView { return CompletionView{v.at.childAt(2, i)} }

// ItemsLen is the number of elements of Items.
func (v CompletionsView) ItemsLen() int { return v.at.count(2) }

// DomainView reads a Domain of a verified frame.
type DomainView struct{ at view }

// Name: Domain name.
func (v DomainView) Name() string { return v.at.text(0) }

// Status: Running, Stopped or Paused.
func (v DomainView) Status() string { return v.at.text(1) }

// Pace: PACED or UNPACED.
func (v DomainView) Pace() string { return v.at.text(2) }

// DomainsView reads a Domains of a verified frame.
type DomainsView struct{ at view }

// Domains: Domains in name order.
// The index must be below DomainsLen.
func (v DomainsView) Domains(i int) DomainView { return DomainView{v.at.childAt(0, i)} }

// DomainsLen is the number of elements of Domains.
func (v DomainsView) DomainsLen() int { return v.at.count(0) }

// SubscriptionOpenedView reads a SubscriptionOpened of a verified frame.
type SubscriptionOpenedView struct{ at view }

// Subscription: Number of the subscription, never reused in its session.
func (v SubscriptionOpenedView) Subscription() uint64 { return v.at.GetUint64Slot(4, 0) }

// Name: Name given by the statement.
func (v SubscriptionOpenedView) Name() string { return v.at.text(1) }

// Domain: Domain of the relay.
func (v SubscriptionOpenedView) Domain() string { return v.at.text(2) }

// Relay: Relay.
func (v SubscriptionOpenedView) Relay() string { return v.at.text(3) }

// Delivery: How rows are treated that the session cannot take.
func (v SubscriptionOpenedView) Delivery() Delivery { return Delivery(v.at.GetByteSlot(12, 0)) }

// BranchRunView reads a BranchRun of a verified frame.
type BranchRunView struct{ at view }

// Key: Branch key as JSON text.
func (v BranchRunView) Key() string { return v.at.text(0) }

// Rows: Number of rows, at least one.
func (v BranchRunView) Rows() uint32 { return v.at.GetUint32Slot(6, 0) }

// SubscriptionRowsView reads a SubscriptionRows of a verified frame.
type SubscriptionRowsView struct{ at view }

// Subscription: Subscription number.
func (v SubscriptionRowsView) Subscription() uint64 { return v.at.GetUint64Slot(4, 0) }

// Name: Subscription name.
func (v SubscriptionRowsView) Name() string { return v.at.text(1) }

// Relay: Relay.
func (v SubscriptionRowsView) Relay() string { return v.at.text(2) }

// Arrow: A complete Arrow IPC stream: schema and one record batch. The frame_bytes of the session bound
// it before its own limit does.
func (v SubscriptionRowsView) Arrow() []byte { return v.at.data(3) }

// Branches: Branches of the rows, in row order, covering every row; empty for an unbranched relay.
// The index must be below BranchesLen.
func (v SubscriptionRowsView) Branches(i int) BranchRunView { return BranchRunView{v.at.childAt(4, i)} }

// BranchesLen is the number of elements of Branches.
func (v SubscriptionRowsView) BranchesLen() int { return v.at.count(4) }

// Dropped: Rows discarded since the previous frame of this subscription.
func (v SubscriptionRowsView) Dropped() uint64 { return v.at.GetUint64Slot(14, 0) }

// SubscriptionClosedView reads a SubscriptionClosed of a verified frame.
type SubscriptionClosedView struct{ at view }

// Subscription: Subscription number.
func (v SubscriptionClosedView) Subscription() uint64 { return v.at.GetUint64Slot(4, 0) }

// Name: Subscription name.
func (v SubscriptionClosedView) Name() string { return v.at.text(1) }

// Reason: Why it ended.
func (v SubscriptionClosedView) Reason() SubscriptionEnd {
	return SubscriptionEnd(v.at.GetByteSlot(8, 0))
}

// Text: Text for people.
func (v SubscriptionClosedView) Text() string { return v.at.text(3) }

// Dropped: Rows discarded since the last rows frame.
func (v SubscriptionClosedView) Dropped() uint64 { return v.at.GetUint64Slot(12, 0) }

// Failure: For Failed.
// The second result tells whether it is present.
func (v SubscriptionClosedView) Failure() (FailureView, bool) {
	child, ok := v.at.child(5)
	return FailureView{child}, ok
}

// NoticeView reads a Notice of a verified frame.
type NoticeView struct{ at view }

// Severity: How urgent it is.
func (v NoticeView) Severity() Severity { return Severity(v.at.GetByteSlot(4, 0)) }

// UnixNanos: When, in nanoseconds since the Unix epoch.
func (v NoticeView) UnixNanos() int64 { return v.at.GetInt64Slot(6, 0) }

// Text: Text for people.
func (v NoticeView) Text() string { return v.at.text(2) }

// Code: Stable code.
func (v NoticeView) Code() string { return v.at.text(3) }

// Domain: Domain concerned; empty when none is.
func (v NoticeView) Domain() string { return v.at.text(4) }

// Node: Node concerned; empty when none is.
func (v NoticeView) Node() string { return v.at.text(5) }

// Dropped: Notices discarded before this one because the session could not take them.
func (v NoticeView) Dropped() uint64 { return v.at.GetUint64Slot(16, 0) }

// ByeView reads a Bye of a verified frame.
type ByeView struct{ at view }

// Reason: Why.
func (v ByeView) Reason() ByeReason { return ByeReason(v.at.GetByteSlot(4, 0)) }

// Text: Text for people.
func (v ByeView) Text() string { return v.at.text(1) }

// Failure: For ProtocolViolation and Failed.
// The second result tells whether it is present.
func (v ByeView) Failure() (FailureView, bool) {
	child, ok := v.at.child(2)
	return FailureView{child}, ok
}

// OpenedView reads a Opened of a verified frame.
type OpenedView struct{ at view }

// Handle: Number of the handle, never reused in its session.
func (v OpenedView) Handle() uint64 { return v.at.GetUint64Slot(4, 0) }

// Fields: The fields of its batches, in order.
// The index must be below FieldsLen.
func (v OpenedView) Fields(i int) HandleFieldView { return HandleFieldView{v.at.childAt(1, i)} }

// FieldsLen is the number of elements of Fields.
func (v OpenedView) FieldsLen() int { return v.at.count(1) }

// Arrow: The same as an Arrow IPC stream, whose record batch has no rows.
func (v OpenedView) Arrow() []byte { return v.at.data(2) }

// Contract: Digest of the fields, the mode and the routes, without FLUSH.
func (v OpenedView) Contract() []byte { return v.at.data(3) }

// Batches: Granted credit in batches.
func (v OpenedView) Batches() uint32 { return v.at.GetUint32Slot(12, 0) }

// Bytes: Granted credit in bytes; at least largest_bytes.
func (v OpenedView) Bytes() uint64 { return v.at.GetUint64Slot(14, 0) }

// LargestRows: Most rows of one batch.
func (v OpenedView) LargestRows() uint32 { return v.at.GetUint32Slot(16, 0) }

// LargestBytes: Most bytes of the Arrow stream of one batch.
func (v OpenedView) LargestBytes() uint64 { return v.at.GetUint64Slot(18, 0) }

// Window: Batches under way: of all producers of the ingestor, or of one relay and branch of the emitter.
func (v OpenedView) Window() uint64 { return v.at.GetUint64Slot(20, 0) }

// AckTimeoutNanos: ACK TIMEOUT in nanoseconds.
func (v OpenedView) AckTimeoutNanos() int64 { return v.at.GetInt64Slot(22, 0) }

// BackoffNanos: First delay of the RETRY POLICY in nanoseconds.
func (v OpenedView) BackoffNanos() int64 { return v.at.GetInt64Slot(24, 0) }

// MaxBackoffNanos: Longest delay of the RETRY POLICY in nanoseconds.
func (v OpenedView) MaxBackoffNanos() int64 { return v.at.GetInt64Slot(26, 0) }

// Admitting: Whether a producer may submit now.
func (v OpenedView) Admitting() bool { return v.at.GetBoolSlot(28, false) }

// Epoch: With a log: higher than that of the producers that had it before.
func (v OpenedView) Epoch() uint64 { return v.at.GetUint64Slot(30, 0) }

// OutcomeView reads a Outcome of a verified frame.
type OutcomeView struct{ at view }

// Outcome: What became of the batch.
func (v OutcomeView) Outcome() BatchOutcome { return BatchOutcome(v.at.GetByteSlot(4, 0)) }

// Failure: Why, unless it is Completed. For Failed, that of the first failed row.
// The second result tells whether it is present.
func (v OutcomeView) Failure() (FailureView, bool) {
	child, ok := v.at.child(1)
	return FailureView{child}, ok
}

// Failed: For Failed: row i has failed if bit i % 8 of byte i / 8 is set, counted from the lowest.
func (v OutcomeView) Failed() []byte { return v.at.data(2) }

// AdmissionView reads a Admission of a verified frame.
type AdmissionView struct{ at view }

// Handle: Handle number.
func (v AdmissionView) Handle() uint64 { return v.at.GetUint64Slot(4, 0) }

// Admitting: Whether the producer may submit now.
func (v AdmissionView) Admitting() bool { return v.at.GetBoolSlot(6, false) }

// OutputView reads a Output of a verified frame.
type OutputView struct{ at view }

// Handle: Handle number.
func (v OutputView) Handle() uint64 { return v.at.GetUint64Slot(4, 0) }

// Batch: The same whenever this batch is offered again. Rows that their source repeats form new batches.
func (v OutputView) Batch() uint64 { return v.at.GetUint64Slot(6, 0) }

// Attempt: Names this offer in Settle; new each time.
func (v OutputView) Attempt() uint64 { return v.at.GetUint64Slot(8, 0) }

// Tries: How often the batch was sent, this time included.
func (v OutputView) Tries() uint32 { return v.at.GetUint32Slot(10, 0) }

// Relay: The relay that the rows came from.
func (v OutputView) Relay() string { return v.at.text(4) }

// Branch: Digest of their branch; empty for an unbranched relay.
func (v OutputView) Branch() []byte { return v.at.data(5) }

// Rows: Number of rows.
func (v OutputView) Rows() uint32 { return v.at.GetUint32Slot(16, 0) }

// UnixNanos: Domain time at which the batch was made, in nanoseconds since the Unix epoch.
func (v OutputView) UnixNanos() int64 { return v.at.GetInt64Slot(18, 0) }

// Arrow: A complete Arrow IPC stream: schema and one record batch.
func (v OutputView) Arrow() []byte { return v.at.data(8) }

// SettledView reads a Settled of a verified frame.
type SettledView struct{ at view }

// Settlement: Whether the verdict counts.
func (v SettledView) Settlement() Settlement { return Settlement(v.at.GetByteSlot(4, 0)) }

// HandleEndedView reads a HandleEnded of a verified frame.
type HandleEndedView struct{ at view }

// Handle: Handle number.
func (v HandleEndedView) Handle() uint64 { return v.at.GetUint64Slot(4, 0) }

// Reason: Why it ended.
func (v HandleEndedView) Reason() HandleEnd { return HandleEnd(v.at.GetByteSlot(6, 0)) }

// Failure: For RightLost and Violation.
// The second result tells whether it is present.
func (v HandleEndedView) Failure() (FailureView, bool) {
	child, ok := v.at.child(2)
	return FailureView{child}, ok
}

// EditedView reads a Edited of a verified frame.
type EditedView struct{ at view }

// Messages: The response to a request, and then the diagnostics that are due, each as JSON. There may be none.
// The index must be below MessagesLen.
func (v EditedView) Messages(i int) string { return v.at.textAt(0, i) }

// MessagesLen is the number of elements of Messages.
func (v EditedView) MessagesLen() int { return v.at.count(0) }

// ArchivePartView reads a ArchivePart of a verified frame.
type ArchivePartView struct{ at view }

// Bytes: The bytes from the offset on; none at the end.
func (v ArchivePartView) Bytes() []byte { return v.at.data(0) }

// Size: Bytes of the whole.
func (v ArchivePartView) Size() uint64 { return v.at.GetUint64Slot(6, 0) }

// Digest: BLAKE3 of a whole archive; the root checksum of a resource version.
func (v ArchivePartView) Digest() []byte { return v.at.data(2) }

// EventView reads a Event of a verified frame.
type EventView struct{ at view }

// Request: Id of the request that caused or is answered by this event; 0 when there is none. Welcome
// and Refused carry 0, whatever id Authenticate had.
func (v EventView) Request() uint64 { return v.at.GetUint64Slot(4, 0) }

// Report: What is reported.
// The tag tells which of the accessors Report<Variant> may be called.
func (v EventView) ReportTag() ReportTag { return ReportTag(v.at.GetByteSlot(6, 0)) }

// ReportWelcome reads the variant *Welcome.
func (v EventView) ReportWelcome() WelcomeView {
	child, _ := v.at.child(2)
	return WelcomeView{child}
}

// ReportRefused reads the variant *Refused.
func (v EventView) ReportRefused() RefusedView {
	child, _ := v.at.child(2)
	return RefusedView{child}
}

// ReportResult reads the variant *Result.
func (v EventView) ReportResult() ResultView {
	child, _ := v.at.child(2)
	return ResultView{child}
}

// ReportCompletions reads the variant *Completions.
func (v EventView) ReportCompletions() CompletionsView {
	child, _ := v.at.child(2)
	return CompletionsView{child}
}

// ReportDomains reads the variant *Domains.
func (v EventView) ReportDomains() DomainsView {
	child, _ := v.at.child(2)
	return DomainsView{child}
}

// ReportSubscriptionOpened reads the variant *SubscriptionOpened.
func (v EventView) ReportSubscriptionOpened() SubscriptionOpenedView {
	child, _ := v.at.child(2)
	return SubscriptionOpenedView{child}
}

// ReportSubscriptionRows reads the variant *SubscriptionRows.
func (v EventView) ReportSubscriptionRows() SubscriptionRowsView {
	child, _ := v.at.child(2)
	return SubscriptionRowsView{child}
}

// ReportSubscriptionClosed reads the variant *SubscriptionClosed.
func (v EventView) ReportSubscriptionClosed() SubscriptionClosedView {
	child, _ := v.at.child(2)
	return SubscriptionClosedView{child}
}

// ReportNotice reads the variant *Notice.
func (v EventView) ReportNotice() NoticeView {
	child, _ := v.at.child(2)
	return NoticeView{child}
}

// ReportBye reads the variant *Bye.
func (v EventView) ReportBye() ByeView {
	child, _ := v.at.child(2)
	return ByeView{child}
}

// ReportPong reads the variant *Pong.
func (v EventView) ReportPong() PongView {
	child, _ := v.at.child(2)
	return PongView{child}
}

// ReportOpened reads the variant *Opened.
func (v EventView) ReportOpened() OpenedView {
	child, _ := v.at.child(2)
	return OpenedView{child}
}

// ReportOutcome reads the variant *Outcome.
func (v EventView) ReportOutcome() OutcomeView {
	child, _ := v.at.child(2)
	return OutcomeView{child}
}

// ReportAdmission reads the variant *Admission.
func (v EventView) ReportAdmission() AdmissionView {
	child, _ := v.at.child(2)
	return AdmissionView{child}
}

// ReportOutput reads the variant *Output.
func (v EventView) ReportOutput() OutputView {
	child, _ := v.at.child(2)
	return OutputView{child}
}

// ReportSettled reads the variant *Settled.
func (v EventView) ReportSettled() SettledView {
	child, _ := v.at.child(2)
	return SettledView{child}
}

// ReportHandleEnded reads the variant *HandleEnded.
func (v EventView) ReportHandleEnded() HandleEndedView {
	child, _ := v.at.child(2)
	return HandleEndedView{child}
}

// ReportEdited reads the variant *Edited.
func (v EventView) ReportEdited() EditedView {
	child, _ := v.at.child(2)
	return EditedView{child}
}

// ReportArchivePart reads the variant *ArchivePart.
func (v EventView) ReportArchivePart() ArchivePartView {
	child, _ := v.at.child(2)
	return ArchivePartView{child}
}

// FrameView reads a Frame of a verified frame.
type FrameView struct{ at view }

// Body: A client sends only Request, a server only Event.
// The tag tells which of the accessors Body<Variant> may be called.
func (v FrameView) BodyTag() BodyTag { return BodyTag(v.at.GetByteSlot(4, 0)) }

// BodyRequest reads the variant *Request.
func (v FrameView) BodyRequest() RequestView {
	child, _ := v.at.child(1)
	return RequestView{child}
}

// BodyEvent reads the variant *Event.
func (v FrameView) BodyEvent() EventView {
	child, _ := v.at.child(1)
	return EventView{child}
}
