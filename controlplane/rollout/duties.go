package rollout

import (
	"context"
	"slices"
	"sync"
	"time"

	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/message"
	"nervix/generated/record"
	"nervix/runtime/interconnect"
	"nervix/runtime/pause"
)

// answerAfter is how long a node lets an order wait before it answers that it is still working.
const answerAfter = 250 * time.Millisecond

// errLeft makes the leader wait for the next process of a node.
var errLeft error = &failure.RemoteNotReady{Subject: "the runtime"}

// slot holds the latest duty of one kind for a domain.
type slot struct {
	domain string
	duty   message.Duty
}

// duty is the work of this node on one order. It implements pause.Barrier.
type duty struct {
	term, number uint64
	domain       string
	view         func() *state.View
	cancel       context.CancelFunc
	// pause is the one that the order names, and former that of the last such order for the domain; nil for none.
	pause  pause.Identity
	former *pause.Identity
	// alone is closed when the leader has gone on without the duty.
	alone chan struct{}
	leave func()

	mu      sync.Mutex
	state   message.Compliance
	err     error
	changed chan struct{} // closed and replaced when the state changes
	verdict chan bool     // of the meeting at which the duty waits
}

func (d *duty) update(change func()) {
	d.mu.Lock()
	defer d.mu.Unlock()
	change()
	close(d.changed)
	d.changed = make(chan struct{})
}

// Wait implements pause.Barrier.
func (d *duty) Wait(ctx context.Context, _ machine.DrainState, busy bool) bool {
	if anyBusy, met := d.meet(ctx, busy); met {
		return anyBusy
	}
	return busy
}

// Detached implements pause.Barrier.
func (d *duty) Detached() bool {
	select {
	case <-d.alone:
		return true
	default:
		return false
	}
}

// CountsOn implements pause.Barrier. It reads the latest schedule, because a failover may come during a drain.
func (d *duty) CountsOn(node string) bool {
	committed, dropped := d.view().Domain(d.domain)
	return dropped == nil && committed.Running() && slices.ContainsFunc(committed.Record.Nodes, func(n record.ScheduledNode) bool {
		return n.Primary == node || slices.Contains(n.Listeners, node)
	})
}

func (d *duty) meet(ctx context.Context, busy bool) (anyBusy, met bool) {
	if ctx.Err() != nil {
		return false, false
	}
	verdict := make(chan bool, 1)
	d.update(func() {
		d.state.Stage, d.state.Meeting, d.state.Busy, d.verdict = message.StageMeeting, d.state.Meeting+1, busy, verdict
	})
	select {
	case anyBusy = <-verdict:
		return anyBusy, true
	case <-d.alone:
	case <-ctx.Done():
	}
	d.update(func() { d.state.Stage, d.state.Waited = message.StageWorking, true })
	return false, false
}

// follow ends the meeting that an order names, and returns the state once there is more to tell than work.
func (d *duty) follow(ctx context.Context, order *message.Order) (*message.Compliance, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.state.Stage == message.StageMeeting && d.state.Meeting == order.Met {
		d.state.Stage = message.StageWorking
		d.verdict <- order.Busy
	}
	for d.state.Stage == message.StageWorking && ctx.Err() == nil {
		changed := d.changed
		d.mu.Unlock()
		select {
		case <-changed:
		case <-ctx.Done():
		}
		d.mu.Lock()
	}
	return new(d.state), d.err
}

// obey answers an order of another node.
func (f *Fleet) obey(ctx context.Context, from interconnect.Peer, order *message.Order) (*message.Compliance, error) {
	answer, fault, err := f.comply(ctx, from.Node, order)
	if fault != nil {
		answer.Outcome, err = (&record.Outcome{Faults: state.Faults(fault)}).Encode()
	}
	return answer, err
}

// comply brings an order as far as it comes in a moment. fault is how the duty has failed.
func (f *Fleet) comply(ctx context.Context, leader string, order *message.Order) (_ *message.Compliance, fault, err error) {
	ctx, cancel := context.WithTimeout(ctx, answerAfter)
	defer cancel()
	id := pause.Identity{Node: leader, Run: order.Term, Number: order.Pause.Number}
	switch host := f.config.Application.Host(); order.Duty {
	case message.DutyStatus:
		switch tried, _ := f.config.Application.Installation(order.Domain); {
		case order.Domain == "": // the others are of Gather
		case f.left.Load():
			return nil, nil, errLeft
		case !tried:
			return &message.Compliance{Stage: message.StageStale}, nil, nil
		}
		return statusOf(host.Status(id)), nil, nil
	case message.DutyRelease:
		if host.Release(ctx, id) != nil {
			return &message.Compliance{Stage: message.StageWorking}, nil, nil
		}
		return &message.Compliance{Stage: message.StageDone}, nil, nil
	default:
		d, err := f.take(id, order)
		if err != nil {
			return nil, nil, err
		}
		answer, fault := d.follow(ctx, order)
		return answer, fault, nil
	}
}

