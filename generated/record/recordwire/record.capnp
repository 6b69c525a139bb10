# Code generated from spec/ by go generate. DO NOT EDIT.
# Wire form of the records of package record. Replicated commands and the records that the
# replicated state machine stores. States are the values of the generated machines; instants are
# UTC, in Unix milliseconds.
@0xe49b99b22cbb51cc;
using Model = import "/model/modelwire/model.capnp";
using Statement = import "/statement/statementwire/statement.capnp";

enum Lifecycle {
  # What a lifecycle step asks for.
  start @0;
  # The domain runs.
  stop @1;
  # The domain is passive.
}

enum StepKind {
  # What a step of a transaction does.
  models @0;
  # A run of model statements as one change.
  domain @1;
  # ALTER DOMAIN.
  lifecycle @2;
  # START or STOP.
  resource @3;
  # CREATE RESOURCE or DROP RESOURCE.
  reset @4;
  # RESET WASM PROCESSOR STATE.
  rewind @5;
  # REWIND INGESTOR.
}

enum EdgeKind {
  # What passes along an edge of a reported topology.
  configuration @0;
  # Nothing; the target reads the source when it is built.
  delivery @1;
  # Records.
  messageError @2;
  # Records of a message-error policy.
  correlationTimeout @3;
  # Records without a partner.
  state @4;
  # Reads of materialized state.
}

enum DomainStatus {
  # Lifecycle of a domain.
  created @0;
  # Never started.
  running @1;
  # Its graph executes.
  stopped @2;
  # Its graph is passive.
}

struct Settings {
  # Limits that every leader admits by (CP-181).
  retryValidity @0 :Int64;
  # Milliseconds a command may be repeated and its result be read.
  historyCapacity @1 :UInt64;
  # Applying, finished and expired executions kept.
  transactionIdle @2 :Int64;
  # Milliseconds after which an inactive OPEN transaction expires.
  transactionStatements @3 :UInt64;
  # Statements of one transaction.
  transactionSource @4 :UInt64;
  # Bytes of the statements of one transaction.
  transactionsLive @5 :UInt64;
  # OPEN and COMMITTING transactions in the cluster.
  transactionsOwned @6 :UInt64;
  # OPEN and COMMITTING transactions of one user.
  tombstoneRetention @7 :Int64;
  # Milliseconds a finished transaction can be inspected.
  replicaCount @8 :UInt32;
  # Nodes beside the owner that keep a copy of each state; 0 until the release is raised to 3.
}

struct Progress {
  # What every applied range stores with its records (CP-022).
  index @0 :UInt64;
  # Last applied log index.
  term @1 :UInt64;
  # Term of that entry.
  membership @2 :Data;
  # Membership as the consensus package encodes it.
  revision @3 :UInt64;
  # Cluster revision; grows with every change of users, domains, models or schedules.
  intakeRevision @4 :UInt64;
  # Revision that last changed a virtual host or an endpoint.
  fence @5 :Int64;
  # Retry fence; it never moves back (CC-011).
  userRevision @6 :UInt64;
  # Revision that last changed a user.
  cordoned @7 :List(Text);
  # Cluster nodes that get no new owners, in order.
  release @8 :UInt32;
  # Release that every member runs at least; 0 stands for 2.
}

struct User {
  # A user that may open sessions.
  name @0 :Text;
  # Folded name.
  secret @1 :Secret;
  # Absent for a user without a password.
  revision @2 :UInt64;
  # Cluster revision that stored the credentials; execution references are bound to it.
  limited @3 :Bool;
  # Whether Grants count. Otherwise the user is ADMIN of the cluster, as all users of release 1
  # are.
  grants @4 :List(Statement.Grant);
  # By domain and right.
  tokens @5 :List(Token);
  # Oldest first.
  setBy @6 :Text;
  # Session that set the password; it alone outlives the change.
}

struct Token {
  # What is stored of a token.
  name @0 :Text;
  # Folded name.
  hash @1 :Text;
  # SHA-256 of its text, in hex.
  expires @2 :Int64;
  # Instant of its end.
}

struct Client {
  # Where a command came from.
  session @0 :Text;
  # The session.
  address @1 :Text;
  # Its network address.
  token @2 :Text;
  # Hash of the token that opened it; empty for a password.
}

struct Secret {
  # An Argon2id hash with what is needed to repeat it (RFC 9106).
  salt @0 :Data;
  # Random salt.
  hash @1 :Data;
  # Derived key.
  time @2 :UInt32;
  # Passes.
  memory @3 :UInt32;
  # KiB.
  threads @4 :UInt8;
  # Lanes.
}

