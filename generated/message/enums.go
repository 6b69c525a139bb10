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

// StateVerdict: What a node has done with a request about its copy of a state.
type StateVerdict uint8

// Values of StateVerdict.
const (
	// It has answered, or stored the piece. The last piece of a write is synced.
	StateVerdictDone StateVerdict = iota
	// The piece does not follow what it has.
	StateVerdictGap
	// It knows of a later reign.
	StateVerdictDeposed
)

// stateVerdictTotal is the number of values of StateVerdict.
const stateVerdictTotal = 3

var stateVerdictNames = [stateVerdictTotal]string{
	"DONE",
	"GAP",
	"DEPOSED",
}
var stateVerdictTexts = [stateVerdictTotal]string{
	"DONE",
	"GAP",
	"DEPOSED",
}

// Valid tells whether v is a declared value.
func (v StateVerdict) Valid() bool {
	return int(v) < stateVerdictTotal
}

// String gives the name in the spec.
func (v StateVerdict) String() string {
	if !v.Valid() {
		return fmt.Sprintf("StateVerdict(%d)", uint8(v))
	}
	return stateVerdictNames[v]
}

// Text gives the form that people read.
func (v StateVerdict) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("StateVerdict(%d)", uint8(v))
	}
	return stateVerdictTexts[v]
}

// ParseStateVerdict finds a value by the name in the spec.
func ParseStateVerdict(name string) (StateVerdict, bool) {
	for i, candidate := range stateVerdictNames {
		if candidate == name {
			return StateVerdict(i), true
		}
	}
	return 0, false
}

// Role: What the batches of a channel are to their relay.
type Role uint8

// Values of Role.
const (
	// They go from a producer to the owner of the relay.
	RoleProduced Role = iota
	// They go from the owner to consumers and to readers of its state.
	RoleRouted
	// They go from the owner to subscriptions.
	RoleWatched
)

// roleTotal is the number of values of Role.
const roleTotal = 3

var roleNames = [roleTotal]string{
	"PRODUCED",
	"ROUTED",
	"WATCHED",
}
var roleTexts = [roleTotal]string{
	"PRODUCED",
	"ROUTED",
	"WATCHED",
}

// Valid tells whether v is a declared value.
func (v Role) Valid() bool {
	return int(v) < roleTotal
}

// String gives the name in the spec.
func (v Role) String() string {
	if !v.Valid() {
		return fmt.Sprintf("Role(%d)", uint8(v))
	}
	return roleNames[v]
}

// Text gives the form that people read.
func (v Role) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("Role(%d)", uint8(v))
	}
	return roleTexts[v]
}

// ParseRole finds a value by the name in the spec.
func ParseRole(name string) (Role, bool) {
	for i, candidate := range roleNames {
		if candidate == name {
			return Role(i), true
		}
	}
	return 0, false
}

// Standing: How far an offered batch has come on its receiver.
type Standing uint8

// Values of Standing.
const (
	// It is not admitted yet. The sender offers it again.
	StandingWaiting Standing = iota
	// The runtime has it.
	StandingAdmitted
	// It is not admitted, and never will be.
	StandingRefused
	// The offer names another receiver than the present one.
	StandingStranger
	// The domain does not run on the node. The sender may offer it again.
	StandingAbsent
)

// standingTotal is the number of values of Standing.
const standingTotal = 5

var standingNames = [standingTotal]string{
	"WAITING",
	"ADMITTED",
	"REFUSED",
	"STRANGER",
	"ABSENT",
}
var standingTexts = [standingTotal]string{
	"WAITING",
	"ADMITTED",
	"REFUSED",
	"STRANGER",
	"ABSENT",
}

// Valid tells whether v is a declared value.
func (v Standing) Valid() bool {
	return int(v) < standingTotal
}

// String gives the name in the spec.
func (v Standing) String() string {
	if !v.Valid() {
		return fmt.Sprintf("Standing(%d)", uint8(v))
	}
	return standingNames[v]
}

// Text gives the form that people read.
func (v Standing) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("Standing(%d)", uint8(v))
	}
	return standingTexts[v]
}

// ParseStanding finds a value by the name in the spec.
func ParseStanding(name string) (Standing, bool) {
	for i, candidate := range standingNames {
		if candidate == name {
			return Standing(i), true
		}
	}
	return 0, false
}

// Duty: What the leader asks of a node for one domain.
type Duty uint8

// Values of Duty.
const (
	// Pause and drain.
	DutyEngage Duty = iota
	// Install the committed state without starting sources.
	DutyPrepare
	// Start the sources.
	DutyActivate
	// Tell what is known of a pause.
	DutyStatus
	// End a pause.
	DutyRelease
)

// dutyTotal is the number of values of Duty.
const dutyTotal = 5

var dutyNames = [dutyTotal]string{
	"ENGAGE",
	"PREPARE",
	"ACTIVATE",
	"STATUS",
	"RELEASE",
}
var dutyTexts = [dutyTotal]string{
	"ENGAGE",
	"PREPARE",
	"ACTIVATE",
	"STATUS",
	"RELEASE",
}

// Valid tells whether v is a declared value.
func (v Duty) Valid() bool {
	return int(v) < dutyTotal
}

// String gives the name in the spec.
func (v Duty) String() string {
	if !v.Valid() {
		return fmt.Sprintf("Duty(%d)", uint8(v))
	}
	return dutyNames[v]
}

// Text gives the form that people read.
func (v Duty) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("Duty(%d)", uint8(v))
	}
	return dutyTexts[v]
}

// ParseDuty finds a value by the name in the spec.
func ParseDuty(name string) (Duty, bool) {
	for i, candidate := range dutyNames {
		if candidate == name {
			return Duty(i), true
		}
	}
	return 0, false
}

