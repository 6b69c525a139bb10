# Code generated from spec/ by go generate. DO NOT EDIT.
# Wire form of the records of package message. What nodes send to each other. Nothing of it is
# stored. Package operation says which operation carries which record.
@0xc434583e5fe46b05;
using Datatype = import "/datatype/datatypewire/datatype.capnp";

enum Ground {
  # Why an exchange has no answer. The first four come from a handler, the others from the
  # transport.
  failed @0;
  # The operation ran and failed.
  rejected @1;
  # The node does not serve the subject.
  unavailable @2;
  # The subject does not exist there.
  notReady @3;
  # The subject cannot answer yet.
  full @4;
  # The subject is a capacity that is used up.
  unserved @5;
  # The connection does not serve the operation.
  malformed @6;
  # The message breaks the wire contract.
}

enum GossipVerdict {
  # Whether a node took a gossip exchange.
  taken @0;
  # The answer holds its half of the exchange.
  tooLarge @1;
  # The message exceeds the gossip bound.
  unregistered @2;
  # The sender could not become an outbound peer.
  stopped @3;
  # The gossip receiver has shut down.
  foreign @4;
  # The two nodes belong to clusters of different births.
}

enum StateVerdict {
  # What a node has done with a request about its copy of a state.
  done @0;
  # It has answered, or stored the piece. The last piece of a write is synced.
  gap @1;
  # The piece does not follow what it has.
  deposed @2;
  # It knows of a later reign.
}

enum Role {
  # What the batches of a channel are to their relay.
  produced @0;
  # They go from a producer to the owner of the relay.
  routed @1;
  # They go from the owner to consumers and to readers of its state.
  watched @2;
  # They go from the owner to subscriptions.
}

enum Standing {
  # How far an offered batch has come on its receiver.
  waiting @0;
  # It is not admitted yet. The sender offers it again.
  admitted @1;
  # The runtime has it.
  refused @2;
  # It is not admitted, and never will be.
  stranger @3;
  # The offer names another receiver than the present one.
  absent @4;
  # The domain does not run on the node. The sender may offer it again.
}

enum Duty {
  # What the leader asks of a node for one domain.
  engage @0;
  # Pause and drain.
  prepare @1;
  # Install the committed state without starting sources.
  activate @2;
  # Start the sources.
  status @3;
  # Tell what is known of a pause.
  release @4;
  # End a pause.
}

enum Stage {
  # How far a node has come with a request.
  working @0;
  # Ask again.
  meeting @1;
  # It waits at the barrier.
  done @2;
  # It has ended, with or without faults.
  stale @3;
  # The nodes did not see the same state of the domain. Nothing was done.
}

enum Topic {
  # What a reading is asked for.
  description @0;
  # What DESCRIBE and SHOW CLUSTER STATUS print.
  traffic @1;
  # Totals in place of flows, with activities and branches.
  errors @2;
  # The latest errors.
  vitals @3;
  # Without a domain, the vitals beside the troubles.
  resetDropped @4;
  # The counts of dropped rows, which the node then forgets.
}

enum LagUnit {
  # What the lag of a source counts.
  records @0;
  # Records of a topic or stream.
  bytes @1;
  # Bytes of WAL.
  files @2;
  # Files.
}

enum Occupation {
  # What a task spends time on.
  idle @0;
  # Nothing.
  working @1;
  # Its rows and its state.
  relay @2;
  # Waiting for room in a relay.
  sink @3;
  # Waiting for its sink.
  gate @4;
  # Waiting at a closed gate.
  state @5;
  # Waiting for its state.
}

struct Hello {
  # Binds a connection. The fingerprint travels in a header, because it must be compared before
  # anything is decoded.
  node @0 :Text;
  # The dialling node.
  class @1 :UInt8;
  # The traffic class of the connection.
  endpoint @2 :Text;
  # The host and port that the dialling node advertises.
  epoch @3 :UInt64;
  # The dialling process.
}

struct Welcome {
  # Accepts a hello.
  epoch @0 :UInt64;
  # The listening process.
}

struct Reconnect {
  # Follows the welcome on its stream, and asks the dialling node to replace this connection.
  generation @0 :UInt64;
  # The generation of the listener's credentials that was replaced.
}

struct Refusal {
  # Ends an exchange in place of an answer.
  ground @0 :Ground;
  # What the caller decides on.
  subject @1 :Text;
  # What was refused.
  reason @2 :Text;
  # Text for operators; only with FAILED and MALFORMED.
}

struct Process {
  # One run of a node.
  node @0 :Text;
  # The stable name.
  incarnation @1 :UInt64;
  # Higher for a later run.
}

struct GossipSummary {
  # How much the sender knows of one process.
  of @0 :Process;
  # The process.
  heartbeat @1 :UInt64;
  # Its rounds so far.
  version @2 :UInt64;
  # The sender has every change up to this one that still counts.
  floor @3 :UInt64;
  # The sender may lack the tombstones up to this version and holds no key that they deleted.
}

