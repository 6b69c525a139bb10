// Code generated from spec/ by go generate. DO NOT EDIT.

package machine

import "testing"

// TestRollout walks every state and event of the machine and compares the step with the table of
// its spec.
func TestRollout(t *testing.T) {
	type step struct {
		from  RolloutState
		event RolloutEvent
	}
	accepted := map[step]RolloutState{
		{RolloutStateActivating, RolloutEventEnd}:     RolloutStateSettled,
		{RolloutStateActivating, RolloutEventRepeat}:  RolloutStatePreparing,
		{RolloutStatePreparing, RolloutEventEnd}:      RolloutStateSettled,
		{RolloutStatePreparing, RolloutEventPrepared}: RolloutStateActivating,
		{RolloutStatePreparing, RolloutEventRepeat}:   RolloutStatePreparing,
		{RolloutStateQueued, RolloutEventBegin}:       RolloutStatePreparing,
		{RolloutStateSettled, RolloutEventBegin}:      RolloutStatePreparing,
	}
	for _, from := range RolloutStates() {
		for _, event := range RolloutEvents() {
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
