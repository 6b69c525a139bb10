// Code generated from spec/ by go generate. DO NOT EDIT.

package machine

// ArrivalState is a state of the machine arrival: the last batch of one channel, as its receiver
// keeps it. A sender that offers it again learns from this state whether to send the body or what
// became of it, so no batch is admitted twice.
//
// Basis: IC-256, IC-321, IC-335.
type ArrivalState uint8

// The values of ArrivalState.
const (
	// ArrivalStateUnknown: nothing of this sequence number is here.
	ArrivalStateUnknown ArrivalState = iota
	// ArrivalStateReserved: body, decoded batch, scratch and queue place are reserved.
	ArrivalStateReserved
	// ArrivalStateReceived: the body is here and waits for its turn in the channel.
	ArrivalStateReceived
	// ArrivalStateAdmitted: the runtime has it.
	ArrivalStateAdmitted
	// ArrivalStateRefused: it did not decode, or its branch is gone.
	ArrivalStateRefused
	// ArrivalStateCancelled: fenced for good.
	ArrivalStateCancelled
)

// ArrivalStates lists the values in order. The result is the caller's own.
func ArrivalStates() []ArrivalState {
	return []ArrivalState{
		ArrivalStateUnknown,
		ArrivalStateReserved,
		ArrivalStateReceived,
		ArrivalStateAdmitted,
		ArrivalStateRefused,
		ArrivalStateCancelled,
	}
}

// String gives the name of the value.
func (s ArrivalState) String() string {
	switch s {
	case ArrivalStateUnknown:
		return "UNKNOWN"
	case ArrivalStateReserved:
		return "RESERVED"
	case ArrivalStateReceived:
		return "RECEIVED"
	case ArrivalStateAdmitted:
		return "ADMITTED"
	case ArrivalStateRefused:
		return "REFUSED"
	case ArrivalStateCancelled:
		return "CANCELLED"
	}
	return "UNKNOWN"
}

// ArrivalStateInitial is the state in which the machine starts.
const ArrivalStateInitial = ArrivalStateUnknown

// ArrivalEvent is something that happens to the machine arrival.
type ArrivalEvent uint8

// The values of ArrivalEvent.
const (
	// ArrivalEventOpened: the sender asks for capacity.
	ArrivalEventOpened ArrivalEvent = iota
	// ArrivalEventBody: exactly the announced bytes have arrived.
	ArrivalEventBody
	// ArrivalEventLost: the stream ended before the body was complete.
	ArrivalEventLost
	// ArrivalEventAdmit: its turn has come, the rows' watches are charged, and the payload is valid.
	ArrivalEventAdmit
	// ArrivalEventRefuse: the payload or its branch is refused.
	ArrivalEventRefuse
	// ArrivalEventCancel: the sender cancels, its process or membership ends, or the branch is
	// evicted.
	ArrivalEventCancel
)

// ArrivalEvents lists the values in order. The result is the caller's own.
func ArrivalEvents() []ArrivalEvent {
	return []ArrivalEvent{
		ArrivalEventOpened,
		ArrivalEventBody,
		ArrivalEventLost,
		ArrivalEventAdmit,
		ArrivalEventRefuse,
		ArrivalEventCancel,
	}
}

// String gives the name of the value.
func (e ArrivalEvent) String() string {
	switch e {
	case ArrivalEventOpened:
		return "OPENED"
	case ArrivalEventBody:
		return "BODY"
	case ArrivalEventLost:
		return "LOST"
	case ArrivalEventAdmit:
		return "ADMIT"
	case ArrivalEventRefuse:
		return "REFUSE"
	case ArrivalEventCancel:
		return "CANCEL"
	}
	return "UNKNOWN"
}

// Terminal tells whether the machine has its outcome in the state.
func (s ArrivalState) Terminal() bool {
	switch s {
	case ArrivalStateAdmitted, ArrivalStateRefused, ArrivalStateCancelled:
		return true
	}
	return false
}

// Next gives the state that follows an event. An event that the state does not accept leaves the
// state unchanged and gives false.
func (s ArrivalState) Next(event ArrivalEvent) (ArrivalState, bool) {
	switch s {
	case ArrivalStateUnknown:
		switch event {
		case ArrivalEventOpened:
			return ArrivalStateReserved, true
		case ArrivalEventCancel:
			return ArrivalStateCancelled, true
		}
	case ArrivalStateReserved:
		switch event {
		case ArrivalEventOpened:
			return ArrivalStateReserved, true
		case ArrivalEventBody:
			return ArrivalStateReceived, true
		case ArrivalEventLost:
			return ArrivalStateUnknown, true
		case ArrivalEventCancel:
			return ArrivalStateCancelled, true
		}
	case ArrivalStateReceived:
		switch event {
		case ArrivalEventOpened:
			return ArrivalStateReceived, true
		case ArrivalEventAdmit:
			return ArrivalStateAdmitted, true
		case ArrivalEventRefuse:
			return ArrivalStateRefused, true
		case ArrivalEventCancel:
			return ArrivalStateCancelled, true
		}
	case ArrivalStateAdmitted:
		switch event {
		case ArrivalEventOpened, ArrivalEventCancel:
			return ArrivalStateAdmitted, true
		}
	case ArrivalStateRefused:
		switch event {
		case ArrivalEventOpened:
			return ArrivalStateRefused, true
		}
	case ArrivalStateCancelled:
		switch event {
		case ArrivalEventOpened:
			return ArrivalStateCancelled, true
		}
	}
	return s, false
}