struct Domain {
  # A declared domain. Its models, status and placement are those of its schedule.
  name @0 :Text;
  # Folded name.
  pace @1 :Statement.Pace;
  # Steps of its clock; absent for UNPACED.
  placement @2 :Model.PlacementPolicy;
  # Policy of its nodes.
  status @3 :DomainStatus;
  # Its lifecycle.
  startVersion @4 :UInt64;
  # Number of START statements that took effect.
  clock @5 :DomainClock;
  # Set while a paced domain runs.
  origin @6 :SourceOrigin;
  # Set by the last START AT.
  revision @7 :UInt64;
  # Cluster revision that last changed the domain.
  fence @8 :Text;
  # COMMITTING transaction that alone may change the domain; empty for none.
  nodes @9 :List(ScheduledNode);
  # Every node of its models, by kind and name.
  born @10 :UInt64;
  # Cluster revision that created it, which tells it from a dropped namesake; 0 for a domain of
  # release 1.
  restoring @11 :Text;
  # Reference of the RESTORE that has yet to complete it; empty for none.
  resumes @12 :UInt64;
  # How many of the latest STARTs in a row were START RESUME. Materialized rows count for
  # StartVersion less this.
  rewinds @13 :List(Rewind);
  # The consumer groups that have yet to go back to where its restored state stands.
  text @14 :Text;
  # What was applied last, with comments. The models may have changed since, but no client has.
}

struct GroupReader {
  # A consumer group in one topic. Several ingestors may share it.
  client @0 :Text;
  # The client that names its brokers.
  group @1 :Text;
  # The group.
  topic @2 :Text;
  # The topic, or a pattern of topics.
}

struct Rewind {
  # Where a consumer group stood at the cut of a backup. Each partition goes back there once,
  # before it is read.
  reader @0 :GroupReader;
  # The group.
  topicId @1 :Data;
  # Tells the topic from another one of the same name; empty when it is not known.
  offsets @2 :List(RewindOffset);
  # Ascending. A partition without one goes back to its oldest record.
  done @3 :List(Int32);
  # The partitions that stay where the group has them, ascending.
  topics @4 :List(Text);
  # Only of a pattern, whose Rewind stands for the topics that were made after the cut. These are
  # known already.
}

struct RewindOffset {
  # The position in one partition.
  partition @0 :Int32;
  # Its number.
  next @1 :Int64;
  # Offset of the first record that was not done.
}

struct FinishRewind {
  # Records that the broker has the offsets of a Rewind in some partitions.
  domain @0 :Text;
  # The domain.
  born @1 :UInt64;
  # That of the domain.
  ingestor @2 :Text;
  # The ingestor that has committed them.
  node @3 :Text;
  # Its primary.
  reader @4 :GroupReader;
  # The group.
  partitions @5 :List(Int32);
  # The partitions.
  of @6 :UInt32;
  # The number of all partitions of the topic. The Rewind ends with the last of them.
  topics @7 :List(Text);
  # Topics that a pattern matches. Each that is not known gets a Rewind without offsets, and Of
  # counts those that are still to be told.
}

struct Resource {
  # A declared resource with the versions that were uploaded.
  domain @0 :Text;
  # The domain.
  name @1 :Text;
  # Folded name.
  versions @2 :List(ResourceVersion);
  # Version n is at index n - 1; none is ever changed or removed.
}

struct ResourceVersion {
  # The immutable content of one version.
  root @0 :Data;
  # SHA-256 over the paths and digests of its files; names the content on every node.
  manifest @1 :Data;
  # SHA-256 of the encoded manifest.
  files @2 :UInt64;
  # Number of files.
  bytes @3 :UInt64;
  # Bytes of all files.
  node @4 :Text;
  # Cluster node that took the upload.
  created @5 :Int64;
  # Instant of the upload.
}

struct Fault {
  # The projection of a failure that a result retains.
  code @0 :Text;
  # Stable code.
  class @1 :Text;
  # Failure class.
  message @2 :Text;
  # Text without causes.
  hint @3 :Text;
  # Advice.
  path @4 :Text;
  # Place in the model.
  start @5 :Int64;
  # Byte offset in the text; -1 for none.
  end @6 :Int64;
  # Byte offset after the fault.
  fields @7 :List(FaultField);
  # Subject fields.
  causes @8 :List(Fault);
  # What led to it, outermost first.
}

struct FaultField {
  # One subject field of a failure.
  name @0 :Text;
  # Its name.
  value @1 :Text;
  # Its text.
}

struct Preview {
  # The identity of a preview of a transaction (CP-085).
  transaction @0 :Text;
  # The transaction.
  position @1 :UInt64;
  # Accepted queue position.
  basis @2 :Data;
  # Digest of the planning basis.
}

struct Outcome {
  # The terminal result of an execution (CC-022).
  lines @0 :List(Text);
  # Output lines.
  alreadyExisted @1 :Bool;
  # IF NOT EXISTS found the object.
  levelPresent @2 :Bool;
  # Whether level has a value.
  level @3 :Model.Level;
  # Executed quiesce level of a model change or COMMIT.
  transaction @4 :Text;
  # Transaction that the command opened or ended; empty for none.
  faults @5 :List(Fault);
  # Why it failed; empty for a success.
  expected @6 :Preview;
  # Preview that a refused COMMIT named.
  current @7 :Preview;
  # Preview that described the transaction when a COMMIT was refused.
  document @8 :Text;
  # The report of BACKUP or RESTORE as JSON.
  stager @9 :Text;
  # The cluster node that has the archive of a BACKUP.
}

