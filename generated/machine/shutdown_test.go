// Code generated from spec/ by go generate. DO NOT EDIT.

package machine

import "testing"

// TestShutdown walks every state and event of the machine and compares the step with the table of
// its spec.
func TestShutdown(t *testing.T) {
	type step struct {
		from  ShutdownState
		event ShutdownEvent
	}
	accepted := map[step]ShutdownState{
		{ShutdownStateAdmission, ShutdownEventFinished}:        ShutdownStateDrainSupport,
		{ShutdownStateAdmission, ShutdownEventForce}:           ShutdownStateForced,
		{ShutdownStateDrainSupport, ShutdownEventFinished}:     ShutdownStateTerminalTeardown,
		{ShutdownStateDrainSupport, ShutdownEventForce}:        ShutdownStateForced,
		{ShutdownStateServing, ShutdownEventBegin}:             ShutdownStateAdmission,
		{ShutdownStateServing, ShutdownEventForce}:             ShutdownStateForced,
		{ShutdownStateTerminalTeardown, ShutdownEventFinished}: ShutdownStateStopped,
		{ShutdownStateTerminalTeardown, ShutdownEventForce}:    ShutdownStateForced,
	}
	for _, from := range ShutdownStates() {
		for _, event := range ShutdownEvents() {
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
