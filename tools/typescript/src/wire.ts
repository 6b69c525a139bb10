// Generated from generated/session by generate.mjs. DO NOT EDIT.

export const fingerprint = '1e0b0b4738bb6256cd5f763074723d068ed53ff71f5962f79fc38a5497db423a';

/** How a command ended for its waiter. Only Completed, Failed, PreviewRefused and Busy are terminal; the other dispositions leave the execution, or its absence, as it is. */
export type Disposition =
  | 'Completed'
  | 'Failed'
  | 'PreviewRefused'
  | 'OutcomeUnknown'
  | 'Redirect'
  | 'TransactionDetached'
  | 'ExecutionReferenceExpired'
  | 'ExecutionReferenceConflict'
  | 'ExecutionHistoryFull'
  | 'InvalidExecutionReference'
  | 'Busy';

/** Why the outcome of an execution is not known to its waiter. */
export type UnknownCause =
  | 'None'
  | 'StillApplying'
  | 'LeadershipLost'
  | 'TransportLost'
  | 'WaitDeadline'
  | 'ViewUnconfirmed';

/** What differed between a request and the execution its reference names. */
export type Conflict =
  | 'None'
  | 'Content'
  | 'Credentials'
  | 'Owner'
  | 'Domain';

/** How much of a domain a change had to pause. */
export type Quiesce =
  | 'None'
  | 'Dynamic'
  | 'EntityPause'
  | 'DomainPause';

/** Where a transaction is in its life. */
export type TransactionState =
  | 'Open'
  | 'Committing'
  | 'Committed'
  | 'Failed'
  | 'Reverted'
  | 'Expired';

/** How a subscription treats rows that its session cannot take. */
export type Delivery =
  | 'Blocking'
  | 'Dropping';

/** Why a subscription ended. */
export type SubscriptionEnd =
  | 'Deleted'
  | 'SchemaChanged'
  | 'RelayDropped'
  | 'DomainStopped'
  | 'Failed';

/** What a completion offers. */
export type CompletionKind =
  | 'Keyword'
  | 'Name'
  | 'Slot';

/** How urgent a notice is. */
export type Severity =
  | 'Info'
  | 'Warning'
  | 'Error';

/** Why the server ended a session. */
export type ByeReason =
  | 'Closed'
  | 'ServerStopping'
  | 'ProtocolViolation'
  | 'Failed';

/** What became of a submitted batch. */
export type BatchOutcome =
  | 'Completed'
  | 'NotAdmitted'
  | 'Failed'
  | 'Unknown';

/** What a consumer says of an attempt. */
export type Verdict =
  | 'Ack'
  | 'Retry'
  | 'Reject'
  | 'Working';

/** Whether a verdict counts. */
export type Settlement =
  | 'Confirmed'
  | 'Stale';

/** Why a handle ended. After Moved, OwnerLost and DomainStopped, open it again with its contract. */
export type HandleEnd =
  | 'Closed'
  | 'Moved'
  | 'OwnerLost'
  | 'DomainStopped'
  | 'ContractChanged'
  | 'Dropped'
  | 'RightLost'
  | 'Violation'
  | 'Replaced';

/** Identifies the preview of a transaction that a COMMIT expects to apply. */
export interface PreviewIdentity {
  /** Transaction id. */
  transaction: string;
  /** Accepted queue position the preview covers. */
  position: bigint;
  /** Digest of the whole planning basis. */
  basis: Uint8Array;
}

/** Proves who the client is. Must be the first frame, and only the first. */
export interface Authenticate {
  /** Fingerprint of the client's schema: the 32 bytes that session.fingerprint beside it holds as hex. The server takes its own and those of earlier releases. */
  fingerprint: Uint8Array;
  /** User name. */
  user: string;
  /** Password or token, in clear text. Only TLS protects it, and a server has none by default. */
  password: string;
  /** Name and version of the client program, for operators. */
  client: string;
}

/** Runs NSPL text. Answered by Result. USE, LIST DOMAINS and UPLOAD RESOURCE are refused here; they have requests of their own. */
export interface Execute {
  /** Execution reference, a UUIDv7 in its canonical text form. A persistent command is repeated under the same reference after a redirect, a reconnect or an uncertain outcome. When it is absent the server chooses one, and a command whose answer was lost cannot be repeated safely. */
  reference: string;
  /** NSPL text. It may hold credentials. */
  text: string;
  /** Selected domain; empty when none is selected. */
  domain: string;
  /** The preview a COMMIT expects to apply. */
  expectedPreview?: PreviewIdentity;
  /** The queue position that the first statement expects to take in the bound transaction. Positions count from 1, so the next one is TransactionStatus.pending + 1. 0 turns the check off. */
  expectedPosition?: bigint;
  /** How long to wait for the outcome, in milliseconds; 0 waits without a bound. */
  waitMillis: bigint;
}

