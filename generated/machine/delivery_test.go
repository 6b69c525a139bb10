// Code generated from spec/ by go generate. DO NOT EDIT.

package machine

import "testing"

// TestDelivery walks every state and event of the machine and compares the step with the table of
// its spec.
func TestDelivery(t *testing.T) {
	type step struct {
		from  DeliveryState
		event DeliveryEvent
	}
	accepted := map[step]DeliveryState{
		{DeliveryStateAdmitted, DeliveryEventRowsSettled}:  DeliveryStateSettled,
		{DeliveryStateAdmitted, DeliveryEventSilent}:       DeliveryStateSettled,
		{DeliveryStateOpening, DeliveryEventAdmitted}:      DeliveryStateAdmitted,
		{DeliveryStateOpening, DeliveryEventConfirmed}:     DeliveryStateReceived,
		{DeliveryStateOpening, DeliveryEventEpochChanged}:  DeliveryStateIndeterminate,
		{DeliveryStateOpening, DeliveryEventGranted}:       DeliveryStateSending,
		{DeliveryStateOpening, DeliveryEventRefused}:       DeliveryStateRefused,
		{DeliveryStateOpening, DeliveryEventUnknown}:       DeliveryStateOpening,
		{DeliveryStateReceived, DeliveryEventAdmitted}:     DeliveryStateAdmitted,
		{DeliveryStateReceived, DeliveryEventEpochChanged}: DeliveryStateIndeterminate,
		{DeliveryStateReceived, DeliveryEventRefused}:      DeliveryStateRefused,
		{DeliveryStateReceived, DeliveryEventUnknown}:      DeliveryStateOpening,
		{DeliveryStateSending, DeliveryEventAdmitted}:      DeliveryStateAdmitted,
		{DeliveryStateSending, DeliveryEventConfirmed}:     DeliveryStateReceived,
		{DeliveryStateSending, DeliveryEventEpochChanged}:  DeliveryStateIndeterminate,
		{DeliveryStateSending, DeliveryEventRefused}:       DeliveryStateRefused,
		{DeliveryStateSending, DeliveryEventUnknown}:       DeliveryStateOpening,
	}
	for _, from := range DeliveryStates() {
		for _, event := range DeliveryEvents() {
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