struct Execution {
  # One ordered command under its reference; an expired one keeps only the reference.
  reference @0 :Text;
  # UUIDv7.
  state @1 :UInt8;
  # Value of machine.CommandState.
  owner @2 :Text;
  # User; empty for a move that the leader has admitted itself.
  credentials @3 :UInt64;
  # Revision of the user's credentials.
  domain @4 :Text;
  # Selected domain.
  content @5 :Data;
  # SHA-256 of the semantic request.
  statement @6 :Statement.Statement;
  # The semantic effect, without any password; absent once terminal.
  secret @7 :Secret;
  # The hashed password of CREATE USER or ALTER USER.
  upload @8 :ResourceVersion;
  # The durable content of UPLOAD RESOURCE.
  transaction @9 :Text;
  # Transaction that the command acts on; empty for none.
  expected @10 :Preview;
  # Preview that a COMMIT names.
  attempt @11 :UInt32;
  # Planning attempts so far, 1 for the first.
  step @12 :UInt8;
  # Value of machine.StepState of an effect that Record stored.
  planned @13 :Outcome;
  # Result once its frozen step or recorded effect is applied; absent while it has neither.
  replaced @14 :Replacement;
  # What the recorded effect replaced; absent once terminal and for all but changes of virtual
  # hosts.
  outcome @15 :Outcome;
  # Terminal result.
  finished @16 :Int64;
  # Instant of the terminal result.
  client @17 :Client;
  # Who sent it; absent once terminal.
  token @18 :Text;
  # The hash of the token that CREATE TOKEN makes; empty once terminal.
  deadline @19 :Int64;
  # Instant at which a move for a stopping node is given up, unless it is recorded; 0 for none.
  restoration @20 :Restoration;
  # How far a RESTORE has come; absent once terminal.
  alongside @21 :List(Statement.Relocation);
  # What a move of the leader takes to other nodes in the same pause; empty once terminal.
}

struct Transaction {
  # A replicated transaction or its tombstone.
  id @0 :Text;
  # UUIDv7.
  owner @1 :Text;
  # User.
  domain @2 :Text;
  # The domain it is bound to.
  state @3 :UInt8;
  # Value of machine.TransactionState.
  created @4 :Int64;
  # Instant of BEGIN.
  active @5 :Int64;
  # Instant of the last renewing event.
  deadline @6 :Int64;
  # Instant at which it expires while OPEN.
  operations @7 :UInt64;
  # Accepted statements.
  sourceBytes @8 :UInt64;
  # Their bytes.
  commit @9 :Text;
  # Reference of the admitted COMMIT.
  preview @10 :Preview;
  # Latest preview; frozen by COMMIT.
  incomplete @11 :Text;
  # Why COMMIT could not apply the latest preview; empty when it could.
  steps @12 :UInt64;
  # Frozen steps.
  applied @13 :UInt64;
  # Steps that are applied.
  levelPresent @14 :Bool;
  # Whether level has a value.
  level @15 :Model.Level;
  # Highest level executed.
  outcome @16 :Outcome;
  # Terminal result of COMMIT.
  finished @17 :Int64;
  # Instant of the terminal state.
}

struct Operation {
  # One accepted statement of a transaction with its admitted result (CP-079).
  transaction @0 :Text;
  # The transaction.
  position @1 :UInt64;
  # Counted from 1.
  reference @2 :Text;
  # Request reference of the append.
  content @3 :Data;
  # SHA-256 of statement and source.
  statement @4 :Statement.Statement;
  # What is executed; absent once the transaction is finished.
  source @5 :Text;
  # Its text for display; empty once the transaction is finished.
  summary @6 :Text;
  # What it does and to what, without any value.
  key @7 :Model.Key;
  # The model that it changes; absent for other statements.
  admitted @8 :Outcome;
  # What the append answered.
  preview @9 :Preview;
  # Identity of the prefix that ends with it.
}

struct Step {
  # One step of a frozen plan, or of the report of a transaction that ended without COMMIT.
  transaction @0 :Text;
  # The plan: a transaction, or `x` and the reference of an ordinary command. Records about steps
  # name it likewise.
  number @1 :UInt64;
  # Counted from 1.
  first @2 :UInt64;
  # First operation.
  last @3 :UInt64;
  # Last operation.
  state @4 :UInt8;
  # Value of machine.StepState.
  level @5 :Model.Level;
  # Planned quiesce level.
  actualPresent @6 :Bool;
  # Whether actual has a value.
  actual @7 :Model.Level;
  # Executed level; absent until the step was attempted.
  effect @8 :Effect;
  # Frozen effect; absent in a preview and once the transaction is finished.
  replaced @9 :Replacement;
  # What the recorded effect replaced; like that of an execution.
  impact @10 :Impact;
  # What it was planned to touch; stays with a finished transaction.
  before @11 :Data;
  # Digest of the affected topology that the step found; empty for none (CP-096).
  after @12 :Data;
  # Digest of the affected topology that its activation installs; empty for none.
  notes @13 :List(Text);
  # Lines that the finished step adds to the result.
}