/** Asks what may follow at a place in NSPL text. Answered by Completions, or by Result on failure. */
export interface Complete {
  /** NSPL text. It may hold credentials. */
  text: string;
  /** Byte offset of the cursor in the text. */
  cursor: number;
  /** Selected domain; empty when none is selected. */
  domain: string;
}

/** Checks that a domain exists and may be selected: the USE statement. Answered by Result. */
export interface SelectDomain {
  /** Domain name. */
  domain: string;
}

/** Lists the domains: the LIST DOMAINS statement. Answered by Domains, or by Result on failure. */
export type ListDomains = object;

/** One file of an upload. */
export interface UploadFile {
  /** Relative path with slashes. */
  path: string;
  /** Bytes. */
  size: bigint;
  /** SHA-256 of its content: 32 bytes. */
  sha256: Uint8Array;
}

/** Begins UPLOAD RESOURCE: the files of the next version, by path. Answered by Result: one that wants content asks for UploadPart and EndUpload, any other is that of the whole statement. A session has one upload at a time; a new one gives up what is not ended. */
export interface BeginUpload {
  /** Execution reference, a UUIDv7 in its canonical text form; an upload is repeated under it. */
  reference: string;
  /** Selected domain; empty when none is selected. */
  domain: string;
  /** Resource. */
  resource: string;
  /** Files in the order of their paths, segment by segment. */
  files: UploadFile[];
}

/** The next bytes of the files of an upload, one file after the other. Answered by Result. */
export interface UploadPart {
  /** The bytes. */
  bytes: Uint8Array;
}

/** Ends an upload whose files are complete and makes them a version. Answered by Result. */
export interface EndUpload {
  /** How long to wait for the outcome, in milliseconds; 0 waits without a bound. */
  waitMillis: bigint;
}

/** Lets the server send more row batches of one subscription. No answer. */
export interface Credit {
  /** Subscription number from SubscriptionOpened. */
  subscription: bigint;
  /** Further SubscriptionRows frames the client can take. The number outstanding never exceeds the window announced in Welcome. */
  batches: number;
}

/** Gives up waiting for an earlier request. A queued request is not started; one that runs ends its wait, while admitted work goes on. The cancelled request still gets its one answer. */
export interface Cancel {
  /** Id of the request to cancel. */
  request: bigint;
}

/** Asks whether the session lives. Answered by Pong at once, whatever else waits. */
export type Ping = object;

/** Ends the session cleanly. The server sends no answer but Bye and then ends the stream. With no request in flight it also reverts the open transaction bound to the session. */
export type Close = object;

/** One field of the batches of a handle. */
export interface HandleField {
  /** Field name. */
  name: string;
  /** NSPL type in its canonical text, such as VEC<I64>. */
  type: string;
  /** Its values may be null. */
  optional: boolean;
  /** It is declared SENSITIVE. Handles carry its values unmasked. */
  sensitive: boolean;
}

/** Opens a producer of a client ingestor. Answered by Opened, or by Result on failure: one with the disposition Redirect names the node that owns the ingestor. */
export interface OpenProducer {
  /** Domain name. */
  domain: string;
  /** Ingestor name. */
  ingestor: string;
  /** If any are given, the fields must be these. */
  fields: HandleField[];
  /** If it is given, the contract must be this one. */
  contract: Uint8Array;
  /** Wanted credit: batches without an outcome. */
  batches: number;
  /** Wanted credit: the bytes of their Arrow streams. */
  bytes: bigint;
  /** If it is given, the batches have offsets in this log of the user, and state counts a repeated row once. */
  log: string;
  /** That of Opened, when a producer with a log is opened again. 0 takes the log from any other producer. */
  epoch: bigint;
}

/** Gives a batch to a producer. Answered by Outcome when that is known, which returns the credit. */
export interface Submit {
  /** Handle number from Opened. */
  handle: bigint;
  /** A complete Arrow IPC stream: schema and one record batch. */
  arrow: Uint8Array;
  /** This is the first batch that a pause has refused, or that has failed in a log. Until it comes, all later ones are refused too. */
  resumes: boolean;
  /** With a log: the offset of the first row; the others follow it. At most 2^62. */
  offset: bigint;
  /** With a log: every row before this offset is Completed. At most offset. */
  lowest: bigint;
}

