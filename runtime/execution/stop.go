package execution

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/node"
)

// stop closes the intake, drains and ends every task. It returns the number of source groups that
// were still open; their records have been acknowledged negatively. Subscribers get what is
// drained, unless they stall. A rebuild keeps the retained rows that no source delivers again,
// and such rows of forced emitters.
func (d *Domain) stop(ctx context.Context, timeout time.Duration, reason error, force forced) int {
	drain, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	d.subscriptions.stopping.Store(true)
	d.hurry(ctx)
	rebuilt := errors.Is(reason, ErrRebuilt)
	if rebuilt {
		during(d.snapshot.Load().Tasks, (*node.Task).Keep)
	}
	for identity, emitter := range d.emitters {
		emitter.Divert(rebuilt && force.has(identity))
	}
	// Sources and generators may stand behind rows that wait for state, and are waited for before the drain.
	during(d.snapshot.Load().Tasks, (*node.Task).MakeRoom)
	d.closeIntakes(false)
	// A pause that is engaged would hold what is drained.
	for name := range d.snapshot.Load().Relays {
		d.snapshot.Load().open(name)
	}
	d.drainForGood(drain)
	abandoned := d.tracker.Outstanding()
	d.closeIntakes(true)
	if d.cancel != nil {
		d.cancel()
	}
	d.upkeep.Wait()
	d.failures.Flush() // while subscribers of one run still listen
	defer d.failures.Flush()
	d.subscriptions.finish(drain, reason)
	d.views.close()
	tasks := slices.Concat(d.snapshot.Load().Tasks, d.running.all())
	node.Halt(tasks)
	if rebuilt {
		d.kept.keepRetained(tasks)
	}
	for _, task := range tasks {
		task.Stop(ack.ErrStopped)
	}
	d.checkpointers.stop(drain)
	d.kept.keep(d)
	d.closeSinks(drain, force)
	d.tracker.Abandon(ack.ErrStopped)
	forgetDomain(d.config, d.revision.Domain)
	return abandoned
}

// drainForGood empties a graph whose intakes are closed. Afterwards nothing comes from other cluster nodes.
func (d *Domain) drainForGood(ctx context.Context) {
	s := d.snapshot.Load()
	clustered := s.layout != nil && s.Revision.Mode == revision.BuildModeRunning
	_, _ = hold(ctx, s.Tasks) // a generator that cannot be held ends with its task
	if !clustered {
		ctx = InCompany(ctx, nil)
	} else if !accompanied(ctx) {
		d.depart(ctx)
		d.config.Peers.port.Withdraw(s.Revision.Domain)
		d.shutInlets(ctx)
	}
	d.drain(ctx)
	// Sources and subscribers take time to end. What a timer emitted meanwhile would end with the tasks.
	during(s.Tasks, (*node.Task).Freeze)
	d.drain(ctx)
	d.checkpointers.settle(ctx)
	if clustered {
		d.drain(ctx) // the last writes have settled rows of other nodes
		d.config.Peers.port.Withdraw(s.Revision.Domain)
		d.shutInlets(ctx)
	}
}

// closeIntakes ends the sources side by side. Those that wait for acknowledgements admit nothing
// more, but live until everything is drained, so that what succeeds is committed.
func (d *Domain) closeIntakes(drained bool) {
	var wait sync.WaitGroup
	for _, ingestor := range d.ingestors {
		if drained || !ingestor.Acknowledges() {
			wait.Go(ingestor.CloseIntake)
			continue
		}
		ingestor.Hold(metric.HoldDomainPause)
	}
	wait.Wait()
}

func (n nodes) closeSinks(ctx context.Context, force forced) {
	var wait sync.WaitGroup
	for _, emitter := range n.emitters {
		wait.Go(func() { force.closeSink(ctx, emitter) })
	}
	wait.Wait()
}

// drain empties all tasks; rows that wait for materialized state fail, as far as Yield says.
func (d *Domain) drain(ctx context.Context) {
	defer during(d.snapshot.Load().Tasks, (*node.Task).Yield)()
	if accompanied(ctx) {
		d.emptyTogether(ctx)
		return
	}
	d.empty(ctx, slices.Concat(d.snapshot.Load().Tasks, d.running.all()))
	_ = flush(ctx, d.views.tasks()) // a subscription may have ended
}

// empty flushes the tasks until nothing is queued or buffered, or the context ends; rows that wait for
// materialized state stay. One look finds every task idle also when rows slip from the ones to the others
// behind its back, so nothing may have moved since the flush began.
func (d *Domain) empty(ctx context.Context, tasks []*node.Task) {
	for ctx.Err() == nil {
		before := moves(tasks)
		if flush(ctx, tasks) != nil {
			return
		}
		busy := slices.ContainsFunc(tasks, func(task *node.Task) bool { return !task.Idle() })
		switch {
		case moves(tasks) != before:
		case busy:
			connector.Pause(ctx, drainPoll)
		default:
			return
		}
	}
}

// during switches a mode of tasks on, such as Yield or Freeze, until the returned function is called.
func during(tasks []*node.Task, treat func(*node.Task, bool)) (resume func()) {
	for _, task := range tasks {
		treat(task, true)
	}
	return func() {
		for _, task := range tasks {
			treat(task, false)
		}
	}
}

func moves(tasks []*node.Task) uint64 {
	total := uint64(0)
	for _, task := range tasks {
		total += task.Moves()
	}
	return total
}

// flush lets each task process and publish what it holds.
func flush(ctx context.Context, tasks []*node.Task) error {
	for _, task := range tasks {
		if err := task.Flush(ctx); err != nil {
			return err
		}
	}
	return nil
}