struct Engagement {
  # One attempt to pause for a step. It is stored apart from the plan, which it never changes
  # (CP-130).
  transaction @0 :Text;
  # The transaction.
  step @1 :UInt64;
  # The step.
  number @2 :UInt64;
  # Counted from 1, in the order of the attempts.
  states @3 :List(UInt8);
  # Values of machine.EngagementState that it went through, the first REQUESTED, the last its
  # present one.
  level @4 :Model.Level;
  # What it asks for.
  recovery @5 :Bool;
  # Whether it widens a change that could not be activated in place (CP-134).
  gates @6 :List(Gate);
  # Relays whose gates it closes, by name.
  ingestors @7 :List(Text);
  # Ingestors that it holds.
  nodes @8 :List(Model.Key);
  # All nodes that it pauses.
  rebuilt @9 :List(Model.Key);
  # Nodes that the recovery replaced.
  attempts @10 :UInt64;
  # How many attempts it stands for; its states are those of the last. One that follows two like it
  # takes the place of the second, so that a history is bounded.
}

struct Topology {
  # Nodes and edges that a step affects, on one side of it. Its digest is that of this record with
  # the digests in its nodes and edges empty.
  nodes @0 :List(TopologyNode);
  # By kind and name.
  edges @1 :List(TopologyEdge);
  # By their ends, kind and path.
}

struct TopologyHeader {
  # The parts of a stored topology; reports with the same content share it (CP-126).
  topology @0 :Data;
  # SHA-256 of the topology.
  nodes @1 :UInt64;
  # Its nodes.
  edges @2 :UInt64;
  # Its edges.
}

struct TopologyNode {
  # A model or resource of a topology.
  topology @0 :Data;
  # Digest of its topology; empty while it is proposed.
  number @1 :UInt64;
  # Counted from 0.
  key @2 :Model.Key;
  # The model.
  operations @3 :List(UInt32);
  # Operations that contributed to it, in order (CP-099).
  bitmap @4 :Data;
  # Takes the place of a long list of operations, of which only the first is listed then. Bit i,
  # from the lowest, is that number plus i.
}

struct TopologyEdge {
  # One relation of two nodes; parallel ones stay apart.
  topology @0 :Data;
  # Digest of its topology; empty while it is proposed.
  number @1 :UInt64;
  # Counted from 0.
  kind @2 :EdgeKind;
  # What passes along it.
  from @3 :Model.Key;
  # Where it comes from.
  to @4 :Model.Key;
  # Where it leads.
  path @5 :Text;
  # Place of the reference in the model that holds it.
  operations @6 :List(UInt32);
  # Operations that contributed to it, in order.
  bitmap @7 :Data;
  # Takes the place of a long list of operations, of which only the first is listed then. Bit i,
  # from the lowest, is that number plus i.
}

struct Impact {
  # What a step touches, everything by kind and name (CP-094 to CP-110).
  kind @0 :StepKind;
  # What the step does.
  subject @1 :Text;
  # What a step that is no model run is about.
  created @2 :List(Model.Key);
  # New models.
  dropped @3 :List(Model.Key);
  # Removed models.
  changed @4 :List(ChangedAspect);
  # Changed aspects of models that stay.
  moved @5 :List(Model.Key);
  # Nodes whose owner moves.
  gates @6 :List(Gate);
  # Admission relays whose gates close, by name.
  ingestors @7 :List(Text);
  # Ingestors that are held.
  paused @8 :List(Model.Key);
  # All nodes that pause.
  flushed @9 :List(Model.Key);
  # Nodes that are force-flushed.
  activated @10 :List(Model.Key);
  # Nodes that activation starts, exchanges or gives new values in place.
  rebuilt @11 :List(Model.Key);
  # Nodes that a rebuild of the domain replaces.
  purged @12 :List(Model.Key);
  # Nodes whose state starts empty.
  refreshed @13 :List(Model.Key);
  # Virtual hosts for which the HTTPS listener presents another version.
  forced @14 :List(Model.Key);
  # Emitters that hand their rows to a successor instead of draining.
  recounted @15 :List(Model.Key);
  # Nodes that count or write the rows of a rewound ingestor again.
}

struct Gate {
  # A relay whose admission is closed, with what it covers (CP-100).
  relay @0 :Text;
  # The relay.
  branch @1 :Text;
  # Branch all of whose concrete branches are held; empty for an unbranched relay.
  owner @2 :Text;
  # Cluster node that owns it in the current schedule.
}

struct ChangedAspect {
  # One changed aspect of a model.
  key @0 :Model.Key;
  # The model.
  path @1 :Text;
  # The changed field.
  aspect @2 :Text;
  # What people call it.
  level @3 :Model.Level;
  # What it pauses in a running domain.
}

