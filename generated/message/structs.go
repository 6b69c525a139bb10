// Code generated from spec/ by go generate. DO NOT EDIT.

package message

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
