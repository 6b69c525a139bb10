// Code generated from spec/ by go generate. DO NOT EDIT.

package machine

// DrainState is a state of the machine drain: the phases of a drain, in each of which a node
// waits at the barrier for the other nodes that make the same change.
type DrainState uint8

// The values of DrainState.
const (
	// DrainStateAgreeing: nothing has changed yet. A node is busy if it sees another revision of the
	// domain than the leader.
	DrainStateAgreeing DrainState = iota
	// DrainStateCheckingGates: a node is busy unless an earlier pause still holds the gates closed.
	// If any is, all close them again.
	DrainStateCheckingGates
	// DrainStateFlushingProducers: behind the closed gate of a relay, the producers of the node have
	// sent their batches to its owner.
	DrainStateFlushingProducers
	// DrainStateFlushingOwner: the owner of that relay has sent its batches to the nodes of its
	// consumers.
	DrainStateFlushingOwner
	// DrainStateGatesClosed: all gates are closed, and the consumers on the node have finished what
	// they held.
	DrainStateGatesClosed
	// DrainStatePausing: one round of emptying a paused domain. A node is busy if it holds rows or
	// has moved any.
	DrainStatePausing
	// DrainStateStopping: one round of emptying a domain whose intakes are closed, while timers still
	// run.
	DrainStateStopping
	// DrainStateFreezing: one round of emptying it with the timers standing still.
	DrainStateFreezing
	// DrainStateSettling: one round after the last writes of state, which acknowledge rows of other
	// nodes.
	DrainStateSettling
	// DrainStateEmpty: no node holds a row on its way. Nobody waits in this phase.
	DrainStateEmpty
	// DrainStateReporting: one round of telling senders what became of the rows that have passed the
	// closed gates.
	DrainStateReporting
	// DrainStateHandedOver: the node has ended the steps that go to other owners, and has written
	// their state for the last time.
	DrainStateHandedOver
)

// DrainStates lists the values in order. The result is the caller's own.
func DrainStates() []DrainState {
	return []DrainState{
		DrainStateAgreeing,
		DrainStateCheckingGates,
		DrainStateFlushingProducers,
		DrainStateFlushingOwner,
		DrainStateGatesClosed,
		DrainStatePausing,
		DrainStateStopping,
		DrainStateFreezing,
		DrainStateSettling,
		DrainStateEmpty,
		DrainStateReporting,
		DrainStateHandedOver,
	}
}

// String gives the name of the value.
func (s DrainState) String() string {
	switch s {
	case DrainStateAgreeing:
		return "AGREEING"
	case DrainStateCheckingGates:
		return "CHECKING_GATES"
	case DrainStateFlushingProducers:
		return "FLUSHING_PRODUCERS"
	case DrainStateFlushingOwner:
		return "FLUSHING_OWNER"
	case DrainStateGatesClosed:
		return "GATES_CLOSED"
	case DrainStatePausing:
		return "PAUSING"
	case DrainStateStopping:
		return "STOPPING"
	case DrainStateFreezing:
		return "FREEZING"
	case DrainStateSettling:
		return "SETTLING"
	case DrainStateEmpty:
		return "EMPTY"
	case DrainStateReporting:
		return "REPORTING"
	case DrainStateHandedOver:
		return "HANDED_OVER"
	}
	return "UNKNOWN"
}

// DrainStateInitial is the state in which the machine starts.
const DrainStateInitial = DrainStateAgreeing

// DrainEvent is something that happens to the machine drain.
type DrainEvent uint8

// The values of DrainEvent.
const (
	// DrainEventCloseGates: the change pauses some relays.
	DrainEventCloseGates DrainEvent = iota
	// DrainEventNextRelay: the next of them, in the order of the flow, has batches that go from one
	// node to another.
	DrainEventNextRelay
	// DrainEventPause: the change pauses the whole domain.
	DrainEventPause
	// DrainEventStop: the change stops or rebuilds the domain.
	DrainEventStop
	// DrainEventBusy: a node was busy in the round. Every node is in the first one.
	DrainEventBusy
	// DrainEventMove: the change gives steps of a living owner to another.
	DrainEventMove
	// DrainEventDone: all nodes have finished the phase.
	DrainEventDone
)

// DrainEvents lists the values in order. The result is the caller's own.
func DrainEvents() []DrainEvent {
	return []DrainEvent{
		DrainEventCloseGates,
		DrainEventNextRelay,
		DrainEventPause,
		DrainEventStop,
		DrainEventBusy,
		DrainEventMove,
		DrainEventDone,
	}
}

// String gives the name of the value.
func (e DrainEvent) String() string {
	switch e {
	case DrainEventCloseGates:
		return "CLOSE_GATES"
	case DrainEventNextRelay:
		return "NEXT_RELAY"
	case DrainEventPause:
		return "PAUSE"
	case DrainEventStop:
		return "STOP"
	case DrainEventBusy:
		return "BUSY"
	case DrainEventMove:
		return "MOVE"
	case DrainEventDone:
		return "DONE"
	}
	return "UNKNOWN"
}

// Terminal tells whether the machine has its outcome in the state.
func (s DrainState) Terminal() bool {
	switch s {
	case DrainStateHandedOver:
		return true
	}
	return false
}

// Next gives the state that follows an event. An event that the state does not accept leaves the
// state unchanged and gives false.
func (s DrainState) Next(event DrainEvent) (DrainState, bool) {
	switch s {
	case DrainStateAgreeing:
		switch event {
		case DrainEventCloseGates:
			return DrainStateCheckingGates, true
		case DrainEventPause:
			return DrainStatePausing, true
		case DrainEventStop:
			return DrainStateStopping, true
		}
	case DrainStateCheckingGates:
		switch event {
		case DrainEventNextRelay:
			return DrainStateFlushingProducers, true
		case DrainEventDone:
			return DrainStateGatesClosed, true
		}
	case DrainStateFlushingProducers:
		switch event {
		case DrainEventDone:
			return DrainStateFlushingOwner, true
		}
	case DrainStateFlushingOwner:
		switch event {
		case DrainEventNextRelay:
			return DrainStateFlushingProducers, true
		case DrainEventDone:
			return DrainStateGatesClosed, true
		}
	case DrainStateGatesClosed:
		switch event {
		case DrainEventMove:
			return DrainStateReporting, true
		}
	case DrainStatePausing:
		switch event {
		case DrainEventBusy:
			return DrainStatePausing, true
		case DrainEventDone:
			return DrainStateEmpty, true
		}
	case DrainStateStopping:
		switch event {
		case DrainEventBusy:
			return DrainStateStopping, true
		case DrainEventDone:
			return DrainStateFreezing, true
		}
	case DrainStateFreezing:
		switch event {
		case DrainEventBusy:
			return DrainStateFreezing, true
		case DrainEventDone:
			return DrainStateSettling, true
		}
	case DrainStateSettling:
		switch event {
		case DrainEventBusy:
			return DrainStateSettling, true
		case DrainEventDone:
			return DrainStateEmpty, true
		}
	case DrainStateEmpty:
		switch event {
		case DrainEventMove:
			return DrainStateHandedOver, true
		}
	case DrainStateReporting:
		switch event {
		case DrainEventBusy:
			return DrainStateReporting, true
		case DrainEventDone:
			return DrainStateHandedOver, true
		}
	}
	return s, false
}