struct ModelChange {
  # The net change of one model batch.
  domain @0 :Text;
  # The domain.
  base @1 :UInt64;
  # Revision of the domain that it was planned against.
  intakes @2 :UInt64;
  # Intake revision that it was planned against.
  put @3 :List(Model.Model);
  # Models created or replaced, by kind and name.
  drop @4 :List(Model.Key);
  # Models removed, by kind and name.
  nodes @5 :List(ScheduledNode);
  # The complete placement that follows.
}

struct Replacement {
  # What puts the models back that a change has replaced.
  change @0 :ModelChange;
  # The previous models and placement; its revisions are not used.
  after @1 :Data;
  # SHA-256 of the schedule that the replaced change led to; another one is left as it is.
}

struct LifecycleChange {
  # The effect of START or STOP.
  domain @0 :Text;
  # The domain.
  base @1 :UInt64;
  # Revision of the domain that it was planned against.
  to @2 :Lifecycle;
  # What it asks for.
  at @3 :Statement.StartPoint;
  # Where START AT sets the clock; its instant NOW is that of the command.
  nodes @4 :List(ScheduledNode);
  # The complete placement that follows.
  resume @5 :Bool;
  # The START keeps the rows of materialized relays.
}

struct DomainAlteration {
  # The effect of ALTER DOMAIN.
  domain @0 :Text;
  # The domain.
  base @1 :UInt64;
  # Revision of the domain that it was planned against.
  placement @2 :Model.PlacementPolicy;
  # The new policy.
  nodes @3 :List(ScheduledNode);
  # The complete placement that follows.
}

struct ResourceCreation {
  # The effect of CREATE RESOURCE.
  domain @0 :Text;
  # The domain.
  base @1 :UInt64;
  # Revision of the domain that it was planned against.
  name @2 :Text;
  # The resource.
}

struct ResourceImport {
  # The effect of UPLOAD RESOURCE; the content is durable before it is proposed.
  domain @0 :Text;
  # The domain.
  name @1 :Text;
  # The resource.
  number @2 :UInt64;
  # The version, one more than the present number of them.
  version @3 :ResourceVersion;
  # The new version.
}

struct DomainCreation {
  # The effect of CREATE DOMAIN.
  name @0 :Text;
  # The domain.
  pace @1 :Statement.Pace;
  # Steps of its clock; absent for UNPACED.
  placement @2 :Model.PlacementPolicy;
  # Policy of its nodes.
}

struct UserCreation {
  # A user that is ADMIN of the cluster. Logs of release 1 hold it as the effect of CREATE USER.
  name @0 :Text;
  # The user.
  secret @1 :Secret;
  # Absent for a user without a password.
}

struct TransactionOpening {
  # The effect of BEGIN.
  id @0 :Text;
  # The new transaction.
  owner @1 :Text;
  # User.
  domain @2 :Text;
  # The domain.
}

struct TransactionReversal {
  # The effect of REVERT and of a clean close.
  id @0 :Text;
  # The transaction.
  owner @1 :Text;
  # User.
  operations @2 :UInt64;
  # Statements that it drops.
}

struct Configure {
  # Stores the settings of the leader.
  settings @0 :Settings;
  # The new settings.
}

struct Enrol {
  # Stores the superuser that the leader is configured with.
  user @0 :UserCreation;
  # Name and credentials.
}

struct Admit {
  # Admits a command under its reference.
  execution @0 :Execution;
  # The new execution.
}

struct Record {
  # Records an effect that no node has to install. Logs of release 1 hold it for every ordinary
  # command.
  reference @0 :Text;
  # The execution.
  effect @1 :Effect;
  # What changes.
  outcome @2 :Outcome;
  # Result once the effect is applied.
  final @3 :Bool;
  # Nothing is left to apply, so that the result is terminal at once.
}

struct Finish {
  # Stores the terminal result of an execution.
  reference @0 :Text;
  # The execution.
  outcome @1 :Outcome;
  # The result.
  restore @2 :Bool;
  # Puts back what the recorded effect replaced; only in logs of release 1.
}

struct Append {
  # Queues a statement. Only logs of release 1 have a report with it.
  owner @0 :Text;
  # User.
  base @1 :UInt64;
  # Revision of the domain that it was planned against.
  operation @2 :Operation;
  # The statement at its expected position.
  steps @3 :List(Step);
  # Report of the resulting prefix; the steps that are not stored yet. They carry no effects.
  incomplete @4 :Text;
  # Why COMMIT could not apply the prefix; empty when it could.
  topologies @5 :List(Topology);
  # Those of the steps that are not stored yet.
}

struct Touch {
  # Renews the idle deadline of an OPEN transaction.
  transaction @0 :Text;
  # The transaction.
  owner @1 :Text;
  # User.
}

struct Discard {
  # Reverts a transaction whose session was closed cleanly.
  reversal @0 :TransactionReversal;
  # What is dropped.
}

