// Code generated from spec/ by go generate. DO NOT EDIT.
// A `Result` of a session carries one of these in its field `document`, and `FORMAT JSON` prints
// it. Later releases may add fields and values. Counters are written with all their digits.
// JavaScript rounds one above 2^53 (9 PB of bytes) in its sixteenth digit, which changes no rate.

/** What passes along an edge. */
export type EdgeKind =
  /** The rows of a route or an input. */
  | 'rows'
  /** The records of an error policy. */
  | 'error'
  /** The rows of a correlator or join that found no partner. */
  | 'timeout'
  /** Reads of materialized state. They are not counted. */
  | 'state'
  /** The left input of a correlator or join. */
  | 'left'
  /** Its right input. */
  | 'right';

/** What the senders of an ingestor meet during a pause. */
export type QuiesceMode =
  /** The source is not read. Its system keeps the records. */
  | 'SUSPEND'
  /** Records wait in memory. A full buffer drops some. */
  | 'BUFFER'
  /** Records are lost. */
  | 'DROP'
  /** Senders are told to try again. */
  | 'REJECT';

/** Why a part holds rows up. */
export type Reason =
  /** It is busy with its rows. */
  | 'working'
  /** It waits for its sink or for its consumers. */
  | 'slow_sink'
  /** Its sink fails, and it tries again. */
  | 'failing_sink'
  /** Rows wait for materialized state, or the part for its own. */
  | 'missing_state'
  /** No program takes the batches of a client emitter. */
  | 'no_consumer'
  /** A change or a move holds it. */
  | 'pause'
  /** Its node takes no records until memory is free. */
  | 'memory_pressure'
  /** A BLOCKING subscription of the relay reads too slowly. */
  | 'subscriber'
  /** The batches of the relay wait on their way between two nodes. */
  | 'network'
  /** Its node does not answer or runs a release that measures no times, or the waits form a cycle. */
  | 'unknown'
  /** The buffer of the join is full, so it pauses the sources that are ahead. */
  | 'join';

/** What the lag of a source counts. */
export type LagUnit =
  /** Records of Kafka, JetStream or a Redis stream. */
  | 'records'
  /** Bytes of the WAL of PostgreSQL. */
  | 'bytes'
  /** Files. */
  | 'files';

/** What a node is to the consensus. */
export type Role =
  /** It decides. */
  | 'leader'
  /** It counts for the quorum. */
  | 'voter'
  /** It follows without a vote. */
  | 'learner';

/** How the answering node sees another. */
export type Health =
  /** It answers. */
  | 'ok'
  /** It does not answer, and keeps its parts so far. */
  | 'silent'
  /** The cluster goes on without it. */
  | 'unavailable';

/** What applying a text does to one thing. */
export type Action =
  /** It is new. */
  | 'create'
  /** A resource gets a version. */
  | 'upload'
  /** It gets another definition. */
  | 'replace'
  /** The domain gets another placement. */
  | 'alter'
  /** It goes. */
  | 'drop'
  /** The domain starts. */
  | 'start'
  /** The domain stops. */
  | 'stop'
  /** An ingestor reads its data again. */
  | 'rewind';

/** Names a definition. Two of different kinds may have one name. */
export interface Key {
  /** In lower case, such as relay or window processor. */
  kind: string;
  /** Its name in the domain. */
  name: string;
}

/** The parts of a domain and what connects them. */
export interface Graph {
  /** Its name. */
  domain: string;
  /** Grows whenever a definition or an owner changes. 0 for a draft. */
  revision: number;
  /** Running, Stopped or Paused. */
  status: string;
  /** Relays and steps, by kind and name. */
  parts: Part[];
  /** Each has a relay at one end. */
  edges: Edge[];
  /** By name. */
  branches: Branch[];
}