struct GossipEntry {
  # The last change of one key.
  key @0 :Text;
  # The key.
  value @1 :Text;
  # Its value.
  version @2 :UInt64;
  # Number of the change among those of its process.
  deleted @3 :Bool;
  # The entry is a tombstone.
}

struct GossipDelta {
  # The entries of one process in a range of versions.
  known @0 :GossipSummary;
  # What the sender knows of the process.
  after @1 :UInt64;
  # The range begins behind this version.
  through @2 :UInt64;
  # Its last version.
  entries @3 :List(GossipEntry);
  # Oldest first.
}

struct Gossip {
  # A request or an answer of an exchange.
  summaries @0 :List(GossipSummary);
  # The processes that the sender speaks of; empty when it wants no answer.
  deltas @1 :List(GossipDelta);
  # What the receiver lacks.
  birth @2 :UInt64;
  # The cluster that the sender belongs to; 0 while it knows none.
}

struct GossipAnswer {
  # The other half of a gossip exchange, or why there is none.
  verdict @0 :GossipVerdict;
  # Whether the exchange was taken.
  gossip @1 :Gossip;
  # Empty unless it was.
}

struct RaftMessage {
  # One message of the consensus protocol.
  encoded @0 :Data;
  # The message in the encoding of the Raft library.
}

struct RaftMessages {
  # Consensus messages for one member.
  messages @0 :List(RaftMessage);
  # In the order of sending.
}

struct RaftRoute {
  # Opens an append stream.
  leader @0 :UInt64;
  # Member id of the sender.
  follower @1 :UInt64;
  # Member id of the receiver.
}

struct Chunk {
  # A part of a transfer that only the owning protocol reads.
  bytes @0 :Data;
  # The next bytes.
}

struct Receipt {
  # Confirms a complete transfer.
  length @0 :UInt64;
  # Number of bytes taken.
}

struct Content {
  # Names the files of a resource version.
  root @0 :Data;
  # Their digest.
}

struct ContentQuestion {
  # Asks what a node has.
  contents @0 :List(Content);
  # What is asked for.
  awaited @1 :UInt64;
  # If an upload waits, the log index that the node must have applied; otherwise 0.
}

struct ContentStatus {
  # What a node has of one content.
  ready @0 :Bool;
  # It is installed and verified.
  fault @1 :Text;
  # Why the node cannot store it; only for an upload that waits.
}

struct ContentAnswer {
  # Tells what a node has.
  contents @0 :List(ContentStatus);
  # In the order of the question.
}

struct Channel {
  # One way of the batches of a relay between two nodes.
  domain @0 :Text;
  # The domain.
  relay @1 :Text;
  # The relay.
  role @2 :Role;
  # What the batches are.
}

struct Stamp {
  # The revision of a domain that a node runs.
  source @0 :Data;
  # Its source digest.
  revision @1 :UInt64;
  # The cluster revision at which the node planned it.
}

struct SourceLog {
  # A sequence of records that its source can deliver again.
  id @0 :UInt64;
  # The same in every process.
  committed @1 :Int64;
  # The first offset that may come again.
  opened @2 :Int64;
  # As in package ack; 0 until the release is raised to 3.
}

struct Offer {
  # Announces a batch, or asks what became of it.
  channel @0 :Channel;
  # Its way.
  stamp @1 :Stamp;
  # What the sender runs.
  sender @2 :UInt64;
  # Higher for a later sender of the process.
  sequence @3 :UInt64;
  # Higher for a later batch of the sender.
  receiver @4 :UInt64;
  # The receiver that the sender knows; 0 for none.
  registration @5 :UInt64;
  # The number under which outcomes are reported; 0 when no row is awaited.
  logs @6 :List(SourceLog);
  # What the positions of the rows refer to.
}

struct Fault {
  # Why rows failed.
  code @0 :Text;
  # Stable code; empty for a failure without one.
  class @1 :Text;
  # How callers decide on it.
  message @2 :Text;
  # Text without values.
  hint @3 :Text;
  # Advice. Only a fault that goes to a client has this and what follows.
  fields @4 :List(FaultField);
  # Its subject.
  causes @5 :List(Fault);
  # What led to it.
}

struct FaultField {
  # One subject field of a failure.
  name @0 :Text;
  # Its name.
  value @1 :Text;
  # Never a value of a row.
}

struct Verdict {
  # Answers an offer or its cancellation.
  standing @0 :Standing;
  # How far the batch has come.
  receiver @1 :UInt64;
  # The present receiver.
  epoch @2 :UInt64;
  # Its process.
  fault @3 :Fault;
  # Why the batch is refused.
}

struct FailedRows {
  # Rows with one kind of failure.
  fault @0 :Fault;
  # The failure of the first of them.
  rows @1 :Data;
  # One bit for each awaited row.
}

