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