/** A relay or a step. */
export interface Part extends Key {
  /** The nodes that run it: one, or all live ones for an endpoint. Empty in a draft. */
  owners: string[];
  /** The nodes that should have a copy of its state. */
  replicas: string[];
  /** The branch that it works in. Ingestors and reingestors stand outside; an emitter too. */
  branch?: string;
  /** The system of an ingestor or emitter, such as KAFKA. */
  connector?: string;
  /** Of an ingestor. */
  on_quiesce?: OnQuiesce;
  /** The interval of a window processor with EMIT EACH, whose retained rows are its groups. */
  emit_each?: string;
  /** The key of a window processor with LATEST BY, which retains the newest row of each key instead. */
  latest_by?: string[];
  /** Of a join: LATEST, ASOF, WITHIN or LOOKUP. */
  match?: string;
  /** Of a relay. */
  schema?: string;
  /** Of a relay: the batches that each consumer may queue for each concrete branch. */
  capacity?: number;
  /** The relay keeps its latest rows. */
  materialized?: boolean;
  /** Sources do not wait for the step. */
  detached?: boolean;
  /** The definitions and resources that it needs, directly or through others; no relays. */
  uses: Use[];
  /** What ends a window of a window processor, such as 50 MESSAGES, 1m DURATION, DAY, GAP 5m or ALL. */
  width?: string;
  /** Of a window processor that follows the watermark. */
  lateness?: string;
  /** What it reads or writes in another system. */
  externals?: External[];
  /** The scheme and hosts of that system, without login, path and query; or its folder. It comes from CONFIG, so only SHOW GRAPH has it, and only with the right CHANGE. */
  address?: string;
  /** Of an ingestor that reads one. */
  endpoint?: Endpoint;
}

/** A name in another system. */
export interface External {
  /** Such as TOPIC, TABLE or LOCATION. */
  clause: string;
  /** The name. The PATH of an HTTP emitter is an expression in NSPL. */
  name: string;
}

/** Where senders reach an ingestor. The cluster status has the ports. */
export interface Endpoint {
  /** http, https, ws or wss. */
  scheme: string;
  /** Those of its vhost. */
  hosts: string[];
  /** Its path. */
  path: string;
}

/** ON QUIESCE of an ingestor. */
export interface OnQuiesce {
  /** The mode. */
  mode: QuiesceMode;
  /** The clause in NSPL. */
  text: string;
  /** A pause can lose records. */
  may_drop: boolean;
}

/** A definition or resource that a part needs. */
export interface Use extends Key {
  /** Of a resource. */
  version?: number;
}

/** One way between a step and a relay. */
export interface Edge {
  /** Where rows or state come from. */
  from: Key;
  /** Where they go. */
  to: Key;
  /** What passes. */
  kind: EdgeKind;
}

/** A declared branch. */
export interface Branch {
  /** Its name. */
  name: string;
  /** Those of its key. */
  fields: string[];
  /** As it was written. */
  ttl: string;
  /** Its bound. */
  max_instances?: number;
  /** Absent for one. */
  partitions?: number;
}

/** What the parts of a domain have done. Rates are differences between two of these; a counter that falls has begun anew. */
export interface Traffic {
  /** Its name. */
  domain: string;
  /** That of the graph. */
  revision: number;
  /** Running, Stopped or Paused. */
  status: string;
  /** When the nodes were asked. Askers within 500 ms get the same reading. */
  unix_millis: number;
  /** In the order of the graph. */
  parts: PartTraffic[];
  /** Those of steps with figures. Edges of several kinds between the same two parts count as one. */
  edges: EdgeTraffic[];
  /** Those that an answering node has counted. */
  branches: BranchTraffic[];
  /** What holds rows up, first that which slows most parts. */
  causes: Cause[];
  /** The nodes that did not answer. */
  silent: string[];
  /** The nodes on which the domain could not be installed. */
  absent: Absence[];
  /** The parts that have dropped rows since RESET DROPPED ROWS, the highest count first. */
  dropped?: DroppedRows[];
}

/** The rows that a part has dropped on all nodes that answered. */
export interface DroppedRows {
  /** The part, which may have left the graph since. */
  part: Key;
  /** Rows that were lost, or that failed without reaching a dead letter. */
  rows: number;
  /** The time of the last drop. */
  last_unix_millis: number;
}

