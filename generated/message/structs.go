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

// GossipDigest: How much is known of a process.
type GossipDigest struct {
	// Process: The process.
	Process Process
	// Heartbeat: Its newest heartbeat.
	Heartbeat uint64
	// Version: The newest version of its keys.
	Version uint64
	// Base: Deletions up to this version are accounted for.
	Base uint64
}

// GossipEntry: One key of a process.
type GossipEntry struct {
	// Key: Its name.
	Key string
	// Value: Its value.
	Value string
	// Version: The version of its last change.
	Version uint64
	// Deleted: Whether the entry is a tombstone.
	Deleted bool
}

// GossipUpdate: What the receiver lacks of one process.
type GossipUpdate struct {
	// Reached: What the receiver knows afterwards.
	Reached GossipDigest
	// Whole: Whether the entries replace all that was known.
	Whole bool
	// Entries: Oldest version first.
	Entries []GossipEntry
}

// Gossip: One half of a gossip exchange.
type Gossip struct {
	// Digests: What the sender knows.
	Digests []GossipDigest
	// Updates: What the receiver lacks.
	Updates []GossipUpdate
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