struct AdmitCommit {
  # Freezes the plan of a transaction and starts to apply it (CP-087).
  reference @0 :Text;
  # Execution of the COMMIT.
  transaction @1 :Text;
  # The transaction.
  base @2 :UInt64;
  # Revision of the domain that it was planned against.
  intakes @3 :UInt64;
  # Intake revision that it was planned against.
  preview @4 :Preview;
  # Identity of the plan.
  steps @5 :List(Step);
  # The plan.
  topologies @6 :List(Topology);
  # Those of the steps that are not stored yet.
  outcome @7 :Outcome;
  # Result of a transaction without operations.
}

struct RecordEngagement {
  # Records an attempt to pause or what became of it.
  engagement @0 :Engagement;
  # The attempt; its states are ignored, and of a known one all but its place and the number of
  # attempts: one more begins it anew.
  events @1 :List(UInt8);
  # Values of machine.EngagementEvent, in order; none for the request.
}

struct RecordStep {
  # Records the frozen effect of a step.
  transaction @0 :Text;
  # The transaction.
  number @1 :UInt64;
  # The step.
}

struct FinishStep {
  # Records the end of a step; the last one and a failed one end the transaction.
  transaction @0 :Text;
  # The transaction.
  number @1 :UInt64;
  # The step.
  outcome @2 :Outcome;
  # Result of the transaction if this step ends it, with the faults of a failed step.
  restore @3 :Bool;
  # Puts back what the recorded effect of the step replaced.
  notes @4 :List(Text);
  # Lines that the step adds to the result.
}

struct Sweep {
  # Advances the retry fence and removes what its instant makes due, in a bounded number.
  limit @0 :UInt64;
  # Records it changes at most.
}

struct Envelope {
  # A command as it is proposed.
  at @0 :Int64;
  # Clock of the leader.
  command @1 :Command;
  # What to apply.
}

struct Freeze {
  # Freezes the one step of an ordinary command. It takes no fence; a step whose inputs change is
  # frozen again (CC-030).
  reference @0 :Text;
  # The execution.
  step @1 :Step;
  # The plan.
  outcome @2 :Outcome;
  # Result once the step is applied; the executed level is added then.
}

struct StoreReport {
  # Stores the report of an OPEN transaction that is about to end without COMMIT.
  preview @0 :Preview;
  # The transaction, its position and the basis of the report.
  incomplete @1 :Text;
  # Why COMMIT could not apply the transaction; empty when it could.
  steps @2 :List(Step);
  # All steps; they carry no effects.
  topologies @3 :List(Topology);
  # Those of the steps that are not stored yet.
}

struct UserChange {
  # The effect of a statement about users, rights or tokens.
  base @0 :UInt64;
  # User revision that it was decided against, the right of its sender included.
  name @1 :Text;
  # The user.
  user @2 :User;
  # What the user becomes; absent to drop it. Revision 0 stands for that of this change.
}

struct Takeover {
  # Gives every placed node of all domains to one cluster node, also in frozen steps.
  node @0 :Text;
  # The leader.
}

struct DomainRemoval {
  # The effect of DROP DOMAIN.
  domain @0 :Text;
  # The domain.
  base @1 :UInt64;
  # Revision of the domain that it was planned against.
}

struct ResourceRemoval {
  # The effect of DROP RESOURCE.
  domain @0 :Text;
  # The domain.
  base @1 :UInt64;
  # Revision of the domain that it was planned against.
  name @2 :Text;
  # The resource.
}

struct Reassignment {
  # Follows a change of the live cluster nodes in one domain, also in its frozen steps.
  domain @0 :Text;
  # The domain.
  base @1 :UInt64;
  # Revision of the domain that it was planned against.
  nodes @2 :List(ScheduledNode);
  # The placement of all nodes, in key order.
  premises @3 :Premises;
  # What else it was planned against; absent until the release is raised.
}

struct Premises {
  # What a failover was decided by, beside its domain. It is stale once any of it has changed
  # (CP-203).
  term @0 :UInt64;
  # Term of the leader.
  voters @1 :List(UInt64);
  # The voting members, in order.
  cordoned @2 :List(Text);
  # The cordoned cluster nodes, in order.
}

struct RaiseRelease {
  # Lets the cluster use what a release has added.
  release @0 :UInt32;
  # The release.
  members @1 :List(UInt64);
  # The members that have shown its build. With any other one the command is stale.
}

struct Copies {
  # Which cluster nodes have the state of one node of a graph. It stands beside the schedule, whose
  # changes make previews stale and are installed everywhere. All numbers are indexes of the log.
  domain @0 :Text;
  # The domain.
  key @1 :Model.Key;
  # The node of the graph.
  born @2 :UInt64;
  # A copy of an earlier reign is a leftover and never counts.
  owned @3 :UInt64;
  # The entry that made the present primary; 0 if that was before the raise to release 3.
  reign @4 :UInt64;
  # The entry that began the present reign.
  holders @5 :List(Text);
  # The cluster nodes that have every confirmed write, in order.
  changed @6 :UInt64;
  # The last entry that changed primary, replicas, reign or holders.
  ancestors @7 :List(Text);
  # The names of the states that a new partition was split from, the nearest first. Empty once it
  # has had holders.
}

