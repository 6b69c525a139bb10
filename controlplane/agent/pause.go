package agent

import (
	"context"

	"nervix/controlplane/quiesce"
	"nervix/runtime/pause"
)

// Engage pauses what a model change asks for and returns once the affected work is drained. After a failure
// the old graph has resumed. If the context ends first, the pause goes on until Release or the end of its lease.
//
// The lease ends at the deadline of the drain (CP-412). A change that is installed after it drains once more.
func (a *Application) Engage(ctx context.Context, id pause.Identity, domain string, change *quiesce.Result) error {
	scope := change.Pause(domain)
	return a.host.Engage(ctx, pause.Alone, id, scope, a.host.DrainLimit(scope))
}

// Status returns what the participants know of a pause.
func (a *Application) Status(_ context.Context, id pause.Identity) (pause.Status, error) {
	return a.host.Status(id), nil
}

// Release ends a pause. It takes effect even if the context has ended.
func (a *Application) Release(ctx context.Context, id pause.Identity) error {
	return a.host.Release(ctx, id)
}