/** Opens a consumer of a client emitter. Answered like OpenProducer. */
export interface OpenConsumer {
  /** Domain name. */
  domain: string;
  /** Emitter name. */
  emitter: string;
  /** If any are given, the fields must be these. */
  fields: HandleField[];
  /** If it is given, the contract must be this one. */
  contract: Uint8Array;
  /** Wanted credit: attempts that are neither settled nor revoked. */
  batches: number;
  /** Wanted credit: the bytes of their Arrow streams. */
  bytes: bigint;
}

/** Gives the verdict on an attempt. Answered by Settled. */
export interface Settle {
  /** Handle number from Opened. */
  handle: bigint;
  /** Attempt from Output. */
  attempt: bigint;
  /** The verdict. All but Working return the credit. */
  verdict: Verdict;
  /** For Reject. It appears in error records and logs. */
  reason: string;
}

/** Ends a handle. Answered by HandleEnded after the last Outcome, or by Result if it is not open. */
export interface CloseHandle {
  /** Handle number from Opened. */
  handle: bigint;
}

/** Gives the language server of the session one message. Answered by Edited, or by Result on failure. The server keeps one document of at most 1 MiB, and reads no files. */
export interface Edit {
  /** One message of the language server protocol as JSON, without headers. It may hold credentials. */
  message: string;
  /** The domain that the document describes; empty when none is selected. */
  domain: string;
}

/** Asks what `nervix-cli apply` would do with a text, and changes nothing. It needs the right of SHOW CREATE DOMAIN. Answered by Result, whose document is a Plan; its failures have spans in the text. */
export interface Plan {
  /** The text of one domain, at most 1 MiB. It may hold credentials. */
  text: string;
  /** The domain; empty when the text names it. */
  domain: string;
}

/** Runs BACKUP. Answered by Result, whose document has the size and digest of the archive; FetchArchive then gets its bytes. */
export interface BeginBackup {
  /** Execution reference, a UUIDv7 in its canonical text form; a backup is repeated under it. */
  reference: string;
  /** The statement. Its file means nothing to the server. */
  text: string;
  /** Selected domain; empty when none is selected. */
  domain: string;
}

/** Asks for the next bytes of the archive of a backup. Answered by ArchivePart, or by Result on failure: one with the disposition Redirect names the node that has the archive. */
export interface FetchArchive {
  /** Execution reference of the backup. */
  reference: string;
  /** The first byte that is wanted. The size of the archive tells that the client has all, and removes it. */
  offset: bigint;
}

/** Begins RESTORE. Answered by Result, like BeginUpload: one that wants content asks for the archive in UploadPart and for EndUpload. */
export interface BeginRestore {
  /** Execution reference, a UUIDv7 in its canonical text form; a restore is repeated under it. */
  reference: string;
  /** The statement. Its file means nothing to the server. */
  text: string;
  /** Bytes of the archive. */
  size: bigint;
  /** Their BLAKE3: 32 bytes. */
  digest: Uint8Array;
}

/** Asks for the next bytes of a resource version: the length of its manifest in eight bytes, the manifest, and its files. Answered by ArchivePart, or by Result on failure. */
export interface FetchResource {
  /** Domain name. */
  domain: string;
  /** Resource. */
  resource: string;
  /** Its version, from 1. */
  version: bigint;
  /** The first byte that is wanted. */
  offset: bigint;
}

/** What a client asks for. */
export type Action =
  | ({ is: 'Authenticate' } & Authenticate)
  | ({ is: 'Execute' } & Execute)
  | ({ is: 'Complete' } & Complete)
  | ({ is: 'SelectDomain' } & SelectDomain)
  | ({ is: 'ListDomains' } & ListDomains)
  | ({ is: 'Credit' } & Credit)
  | ({ is: 'Cancel' } & Cancel)
  | ({ is: 'Close' } & Close)
  | ({ is: 'BeginUpload' } & BeginUpload)
  | ({ is: 'UploadPart' } & UploadPart)
  | ({ is: 'EndUpload' } & EndUpload)
  | ({ is: 'Ping' } & Ping)
  | ({ is: 'OpenProducer' } & OpenProducer)
  | ({ is: 'Submit' } & Submit)
  | ({ is: 'OpenConsumer' } & OpenConsumer)
  | ({ is: 'Settle' } & Settle)
  | ({ is: 'CloseHandle' } & CloseHandle)
  | ({ is: 'Edit' } & Edit)
  | ({ is: 'Plan' } & Plan)
  | ({ is: 'BeginBackup' } & BeginBackup)
  | ({ is: 'FetchArchive' } & FetchArchive)
  | ({ is: 'BeginRestore' } & BeginRestore)
  | ({ is: 'FetchResource' } & FetchResource);