struct Outcomes {
  # Everything that is known of the awaited rows of one batch. It may be told again.
  registration @0 :UInt64;
  # The batch.
  succeeded @1 :Data;
  # One bit for each awaited row.
  failed @2 :List(FailedRows);
  # The failures.
}

struct Report {
  # Tells a sender what became of its rows.
  epoch @0 :UInt64;
  # The process that registered them.
  outcomes @1 :List(Outcomes);
  # The batches with news.
  held @2 :List(UInt64);
  # The registrations that still have open rows.
}

struct AbandonedRows {
  # Rows for which nobody waits any more.
  registration @0 :UInt64;
  # The batch.
  rows @1 :Data;
  # One bit for each awaited row; empty for all.
}

struct ReportAnswer {
  # Confirms a report.
  abandoned @0 :List(AbandonedRows);
  # Of the batches that are held.
  hurried @1 :List(UInt64);
  # The registrations whose rows are to wait for no flush or commit any more.
}

struct Interests {
  # All relays that sessions of a process subscribe to.
  version @0 :UInt64;
  # Higher for a later list of the process.
  channels @1 :List(Channel);
  # The relays.
}

struct Passage {
  # A channel that a barrier has passed.
  channel @0 :Channel;
  # The relay and the role.
  from @1 :Text;
  # The sending node.
  to @2 :Text;
  # The receiving node.
}

struct ListenerReading {
  # How far in time an endpoint has come on one node.
  ingestor @0 :Text;
  # Its name.
  node @1 :Text;
  # The cluster node.
  latest @2 :Int64;
  # The latest time that it has read.
  mark @3 :Int64;
  # Its watermark.
  busy @4 :Bool;
  # It may still bring rows from before the times of other nodes.
}

struct SourceReading {
  # What a source tells a join.
  progress @0 :ListenerReading;
  # How far in time it has come.
  listens @1 :Bool;
  # Other nodes run the same ingestor.
  silence @2 :Int64;
  # The domain time for which it has run without a row; 0 while it has records to read.
  lag @3 :Int64;
  # The age of the time that it has caught up with; negative without one.
}

struct SourceLatest {
  # The latest time that an ingestor is known to have read.
  ingestor @0 :Int64;
  # The hash of its name.
  latest @1 :Int64;
  # The time.
}

struct SourcePause {
  # Tells which sources of a side are too far ahead.
  above @0 :Int64;
  # The watermark above which a source pauses.
  awaited @1 :Text;
  # The slowest ingestor, which goes on in any case.
}

struct SideProbe {
  # What a join tells the sources of one side, and learns of them.
  join @0 :Text;
  # The join that asks, with its partition.
  side @1 :UInt8;
  # 0 for the left side, 1 for the right.
  resume @2 :List(SourceLatest);
  # The times from which sources go on that have started anew.
  pause @3 :SourcePause;
  # With it, the barrier waits for no rows.
  readings @4 :List(SourceReading);
  # The sources so far.
  behind @5 :Bool;
  # A step on the way still owes rows whose sources have settled them.
}

struct Barrier {
  # What a window processor or a join learns on the way from its sources.
  window @0 :Text;
  # The processor that asks.
  aligned @1 :Bool;
  # It asks for the watermark.
  mark @2 :Int64;
  # The smallest watermark of the sources so far.
  held @3 :Int64;
  # The earliest time of what nodes on the way retain.
  floor @4 :Int64;
  # The time before which an idle source holds nobody back.
  listeners @5 :List(ListenerReading);
  # The endpoints so far.
  passed @6 :List(Passage);
  # The channels so far.
  side @7 :SideProbe;
  # Present if a join asks.
}

struct Probe {
  # Asks the sender of a channel to send a barrier through all that lies before it.
  channel @0 :Channel;
  # The channel.
  number @1 :UInt64;
  # The same in every repetition of the question.
  barrier @2 :Barrier;
  # What is known so far.
}

struct ProbeAnswer {
  # Tells whether a barrier has arrived.
  barrier @0 :Barrier;
  # Absent while it is on its way.
}

struct SourceProgress {
  # What windows on other nodes need of an ingestor.
  ingestor @0 :Text;
  # Its name.
  run @1 :UInt64;
  # Differs for each of its starts.
  started @2 :Bool;
  # It has come far enough to deliver.
  stalled @3 :Int64;
  # The domain time that this run has been stalled for.
  latest @4 :Int64;
  # The latest time that it has read. In a question, the time from which it shall go on.
  snapshot @5 :UInt64;
  # The number of its first snapshot that is not complete: 1 at the beginning, and N + 1 for rewind
  # N. 0 for a source without snapshots.
}

struct Progresses {
  # Asks for the progress of ingestors, and answers for those that run.
  domain @0 :Text;
  # The domain.
  sources @1 :List(SourceProgress);
  # The ingestors.
}

