# Code generated from spec/ by go generate. DO NOT EDIT.
# Wire form of the records of package message. What nodes send to each other. Nothing of it is
# stored. Package operation says which operation carries which record.
@0xc434583e5fe46b05;

using Go = import "/go.capnp";
$Go.package("messagewire");
$Go.import("nervix/generated/message/messagewire");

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
