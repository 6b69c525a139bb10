package application

import (
	"context"
	"time"

	"nervix/controlplane/quiesce"
	"nervix/runtime/pause"
)

// recordingTime is what a lease allows beyond the drain, for recording the change and beginning to install it.
const recordingTime = 30 * time.Second

// Engage pauses what a model change asks for and returns once the affected work is drained. After a failure
// the old graph has resumed. If the context ends first, the pause goes on until Release or the end of its lease.
func (a *Application) Engage(ctx context.Context, id pause.Identity, domain string, change *quiesce.Result) error {
	scope := change.Pause(domain)
	return a.host.Engage(ctx, id, scope, a.host.DrainLimit(scope)+recordingTime)
}

// Status returns what the participants know of a pause.
func (a *Application) Status(_ context.Context, id pause.Identity) (pause.Status, error) {
	return a.host.Status(id), nil
}

// Release ends a pause. It takes effect even if the context has ended.
func (a *Application) Release(ctx context.Context, id pause.Identity) error {
	return a.host.Release(ctx, id)
}
