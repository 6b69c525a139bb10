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

// Pause engages a pause under an identity of its own, and returns the function that releases it.
func (a *Application) Pause(ctx context.Context, domain string, change *quiesce.Result) (resume func(), err error) {
	id := pause.Identity{Node: domain, Number: uint64(time.Now().UnixNano())}
	resume = func() { _ = a.Release(context.WithoutCancel(ctx), id) }
	if err = a.Engage(ctx, id, domain, change); err != nil {
		resume()
	}
	return resume, err
}