struct BranchQuestion {
  # Asks when concrete branches were last ingested.
  domain @0 :Text;
  # The domain.
  branch @1 :Text;
  # The declared branch.
  keys @2 :List(Chunk);
  # The encoded keys.
}

struct BranchAnswer {
  # Tells when concrete branches were last ingested.
  times @0 :List(Int64);
  # In the order of the question; the smallest number for an unknown branch.
}

struct Subject {
  # Names a domain.
  domain @0 :Text;
  # The domain.
  topic @1 :Topic;
  # Only for a reading.
}

struct Moves {
  # Tells how much a domain has moved on a node.
  count @0 :UInt64;
  # It stands still while no row goes from one task to another.
}

struct Roll {
  # A heartbeat of the leader.
  term @0 :UInt64;
  # The term of the leader.
  current @1 :UInt64;
  # The incarnation of the node on which every domain has been installed; 0 for none.
}

struct Attendance {
  # Answers a heartbeat.
  run @0 :UInt64;
  # The incarnation; it differs for each process.
  arrivals @1 :UInt64;
  # It grows when the content of a resource arrives.
  stuck @2 :List(Text);
  # The replicas that have stored none of this node's writes for the unavailability interval.
}

struct Frontier {
  # How far the clock of a paced domain has come.
  domain @0 :Text;
  # The domain.
  started @1 :Int64;
  # The UTC of its START in the committed mapping, in Unix nanoseconds. It names the clock.
  elapsed @2 :Int64;
  # The nanoseconds of UTC since then. The mapping turns them into domain time.
}

struct ClockProgress {
  # The clocks of the leader.
  term @0 :UInt64;
  # The term of the leader.
  frontiers @1 :List(Frontier);
  # One for each paced domain that runs.
}

struct ClockReceipt {
  # Confirms that progress was checked against the leader and the clocks that the node knows.
  followed @0 :UInt64;
  # The clocks that it counted for.
}

struct Pause {
  # What a pause engages.
  number @0 :UInt64;
  # With the leader and its term it names the pause.
  whole @1 :Bool;
  # The domain pauses.
  relays @2 :List(Text);
  # Otherwise the gates that close.
  entities @3 :List(Text);
  # The affected nodes.
  forced @4 :List(Text);
  # The emitters that do not drain.
  handoff @5 :Bool;
  # Steps get another owner, so sources wait whatever their ON QUIESCE says.
  limit @6 :Int64;
  # Nanoseconds that the pause may last; 0 for the time of an alteration.
  reset @7 :Text;
  # The WASM processor that must start fresh guests before its reset; empty for none.
  branch @8 :Data;
  # As in record.Reset.
  cut @9 :Bool;
  # It is for a backup, and waits for no emitter that is stuck.
}

struct Order {
  # A request of the leader. Its repetitions ask how far the node has come.
  term @0 :UInt64;
  # The term of the leader.
  number @1 :UInt64;
  # Higher for a later request of the term; the same in every repetition.
  duty @2 :Duty;
  # What to do.
  domain @3 :Text;
  # The domain.
  index @4 :UInt64;
  # The log index that the node must have applied.
  base @5 :UInt64;
  # The revision of the domain that the leader sees; 0 for a dropped one.
  pause @6 :Pause;
  # For the requests about a pause.
  met @7 :UInt64;
  # The number of the last wait at the barrier that all nodes have come to.
  busy @8 :Bool;
  # Whether any node was busy at it.
  detach @9 :Bool;
  # The node must finish without the others. Set only for a node that has named a phase.
}

struct Handover {
  # The rows that a forced emitter left.
  emitter @0 :Text;
  # Its name.
  rows @1 :UInt64;
  # They went to the successor.
  unconfirmed @2 :UInt64;
  # They were sent to the old sink.
  from @3 :Int64;
  # The earliest ingestion time of those.
  to @4 :Int64;
  # The latest one.
  dropped @5 :UInt64;
  # The successor does not read their relay.
  undelivered @6 :UInt64;
  # A NO_ACK sink took them without a confirmation.
}

struct Compliance {
  # The status of a request.
  run @0 :UInt64;
  # As in Attendance.
  stage @1 :Stage;
  # How far the node has come.
  meeting @2 :UInt64;
  # How often it has waited at the barrier.
  busy @3 :Bool;
  # What it says there.
  waited @4 :Bool;
  # It has left a wait because its time was over or it was detached.
  widened @5 :Bool;
  # The domain was rebuilt in place of a narrower change.
  outcome @6 :Data;
  # A record.Outcome with the faults; empty without any.
  state @7 :UInt8;
  # That of a pause.
  handovers @8 :List(Handover);
  # Those of a pause.
  phase @9 :Text;
  # The state of machine drain in which it waits.
  compiling @10 :Bool;
  # It waits for the compilation of a guest, and has changed nothing yet.
}

