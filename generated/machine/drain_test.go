// Code generated from spec/ by go generate. DO NOT EDIT.

package machine

import "testing"

// TestDrain walks every state and event of the machine and compares the step with the table of
// its spec.
func TestDrain(t *testing.T) {
	type step struct {
		from  DrainState
		event DrainEvent
	}
	accepted := map[step]DrainState{
		{DrainStateAgreeing, DrainEventCloseGates}:     DrainStateCheckingGates,
		{DrainStateAgreeing, DrainEventPause}:          DrainStatePausing,
		{DrainStateAgreeing, DrainEventStop}:           DrainStateStopping,
		{DrainStateCheckingGates, DrainEventDone}:      DrainStateGatesClosed,
		{DrainStateCheckingGates, DrainEventNextRelay}: DrainStateFlushingProducers,
		{DrainStateEmpty, DrainEventMove}:              DrainStateHandedOver,
		{DrainStateFlushingOwner, DrainEventDone}:      DrainStateGatesClosed,
		{DrainStateFlushingOwner, DrainEventNextRelay}: DrainStateFlushingProducers,
		{DrainStateFlushingProducers, DrainEventDone}:  DrainStateFlushingOwner,
		{DrainStateFreezing, DrainEventBusy}:           DrainStateFreezing,
		{DrainStateFreezing, DrainEventDone}:           DrainStateSettling,
		{DrainStateGatesClosed, DrainEventMove}:        DrainStateReporting,
		{DrainStatePausing, DrainEventBusy}:            DrainStatePausing,
		{DrainStatePausing, DrainEventDone}:            DrainStateEmpty,
		{DrainStateReporting, DrainEventBusy}:          DrainStateReporting,
		{DrainStateReporting, DrainEventDone}:          DrainStateHandedOver,
		{DrainStateSettling, DrainEventBusy}:           DrainStateSettling,
		{DrainStateSettling, DrainEventDone}:           DrainStateEmpty,
		{DrainStateStopping, DrainEventBusy}:           DrainStateStopping,
		{DrainStateStopping, DrainEventDone}:           DrainStateFreezing,
	}
	for _, from := range DrainStates() {
		for _, event := range DrainEvents() {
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