/** A frame of the client. */
export interface Request {
  /** Chosen by the client, unique among its unanswered requests; events answer with it. 0 is allowed only for requests that get no answer. */
  id: bigint;
  /** What is asked for. */
  action: Action;
}

/** One named value that belongs to a failure. */
export interface FailureField {
  /** Field name. */
  name: string;
  /** Its value as text; never a value of a sensitive field. */
  value: string;
}

/** Why something was refused or failed. Decide on `code` and `class`, never on text. */
export interface Failure {
  /** Stable code of the failure. */
  code: string;
  /** Failure class. */
  class: string;
  /** Text for people. */
  message: string;
  /** What to do about it, for people. */
  hint: string;
  /** What the span below points into; empty for the text of the request. */
  path: string;
  /** First byte of the span in the text; start = end means there is no span. */
  spanStart: number;
  /** Byte after the span. */
  spanEnd: number;
  /** Typed details. */
  fields: FailureField[];
  /** What led to this failure. */
  causes: Failure[];
}

/** Bounds that the server enforces on this session. */
export interface SessionLimits {
  /** Largest frame that the server takes or sends, in bytes. */
  frameBytes: bigint;
  /** Commands that may wait or run at once. */
  commands: number;
  /** Complete, SelectDomain, ListDomains, Edit, Plan, OpenProducer and OpenConsumer requests that may wait or run at once. */
  inspections: number;
  /** Subscriptions that may be open at once. */
  subscriptions: number;
  /** SubscriptionRows frames of one subscription that may be outstanding before Credit. */
  window: number;
}

/** Where clients reach one node of a cluster. */
export interface ClusterNode {
  /** Node name. */
  name: string;
  /** Host and port of its sessions over gRPC. */
  endpoint: string;
  /** Host and port of its sessions over WebSocket; empty when it has none. */
  console: string;
}

/** The session is open. */
export interface Welcome {
  /** Session id, unique in the cluster. */
  session: string;
  /** Server version. */
  server: string;
  /** Name of the serving node. */
  node: string;
  /** Fingerprint of the schema that the session keeps to, which is the client's: 32 bytes. */
  fingerprint: Uint8Array;
  /** Bounds of this session. */
  limits: SessionLimits;
  /** The nodes of the cluster, to try when this one goes away; empty on a single server. */
  nodes: ClusterNode[];
}

/** Answers Ping. */
export type Pong = object;

/** The session is not opened; the stream ends. */
export interface Refused {
  /** Why. */
  failure: Failure;
}

/** The node a request should be repeated at: the leader, or for a handle the owner of its step. */
export interface Redirection {
  /** Leader node name. */
  leader: string;
  /** Its client endpoint; empty while it is unknown. */
  endpoint: string;
  /** Host and port of its sessions over WebSocket; empty while `endpoint` is, or when it has none. */
  console: string;
}

/** The session's own transaction after the request. */
export interface TransactionStatus {
  /** Transaction id. */
  id: string;
  /** Domain it is bound to. */
  domain: string;
  /** Where it is in its life. */
  state: TransactionState;
  /** Queued statements. */
  pending: bigint;
  /** Its latest preview. */
  preview?: PreviewIdentity;
}

/** The session's selected domain changed; requests that follow carry the new one. */
export interface DomainSelection {
  /** Domain name; empty when none is selected. */
  domain: string;
}

/** One column of a typed result table. */
export interface Column {
  /** Column name. */
  name: string;
  /** NSPL type of the cells. */
  type: string;
  /** Cells as text, one per row. */
  cells: string[];
}

/** Output as columns, for programs; `lines` of the Result hold the same for people. */
export interface Table {
  /** Number of rows; every column has that many cells. */
  rows: number;
  /** Columns in display order. */
  columns: Column[];
}