struct Departure {
  # Asks the leader to move the work of the sender, which stops. Its repetitions ask how far that
  # has come.
  budget @0 :Int64;
  # Nanoseconds for which the sender still waits.
}

struct DepartureStatus {
  # Answers a departure.
  done @0 :Bool;
  # The leader moves nothing more.
  failed @1 :Bool;
  # A move has failed.
  account @2 :List(Text);
  # The moves with their results, for the log of the sender.
}

struct Question {
  # Asks a node for the answer to a statement that reads. The asking node has checked the right.
  domain @0 :Text;
  # The selected domain.
  statement @1 :Data;
  # A statement.Statement.
}

struct EdgeReading {
  # The traffic of one edge of a node.
  relay @0 :Text;
  # The other end.
  sent @1 :Bool;
  # The direction.
  flow @2 :Data;
  # A checkpoint.Flow; empty for the topic TRAFFIC.
  rows @3 :UInt64;
  # Only for that topic.
  bytes @4 :UInt64;
  # Likewise.
}

struct NodeReading {
  # What one node of a graph has done on a cluster node.
  kind @0 :UInt8;
  # Its revision.NodeKind.
  name @1 :Text;
  # Its name.
  messageErrors @2 :UInt64;
  # Since its start.
  generalErrors @3 :UInt64;
  # Since its start.
  retained @4 :UInt64;
  # The rows in its state, or those that it has left on the disk of a former owner.
  pressed @5 :Bool;
  # Memory pressure pauses it.
  edges @6 :List(EdgeReading);
  # Its traffic.
  waiting @7 :UInt64;
  # The rows that it has not passed on yet, those in its state aside.
  activity @8 :Activity;
  # For the topic TRAFFIC, of a step that runs on the node, and of a relay.
  late @9 :UInt64;
  # The late rows of the partitions of a window. 0 for a window without partitions.
  skipped @10 :UInt64;
  # The rows that REQUIRED SKIP has dropped since its start.
  join @11 :JoinReading;
  # Of a join that runs on the node.
  window @12 :WindowReading;
  # For the topic TRAFFIC, of a window processor that runs on the node.
  lag @13 :LagReading;
  # For the topic TRAFFIC, of an ingestor that knows its lag.
  facts @14 :List(FactReading);
  # For the topic TRAFFIC, of an ingestor.
}

struct LagReading {
  # How far a whole ingestor is behind its source.
  unit @0 :LagUnit;
  # What is counted.
  amount @1 :UInt64;
  # The count.
}

struct FactReading {
  # A line that a source adds to DESCRIBE.
  subject @0 :Text;
  # The name of the line.
  text @1 :Text;
  # The value.
}

struct DropReading {
  # The rows that a step has dropped on a cluster node since the last reset.
  kind @0 :UInt8;
  # The revision.NodeKind of the step.
  name @1 :Text;
  # The step.
  rows @2 :UInt64;
  # The count.
  last @3 :Int64;
  # The time of the last drop in Unix nanoseconds.
}

struct WindowReading {
  # How the partitions of a window processor stand on a cluster node.
  late @0 :UInt64;
  # Late rows.
  watermarkPresent @1 :Bool;
  # Whether watermark has a value.
  watermark @2 :Int64;
  # The earliest one of a partition that has one.
  closesPresent @3 :Bool;
  # Whether closes has a value.
  closes @4 :Int64;
  # The earliest watermark at which a window with rows closes.
  now @5 :Int64;
  # The domain time of the reading.
}

struct JoinReading {
  # How the partitions of a join stand on a cluster node.
  missing @0 :UInt64;
  # Left rows without a partner.
  late @1 :UInt64;
  # Late rows of both sides.
  waiting @2 :UInt64;
  # Stored left rows.
  keys @3 :UInt64;
  # Those of its table.
  bufferRows @4 :UInt64;
  # What is stored beside the newest row of each key of a table.
  bufferBytes @5 :UInt64;
  # Likewise.
  limit @6 :UInt64;
  # The bytes above which it pauses sources; 0 for none.
  leftTimePresent @7 :Bool;
  # Whether leftTime has a value.
  leftTime @8 :Int64;
  # The earliest one of a partition that has one.
  rightTimePresent @9 :Bool;
  # Whether rightTime has a value.
  rightTime @10 :Int64;
  # Likewise.
  waitsFor @11 :List(Text);
  # The ingestors that the stored left rows wait for.
  lookup @12 :LookupReading;
  # Of a join that asks another system.
}

struct LookupReading {
  # What a join has asked another system, and what it keeps of the answers.
  asked @0 :UInt64;
  # Keys that got an answer.
  hits @1 :UInt64;
  # Keys that were found in the cache.
  cacheKeys @2 :UInt64;
  # Keys in the cache.
  cacheBytes @3 :UInt64;
  # Its bytes.
}

