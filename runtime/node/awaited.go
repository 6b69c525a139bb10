package node

import (
	"context"
	"sync/atomic"

	"nervix/generated/message"
	"nervix/runtime/ack"
	"nervix/runtime/node/operator"
)

// awaited lets a processor start before its state has come from another node. Its inboxes fill meanwhile, so its
// sources feel back pressure, and no other step has to wait.
type awaited struct {
	wanted  bool
	arrived chan struct{}
	over    atomic.Bool
}

// Await makes a task that has not started take no row until Resume. Its goroutine leaves the transform alone until
// then, so the caller may pass a state to it.
func (t *Task) Await() { t.awaited.wanted, t.awaited.arrived = true, make(chan struct{}) }

// Awaits reports whether Await was called, and Resume was not.
func (t *Task) Awaits() bool { return t.awaited.wanted && !t.awaited.over.Load() }

// Resume ends an Await.
func (t *Task) Resume() {
	t.awaited.over.Store(true)
	close(t.awaited.arrived)
}

// awaitState reports whether the state has come. A drain begins only once that is unavailable, and fails the rows: no
// change could drop the step otherwise.
func (t *Task) awaitState(ctx context.Context) bool {
	for {
		var asked *request
		working := t.watch.Begin(message.OccupationState)
		select {
		case <-t.awaited.arrived:
		case <-ctx.Done():
		case <-t.notify:
		case req := <-t.requests:
			asked = &req
		}
		t.watch.Resume(working)
		if !t.Awaits() {
			t.work.Start()
			if asked != nil {
				t.answer(ctx, *asked)
			}
			return true
		}
		if ctx.Err() != nil {
			return false
		}
		if t.in(operator.Emptying) {
			t.giveUpQueued(ctx)
		}
		if asked != nil {
			close(asked.done)
		}
	}
}

func (t *Task) giveUpQueued(ctx context.Context) {
	for _, in := range t.inputs {
		for b := in.consumer.Inbox.Take(); b != nil; b = in.consumer.Inbox.Take() {
			t.moves.Add(1)
			t.host.loseUndelivered(ctx, b.Acks.Unawaited(b.Rows), ack.ErrStopped)
			b.Acks.Resolve(ack.ErrStopped)
		}
	}
}