/** Answers Execute, SelectDomain and uploads, and any request that failed. */
export interface Result {
  /** Execution reference of the request. */
  reference: string;
  /** How the command ended. */
  disposition: Disposition;
  /** Output, one entry per line, without line ends. */
  lines: string[];
  /** Output as a typed table. */
  table?: Table;
  /** Quiesce level: the one that a model change or COMMIT has executed, or that queued statements would need. */
  quiesce: Quiesce;
  /** IF NOT EXISTS found the object. */
  alreadyExisted: boolean;
  /** Transaction bound to the session; absent when there is none. */
  transaction?: TransactionStatus;
  /** Present when the selected domain changes. */
  selection?: DomainSelection;
  /** Why it failed, in the order found. */
  failures: Failure[];
  /** For OutcomeUnknown. */
  unknownCause: UnknownCause;
  /** For ExecutionReferenceConflict. */
  conflict: Conflict;
  /** For Redirect. */
  redirect?: Redirection;
  /** For PreviewRefused: the preview the COMMIT named, if any. */
  expectedPreview?: PreviewIdentity;
  /** For PreviewRefused: the preview that describes the transaction now. */
  currentPreview?: PreviewIdentity;
  /** Output as one JSON document, where the statement has one; `lines` hold the same. */
  document: string;
  /** The files of an upload are to be sent. */
  wantsContent: boolean;
}

/** One offer of a completion. */
export interface Completion {
  /** Text to insert in place of the replaced range. */
  text: string;
  /** What is offered. */
  kind: CompletionKind;
  /** Explanation for people, such as the kind of a named object. */
  detail: string;
}

/** Answers Complete. */
export interface Completions {
  /** First byte of the text an accepted offer replaces. */
  replaceStart: number;
  /** Byte after the replaced text. */
  replaceEnd: number;
  /** Offers in display order. */
  items: Completion[];
}

/** One domain of a list. */
export interface Domain {
  /** Domain name. */
  name: string;
  /** Running, Stopped or Paused. */
  status: string;
  /** PACED or UNPACED. */
  pace: string;
}

/** Answers ListDomains. */
export interface Domains {
  /** Domains in name order. */
  domains: Domain[];
}

/** A subscription exists; precedes the Result of its statement and every row. */
export interface SubscriptionOpened {
  /** Number of the subscription, never reused in its session. */
  subscription: bigint;
  /** Name given by the statement. */
  name: string;
  /** Domain of the relay. */
  domain: string;
  /** Relay. */
  relay: string;
  /** How rows are treated that the session cannot take. */
  delivery: Delivery;
}

/** Consecutive rows of one concrete branch. */
export interface BranchRun {
  /** Branch key as JSON text. */
  key: string;
  /** Number of rows, at least one. */
  rows: number;
}

/** Rows of a relay. Sensitive fields are already masked. */
export interface SubscriptionRows {
  /** Subscription number. */
  subscription: bigint;
  /** Subscription name. */
  name: string;
  /** Relay. */
  relay: string;
  /** A complete Arrow IPC stream: schema and one record batch. The frame_bytes of the session bound it before its own limit does. */
  arrow: Uint8Array;
  /** Branches of the rows, in row order, covering every row; empty for an unbranched relay. */
  branches: BranchRun[];
  /** Rows discarded since the previous frame of this subscription. */
  dropped: bigint;
}

/** A subscription ended; no rows follow. */
export interface SubscriptionClosed {
  /** Subscription number. */
  subscription: bigint;
  /** Subscription name. */
  name: string;
  /** Why it ended. */
  reason: SubscriptionEnd;
  /** Text for people. */
  text: string;
  /** Rows discarded since the last rows frame. */
  dropped: bigint;
  /** For Failed. */
  failure?: Failure;
}

/** Something happened that no request asked for: a runtime error, a server error, a membership change. */
export interface Notice {
  /** How urgent it is. */
  severity: Severity;
  /** When, in nanoseconds since the Unix epoch. */
  unixNanos: bigint;
  /** Text for people. */
  text: string;
  /** Stable code. */
  code: string;
  /** Domain concerned; empty when none is. */
  domain: string;
  /** Node concerned; empty when none is. */
  node: string;
  /** Notices discarded before this one because the session could not take them. */
  dropped: bigint;
}

/** The server ends the session; the last frame of the stream. */
export interface Bye {
  /** Why. */
  reason: ByeReason;
  /** Text for people. */
  text: string;
  /** For ProtocolViolation and Failed. */
  failure?: Failure;
}