/** What one part has done. */
export interface PartTraffic extends Key {
  /** Those of its owners that did not answer. */
  silent: string[];
  /** Null when no owner has answered. */
  figures: Figures | null;
  /** The fullest input of a step, or the fullest consumer of a relay. Null without one, and where that is not known. */
  queue: Queue | null;
  /** Seconds since the step started, summed over its owners. Null for a relay, a step that does not run, and on a node of release 2. */
  times: Times | null;
  /** The same as shares of about the last second, on the owner that was idle least. They add up to 1. */
  recent: Times | null;
  /** Null until a source or sink has tried. */
  connection: Connection | null;
  /** What keeps records out of an ingestor: entity_pause, domain_pause, handoff, memory_pressure or join. */
  held: string[];
  /** The share of about the last second in which the source of an ingestor took no records because it waited for acknowledgements. */
  awaiting?: number;
  /** The joins that pause an ingestor. */
  paused_by?: string[];
  /** Of a join that runs. */
  join?: JoinTraffic;
  /** Of a window processor that runs. Nodes of release 3 do not tell it. */
  window?: WindowTraffic;
  /** Of an ingestor. Absent while the lag is unknown. */
  lag?: Lag;
  /** The lines that the source of an ingestor adds to DESCRIBE, such as the snapshot and the retained WAL. */
  facts?: SourceFact[];
}

/** What the source has and the ingestor has not finished. */
export interface Lag {
  /** The count. */
  amount: number;
  /** What is counted. */
  unit: LagUnit;
}

/** A fact about a source, for people. */
export interface SourceFact {
  /** The name of the line in DESCRIBE. */
  name: string;
  /** The value. */
  text: string;
}

/** How a window processor stands on all nodes that answered. Its times are those of the partition that is furthest behind. */
export interface WindowTraffic {
  /** Rows that came behind the start of their window. */
  late_rows: number;
  /** Null while there is none, and for windows that follow none. */
  watermark_unix_millis: number | null;
  /** How far the watermark is behind the clock of the domain. */
  lag_seconds: number | null;
  /** The watermark at which the next window closes. Null while none has rows. */
  closes_unix_millis: number | null;
}

/** How a join stands on all nodes that answered. */
export interface JoinTraffic {
  /** Left rows that went to ON MISSING. */
  missing_rows: number;
  /** Rows that came behind its horizon. */
  late_rows: number;
  /** Stored rows, without the newest one of each key of its table. */
  buffer_rows: number;
  /** Their size. */
  buffer_bytes: number;
  /** The ingestors that the stored left rows wait for. */
  waits_for: string[];
  /** Left rows that wait for their partner or for an answer. */
  waiting_rows: number;
  /** The keys of the table of MATCH LATEST or ASOF, or those in the cache of a lookup. */
  table_keys: number;
  /** The time that the left side has reached; null while it has none. */
  left_unix_millis: number | null;
  /** That of the right side. */
  right_unix_millis: number | null;
}

/** The counters and levels of a part on all nodes that answered. */
export interface Figures {
  /** From relays, or from the source of an ingestor. For a relay, from the steps that have figures. */
  rows_in: number;
  /** To relays, or confirmed by the sink of an emitter. For a relay, the same as rows_in. */
  rows_out: number;
  /** Likewise. */
  bytes_in: number;
  /** Likewise. */
  bytes_out: number;
  /** Rows that failed, under any policy, since the step started. */
  message_errors: number;
  /** Other failures, such as each try of a sink. */
  general_errors: number;
  /** Rows that it has yet to pass on. Null on a node of release 2. */
  waiting_rows: number | null;
  /** Rows in its state, also those of a materialized relay. */
  retained_rows: number;
  /** Rows that REQUIRED SKIP has dropped since the step started. */
  skipped_rows?: number;
}

/** The batches that wait for one consumer of a relay. */
export interface Queue {
  /** The relay. */
  relay: string;
  /** Of all concrete branches, so there may be more than the capacity. */
  batches: number;
  /** The bound for each concrete branch. */
  capacity: number;
}

/** How a step has spent its time. A wait under way counts. */
export interface Times {
  /** It had nothing to do. */
  idle: number;
  /** It processed rows or saved state. */
  working: number;
  /** It waited for room in a full relay. */
  relay: number;
  /** It waited for its sink, for the next try, or for consumers. */
  sink: number;
  /** It stood at a relay that a change has closed. */
  gate: number;
  /** It waited for its state to come from another node. */
  state: number;
  /** The time of relay by relay. */
  relays: RelayTime[];
}

/** The wait at one full relay. */
export interface RelayTime {
  /** Its name. */
  relay: string;
  /** Seconds, or a share. */
  time: number;
}