struct BeginReign {
  # Begins a reign of the primary. From then on no node stores a write of an earlier one.
  domain @0 :Text;
  # The domain.
  key @1 :Model.Key;
  # The node of the graph.
  node @2 :Text;
  # The primary.
  owned @3 :UInt64;
  # The entry that made it that.
}

struct SetHolders {
  # Names the cluster nodes that have the last write of a reign.
  domain @0 :Text;
  # The domain.
  key @1 :Model.Key;
  # The node of the graph.
  node @2 :Text;
  # The primary.
  reign @3 :UInt64;
  # Its reign.
  base @4 :UInt64;
  # The index at which it has read the replicas. After a later change they may have purged their
  # copies.
  holders @5 :List(Text);
  # Itself and the replicas, in order.
}

struct Cordoning {
  # The effect of CORDON NODE and UNCORDON NODE.
  node @0 :Text;
  # The cluster node.
  cordoned @1 :Bool;
  # Whether it gets no new owners from now on.
}

struct Relocation {
  # An effect that changes the schedule alone: that of RELOCATE, of each move of DRAIN NODE,
  # REBALANCE or a shutdown, and of a reset.
  domain @0 :Text;
  # The domain.
  base @1 :UInt64;
  # Revision of the domain that it was planned against.
  nodes @2 :List(ScheduledNode);
  # The complete placement that follows.
}

struct Restoration {
  # The archive of a RESTORE, and what is recorded of it.
  size @0 :UInt64;
  # Bytes of the archive.
  blake3 @1 :Data;
  # Their digest.
  state @2 :UInt8;
  # Value of machine.RestoreState.
  steps @3 :UInt32;
  # Steps that are applied.
  created @4 :UInt32;
  # Users that it has created.
  skipped @5 :UInt32;
  # Users that it has left as they were.
  replaced @6 :UInt32;
  # Users that it has replaced.
  grants @7 :List(AwaitedGrant);
  # Those of its users on domains that it has not created yet.
}

struct AwaitedGrant {
  # A grant that comes with the creation of its domain.
  user @0 :Text;
  # The user.
  revision @1 :UInt64;
  # That of the user, which tells it from a later namesake.
  grant @2 :Statement.Grant;
  # The grant.
}

struct AdvanceRestore {
  # Applies a step of a RESTORE, or a part of one, and records that in its execution.
  reference @0 :Text;
  # The execution.
  step @1 :UInt32;
  # The steps before this one. It changes nothing once more are recorded.
  change @2 :RestoreChange;
  # What changes.
}

struct UserImport {
  # Stores the users of an archive, all or none.
  base @0 :UInt64;
  # User revision that it was decided against.
  users @1 :List(User);
  # Those that are created or replaced. Revision 0 stands for that of this change.
  skipped @2 :UInt32;
  # The number of the others.
  grantsWait @3 :Bool;
  # A grant on a domain waits for the step that creates it.
}

struct DomainImport {
  # Creates a stopped domain that only its RESTORE may change.
  domain @0 :Domain;
  # Without clock and nodes. The cluster revision rises above its archived one, by which resets and
  # rewinds are numbered.
}

struct VersionImport {
  # Declares the resources of a restored domain with their versions.
  domain @0 :Text;
  # The domain.
  resources @1 :List(Resource);
  # All of them.
}

struct ModelImport {
  # Stores some of the models of a restored domain.
  change @0 :ModelChange;
  # They follow all that they name.
}

struct StateImport {
  # Begins a reign of the leader over every state of a restored domain.
  domain @0 :Text;
  # The domain.
}

struct DomainCompletion {
  # Names the holders of the restored states, and lets the domain be used.
  domain @0 :Text;
  # The domain.
  copies @1 :List(Copies);
  # Those that were written, as the leader has read them, with their holders. After any change of
  # one the command is stale.
  resume @2 :Bool;
  # The domain runs under its archived start version.
  clock @3 :DomainClock;
  # That of a paced domain which runs.
  base @4 :UInt64;
  # Revision of the domain that Nodes were planned against.
  nodes @5 :List(ScheduledNode);
  # The complete placement that follows.
  rewinds @6 :List(Rewind);
  # Those of the domain.
}

struct HolderRemoval {
  # The effect of DROP NODE for a name that is no member and still holds state.
  node @0 :Text;
  # The former member.
}

struct TextChange {
  # The effect of ALTER DOMAIN SET TEXT.
  domain @0 :Text;
  # The domain.
  base @1 :UInt64;
  # Revision of the domain that the text describes.
  text @2 :Text;
  # The new text.
}

struct DomainClock {
  # The clock of a running paced domain: domain time is Logical plus Rate times the UTC that has
  # passed since Wall. All parts are nanoseconds.
  period @0 :Int64;
  # Domain time between ticks; above 0.
  skew @1 :Int64;
  # How far from a tick an event may be.
  wall @2 :Int64;
  # UTC instant of START.
  logical @3 :Int64;
  # Domain time at Wall, which is the first tick.
  rate @4 :Float64;
  # Speed; finite and above 0.
}