/** Answers OpenProducer and OpenConsumer; precedes every other event of the handle. */
export interface Opened {
  /** Number of the handle, never reused in its session. */
  handle: bigint;
  /** The fields of its batches, in order. */
  fields: HandleField[];
  /** The same as an Arrow IPC stream, whose record batch has no rows. */
  arrow: Uint8Array;
  /** Digest of the fields, the mode and the routes, without FLUSH. */
  contract: Uint8Array;
  /** Granted credit in batches. */
  batches: number;
  /** Granted credit in bytes; at least largest_bytes. */
  bytes: bigint;
  /** Most rows of one batch. */
  largestRows: number;
  /** Most bytes of the Arrow stream of one batch. */
  largestBytes: bigint;
  /** Batches under way: of all producers of the ingestor, or of one relay and branch of the emitter. */
  window: bigint;
  /** ACK TIMEOUT in nanoseconds. */
  ackTimeoutNanos: bigint;
  /** First delay of the RETRY POLICY in nanoseconds. */
  backoffNanos: bigint;
  /** Longest delay of the RETRY POLICY in nanoseconds. */
  maxBackoffNanos: bigint;
  /** Whether a producer may submit now. */
  admitting: boolean;
  /** With a log: higher than that of the producers that had it before. */
  epoch: bigint;
}

/** Answers Submit. */
export interface Outcome {
  /** What became of the batch. */
  outcome: BatchOutcome;
  /** Why, unless it is Completed. For Failed, that of the first failed row. */
  failure?: Failure;
  /** For Failed: row i has failed if bit i % 8 of byte i / 8 is set, counted from the lowest. */
  failed: Uint8Array;
}

/** The ingestor of a producer pauses or goes on. */
export interface Admission {
  /** Handle number. */
  handle: bigint;
  /** Whether the producer may submit now. */
  admitting: boolean;
}

/** A batch for a consumer. */
export interface Output {
  /** Handle number. */
  handle: bigint;
  /** The same whenever this batch is offered again. Rows that their source repeats form new batches. */
  batch: bigint;
  /** Names this offer in Settle; new each time. */
  attempt: bigint;
  /** How often the batch was sent, this time included. */
  tries: number;
  /** The relay that the rows came from. */
  relay: string;
  /** Digest of their branch; empty for an unbranched relay. */
  branch: Uint8Array;
  /** Number of rows. */
  rows: number;
  /** Domain time at which the batch was made, in nanoseconds since the Unix epoch. */
  unixNanos: bigint;
  /** A complete Arrow IPC stream: schema and one record batch. */
  arrow: Uint8Array;
}

/** Answers Settle. */
export interface Settled {
  /** Whether the verdict counts. */
  settlement: Settlement;
}

/** A handle ended. Every batch that it admitted has had its Outcome, and its attempts are revoked. */
export interface HandleEnded {
  /** Handle number. */
  handle: bigint;
  /** Why it ended. */
  reason: HandleEnd;
  /** For RightLost and Violation. */
  failure?: Failure;
}

/** Answers Edit. */
export interface Edited {
  /** The response to a request, and then the diagnostics that are due, each as JSON. There may be none. */
  messages: string[];
}

/** Answers FetchArchive and FetchResource. */
export interface ArchivePart {
  /** The bytes from the offset on; none at the end. */
  bytes: Uint8Array;
  /** Bytes of the whole. */
  size: bigint;
  /** BLAKE3 of a whole archive; the root checksum of a resource version. */
  digest: Uint8Array;
}

/** What a server reports. */
export type Report =
  | ({ is: 'Welcome' } & Welcome)
  | ({ is: 'Refused' } & Refused)
  | ({ is: 'Result' } & Result)
  | ({ is: 'Completions' } & Completions)
  | ({ is: 'Domains' } & Domains)
  | ({ is: 'SubscriptionOpened' } & SubscriptionOpened)
  | ({ is: 'SubscriptionRows' } & SubscriptionRows)
  | ({ is: 'SubscriptionClosed' } & SubscriptionClosed)
  | ({ is: 'Notice' } & Notice)
  | ({ is: 'Bye' } & Bye)
  | ({ is: 'Pong' } & Pong)
  | ({ is: 'Opened' } & Opened)
  | ({ is: 'Outcome' } & Outcome)
  | ({ is: 'Admission' } & Admission)
  | ({ is: 'Output' } & Output)
  | ({ is: 'Settled' } & Settled)
  | ({ is: 'HandleEnded' } & HandleEnded)
  | ({ is: 'Edited' } & Edited)
  | ({ is: 'ArchivePart' } & ArchivePart);

/** A frame of the server. */
export interface Event {
  /** Id of the request that caused or is answered by this event; 0 when there is none. Welcome and Refused carry 0, whatever id Authenticate had. */
  request: bigint;
  /** What is reported. */
  report: Report;
}

/** The two directions of a session. */
export type Body =
  | ({ is: 'Request' } & Request)
  | ({ is: 'Event' } & Event);

