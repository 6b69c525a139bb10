// Code generated from spec/ by go generate. DO NOT EDIT.

package machine

// RolloutState is a state of the machine rollout: how far the leader has come with one domain. It
// keeps this in memory, for one tenure.
type RolloutState uint8

// The values of RolloutState.
const (
	// RolloutStateQueued: the tenure has begun, and other domains come up first.
	RolloutStateQueued RolloutState = iota
	// RolloutStatePreparing: the nodes drain what must end, and build the committed revision. No new
	// source delivers.
	RolloutStatePreparing
	// RolloutStateActivating: all nodes are prepared, and start their sources.
	RolloutStateActivating
	// RolloutStateSettled: the last installation has succeeded or failed. Nothing is under way.
	RolloutStateSettled
)

// RolloutStates lists the values in order. The result is the caller's own.
func RolloutStates() []RolloutState {
	return []RolloutState{
		RolloutStateQueued,
		RolloutStatePreparing,
		RolloutStateActivating,
		RolloutStateSettled,
	}
}

// String gives the name of the value.
func (s RolloutState) String() string {
	switch s {
	case RolloutStateQueued:
		return "QUEUED"
	case RolloutStatePreparing:
		return "PREPARING"
	case RolloutStateActivating:
		return "ACTIVATING"
	case RolloutStateSettled:
		return "SETTLED"
	}
	return "UNKNOWN"
}

// RolloutStateInitial is the state in which the machine starts.
const RolloutStateInitial = RolloutStateQueued

// RolloutEvent is something that happens to the machine rollout.
type RolloutEvent uint8

// The values of RolloutEvent.
const (
	// RolloutEventBegin: the schedule has changed, a command waits, a node lacks the domain, missing
	// content has arrived, a failed build is due again, or the domain has its turn to come up.
	RolloutEventBegin RolloutEvent = iota
	// RolloutEventPrepared: every live node has built the revision of a running domain, or of one
	// whose partitions are being split.
	RolloutEventPrepared
	// RolloutEventRepeat: the schedule or the nodes have changed during the installation.
	RolloutEventRepeat
	// RolloutEventEnd: all nodes have finished, or one has failed.
	RolloutEventEnd
)

// RolloutEvents lists the values in order. The result is the caller's own.
func RolloutEvents() []RolloutEvent {
	return []RolloutEvent{
		RolloutEventBegin,
		RolloutEventPrepared,
		RolloutEventRepeat,
		RolloutEventEnd,
	}
}

// String gives the name of the value.
func (e RolloutEvent) String() string {
	switch e {
	case RolloutEventBegin:
		return "BEGIN"
	case RolloutEventPrepared:
		return "PREPARED"
	case RolloutEventRepeat:
		return "REPEAT"
	case RolloutEventEnd:
		return "END"
	}
	return "UNKNOWN"
}

// Terminal tells whether the machine has its outcome in the state.
func (s RolloutState) Terminal() bool {
	return false
}

// Next gives the state that follows an event. An event that the state does not accept leaves the
// state unchanged and gives false.
func (s RolloutState) Next(event RolloutEvent) (RolloutState, bool) {
	switch s {
	case RolloutStateQueued:
		switch event {
		case RolloutEventBegin:
			return RolloutStatePreparing, true
		}
	case RolloutStatePreparing:
		switch event {
		case RolloutEventPrepared:
			return RolloutStateActivating, true
		case RolloutEventRepeat:
			return RolloutStatePreparing, true
		case RolloutEventEnd:
			return RolloutStateSettled, true
		}
	case RolloutStateActivating:
		switch event {
		case RolloutEventRepeat:
			return RolloutStatePreparing, true
		case RolloutEventEnd:
			return RolloutStateSettled, true
		}
	case RolloutStateSettled:
		switch event {
		case RolloutEventBegin:
			return RolloutStatePreparing, true
		}
	}
	return s, false
}