struct Wait {
  # A batch that waits for its admission on another node, or for room on this one.
  channel @0 :Channel;
  # Its way.
  from @1 :Text;
  # The sending node.
  to @2 :Text;
  # The receiving node.
  duration @3 :Int64;
  # Nanoseconds so far.
  reason @4 :Text;
  # Why it waits.
  branch @5 :Text;
  # The concrete branch that is full, with sensitive values masked; empty for none.
}

struct Viewer {
  # A subscription for which its relay waits no more.
  name @0 :Text;
  # Its name.
  relay @1 :Text;
  # The relay.
  user @2 :Text;
  # Its user.
  address @3 :Text;
  # That of the client.
  lost @4 :UInt64;
  # Rows so far.
}

struct Trouble {
  # Something on a cluster node that a person on call should know.
  domain @0 :Text;
  # Its readers may see the text.
  text @1 :Text;
  # The line that people read.
}

struct Readings {
  # What a domain has done on a cluster node.
  nodes @0 :List(NodeReading);
  # The nodes with anything to tell.
  waits @1 :List(Wait);
  # What waits between the cluster nodes.
  viewers @2 :List(Viewer);
  # The slow subscriptions.
  absent @3 :Text;
  # Why the domain is not up there; empty when it is.
  troubles @4 :List(Trouble);
  # Failing connections, long pauses, and rows that wait or are stranded.
  topic @5 :Topic;
  # The one that is answered.
  branches @6 :List(BranchReading);
  # For TRAFFIC.
  errors @7 :List(ErrorReading);
  # For ERRORS.
  vitals @8 :Vitals;
  # For VITALS.
  dropped @9 :List(DropReading);
  # For TRAFFIC and RESET_DROPPED.
}

struct Notice {
  # A runtime event for sessions.
  severity @0 :UInt8;
  # As in package report.
  time @1 :Int64;
  # Unix nanoseconds.
  last @2 :Int64;
  # Sessions that began later do not get it; 0 for all sessions.
  domain @3 :Text;
  # The domain.
  code @4 :Text;
  # Stable code of the cause.
  text @5 :Text;
  # The line that people read.
}

struct Notices {
  # Events of one node.
  notices @0 :List(Notice);
  # Oldest first.
}

struct PipeOpening {
  # What the node that a client has dialled knows of it beside its frames.
  address @0 :Text;
  # The network address of the client.
  replaces @1 :List(Text);
  # The sessions that it has lost.
  oneRun @2 :Bool;
  # Its subscriptions end with the run of their relay.
}

struct PipePiece {
  # The next bytes of a frame of a session, or the receipt of such a piece.
  size @0 :UInt64;
  # The bytes of the whole frame.
  bytes @1 :Data;
  # At most 1 MiB of them.
  receipt @2 :Bool;
  # The sender has taken a piece, and has room for another.
}

struct ClientOpening {
  # Begins a link that carries producers or a consumer.
  node @0 :Text;
  # The node that serves their sessions.
}

struct ClientFrame {
  # A word about one handle, more bytes of the last word, or with neither a heartbeat.
  key @0 :UInt64;
  # The handle. The serving process gives no key twice.
  word @1 :ClientWord;
  # What is said.
  size @2 :UInt64;
  # The bytes of the Arrow stream that belongs to the word.
  bytes @3 :Data;
  # The next of them, at most 1 MiB.
}

struct HandleOpen {
  # Asks the owner for the terms of a step, or with a grant for a handle.
  domain @0 :Text;
  # The domain.
  step @1 :Text;
  # The ingestor or emitter.
  user @2 :Text;
  # The user of the session.
  log @3 :Text;
  # The log of a producer; empty for none.
  epoch @4 :UInt64;
  # Its epoch; 0 asks for a new one.
  grant @5 :HandleGrant;
  # What the session has agreed to.
}

struct HandleGrant {
  # What a session has agreed to.
  contract @0 :Data;
  # That of the terms.
  batches @1 :UInt64;
  # The credit in batches.
  bytes @2 :UInt64;
  # The credit in bytes.
}

struct HandleField {
  # One column of a client step.
  name @0 :Text;
  # Its name.
  type @1 :Datatype.Type;
  # Its type in the engine.
  declared @2 :Text;
  # Its type in NSPL.
  nullable @3 :Bool;
  # Values may be null.
  sensitive @4 :Bool;
  # It is declared SENSITIVE.
  document @5 :Bool;
  # Its texts are JSON.
}

struct HandleTerms {
  # Answers an open without a grant. The owner keeps nothing of it.
  fields @0 :List(HandleField);
  # In order.
  contract @1 :Data;
  # Digest of the fields, the mode and the routes.
  window @2 :UInt64;
  # Batches under way.
  ackTimeout @3 :Int64;
  # Nanoseconds.
  backoff @4 :Int64;
  # Nanoseconds.
  maxBackoff @5 :Int64;
  # Nanoseconds.
  rows @6 :UInt64;
  # The rows of the largest batch.
  bytes @7 :UInt64;
  # The bytes of the largest batch of an emitter.
  admitting @8 :Bool;
  # A producer may submit.
  epoch @9 :UInt64;
  # That of a producer with a log.
}