/** One message of the stream. */
export interface Frame {
  /** A client sends only Request, a server only Event. */
  body: Body;
}

export const enums: Record<string, string[]> = {
  Disposition: ['Completed', 'Failed', 'PreviewRefused', 'OutcomeUnknown', 'Redirect', 'TransactionDetached', 'ExecutionReferenceExpired', 'ExecutionReferenceConflict', 'ExecutionHistoryFull', 'InvalidExecutionReference', 'Busy'],
  UnknownCause: ['None', 'StillApplying', 'LeadershipLost', 'TransportLost', 'WaitDeadline', 'ViewUnconfirmed'],
  Conflict: ['None', 'Content', 'Credentials', 'Owner', 'Domain'],
  Quiesce: ['None', 'Dynamic', 'EntityPause', 'DomainPause'],
  TransactionState: ['Open', 'Committing', 'Committed', 'Failed', 'Reverted', 'Expired'],
  Delivery: ['Blocking', 'Dropping'],
  SubscriptionEnd: ['Deleted', 'SchemaChanged', 'RelayDropped', 'DomainStopped', 'Failed'],
  CompletionKind: ['Keyword', 'Name', 'Slot'],
  Severity: ['Info', 'Warning', 'Error'],
  ByeReason: ['Closed', 'ServerStopping', 'ProtocolViolation', 'Failed'],
  BatchOutcome: ['Completed', 'NotAdmitted', 'Failed', 'Unknown'],
  Verdict: ['Ack', 'Retry', 'Reject', 'Working'],
  Settlement: ['Confirmed', 'Stale'],
  HandleEnd: ['Closed', 'Moved', 'OwnerLost', 'DomainStopped', 'ContractChanged', 'Dropped', 'RightLost', 'Violation', 'Replaced'],
};

export const unions: Record<string, string[]> = {
  Action: ['Authenticate', 'Execute', 'Complete', 'SelectDomain', 'ListDomains', 'Credit', 'Cancel', 'Close', 'BeginUpload', 'UploadPart', 'EndUpload', 'Ping', 'OpenProducer', 'Submit', 'OpenConsumer', 'Settle', 'CloseHandle', 'Edit', 'Plan', 'BeginBackup', 'FetchArchive', 'BeginRestore', 'FetchResource'],
  Report: ['Welcome', 'Refused', 'Result', 'Completions', 'Domains', 'SubscriptionOpened', 'SubscriptionRows', 'SubscriptionClosed', 'Notice', 'Bye', 'Pong', 'Opened', 'Outcome', 'Admission', 'Output', 'Settled', 'HandleEnded', 'Edited', 'ArchivePart'],
  Body: ['Request', 'Event'],
};

