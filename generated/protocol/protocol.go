// Code generated from spec/ by go generate. DO NOT EDIT.

// Package protocol holds the figures of the session protocol that its schema cannot state.
package protocol

// LoginSeconds is the time from the start of a stream to Welcome or Refused.
const LoginSeconds = 10

// LoginFrameBytes is the size of the first frame.
const LoginFrameBytes = 16384

// AnswerDivisor is the divisor of the idle timeout that gives the time to answer a probe. The
// rest is the silence before the probe.
const AnswerDivisor = 4

// PingDivisor is the divisor of that silence that gives the least time between two pings of a
// client.
const PingDivisor = 4

// UnansweredPings is the number of Ping frames of a session whose Pong may wait to be sent.
const UnansweredPings = 16

// PipesPerPeer is the number of sessions that a node passes on to one other node.
const PipesPerPeer = 8

// SessionHandles is the number of producers that a session may have, and likewise of consumers.
const SessionHandles = 32

// CreditBatches is the largest credit of a handle in batches.
const CreditBatches = 1024

// SessionCreditBytes is the credit of all producers of a session, and likewise of its consumers.
const SessionCreditBytes = 33554432

// NodeCreditBytes is the credit of all producers of a node, and likewise of its consumers.
const NodeCreditBytes = 134217728

// SubmissionRows is the number of rows that a submitted batch may have.
const SubmissionRows = 65536

// SubmissionFrameBytes is the size of the frame of a submitted batch, unless the limit of all
// frames is lower.
const SubmissionFrameBytes = 4194304

// IngestorLogs is the number of logs of an ingestor that have had a producer within a day.
const IngestorLogs = 1024

// KeptVerdicts is the number of verdicts that a consumer can repeat.
const KeptVerdicts = 1024

// WaitingBytes is the size of the batches that wait for consumers on a node, from which emitters
// hold their relays back.
const WaitingBytes = 134217728

// ArrowTypes are the Arrow types that clients are promised, by NSPL type.
var ArrowTypes = map[string]string{
	"ARRAY<I64, 3>": "fixed_size_list<item: int64>[3]",
	"BOOL":          "bool",
	"DATETIME":      "timestamp[ns, tz=+00:00]",
	"F32":           "float32",
	"F64":           "float64",
	"I16":           "int16",
	"I32":           "int32",
	"I64":           "int64",
	"I8":            "int8",
	"STRING":        "utf8",
	"U16":           "uint16",
	"U32":           "uint32",
	"U64":           "uint64",
	"U8":            "uint8",
	"VEC<I64>":      "list<item: int64>",
}
