package execution

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"nervix/generated/machine"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/execution/subscriptions"
	"nervix/runtime/node"
	"nervix/runtime/node/operator"
	"nervix/runtime/pause"
	"nervix/runtime/store/nodestate"
)

// stop closes the intake, drains and ends every task. It returns the number of source groups that
// were still awaited; their records have been acknowledged negatively. Subscribers get what is
// drained, unless they stall. A rebuild keeps the retained rows that no source delivers again,
// and such rows of forced emitters.
func (d *Domain) stop(ctx context.Context, barrier pause.Barrier, timeout time.Duration, reason error, force forced) int {
	drain, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	d.subscriptions.BeginStop()
	d.beginDrain(barrier)
	rebuilt := errors.Is(reason, subscriptions.ErrRebuilt)
	if rebuilt {
		during(d.snapshot.Load().Tasks, operator.Retaining)
	}
	for identity, s := range d.steps {
		if s.emitter != nil {
			s.emitter.Divert(rebuilt && force.has(identity))
		}
	}
	// Sources may stand behind rows that wait for state, and are waited for before the drain.
	during(d.snapshot.Load().Tasks, operator.Stopping)
	d.closeIntakes(false)
	// A pause that is engaged would hold what is drained.
	for name := range d.snapshot.Load().Relays {
		d.snapshot.Load().open(name)
	}
	d.drainForGood(drain, barrier)
	failed := d.tracker.Failures()
	d.closeIntakes(true)
	if d.cancel != nil {
		d.cancel()
	}
	d.upkeep.Wait()
	d.failures.Flush() // while subscribers of one run still listen
	defer d.failures.Flush()
	d.subscriptions.Finish(drain, reason)
	d.remoteSubscriptions.close()
	tasks := slices.Concat(d.snapshot.Load().Tasks, d.running.channels.all())
	node.Halt(tasks)
	if rebuilt {
		d.held.KeepRows(tasks)
	}
	for _, task := range tasks {
		task.Stop(ack.ErrStopped)
	}
	d.held.StopSaving(drain)
	for _, task := range tasks {
		d.held.Keep(task)
	}
	d.steps.closeSinks(drain, force)
	d.tracker.Abandon(ack.ErrStopped)
	forgetDomain(d.config, d.revision.Domain)
	return int(d.tracker.Failures() - failed)
}

// drainForGood empties a graph whose intakes are closed. Afterwards nothing comes from other nodes.
func (d *Domain) drainForGood(ctx context.Context, barrier pause.Barrier) {
	s := d.snapshot.Load()
	if s.Revision.Mode != revision.BuildModeRunning {
		return
	}
	if barrier == pause.Alone {
		d.depart(ctx)
		d.withdraw(ctx)
	}
	d.drain(ctx, barrier, machine.DrainStateStopping)
	// Sources and subscribers take time to end. What a timer emitted meanwhile would end with the tasks.
	during(s.Tasks, operator.Frozen)
	d.drain(ctx, barrier, machine.DrainStateFreezing)
	_ = d.held.Save(ctx, func(c *nodestate.Checkpointer) bool { return c.Part.Urgent() != nil }) // what sources wait for
	d.drain(ctx, barrier, machine.DrainStateSettling)
	d.withdraw(ctx)
}

// closeIntakes ends the sources side by side. Those that wait for acknowledgements admit nothing
// more, but live until everything is drained, so that what succeeds is committed.
func (d *Domain) closeIntakes(drained bool) {
	var wait sync.WaitGroup
	for _, ingestor := range d.steps.ingestors() {
		if drained || !ingestor.Acknowledges() {
			wait.Go(ingestor.CloseIntake)
			continue
		}
		ingestor.Hold(metric.HoldDomainPause)
	}
	wait.Wait()
}

// during puts tasks into a mode until the returned function is called.
func during(tasks []*node.Task, mode operator.Mode) (end func()) {
	set := func(on bool) {
		for _, task := range tasks {
			task.SetMode(mode, on)
		}
	}
	set(true)
	return func() { set(false) }
}