/** The fields of each table in their order. A scalar with a question mark may be absent. */
export const tables: Record<string, Record<string, string>> = {
  PreviewIdentity: { transaction: 'string', position: 'ulong', basis: '[ubyte]' },
  Authenticate: { fingerprint: '[ubyte]', user: 'string', password: 'string', client: 'string' },
  Execute: { reference: 'string', text: 'string', domain: 'string', expectedPreview: 'PreviewIdentity', expectedPosition: 'ulong?', waitMillis: 'ulong' },
  Complete: { text: 'string', cursor: 'uint', domain: 'string' },
  SelectDomain: { domain: 'string' },
  ListDomains: { },
  UploadFile: { path: 'string', size: 'ulong', sha256: '[ubyte]' },
  BeginUpload: { reference: 'string', domain: 'string', resource: 'string', files: '[UploadFile]' },
  UploadPart: { bytes: '[ubyte]' },
  EndUpload: { waitMillis: 'ulong' },
  Credit: { subscription: 'ulong', batches: 'uint' },
  Cancel: { request: 'ulong' },
  Ping: { },
  Close: { },
  HandleField: { name: 'string', type: 'string', optional: 'bool', sensitive: 'bool' },
  OpenProducer: { domain: 'string', ingestor: 'string', fields: '[HandleField]', contract: '[ubyte]', batches: 'uint', bytes: 'ulong', log: 'string', epoch: 'ulong' },
  Submit: { handle: 'ulong', arrow: '[ubyte]', resumes: 'bool', offset: 'ulong', lowest: 'ulong' },
  OpenConsumer: { domain: 'string', emitter: 'string', fields: '[HandleField]', contract: '[ubyte]', batches: 'uint', bytes: 'ulong' },
  Settle: { handle: 'ulong', attempt: 'ulong', verdict: 'Verdict', reason: 'string' },
  CloseHandle: { handle: 'ulong' },
  Edit: { message: 'string', domain: 'string' },
  Plan: { text: 'string', domain: 'string' },
  BeginBackup: { reference: 'string', text: 'string', domain: 'string' },
  FetchArchive: { reference: 'string', offset: 'ulong' },
  BeginRestore: { reference: 'string', text: 'string', size: 'ulong', digest: '[ubyte]' },
  FetchResource: { domain: 'string', resource: 'string', version: 'ulong', offset: 'ulong' },
  Request: { id: 'ulong', action: 'Action' },
  FailureField: { name: 'string', value: 'string' },
  Failure: { code: 'string', class: 'string', message: 'string', hint: 'string', path: 'string', spanStart: 'uint', spanEnd: 'uint', fields: '[FailureField]', causes: '[Failure]' },
  SessionLimits: { frameBytes: 'ulong', commands: 'uint', inspections: 'uint', subscriptions: 'uint', window: 'uint' },
  ClusterNode: { name: 'string', endpoint: 'string', console: 'string' },
  Welcome: { session: 'string', server: 'string', node: 'string', fingerprint: '[ubyte]', limits: 'SessionLimits', nodes: '[ClusterNode]' },
  Pong: { },
  Refused: { failure: 'Failure' },
  Redirection: { leader: 'string', endpoint: 'string', console: 'string' },
  TransactionStatus: { id: 'string', domain: 'string', state: 'TransactionState', pending: 'ulong', preview: 'PreviewIdentity' },
  DomainSelection: { domain: 'string' },
  Column: { name: 'string', type: 'string', cells: '[string]' },
  Table: { rows: 'uint', columns: '[Column]' },
  Result: { reference: 'string', disposition: 'Disposition', lines: '[string]', table: 'Table', quiesce: 'Quiesce', alreadyExisted: 'bool', transaction: 'TransactionStatus', selection: 'DomainSelection', failures: '[Failure]', unknownCause: 'UnknownCause', conflict: 'Conflict', redirect: 'Redirection', expectedPreview: 'PreviewIdentity', currentPreview: 'PreviewIdentity', document: 'string', wantsContent: 'bool' },
  Completion: { text: 'string', kind: 'CompletionKind', detail: 'string' },
  Completions: { replaceStart: 'uint', replaceEnd: 'uint', items: '[Completion]' },
  Domain: { name: 'string', status: 'string', pace: 'string' },
  Domains: { domains: '[Domain]' },
  SubscriptionOpened: { subscription: 'ulong', name: 'string', domain: 'string', relay: 'string', delivery: 'Delivery' },
  BranchRun: { key: 'string', rows: 'uint' },
  SubscriptionRows: { subscription: 'ulong', name: 'string', relay: 'string', arrow: '[ubyte]', branches: '[BranchRun]', dropped: 'ulong' },
  SubscriptionClosed: { subscription: 'ulong', name: 'string', reason: 'SubscriptionEnd', text: 'string', dropped: 'ulong', failure: 'Failure' },
  Notice: { severity: 'Severity', unixNanos: 'long', text: 'string', code: 'string', domain: 'string', node: 'string', dropped: 'ulong' },
  Bye: { reason: 'ByeReason', text: 'string', failure: 'Failure' },
  Opened: { handle: 'ulong', fields: '[HandleField]', arrow: '[ubyte]', contract: '[ubyte]', batches: 'uint', bytes: 'ulong', largestRows: 'uint', largestBytes: 'ulong', window: 'ulong', ackTimeoutNanos: 'long', backoffNanos: 'long', maxBackoffNanos: 'long', admitting: 'bool', epoch: 'ulong' },
  Outcome: { outcome: 'BatchOutcome', failure: 'Failure', failed: '[ubyte]' },
  Admission: { handle: 'ulong', admitting: 'bool' },
  Output: { handle: 'ulong', batch: 'ulong', attempt: 'ulong', tries: 'uint', relay: 'string', branch: '[ubyte]', rows: 'uint', unixNanos: 'long', arrow: '[ubyte]' },
  Settled: { settlement: 'Settlement' },
  HandleEnded: { handle: 'ulong', reason: 'HandleEnd', failure: 'Failure' },
  Edited: { messages: '[string]' },
  ArchivePart: { bytes: '[ubyte]', size: 'ulong', digest: '[ubyte]' },
  Event: { request: 'ulong', report: 'Report' },
  Frame: { body: 'Body' },
};
