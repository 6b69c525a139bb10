// Code generated from spec/ by go generate. DO NOT EDIT.

package machine

import "testing"

// TestRestore walks every state and event of the machine and compares the step with the table of
// its spec.
func TestRestore(t *testing.T) {
	type step struct {
		from  RestoreState
		event RestoreEvent
	}
	accepted := map[step]RestoreState{
		{RestoreStateAdmitted, RestoreEventDomain}:     RestoreStateCreated,
		{RestoreStateAdmitted, RestoreEventUsers}:      RestoreStateBetween,
		{RestoreStateBetween, RestoreEventDomain}:      RestoreStateCreated,
		{RestoreStateCreated, RestoreEventVersions}:    RestoreStateDefining,
		{RestoreStateDefining, RestoreEventModels}:     RestoreStateDefining,
		{RestoreStateDefining, RestoreEventState}:      RestoreStateInstalling,
		{RestoreStateInstalling, RestoreEventComplete}: RestoreStateBetween,
		{RestoreStateInstalling, RestoreEventState}:    RestoreStateInstalling,
	}
	for _, from := range RestoreStates() {
		for _, event := range RestoreEvents() {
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
