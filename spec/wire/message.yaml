package: message
doc: |
  What nodes send to each other. Nothing of it is stored. Package operation says which operation
  carries which record.
enums:
  - name: Ground
    doc: Why an exchange has no answer. The first four come from a handler, the others from the transport.
    values:
      - {name: FAILED, doc: The operation ran and failed.}
      - {name: REJECTED, doc: The node does not serve the subject.}
      - {name: UNAVAILABLE, doc: The subject does not exist there.}
      - {name: NOT_READY, doc: The subject cannot answer yet.}
      - {name: FULL, doc: The subject is a capacity that is used up.}
      - {name: UNSERVED, doc: The connection does not serve the operation.}
      - {name: MALFORMED, doc: The message breaks the wire contract.}
  - name: GossipVerdict
    doc: Whether a node took a gossip exchange.
    values:
      - {name: TAKEN, doc: The answer holds its half of the exchange.}
      - {name: TOO_LARGE, doc: The message exceeds the gossip bound.}
      - {name: UNREGISTERED, doc: The sender could not become an outbound peer.}
      - {name: STOPPED, doc: The gossip receiver has shut down.}
      - {name: FOREIGN, doc: The two nodes belong to clusters of different births.}
structs:
  - name: Hello
    doc: Binds a connection. The fingerprint travels in a header, because it must be compared before anything is decoded.
    fields:
      - {name: Node, type: string, doc: The dialling node.}
      - {name: Class, type: u8, doc: The traffic class of the connection.}
      - {name: Endpoint, type: string, doc: The host and port that the dialling node advertises.}
      - {name: Epoch, type: u64, doc: The dialling process.}
  - name: Welcome
    doc: Accepts a hello.
    fields:
      - {name: Epoch, type: u64, doc: The listening process.}
  - name: Reconnect
    doc: Follows the welcome on its stream, and asks the dialling node to replace this connection.
    fields:
      - {name: Generation, type: u64, doc: The generation of the listener's credentials that was replaced.}
  - name: Refusal
    doc: Ends an exchange in place of an answer.
    fields:
      - {name: Ground, type: Ground, doc: What the caller decides on.}
      - {name: Subject, type: string, doc: What was refused.}
      - {name: Reason, type: string, doc: Text for operators; only with FAILED and MALFORMED.}
  - name: Process
    doc: One run of a node.
    fields:
      - {name: Node, type: string, doc: The stable name.}
      - {name: Incarnation, type: u64, doc: Higher for a later run.}
  - name: GossipSummary
    doc: How much the sender knows of one process.
    fields:
      - {name: Of, type: Process, doc: The process.}
      - {name: Heartbeat, type: u64, doc: Its rounds so far.}
      - {name: Version, type: u64, doc: The sender has every change up to this one that still counts.}
      - {name: Floor, type: u64, doc: The sender may lack the tombstones up to this version and holds no key that they deleted.}
  - name: GossipEntry
    doc: The last change of one key.
    fields:
      - {name: Key, type: string, doc: The key.}
      - {name: Value, type: string, doc: Its value.}
      - {name: Version, type: u64, doc: Number of the change among those of its process.}
      - {name: Deleted, type: bool, doc: The entry is a tombstone.}
  - name: GossipDelta
    doc: The entries of one process in a range of versions.
    fields:
      - {name: Known, type: GossipSummary, doc: What the sender knows of the process.}
      - {name: After, type: u64, doc: The range begins behind this version.}
      - {name: Through, type: u64, doc: Its last version.}
      - {name: Entries, type: "[]GossipEntry", doc: Oldest first.}
  - name: Gossip
    doc: A request or an answer of an exchange.
    fields:
      - {name: Summaries, type: "[]GossipSummary", doc: The processes that the sender speaks of; empty when it wants no answer.}
      - {name: Deltas, type: "[]GossipDelta", doc: What the receiver lacks.}
      - {name: Birth, type: u64, doc: The cluster that the sender belongs to; 0 while it knows none.}
  - name: GossipAnswer
    doc: The other half of a gossip exchange, or why there is none.
    fields:
      - {name: Verdict, type: GossipVerdict, doc: Whether the exchange was taken.}
      - {name: Gossip, type: Gossip, doc: Empty unless it was.}
  - name: RaftMessage
    doc: One message of the consensus protocol.
    fields:
      - {name: Encoded, type: bytes, doc: The message in the encoding of the Raft library.}
  - name: RaftMessages
    doc: Consensus messages for one member.
    fields:
      - {name: Messages, type: "[]RaftMessage", doc: In the order of sending.}
  - name: RaftRoute
    doc: Opens an append stream.
    fields:
      - {name: Leader, type: u64, doc: Member id of the sender.}
      - {name: Follower, type: u64, doc: Member id of the receiver.}
  - name: Chunk
    doc: A part of a transfer that only the owning protocol reads.
    fields:
      - {name: Bytes, type: bytes, doc: The next bytes.}
  - name: Receipt
    doc: Confirms a complete transfer.
    fields:
      - {name: Length, type: u64, doc: Number of bytes taken.}
  - name: Content
    doc: Names the files of a resource version.
    fields:
      - {name: Root, type: bytes, doc: Their digest.}
  - name: ContentQuestion
    doc: Asks what a node has.
    fields:
      - {name: Contents, type: "[]Content", doc: What is asked for.}
      - {name: Awaited, type: u64, doc: "If an upload waits, the log index that the node must have applied; otherwise 0."}
  - name: ContentStatus
    doc: What a node has of one content.
    fields:
      - {name: Ready, type: bool, doc: It is installed and verified.}
      - {name: Fault, type: string, doc: Why the node cannot store it; only for an upload that waits.}
  - name: ContentAnswer
    doc: Tells what a node has.
    fields:
      - {name: Contents, type: "[]ContentStatus", doc: In the order of the question.}