/** The link of a step to its external system. */
export interface Connection {
  /** It works. */
  ready: boolean;
  /** Stable code of the failure. */
  code?: string;
  /** Its text. */
  error?: string;
  /** What to do about it. */
  hint?: string;
  /** From the time of the reading; 0 while a try is under way. */
  next_try_seconds?: number;
}

/** What has passed between a step and a relay. It outlasts changes and restarts. */
export interface EdgeTraffic {
  /** As in the graph. */
  from: Key;
  /** As in the graph. */
  to: Key;
  /** Rows. */
  rows: number;
  /** Bytes of their columns. */
  bytes: number;
}

/** The concrete branches of a declared one. */
export interface BranchTraffic {
  /** Its name. */
  name: string;
  /** On the node that has most. */
  live: number;
}

/** A part that holds rows up, and waits for no other part. */
export interface Cause {
  /** The part. */
  part: Key;
  /** Where it does; empty when no node owns it. */
  node: string;
  /** Why. */
  reason: Reason;
  /** A sentence for people. */
  text: string;
  /** The steps that wait because of it for over half of their time. There may be none. */
  slows: Key[];
}

/** Why a domain is not up on a node. */
export interface Absence {
  /** The node. */
  node: string;
  /** The failure. */
  text: string;
}

/** The last 100 kinds of failures, losses and warnings of a domain on each node, since the node started. */
export interface Errors {
  /** Its name. */
  domain: string;
  /** The latest first. */
  errors: ErrorEntry[];
  /** The nodes that did not answer, or whose release keeps no errors. */
  silent: string[];
}

/** Events of one part on one node whose texts differ in numbers alone. */
export interface ErrorEntry {
  /** The node. */
  node: string;
  /** Null for an event of the whole domain. */
  part: Key | null;
  /** Such as message error, general error or row loss. */
  kind: string;
  /** info, warning or error. */
  severity: string;
  /** Stable code; empty for an event without one. */
  code: string;
  /** How often it was reported. */
  count: number;
  /** The rows that it concerned. */
  rows: number;
  /** The first time. */
  first_unix_millis: number;
  /** The last time. */
  last_unix_millis: number;
  /** That of a recent one. It holds no sensitive value. */
  text: string;
  /** What to do about it. */
  hint?: string;
  /** The target of the route that failed. */
  relay?: string;
}

/** The cluster as the answering node sees it. */
export interface ClusterStatus {
  /** Its name. */
  cluster: string;
  /** The answering node. */
  self: string;
  /** Null while none is known. */
  leader: string | null;
  /** Grows with each election. */
  term: number;
  /** The release that all members have reached. */
  release: number;
  /** By name. */
  members: Member[];
  /** By name. */
  domains: DomainStatus[];
  /** Those that the user may read. */
  warnings: string[];
  /** The number of the others. */
  hidden_warnings: number;
  /** Where the answering node listens for posts to endpoints; empty if nowhere. */
  http: string;
  /** The same for vhosts with TLS. */
  https?: string;
}

/** One node. */
export interface Member {
  /** Its name. */
  name: string;
  /** Where the other nodes reach it; empty on a single server. */
  address: string;
  /** What it is to the consensus. */
  role: Role;
  /** Whether it answers. */
  health: Health;
  /** For how long it has not; null when it does, or when that is not known. */
  silent_seconds: number | null;
  /** It gets no new parts. */
  cordoned: boolean;
  /** Its parts are being moved away. */
  draining: boolean;
  /** The relays and steps that it owns in all domains. Endpoints belong to no node. */
  parts: number;
  /** That of its program. This and the following are null when it has not answered, or runs release 2. */
  version: string | null;
  /** The entries of the log by which it is behind the node that has applied most. */
  lag: number | null;
  /** What it uses. */
  memory_bytes: number | null;
  /** What it may use. */
  memory_limit_bytes: number | null;
}

/** One domain. */
export interface DomainStatus {
  /** Its name. */
  name: string;
  /** Running, Stopped or Paused. */
  status: string;
  /** PACED or UNPACED. */
  pace: string;
}

