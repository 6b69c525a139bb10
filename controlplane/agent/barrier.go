package agent

import (
	"context"
	"slices"
	"sync"

	"nervix/controlplane/state"
	"nervix/generated/machine"
	"nervix/generated/message"
	"nervix/generated/record"
	"nervix/runtime/pause"
)

// operation is the work of this node on one request. It implements pause.Barrier.
type operation struct {
	request Request
	// pause is the one that the request names, and former that of the last such request for the domain; nil for none.
	pause  pause.Identity
	former *pause.Identity
	state  *state.Machine
	cancel context.CancelFunc
	// detach closes detached. The leader has then gone on without this operation.
	detach   func()
	detached chan struct{}

	mu      sync.Mutex
	status  Status
	changed chan struct{} // closed and replaced when the status changes
	release chan bool     // ends the present wait, and tells whether any node was busy
}

func (o *operation) update(change func()) {
	o.mu.Lock()
	defer o.mu.Unlock()
	change()
	close(o.changed)
	o.changed = make(chan struct{})
}

func (o *operation) ended() bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.status.Stage == message.StageDone || o.status.Stage == message.StageStale
}

// Wait implements pause.Barrier.
func (o *operation) Wait(ctx context.Context, phase machine.DrainState, busy bool) bool {
	if anyBusy, released := o.wait(ctx, phase.String(), busy); released {
		return anyBusy
	}
	return busy
}

// Detached implements pause.Barrier.
func (o *operation) Detached() bool {
	select {
	case <-o.detached:
		return true
	default:
		return false
	}
}

// CountsOn implements pause.Barrier. It reads the latest schedule, because a failover may come during a drain.
func (o *operation) CountsOn(node string) bool {
	d, dropped := o.state.View().Domain(o.request.Domain)
	return dropped == nil && d.Running() && slices.ContainsFunc(d.Record.Nodes, func(n record.ScheduledNode) bool {
		return n.Primary == node || slices.Contains(n.Listeners, node)
	})
}

func (o *operation) wait(ctx context.Context, phase string, busy bool) (anyBusy, released bool) {
	if ctx.Err() != nil {
		return false, false
	}
	release := make(chan bool, 1)
	o.update(func() {
		o.status.Meeting++
		o.status.Stage, o.status.Phase, o.status.Busy, o.release = message.StageMeeting, phase, busy, release
	})
	select {
	case anyBusy = <-release:
		return anyBusy, true
	case <-o.detached:
	case <-ctx.Done():
	}
	o.update(func() { o.status.Stage, o.status.Waited = message.StageWorking, true })
	return false, false
}

// proceed ends the wait that a request names. It returns the status at the next wait, at the end, or when the context ends.
func (o *operation) proceed(ctx context.Context, request Request) Status {
	o.mu.Lock()
	defer o.mu.Unlock()
	if request.Detach {
		o.detach()
	}
	if o.status.Stage == message.StageMeeting && o.status.Meeting == request.Met {
		o.status.Stage = message.StageWorking
		o.release <- request.Busy
	}
	for o.status.Stage == message.StageWorking && ctx.Err() == nil {
		changed := o.changed
		o.mu.Unlock()
		select {
		case <-changed:
		case <-ctx.Done():
		}
		o.mu.Lock()
	}
	return o.status
}
