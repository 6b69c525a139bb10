// Code generated from spec/ by go generate. DO NOT EDIT.

package machine

// ShutdownState is a state of the machine shutdown: the end of a server process. One deadline,
// counted from the first stop request, bounds all phases.
type ShutdownState uint8

// The values of ShutdownState.
const (
	// ShutdownStateServing: the process starts or serves. A stop request during the start takes
	// effect at its end.
	ShutdownStateServing ShutdownState = iota
	// ShutdownStateAdmission: it marks itself terminating, closes its listeners, and lets another
	// node lead.
	ShutdownStateAdmission
	// ShutdownStateDrainSupport: it has its steps moved to other nodes, and finishes what it has
	// admitted, within the drain timeout.
	ShutdownStateDrainSupport
	// ShutdownStateTerminalTeardown: it ends sessions, commands, consensus and the interconnect, and
	// closes its stores.
	ShutdownStateTerminalTeardown
	// ShutdownStateStopped: every phase has finished. The exit code is 0.
	ShutdownStateStopped
	// ShutdownStateForced: the process has exited in the middle of a phase. The other nodes see a
	// crash.
	ShutdownStateForced
)

// ShutdownStates lists the values in order. The result is the caller's own.
func ShutdownStates() []ShutdownState {
	return []ShutdownState{
		ShutdownStateServing,
		ShutdownStateAdmission,
		ShutdownStateDrainSupport,
		ShutdownStateTerminalTeardown,
		ShutdownStateStopped,
		ShutdownStateForced,
	}
}

// String gives the name of the value.
func (s ShutdownState) String() string {
	switch s {
	case ShutdownStateServing:
		return "SERVING"
	case ShutdownStateAdmission:
		return "ADMISSION"
	case ShutdownStateDrainSupport:
		return "DRAIN_SUPPORT"
	case ShutdownStateTerminalTeardown:
		return "TERMINAL_TEARDOWN"
	case ShutdownStateStopped:
		return "STOPPED"
	case ShutdownStateForced:
		return "FORCED"
	}
	return "UNKNOWN"
}

// ShutdownStateInitial is the state in which the machine starts.
const ShutdownStateInitial = ShutdownStateServing

// ShutdownEvent is something that happens to the machine shutdown.
type ShutdownEvent uint8

// The values of ShutdownEvent.
const (
	// ShutdownEventBegin: SIGINT or SIGTERM has come, or a listener has failed.
	ShutdownEventBegin ShutdownEvent = iota
	// ShutdownEventFinished: the phase is completed, or its work is abandoned.
	ShutdownEventFinished
	// ShutdownEventForce: the deadline has passed, or a second signal has come.
	ShutdownEventForce
)

// ShutdownEvents lists the values in order. The result is the caller's own.
func ShutdownEvents() []ShutdownEvent {
	return []ShutdownEvent{
		ShutdownEventBegin,
		ShutdownEventFinished,
		ShutdownEventForce,
	}
}

// String gives the name of the value.
func (e ShutdownEvent) String() string {
	switch e {
	case ShutdownEventBegin:
		return "BEGIN"
	case ShutdownEventFinished:
		return "FINISHED"
	case ShutdownEventForce:
		return "FORCE"
	}
	return "UNKNOWN"
}

// Terminal tells whether the machine has its outcome in the state.
func (s ShutdownState) Terminal() bool {
	switch s {
	case ShutdownStateStopped, ShutdownStateForced:
		return true
	}
	return false
}

// Next gives the state that follows an event. An event that the state does not accept leaves the
// state unchanged and gives false.
func (s ShutdownState) Next(event ShutdownEvent) (ShutdownState, bool) {
	switch s {
	case ShutdownStateServing:
		switch event {
		case ShutdownEventBegin:
			return ShutdownStateAdmission, true
		case ShutdownEventForce:
			return ShutdownStateForced, true
		}
	case ShutdownStateAdmission:
		switch event {
		case ShutdownEventFinished:
			return ShutdownStateDrainSupport, true
		case ShutdownEventForce:
			return ShutdownStateForced, true
		}
	case ShutdownStateDrainSupport:
		switch event {
		case ShutdownEventFinished:
			return ShutdownStateTerminalTeardown, true
		case ShutdownEventForce:
			return ShutdownStateForced, true
		}
	case ShutdownStateTerminalTeardown:
		switch event {
		case ShutdownEventFinished:
			return ShutdownStateStopped, true
		case ShutdownEventForce:
			return ShutdownStateForced, true
		}
	}
	return s, false
}