// Stage: How far a node has come with a request.
type Stage uint8

// Values of Stage.
const (
	// Ask again.
	StageWorking Stage = iota
	// It waits at the barrier.
	StageMeeting
	// It has ended, with or without faults.
	StageDone
	// The nodes did not see the same state of the domain. Nothing was done.
	StageStale
)

// stageTotal is the number of values of Stage.
const stageTotal = 4

var stageNames = [stageTotal]string{
	"WORKING",
	"MEETING",
	"DONE",
	"STALE",
}
var stageTexts = [stageTotal]string{
	"WORKING",
	"MEETING",
	"DONE",
	"STALE",
}

// Valid tells whether v is a declared value.
func (v Stage) Valid() bool {
	return int(v) < stageTotal
}

// String gives the name in the spec.
func (v Stage) String() string {
	if !v.Valid() {
		return fmt.Sprintf("Stage(%d)", uint8(v))
	}
	return stageNames[v]
}

// Text gives the form that people read.
func (v Stage) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("Stage(%d)", uint8(v))
	}
	return stageTexts[v]
}

// ParseStage finds a value by the name in the spec.
func ParseStage(name string) (Stage, bool) {
	for i, candidate := range stageNames {
		if candidate == name {
			return Stage(i), true
		}
	}
	return 0, false
}

// Topic: What a reading is asked for.
type Topic uint8

// Values of Topic.
const (
	// What DESCRIBE and SHOW CLUSTER STATUS print.
	TopicDescription Topic = iota
	// Totals in place of flows, with activities and branches.
	TopicTraffic
	// The latest errors.
	TopicErrors
	// Without a domain, the vitals beside the troubles.
	TopicVitals
	// The counts of dropped rows, which the node then forgets.
	TopicResetDropped
)

// topicTotal is the number of values of Topic.
const topicTotal = 5

var topicNames = [topicTotal]string{
	"DESCRIPTION",
	"TRAFFIC",
	"ERRORS",
	"VITALS",
	"RESET_DROPPED",
}
var topicTexts = [topicTotal]string{
	"DESCRIPTION",
	"TRAFFIC",
	"ERRORS",
	"VITALS",
	"RESET_DROPPED",
}

// Valid tells whether v is a declared value.
func (v Topic) Valid() bool {
	return int(v) < topicTotal
}

// String gives the name in the spec.
func (v Topic) String() string {
	if !v.Valid() {
		return fmt.Sprintf("Topic(%d)", uint8(v))
	}
	return topicNames[v]
}

// Text gives the form that people read.
func (v Topic) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("Topic(%d)", uint8(v))
	}
	return topicTexts[v]
}

// ParseTopic finds a value by the name in the spec.
func ParseTopic(name string) (Topic, bool) {
	for i, candidate := range topicNames {
		if candidate == name {
			return Topic(i), true
		}
	}
	return 0, false
}

// LagUnit: What the lag of a source counts.
type LagUnit uint8

// Values of LagUnit.
const (
	// Records of a topic or stream.
	LagUnitRecords LagUnit = iota
	// Bytes of WAL.
	LagUnitBytes
	// Files.
	LagUnitFiles
)

// lagUnitTotal is the number of values of LagUnit.
const lagUnitTotal = 3

var lagUnitNames = [lagUnitTotal]string{
	"RECORDS",
	"BYTES",
	"FILES",
}
var lagUnitTexts = [lagUnitTotal]string{
	"RECORDS",
	"BYTES",
	"FILES",
}

// Valid tells whether v is a declared value.
func (v LagUnit) Valid() bool {
	return int(v) < lagUnitTotal
}

// String gives the name in the spec.
func (v LagUnit) String() string {
	if !v.Valid() {
		return fmt.Sprintf("LagUnit(%d)", uint8(v))
	}
	return lagUnitNames[v]
}

// Text gives the form that people read.
func (v LagUnit) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("LagUnit(%d)", uint8(v))
	}
	return lagUnitTexts[v]
}

// ParseLagUnit finds a value by the name in the spec.
func ParseLagUnit(name string) (LagUnit, bool) {
	for i, candidate := range lagUnitNames {
		if candidate == name {
			return LagUnit(i), true
		}
	}
	return 0, false
}

// Occupation: What a task spends time on.
type Occupation uint8

// Values of Occupation.
const (
	// Nothing.
	OccupationIdle Occupation = iota
	// Its rows and its state.
	OccupationWorking
	// Waiting for room in a relay.
	OccupationRelay
	// Waiting for its sink.
	OccupationSink
	// Waiting at a closed gate.
	OccupationGate
	// Waiting for its state.
	OccupationState
)

// occupationTotal is the number of values of Occupation.
const occupationTotal = 6

var occupationNames = [occupationTotal]string{
	"IDLE",
	"WORKING",
	"RELAY",
	"SINK",
	"GATE",
	"STATE",
}
var occupationTexts = [occupationTotal]string{
	"IDLE",
	"WORKING",
	"RELAY",
	"SINK",
	"GATE",
	"STATE",
}

// Valid tells whether v is a declared value.
func (v Occupation) Valid() bool {
	return int(v) < occupationTotal
}

// String gives the name in the spec.
func (v Occupation) String() string {
	if !v.Valid() {
		return fmt.Sprintf("Occupation(%d)", uint8(v))
	}
	return occupationNames[v]
}

// Text gives the form that people read.
func (v Occupation) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("Occupation(%d)", uint8(v))
	}
	return occupationTexts[v]
}

// ParseOccupation finds a value by the name in the spec.
func ParseOccupation(name string) (Occupation, bool) {
	for i, candidate := range occupationNames {
		if candidate == name {
			return Occupation(i), true
		}
	}
	return 0, false
}