/** What leads from a domain to the one that a text describes. Planning changes nothing. */
export interface Plan {
  /** SHA-256 in hex of the lines of SHOW CREATE DOMAIN as this user gets them, joined by line feeds; that of no text for a new domain. */
  base: string;
  /** That of the graph that was compared; 0 for a new domain. */
  revision: number;
  /** Statements that no transaction can hold, to be run first: CREATE DOMAIN. */
  preparations: string[];
  /** Those between BEGIN and COMMIT, in order. They hold the CONFIG values that the user may see. */
  statements: string[];
  /** What people are shown. */
  difference: Difference;
  /** What is allowed and probably not meant. */
  warnings: Warning[];
  /** The draft. */
  graph: Graph;
  /** Where each definition of the draft stands in the text. */
  places: Place[];
  /** The statement that keeps the text for SHOW TEXT, to be run last and outside of the transaction. It holds CONFIG values. Absent if the text is kept already, or cannot be. */
  keep?: string;
}

/** A text that describes a domain as it is. */
export interface DomainText {
  /** Its name. */
  domain: string;
  /** Applying it changes no definition. */
  text: string;
  /** It is the text of the last apply, with its comments. Otherwise it is the short form, without START. */
  applied: boolean;
  /** The user lacks CHANGE, and so gets the short form with masked CONFIG values. */
  withheld?: boolean;
}

/** A piece of the text. */
export interface Span {
  /** Its first byte in UTF-8. */
  start: number;
  /** The byte after it. */
  end: number;
  /** That of its start, from 1. */
  line: number;
}

/** The statement that makes a definition. A short statement makes several. */
export interface Place extends Key {
  /** The statement, without its semicolon. */
  span: Span;
}

/** A remark on the text. */
export interface Warning {
  /** Stable code. */
  code: string;
  /** Its text. */
  message: string;
  /** What to do about it. */
  hint?: string;
  /** Its place. */
  span: Span;
}

/** What applying a text does to a domain, as `nervix-cli apply` shows it. */
export interface Difference {
  /** Its name. */
  domain: string;
  /** Empty when the domain is as the text describes it. */
  changes: Change[];
  /** DYNAMIC, ENTITY_PAUSE or DOMAIN_PAUSE. */
  quiesce_level: string;
  /** The parts that wait while the change is made. */
  paused: Key[];
  /** The parts whose state ends. */
  discards: Discard[];
  /** They keep their rows, but a saved value gives way to a new one that is null in them. */
  replaced?: Key[];
  /** The forms of the statements that are not run. */
  skipped: string[];
}

/** One part of a difference. */
export interface Change {
  /** What happens. */
  action: Action;
  /** That of a definition, or domain. */
  kind: string;
  /** Its name. */
  name: string;
  /** More for people. */
  note?: string;
  /** The lines of the definition, each prefixed with '+ ', '- ' or two spaces. CONFIG values are masked. */
  diff?: string[];
}

/** A part whose state ends. */
export interface Discard extends Key {
  /** What it retains now, where that is known. */
  rows?: number;
}

/** A transaction with what it will do, or has done. */
export interface Transaction {
  /** Where it is in its life. */
  status: TransactionStatus;
  /** The one that OPERATION names. */
  selected: Operation | null;
  /** The whole report. */
  report: Report;
}

/** Where a transaction is in its life. */
export interface TransactionStatus {
  /** Its id. */
  transaction: string;
  /** Its user. */
  owner: string;
  /** Its domain. */
  domain: string;
  /** OPEN, COMMITTING, COMMITTED, FAILED, REVERTED or EXPIRED. */
  state: string;
  /** Since BEGIN. */
  age_seconds: number;
  /** Since it was last used. */
  idle_seconds: number;
  /** Queued statements. */
  operations: number;
  /** Those that have taken effect. */
  applied: number;
  /** The changes that they form. */
  steps: number;
}

/** The plan of a transaction, and its outcome so far. */
export interface Report {
  /** It could be planned. */
  complete: boolean;
  /** Why not. */
  reason?: string;
  /** What it was planned on. */
  basis: Basis;
  /** The highest planned quiesce level. */
  level: string;
  /** The highest that was used. */
  executed_level: string | null;
  /** What all steps pause. */
  pauses: Impact;
  /** Retained rows that end. */
  discards?: RetainedRows[];
  /** The parts whose state a change or a START ends, also where that is keys, offsets or nothing yet. */
  state_ended?: Key[];
  /** Retained rows that lack a new value. */
  incomplete?: RetainedRows[];
  /** Groups of EMIT EACH in which a new aggregate counts from the change on. */
  partial?: RetainedRows[];
  /** The joins and windows whose table lacks the rows that its sources have already sent. */
  empty_tables?: Key[];
  /** In order. */
  operations: Operation[];
  /** In order. */
  steps: Step[];
  /** The lines of the COMMIT. */
  output: string[];
  /** Why it failed. */
  errors: Fault[];
}