struct SourceOrigin {
  # Where the sources begin whose offsets the domain owns. Offsets from before it do not count.
  version @0 :UInt64;
  # Start version of the START AT that set it.
  atPresent @1 :Bool;
  # Whether at has a value.
  at @2 :Int64;
  # UTC nanoseconds; absent for what arrives from that START on.
}

struct Reset {
  # One RESET WASM PROCESSOR STATE.
  number @0 :UInt64;
  # Grows with each, also across a DROP of the processor.
  branch @1 :Data;
  # SHA-256 of the canonical text of a key; empty for all branches.
  startVersion @2 :UInt64;
  # That of the execution which carries it out.
}

struct SourceRewind {
  # One REWIND INGESTOR.
  number @0 :UInt64;
  # Grows with each, also across a DROP of the ingestor.
  atPresent @1 :Bool;
  # Whether at has a value.
  at @2 :Int64;
  # UTC nanoseconds of TO; absent for all data.
  startVersion @3 :UInt64;
  # That of the domain at the statement. A START AT with a higher one came later.
}

struct ScheduledNode {
  # Where one node of the graph runs.
  key @0 :Model.Key;
  # The node.
  primary @1 :Text;
  # Owning cluster node; empty when every live node runs it.
  replicas @2 :List(Text);
  # Cluster nodes that hold copies of its state; never the primary.
  everyNode @3 :Bool;
  # Whether it runs on every live node.
  former @4 :List(Text);
  # Cluster nodes from which it was taken over. State under its name on any other node belongs to a
  # dropped namesake.
  listeners @5 :List(Text);
  # The cluster nodes that run it when every live node does; empty while only one is live.
  failovers @6 :UInt64;
  # How often it has lost its owner. A move that counts here waits for no pause.
  recoveries @7 :UInt64;
  # Those of the failovers after which it goes on with a copy of its state.
  resets @8 :List(Reset);
  # The latest resets of a WASM processor, in order. Whoever owns it carries out those that its
  # state has not had.
  rewind @9 :SourceRewind;
  # The latest rewind of an ingestor. Whoever owns it carries it out, unless its offsets have had
  # it.
}

struct DomainSchedule {
  # The committed schedule of a domain: the only durable definition from which execution revisions
  # are derived.
  domain @0 :Text;
  # The domain.
  status @1 :DomainStatus;
  # Its lifecycle.
  startVersion @2 :UInt64;
  # Number of START statements that took effect; tells executions apart.
  clock @3 :DomainClock;
  # Set while a paced domain runs.
  origin @4 :SourceOrigin;
  # Set by the last START AT.
  models @5 :List(Model.Model);
  # Every model of the domain, by kind and name.
  nodes @6 :List(ScheduledNode);
  # Every node of the models, by kind and name.
  resumes @7 :UInt64;
  # That of the domain.
}

struct RestoreChange {
  # What a RESTORE changes in one entry.
  union {
    none @0 :Void;
    # Refused where a value is required.
    userImport @1 :UserImport;
    domainImport @2 :DomainImport;
    versionImport @3 :VersionImport;
    modelImport @4 :ModelImport;
    stateImport @5 :StateImport;
    domainCompletion @6 :DomainCompletion;
  }
}

struct Effect {
  # A change of authoritative state.
  union {
    none @0 :Void;
    # Refused where a value is required.
    modelChange @1 :ModelChange;
    lifecycleChange @2 :LifecycleChange;
    domainAlteration @3 :DomainAlteration;
    resourceCreation @4 :ResourceCreation;
    resourceImport @5 :ResourceImport;
    domainCreation @6 :DomainCreation;
    userCreation @7 :UserCreation;
    transactionOpening @8 :TransactionOpening;
    transactionReversal @9 :TransactionReversal;
    userChange @10 :UserChange;
    domainRemoval @11 :DomainRemoval;
    resourceRemoval @12 :ResourceRemoval;
    cordoning @13 :Cordoning;
    relocation @14 :Relocation;
    holderRemoval @15 :HolderRemoval;
    textChange @16 :TextChange;
  }
}

struct Command {
  # What the state machine applies.
  union {
    none @0 :Void;
    # Refused where a value is required.
    configure @1 :Configure;
    enrol @2 :Enrol;
    admit @3 :Admit;
    record @4 :Record;
    finish @5 :Finish;
    append @6 :Append;
    touch @7 :Touch;
    discard @8 :Discard;
    admitCommit @9 :AdmitCommit;
    recordEngagement @10 :RecordEngagement;
    recordStep @11 :RecordStep;
    finishStep @12 :FinishStep;
    sweep @13 :Sweep;
    freeze @14 :Freeze;
    storeReport @15 :StoreReport;
    takeover @16 :Takeover;
    reassignment @17 :Reassignment;
    raiseRelease @18 :RaiseRelease;
    beginReign @19 :BeginReign;
    setHolders @20 :SetHolders;
    advanceRestore @21 :AdvanceRestore;
    finishRewind @22 :FinishRewind;
  }
}
