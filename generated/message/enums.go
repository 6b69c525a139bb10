// Code generated from spec/ by go generate. DO NOT EDIT.

package message

import "fmt"

// Ground: Why an exchange has no answer. The first four come from a handler, the others from the
// transport.
type Ground uint8

// Values of Ground.
const (
	// The operation ran and failed.
	GroundFailed Ground = iota
	// The node does not serve the subject.
	GroundRejected
	// The subject does not exist there.
	GroundUnavailable
	// The subject cannot answer yet.
	GroundNotReady
	// The subject is a capacity that is used up.
	GroundFull
	// The connection does not serve the operation.
	GroundUnserved
	// The message breaks the wire contract.
	GroundMalformed
)

// groundTotal is the number of values of Ground.
const groundTotal = 7

var groundNames = [groundTotal]string{
	"FAILED",
	"REJECTED",
	"UNAVAILABLE",
	"NOT_READY",
	"FULL",
	"UNSERVED",
	"MALFORMED",
}
var groundTexts = [groundTotal]string{
	"FAILED",
	"REJECTED",
	"UNAVAILABLE",
	"NOT_READY",
	"FULL",
	"UNSERVED",
	"MALFORMED",
}

// Valid tells whether v is a declared value.
func (v Ground) Valid() bool {
	return int(v) < groundTotal
}

// String gives the name in the spec.
func (v Ground) String() string {
	if !v.Valid() {
		return fmt.Sprintf("Ground(%d)", uint8(v))
	}
	return groundNames[v]
}

// Text gives the form that people read.
func (v Ground) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("Ground(%d)", uint8(v))
	}
	return groundTexts[v]
}

// ParseGround finds a value by the name in the spec.
func ParseGround(name string) (Ground, bool) {
	for i, candidate := range groundNames {
		if candidate == name {
			return Ground(i), true
		}
	}
	return 0, false
}

// GossipVerdict: Whether a node took a gossip exchange.
type GossipVerdict uint8

// Values of GossipVerdict.
const (
	// The answer holds its half of the exchange.
	GossipVerdictTaken GossipVerdict = iota
	// The message exceeds the gossip bound.
	GossipVerdictTooLarge
	// The sender could not become an outbound peer.
	GossipVerdictUnregistered
	// The gossip receiver has shut down.
	GossipVerdictStopped
	// The two nodes belong to clusters of different births.
	GossipVerdictForeign
)

// gossipVerdictTotal is the number of values of GossipVerdict.
const gossipVerdictTotal = 5

var gossipVerdictNames = [gossipVerdictTotal]string{
	"TAKEN",
	"TOO_LARGE",
	"UNREGISTERED",
	"STOPPED",
	"FOREIGN",
}
var gossipVerdictTexts = [gossipVerdictTotal]string{
	"TAKEN",
	"TOO_LARGE",
	"UNREGISTERED",
	"STOPPED",
	"FOREIGN",
}

// Valid tells whether v is a declared value.
func (v GossipVerdict) Valid() bool {
	return int(v) < gossipVerdictTotal
}

// String gives the name in the spec.
func (v GossipVerdict) String() string {
	if !v.Valid() {
		return fmt.Sprintf("GossipVerdict(%d)", uint8(v))
	}
	return gossipVerdictNames[v]
}

// Text gives the form that people read.
func (v GossipVerdict) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("GossipVerdict(%d)", uint8(v))
	}
	return gossipVerdictTexts[v]
}

// ParseGossipVerdict finds a value by the name in the spec.
func ParseGossipVerdict(name string) (GossipVerdict, bool) {
	for i, candidate := range gossipVerdictNames {
		if candidate == name {
			return GossipVerdict(i), true
		}
	}
	return 0, false
}