/** What a preview covers. */
export interface Basis {
  /** The queue position. */
  position: number;
  /** Of all that the plan rests on. */
  digest: string;
}

/** The rows in the state of a part. */
export interface RetainedRows {
  /** The part. */
  node: Key;
  /** Their number. */
  rows: number;
}

/** One queued statement. */
export interface Operation {
  /** From 1. */
  number: number;
  /** Its form and subject. */
  summary: string;
  /** The step that it belongs to. */
  step: number;
  /** What it does. */
  impact: Impact;
}

/** One change of a COMMIT. */
export interface Step {
  /** From 1. */
  number: number;
  /** What kind of change it is. */
  kind: string;
  /** What it names. */
  subject?: string;
  /** Its first operation. */
  first_operation: number;
  /** Its last one. */
  last_operation: number;
  /** How far it has come. */
  outcome: string;
  /** Its quiesce level. */
  planned_level: string;
  /** The one that was used. */
  executed_level: string | null;
  /** What it does. */
  impact: Impact;
  /** The concerned definitions before it. */
  before: Topology;
  /** And after it. */
  after: Topology;
  /** The pauses that it has made. */
  engagements: Engagement[];
}

/** One pause of a step. */
export interface Engagement {
  /** From 1. */
  number: number;
  /** Its quiesce level. */
  level: string;
  /** It was made to recover the step. */
  recovery: boolean;
  /** Those that it went through. */
  states: string[];
  /** The closed relays. */
  gates: Gate[];
  /** The held ingestors. */
  ingestors: string[];
  /** The parts that waited. */
  paused: Key[];
  /** Those that were built anew. */
  rebuilt: Key[];
  /** How often it was tried. */
  attempts: number;
}

/** Definitions with their relations. */
export interface Topology {
  /** The definitions. */
  nodes: TopologyNode[];
  /** The relations. */
  edges: TopologyEdge[];
}

/** A definition in a topology. */
export interface TopologyNode extends Key {
  /** Those that concern it. */
  operations: number[] | null;
}

/** A relation in a topology. */
export interface TopologyEdge {
  /** Where it begins. */
  from: Key;
  /** Where it ends. */
  to: Key;
  /** configuration, delivery, message error, correlation timeout or materialized state. */
  kind: string;
  /** The place of the reference in its definition. */
  path: string;
  /** Those that concern it. */
  operations: number[] | null;
}

/** A relay that takes no batches during a pause. */
export interface Gate {
  /** Its name. */
  relay: string;
  /** Its branch. */
  branch: string | null;
  /** Its node. */
  owner: string;
}

/** One thing that changes in a definition. */
export interface Aspect extends Key {
  /** Its place in the definition. */
  path: string;
  /** What people call it. */
  aspect: string;
  /** The quiesce level that it needs. */
  level: string;
}

/** What a change does. */
export interface Impact {
  /** New definitions. */
  created: Key[];
  /** Those that go. */
  dropped: Key[];
  /** What changes in the others. */
  changed: Aspect[];
  /** Parts that get another owner. */
  ownership_moved: Key[];
  /** The closed relays. */
  gates: Gate[];
  /** The held ingestors. */
  ingestors: string[];
  /** The parts that wait. */
  paused: Key[];
  /** Those whose buffers are emptied. */
  force_flushed: Key[];
  /** Those that start. */
  activated: Key[];
  /** Those that are built anew. */
  rebuilt: Key[];
  /** Those whose state ends. */
  state_reset: Key[];
  /** The vhosts that get other certificates. */
  https_listener_refresh: Key[];
  /** The emitters that are replaced without a drain. */
  forced?: Key[];
  /** The steps that count or write the rows of a rewound ingestor again. */
  counted_again?: Key[];
}

/** A failure of a transaction. */
export interface Fault {
  /** Stable code. */
  code: string;
  /** Its class. */
  class: string;
  /** Its text. */
  message: string;
  /** What led to it. */
  causes?: Fault[];
}
