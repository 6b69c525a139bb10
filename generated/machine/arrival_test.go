// Code generated from spec/ by go generate. DO NOT EDIT.

package machine

import "testing"

// TestArrival walks every state and event of the machine and compares the step with the table of
// its spec.
func TestArrival(t *testing.T) {
	type step struct {
		from  ArrivalState
		event ArrivalEvent
	}
	accepted := map[step]ArrivalState{
		{ArrivalStateAdmitted, ArrivalEventCancel}:  ArrivalStateAdmitted,
		{ArrivalStateAdmitted, ArrivalEventOpened}:  ArrivalStateAdmitted,
		{ArrivalStateCancelled, ArrivalEventOpened}: ArrivalStateCancelled,
		{ArrivalStateReceived, ArrivalEventAdmit}:   ArrivalStateAdmitted,
		{ArrivalStateReceived, ArrivalEventCancel}:  ArrivalStateCancelled,
		{ArrivalStateReceived, ArrivalEventOpened}:  ArrivalStateReceived,
		{ArrivalStateReceived, ArrivalEventRefuse}:  ArrivalStateRefused,
		{ArrivalStateRefused, ArrivalEventOpened}:   ArrivalStateRefused,
		{ArrivalStateReserved, ArrivalEventBody}:    ArrivalStateReceived,
		{ArrivalStateReserved, ArrivalEventCancel}:  ArrivalStateCancelled,
		{ArrivalStateReserved, ArrivalEventLost}:    ArrivalStateUnknown,
		{ArrivalStateReserved, ArrivalEventOpened}:  ArrivalStateReserved,
		{ArrivalStateUnknown, ArrivalEventCancel}:   ArrivalStateCancelled,
		{ArrivalStateUnknown, ArrivalEventOpened}:   ArrivalStateReserved,
	}
	for _, from := range ArrivalStates() {
		for _, event := range ArrivalEvents() {
			want, ok := accepted[step{from, event}]
			if !ok {
				want = from
			}
			next, taken := from.Next(event)
			if taken != ok || next != want {
				t.Errorf("%v in %v gives %v, %v; want %v, %v", event, from, next, taken, want, ok)
			}
			if from.Terminal() && !next.Terminal() {
				t.Errorf("%v leads from the outcome %v back to %v", event, from, next)
			}
		}
	}
}