struct HandleAdmission {
  # Answers an open with a grant, and later tells a producer that its ingestor pauses or goes on.
  admitting @0 :Bool;
  # A producer may submit.
}

struct HandleSubmit {
  # Gives the owner a batch.
  batch @0 :UInt64;
  # Its number within the handle.
  resumes @1 :Bool;
  # As in the session's Submit.
  offset @2 :UInt64;
  # Likewise.
  lowest @3 :UInt64;
  # Likewise.
}

struct HandleAdmitting {
  # Tells that a batch has its place in the window, and waits for its clearance.
  batch @0 :UInt64;
  # Its number.
}

struct HandleClear {
  # Lets a batch enter the graph.
  batch @0 :UInt64;
  # Its number.
}

struct HandleOutcome {
  # What became of a batch.
  batch @0 :UInt64;
  # Its number.
  outcome @1 :UInt8;
  # A BatchOutcome of the session.
  fault @2 :Fault;
  # Why it is not completed.
  failed @3 :Data;
  # A bit for each row.
}

struct HandleOutput {
  # Gives a consumer an attempt. The fields are those of the session's Output.
  batch @0 :UInt64;
  # The same for each attempt.
  attempt @1 :UInt64;
  # New each time.
  tries @2 :UInt32;
  # This one included.
  relay @3 :Text;
  # Where the rows came from.
  branch @4 :Data;
  # Digest of their branch.
  rows @5 :UInt32;
  # Their number.
  time @6 :Int64;
  # Domain time in Unix nanoseconds.
}

struct HandleSettle {
  # Gives the verdict on an attempt.
  request @0 :UInt64;
  # Its number within the handle.
  attempt @1 :UInt64;
  # The attempt.
  verdict @2 :UInt8;
  # A Verdict of the session.
  reason @3 :Text;
  # For a rejection.
}

struct HandleSettled {
  # Answers a verdict.
  request @0 :UInt64;
  # Its number.
  settlement @1 :UInt8;
  # A Settlement of the session.
}

struct HandleClose {
  # Asks the owner to end a handle.
  reason @0 :UInt8;
  # A HandleEnd of the session.
  detach @1 :Bool;
  # The serving node has ended it already, and waits for no outcome.
}

struct HandleEnded {
  # Is the owner's last word about a handle. It also refuses an open.
  reason @0 :UInt8;
  # A HandleEnd of the session.
  fault @1 :Fault;
  # Why an open is refused.
}

struct StatePlace {
  # Names one saved state.
  domain @0 :Text;
  # The domain.
  kind @1 :Text;
  # The kind of its step, as people read it.
  name @2 :Text;
  # The step.
}

struct StatePosition {
  # Names one write of a state, and so what a copy holds after it.
  reign @0 :UInt64;
  # The reign of its owner.
  write @1 :UInt64;
  # It grows within the reign.
}

struct StatePiece {
  # Consecutive sections of one write.
  fingerprint @0 :Data;
  # Names the meaning of the state.
  at @1 :StatePosition;
  # The write.
  after @2 :StatePosition;
  # What a copy must hold to take the write; absent for one that replaces the copy.
  offset @3 :UInt64;
  # The sections of the write before these.
  sections @4 :List(Chunk);
  # As they are stored.
  more @5 :Bool;
  # Another piece follows.
  rewound @6 :Bool;
  # As in checkpoint.Header.
  restored @7 :Bool;
  # Likewise.
}

struct StateWrite {
  # Brings a replica a piece.
  place @0 :StatePlace;
  # The state.
  base @1 :UInt64;
  # The index at which the owner has read the replicas.
  piece @2 :StatePiece;
  # The piece.
}

struct StateQuestion {
  # Asks a holder for the position of its copy, or for a piece of it.
  place @0 :StatePlace;
  # The state.
  reign @1 :UInt64;
  # That of the asking owner. The holder applies its beginning first.
  offset @2 :UInt64;
  # The first section of the piece.
}

struct StateAnswer {
  # What a node says of its copy.
  verdict @0 :StateVerdict;
  # How the request has ended.
  at @1 :StatePosition;
  # For a position; absent without a copy.
  doubted @2 :Bool;
  # The store has lost its newest writes since that position.
}

struct Applied {
  # How far the leader has come.
  index @0 :UInt64;
  # The last entry that it has applied.
}

