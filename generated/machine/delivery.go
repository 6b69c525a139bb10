// Code generated from spec/ by go generate. DO NOT EDIT.

package machine

// DeliveryState is a state of the machine delivery: one batch on its way to another node, as its
// sender sees it.
//
// Basis: IC-256, IC-266.
type DeliveryState uint8

// The values of DeliveryState.
const (
	// DeliveryStateOpening: a stream is leased and the receiver is asked for capacity.
	DeliveryStateOpening DeliveryState = iota
	// DeliveryStateSending: capacity is granted; the body flows.
	DeliveryStateSending
	// DeliveryStateReceived: the receiving process has the whole body.
	DeliveryStateReceived
	// DeliveryStateAdmitted: the runtime accepted the batch; the channel is free and attached rows
	// are awaited.
	DeliveryStateAdmitted
	// DeliveryStateSettled: nothing is awaited any more.
	DeliveryStateSettled
	// DeliveryStateRefused: never admitted, and never will be; every row failed.
	DeliveryStateRefused
	// DeliveryStateIndeterminate: the receiver's process ended; every row failed, and the batch may
	// have been admitted.
	DeliveryStateIndeterminate
)

// DeliveryStates lists the values in order. The result is the caller's own.
func DeliveryStates() []DeliveryState {
	return []DeliveryState{
		DeliveryStateOpening,
		DeliveryStateSending,
		DeliveryStateReceived,
		DeliveryStateAdmitted,
		DeliveryStateSettled,
		DeliveryStateRefused,
		DeliveryStateIndeterminate,
	}
}

// String gives the name of the value.
func (s DeliveryState) String() string {
	switch s {
	case DeliveryStateOpening:
		return "OPENING"
	case DeliveryStateSending:
		return "SENDING"
	case DeliveryStateReceived:
		return "RECEIVED"
	case DeliveryStateAdmitted:
		return "ADMITTED"
	case DeliveryStateSettled:
		return "SETTLED"
	case DeliveryStateRefused:
		return "REFUSED"
	case DeliveryStateIndeterminate:
		return "INDETERMINATE"
	}
	return "UNKNOWN"
}

// DeliveryStateInitial is the state in which the machine starts.
const DeliveryStateInitial = DeliveryStateOpening

// DeliveryEvent is something that happens to the machine delivery.
type DeliveryEvent uint8

// The values of DeliveryEvent.
const (
	// DeliveryEventGranted: the receiver reserved everything the batch needs.
	DeliveryEventGranted DeliveryEvent = iota
	// DeliveryEventConfirmed: the receiver has the body.
	DeliveryEventConfirmed
	// DeliveryEventAdmitted: the terminal admission outcome, or what reconciliation tells.
	DeliveryEventAdmitted
	// DeliveryEventUnknown: after a lost connection the same process says that it has no such body.
	DeliveryEventUnknown
	// DeliveryEventRefused: a refusal, a fence, or a cancellation that won.
	DeliveryEventRefused
	// DeliveryEventRowsSettled: the last attached row has its outcome, or there is none.
	DeliveryEventRowsSettled
	// DeliveryEventSilent: fifteen passes without a report about an admitted batch.
	DeliveryEventSilent
	// DeliveryEventEpochChanged: the receiver is another process.
	DeliveryEventEpochChanged
)

// DeliveryEvents lists the values in order. The result is the caller's own.
func DeliveryEvents() []DeliveryEvent {
	return []DeliveryEvent{
		DeliveryEventGranted,
		DeliveryEventConfirmed,
		DeliveryEventAdmitted,
		DeliveryEventUnknown,
		DeliveryEventRefused,
		DeliveryEventRowsSettled,
		DeliveryEventSilent,
		DeliveryEventEpochChanged,
	}
}

// String gives the name of the value.
func (e DeliveryEvent) String() string {
	switch e {
	case DeliveryEventGranted:
		return "GRANTED"
	case DeliveryEventConfirmed:
		return "CONFIRMED"
	case DeliveryEventAdmitted:
		return "ADMITTED"
	case DeliveryEventUnknown:
		return "UNKNOWN"
	case DeliveryEventRefused:
		return "REFUSED"
	case DeliveryEventRowsSettled:
		return "ROWS_SETTLED"
	case DeliveryEventSilent:
		return "SILENT"
	case DeliveryEventEpochChanged:
		return "EPOCH_CHANGED"
	}
	return "UNKNOWN"
}

// Terminal tells whether the machine has its outcome in the state.
func (s DeliveryState) Terminal() bool {
	switch s {
	case DeliveryStateSettled, DeliveryStateRefused, DeliveryStateIndeterminate:
		return true
	}
	return false
}

// Next gives the state that follows an event. An event that the state does not accept leaves the
// state unchanged and gives false.
func (s DeliveryState) Next(event DeliveryEvent) (DeliveryState, bool) {
	switch s {
	case DeliveryStateOpening:
		switch event {
		case DeliveryEventGranted:
			return DeliveryStateSending, true
		case DeliveryEventConfirmed:
			return DeliveryStateReceived, true
		case DeliveryEventAdmitted:
			return DeliveryStateAdmitted, true
		case DeliveryEventUnknown:
			return DeliveryStateOpening, true
		case DeliveryEventRefused:
			return DeliveryStateRefused, true
		case DeliveryEventEpochChanged:
			return DeliveryStateIndeterminate, true
		}
	case DeliveryStateSending:
		switch event {
		case DeliveryEventConfirmed:
			return DeliveryStateReceived, true
		case DeliveryEventAdmitted:
			return DeliveryStateAdmitted, true
		case DeliveryEventUnknown:
			return DeliveryStateOpening, true
		case DeliveryEventRefused:
			return DeliveryStateRefused, true
		case DeliveryEventEpochChanged:
			return DeliveryStateIndeterminate, true
		}
	case DeliveryStateReceived:
		switch event {
		case DeliveryEventAdmitted:
			return DeliveryStateAdmitted, true
		case DeliveryEventUnknown:
			return DeliveryStateOpening, true
		case DeliveryEventRefused:
			return DeliveryStateRefused, true
		case DeliveryEventEpochChanged:
			return DeliveryStateIndeterminate, true
		}
	case DeliveryStateAdmitted:
		switch event {
		case DeliveryEventRowsSettled, DeliveryEventSilent:
			return DeliveryStateSettled, true
		}
	}
	return s, false
}