// take returns the duty of an order, and begins it if it is new.
func (f *Fleet) take(id pause.Identity, order *message.Order) (*duty, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if err := f.hear(order.Term); err != nil {
		return nil, err
	}
	at := slot{order.Domain, order.Duty}
	if known := f.duties[at]; known != nil && known.term == order.Term && known.number >= order.Number {
		if known.number > order.Number {
			return nil, &failure.RemoteRejected{Subject: "an order that was replaced"}
		}
		return known, nil
	}
	if f.left.Load() {
		return nil, errLeft
	}
	f.supersede(order)
	ctx, cancel := context.WithCancel(f.life)
	d := &duty{
		term: order.Term, number: order.Number, domain: order.Domain, view: f.commands.View, cancel: cancel, pause: id,
		alone: make(chan struct{}), changed: make(chan struct{}),
	}
	d.state.Run, d.leave = f.run, sync.OnceFunc(func() { close(d.alone) })
	if order.Duty == message.DutyEngage && f.duties[at] != nil && f.duties[at].pause != id {
		d.former = new(f.duties[at].pause)
	}
	f.duties[at] = d
	f.working.Go(func() {
		defer cancel()
		stage, widened, err := f.perform(ctx, d, order)
		d.update(func() { d.state.Stage, d.state.Widened, d.err = stage, widened, err })
	})
	return d, nil
}

// supersede ends what earlier orders for a domain wait for. The caller holds the lock.
func (f *Fleet) supersede(order *message.Order) {
	for _, kind := range []message.Duty{message.DutyEngage, message.DutyPrepare, message.DutyActivate} {
		former := f.duties[slot{order.Domain, kind}]
		if former == nil || order.Duty == message.DutyActivate && kind != message.DutyActivate {
			continue
		}
		// An installation of a former leader is finished, because cutting its drain short would lose rows.
		former.leave()
		if order.Duty != message.DutyEngage && (kind == message.DutyActivate || kind == message.DutyPrepare && former.term == order.Term) {
			former.cancel()
		}
	}
}

// perform does a duty.
func (f *Fleet) perform(ctx context.Context, d *duty, order *message.Order) (_ message.Stage, widened bool, err error) {
	app := f.config.Application
	if order.Duty == message.DutyActivate {
		err = f.commands.Attempt(ctx, order.Domain, func() error { return app.Activate(ctx, order.Domain) })
		return stageOf(ctx), false, err
	}
	if f.config.Applied(ctx, order.Index) != nil || app.Host().Depose(ctx, order.Term) != nil {
		return message.StageStale, false, nil
	}
	// A domain has one change at a time, so the former pause is over. A node that was lost has not heard of that.
	if d.former != nil && app.Host().Release(ctx, *d.former) != nil {
		return message.StageStale, false, nil
	}
	view := f.commands.View()
	differs := order.Duty == message.DutyPrepare && baseOf(view, order.Domain) != order.Base
	if anyDiffers, met := d.meet(ctx, differs); differs || anyDiffers || !met {
		return message.StageStale, false, nil
	}
	if order.Duty == message.DutyEngage {
		p := &order.Pause
		scope := pause.Scope{Domain: order.Domain, Purpose: pause.Alteration, Whole: p.Whole, Relays: p.Relays, Entities: p.Entities, Forced: p.Forced}
		err = app.Host().Engage(ctx, d, d.pause, scope, app.Host().DrainLimit(scope))
		return stageOf(ctx), false, err
	}
	err = f.commands.Attempt(ctx, order.Domain, func() (err error) {
		widened, err = app.PrepareFrom(ctx, d, view, order.Domain)
		return err
	})
	return stageOf(ctx), widened, err
}

// stageOf returns how a duty has ended. One that was cut short has not failed, and is ordered again.
func stageOf(ctx context.Context) message.Stage {
	if ctx.Err() != nil {
		return message.StageStale
	}
	return message.StageDone
}

// baseOf returns message.Order.Base.
func baseOf(view *state.View, domain string) uint64 {
	if d, err := view.Domain(domain); err == nil {
		return d.Record.Revision
	}
	return 0
}

func statusOf(status pause.Status) *message.Compliance {
	answer := &message.Compliance{Stage: message.StageDone, State: uint8(status.State)}
	for _, h := range status.Handovers {
		answer.Handovers = append(answer.Handovers, message.Handover{
			Emitter: h.Emitter, Rows: uint64(h.Rows), Unconfirmed: uint64(h.Unconfirmed), From: h.From.UnixNano(), To: h.To.UnixNano(),
			Dropped: uint64(h.Dropped), Undelivered: h.Undelivered,
		})
	}
	return answer
}

// hear notes that a leader counts on this node, or refuses a former one. The caller holds the lock.
func (f *Fleet) hear(term uint64) error {
	switch {
	case f.life.Err() != nil:
		return errLeft
	case term < f.term:
		return &failure.RemoteRejected{Subject: "a former leader"}
	case term > f.term:
		f.term = term
		for _, d := range f.duties {
			d.leave()
		}
		f.working.Go(func() { _ = f.config.Application.Host().Depose(f.life, term) })
	}
	return nil
}

// attend answers the roll call.
func (f *Fleet) attend(_ context.Context, _ interconnect.Peer, roll *message.Roll) (*message.Attendance, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if err := f.hear(roll.Term); err != nil {
		return nil, err
	}
	if roll.Current == f.run {
		f.config.Current()
	}
	return &message.Attendance{Run: f.run, Arrivals: f.arrivals.Load()}, nil
}

// watch does what no order brings: a node that was lost may have missed the DROP of a domain.
func (f *Fleet) watch() {
	for sleep(f.life, rollInterval) {
		f.config.Attendance.members() // it notices who is missed also while this node follows
		for _, domain := range f.config.Application.Dropped() {
			if _, err := f.config.Application.Prepare(f.life, domain); err != nil && f.life.Err() == nil {
				f.config.Logger.Error("a dropped domain could not be removed", "domain", domain, "error", err)
			}
		}
	}
}