struct Activity {
  # What a step or relay is doing on a cluster node.
  times @0 :List(TimeReading);
  # Empty for a relay.
  queues @1 :List(QueueReading);
  # The inputs of a step.
  holds @2 :List(Text);
  # What holds an ingestor, as the label hold names it.
  lacks @3 :List(Text);
  # The relays whose state rows wait for.
  connection @4 :ConnectionReading;
  # Absent until a source or sink has tried.
  unattended @5 :Bool;
  # A client emitter has rows and no consumer.
  stalled @6 :Text;
  # Why its state takes no rows; empty when it does.
  subscribed @7 :UInt64;
  # Of a relay: the batches in the fullest queue of a BLOCKING subscription.
  awaiting @8 :UInt8;
  # Of an ingestor: the percentage of the recent time in which its source has only waited for
  # acknowledgements.
  pausedBy @9 :List(Text);
  # The joins that pause an ingestor.
}

struct TimeReading {
  # The time of a task in one occupation.
  occupation @0 :Occupation;
  # What it did.
  relay @1 :Text;
  # The full relay; empty for other occupations.
  total @2 :Int64;
  # Nanoseconds since its start.
  recent @3 :Int64;
  # Those of about the last second.
}

struct QueueReading {
  # One input of a step.
  relay @0 :Text;
  # The relay.
  batches @1 :UInt64;
  # Those that wait.
}

struct ConnectionReading {
  # The link of a step to its external system.
  fault @0 :Fault;
  # Absent while it works.
  nextTryPresent @1 :Bool;
  # Whether nextTry has a value.
  nextTry @2 :Int64;
  # Nanoseconds until then; absent when that is not known.
}

struct BranchReading {
  # A declared branch on a cluster node.
  name @0 :Text;
  # Its name.
  live @1 :UInt64;
  # Its concrete branches.
}

struct ErrorReading {
  # Equal events of one step.
  kind @0 :UInt8;
  # The revision.NodeKind of the step.
  name @1 :Text;
  # The step; empty for an event of the domain.
  event @2 :Text;
  # A report.Kind.
  severity @3 :UInt8;
  # As in package report.
  fault @4 :Fault;
  # Code, text and hint.
  relay @5 :Text;
  # The target of the failing route.
  count @6 :UInt64;
  # The events.
  rows @7 :UInt64;
  # Their rows.
  first @8 :Int64;
  # Unix nanoseconds.
  last @9 :Int64;
  # Likewise.
}

struct Vitals {
  # How a cluster node is.
  version @0 :Text;
  # That of its program.
  applied @1 :UInt64;
  # The last entry of the log that it has applied.
  memory @2 :UInt64;
  # The bytes that it uses.
  memoryLimit @3 :UInt64;
  # Those that it may use.
}

struct CutOrder {
  # Asks a node for its part in the cut of a backup. Without a domain it only keeps what is pinned,
  # or ends that.
  cut @0 :Text;
  # Names the cut among those of the caller.
  domain @1 :Text;
  # The domain.
  places @2 :List(StatePlace);
  # The states that the node saves.
  pin @3 :Bool;
  # It keeps them as they are then.
  end @4 :Bool;
  # It lets go of all that it keeps for the cut.
}

struct CutReport {
  # Answers the order of a cut.
  fault @0 :Text;
  # Why a state is not saved; empty when all are.
  dropped @1 :UInt64;
  # The records that ON QUIESCE has dropped in the present pause.
  rejected @2 :UInt64;
  # The requests that it has rejected.
  offsets @3 :List(GroupOffset);
  # Where the consumer groups of the node stand.
  waiting @4 :UInt64;
  # The rows in REQUIRED WAIT.
  unsent @5 :UInt64;
  # The rows that stuck emitters hold, and that no source or state delivers again.
}

struct GroupOffset {
  # Where a consumer group stands in one partition.
  ingestor @0 :Text;
  # The ingestor that reads it.
  partition @1 :Int32;
  # Its number.
  next @2 :Int64;
  # Offset of the first record that is not done; -1 when the ingestor does not know it.
  topicId @3 :Data;
  # Tells the topic from another one of the same name; empty when it is not known.
  topic @4 :Text;
  # Empty for the only one that the ingestor names.
}

struct CutQuestion {
  # Asks for a piece of a pinned state.
  cut @0 :Text;
  # As in CutOrder.
  place @1 :StatePlace;
  # The state.
  offset @2 :UInt64;
  # The first section of the piece.
}

struct ClientWord {
  # What the two ends of a link say about a handle.
  union {
    none @0 :Void;
    # Refused where a value is required.
    handleOpen @1 :HandleOpen;
    handleTerms @2 :HandleTerms;
    handleAdmission @3 :HandleAdmission;
    handleSubmit @4 :HandleSubmit;
    handleAdmitting @5 :HandleAdmitting;
    handleClear @6 :HandleClear;
    handleOutcome @7 :HandleOutcome;
    handleOutput @8 :HandleOutput;
    handleSettle @9 :HandleSettle;
    handleSettled @10 :HandleSettled;
    handleClose @11 :HandleClose;
    handleEnded @12 :HandleEnded;
  }
}
