package node

import (
	"context"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/outbox"
	"nervix/runtime/node/position"
	"nervix/runtime/relay"
)

// This file has the methods of operator.Host that only transforms need. The interfaces describe them.

func (h *Host) Upstream(side int) *operator.Upstream { return &h.upstream[side].Load().Upstream }
func (h *Host) WriteAhead() operator.WriteAhead      { return taskWriteAhead{h.task()} }
func (h *Host) Readings() *operator.Readings         { return &h.readings }
func (h *Host) In(modes operator.Mode) bool          { return h.task().in(modes) }
func (h *Host) Wakeups() chan struct{}               { return h.notify }
func (h *Host) Awaits() bool                         { return h.task().Awaits() }
func (h *Host) Queued() int                          { return h.task().Queued() }
func (h *Host) FlushRoutes(ctx context.Context)      { h.task().flushRoutes(ctx) }

func (h *Host) Call(ctx context.Context, run func(context.Context)) error {
	return h.task().Call(ctx, run)
}

func (h *Host) ProcessQueued(own, caller context.Context) {
	t := h.task()
	for left := t.backlog(); left > 0 && caller.Err() == nil && t.step(own); left-- {
	}
	for i := 0; i < len(t.inputs) && caller.Err() == nil; i++ {
		t.processCollected(own, i)
	}
}

func (h *Host) States(keys batch.Keys) ([]arrow.Array, error) {
	if h.states == nil {
		return nil, nil
	}
	bound, err := h.states.read(keys)
	if err != nil {
		return nil, err
	}
	return h.states.state(bound, keys, nil)
}

func (h *Host) Outputs() (outputs []operator.Output) {
	for _, out := range h.outputs {
		outputs = append(outputs, out)
	}
	return outputs
}

func (h *Host) MakeRoom(ctx context.Context) {
	for out := range h.task().buffered() {
		out.makeRoom(ctx)
	}
}

func (h *Host) BeginCadence(now int64) {
	for out := range h.task().buffered() {
		if out.activated == nil {
			out.activated = new(now)
		}
	}
}

func (h *Host) Lagging() bool {
	for out := range h.task().buffered() {
		if slices.ContainsFunc(out.target.Partitions(), (*relay.Relay).Lags) {
			return true
		}
	}
	return false
}

// taskWriteAhead implements operator.WriteAhead. It goes through the task, because the task may get the write-ahead state of
// a predecessor after its transform was built.
type taskWriteAhead struct{ t *Task }

func (w taskWriteAhead) Lock()                                     { w.t.writeAhead.mu.Lock() }
func (w taskWriteAhead) Unlock()                                   { w.t.writeAhead.mu.Unlock() }
func (w taskWriteAhead) Change(ctx context.Context, change func()) { w.t.changeState(ctx, change) }
func (w taskWriteAhead) AwaitWrite(ctx context.Context)            { w.t.awaitWrite(ctx) }
func (w taskWriteAhead) Urge()                                     { w.t.writeAhead.urge() }
func (w taskWriteAhead) Want()                                     { w.t.writeAhead.want() }
func (w taskWriteAhead) Err() error                                { return w.t.writeAhead.failed }
func (w taskWriteAhead) Taking() bool                              { return w.t.taking }
func (w taskWriteAhead) Results() *outbox.Outbox                   { return w.t.writeAhead.outbox }
func (w taskWriteAhead) Limit() *ack.Limit                         { return &w.t.results }
func (w taskWriteAhead) Seen() *position.Set                       { return &w.t.writeAhead.seen }
func (w taskWriteAhead) Acknowledge(shares ack.Set)                { w.t.writeAhead.acknowledge(shares) }
func (w taskWriteAhead) Persisting() bool                          { return w.t.persisting }
func (w taskWriteAhead) Persist()                                  { w.t.mustPersist() }
func (w taskWriteAhead) CountedDownstream() bool                   { return w.t.counted.Load() }
