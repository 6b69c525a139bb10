package agent

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"nervix/controlplane/agent/crashloop"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/runtime/pause"
)

// begin returns the operation of a request, and starts it if the request is new.
func (a *Agent) begin(id pause.Identity, request Request) (*operation, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if err := a.follow(request.Term); err != nil {
		return nil, err
	}
	place := slot{request.Domain, request.Duty}
	last := a.operations[place]
	if last != nil && last.request.Term == request.Term && last.request.Number >= request.Number {
		if last.request.Number > request.Number {
			return nil, &failure.RemoteRejected{Subject: "an order that was replaced"}
		}
		return last, nil
	}
	if a.left {
		return nil, errLeft
	}
	a.supersede(request)
	ctx, cancel := context.WithCancel(a.life)
	o := &operation{request: request, pause: id, state: a.config.State, cancel: cancel, detached: make(chan struct{}), changed: make(chan struct{})}
	o.status.Run, o.detach = a.incarnation, sync.OnceFunc(func() { close(o.detached) })
	if request.Duty == message.DutyEngage && last != nil && last.pause != id {
		o.former = new(last.pause)
	}
	a.operations[place] = o
	delete(a.dropped, request.Domain)
	a.tasks.Go(func() {
		defer cancel()
		widened, err := a.perform(ctx, o)
		stage := message.StageDone
		if errors.Is(err, errStale) || ctx.Err() != nil {
			stage, err = message.StageStale, nil
		}
		o.update(func() { o.status.Stage, o.status.Widened, o.status.Fault = stage, widened, err })
	})
	return o, nil
}

// supersede ends what the earlier operations of a domain wait for. The caller holds the lock.
func (a *Agent) supersede(request Request) {
	if o := a.operations[slot{request.Domain, message.DutyActivate}]; o != nil && request.Duty != message.DutyEngage {
		o.cancel()
	}
	if request.Duty == message.DutyActivate {
		return
	}
	if o := a.operations[slot{request.Domain, message.DutyEngage}]; o != nil {
		o.detach()
	}
	if o := a.operations[slot{request.Domain, message.DutyPrepare}]; o != nil {
		o.detach()
		// An installation of a former leader is finished, because cancelling its drain would lose rows.
		if request.Duty == message.DutyPrepare && o.request.Term == request.Term {
			o.cancel()
		}
	}
}

// errStale tells that an operation has done nothing. The leader sends its request anew.
var errStale = errors.New("the nodes do not agree on the domain")

// perform runs an operation.
func (a *Agent) perform(ctx context.Context, o *operation) (widened bool, err error) {
	runtime, request := a.config.Runtime, o.request
	if request.Duty == message.DutyActivate {
		err = a.guarded(ctx, request.Domain, true, func() error { return runtime.Activate(ctx, request.Domain) })
		a.note(ctx, request.Domain, func(i *Installation) { i.Up = true })
		return false, err
	}
	view, agreed := a.agree(ctx, o)
	if !agreed {
		return false, errStale
	}
	if request.Duty == message.DutyEngage {
		p := request.Pause
		scope := pause.Scope{Domain: request.Domain, Whole: p.Whole, Relays: p.Relays, Entities: p.Entities, Forced: p.Forced, Limit: time.Duration(p.Limit)}
		scope.Reset, scope.Branch = p.Reset, p.Branch
		if p.Handoff {
			scope.Purpose = pause.Handoff
		} else if p.Cut {
			scope.Purpose = pause.Cut
		}
		return false, runtime.Engage(ctx, o, o.pause, scope)
	}
	d, dropped := view.Domain(request.Domain)
	last := dropped != nil || !d.Running()
	err = a.guarded(ctx, request.Domain, last, func() (err error) {
		widened, err = runtime.Prepare(ctx, o, view, request.Domain)
		return err
	})
	if err != nil && dropped == nil && ctx.Err() == nil {
		runtime.Announce(d)
	}
	a.note(ctx, request.Domain, func(i *Installation) { i.Prepared, i.Err, i.Up = true, err, i.Up || last || err != nil })
	return widened, err
}

// agree catches up with the leader and waits for the other nodes. It reports whether all see its revision of the domain.
func (a *Agent) agree(ctx context.Context, o *operation) (_ *state.View, agreed bool) {
	// A leader that was deposed without knowing it could have a restarted node run what others own by now.
	if a.config.Admit != nil && a.config.Admit(ctx) != nil || !a.catchUp(ctx, o.request.Index) {
		return nil, false
	}
	if a.config.Runtime.Depose(ctx, o.request.Term) != nil {
		return nil, false
	}
	// A domain has one change at a time, so the former pause is over. A node that was lost has not heard of that.
	if o.former != nil && a.config.Runtime.Release(ctx, *o.former) != nil {
		return nil, false
	}
	if o.request.Duty == message.DutyPrepare {
		a.compile(ctx, o)
	}
	view := a.config.State.View()
	differs := o.request.Duty == message.DutyPrepare && Revision(view, o.request.Domain) != o.request.Base
	// The wait names no phase: a node that restarts during a drain comes here while the others are further on.
	anyDiffers, released := o.wait(ctx, "", differs)
	return view, released && !differs && !anyDiffers
}

// compile waits for the guests of a domain while nothing has changed here yet, so that it can give way to a later revision
// or a shutdown. A domain that is down may have crashed the process in just that.
func (a *Agent) compile(ctx context.Context, o *operation) {
	name := o.request.Domain
	view, changed := a.config.State.Watch()
	d, dropped := view.Domain(name)
	if a.config.Compile == nil || dropped != nil || !d.Running() || !slices.ContainsFunc(d.Record.Nodes, isGuest) {
		return
	}
	limit, cancel := context.WithCancel(ctx)
	defer cancel()
	a.tasks.Go(func() {
		defer cancel()
		_ = a.guarded(ctx, name, false, func() error { // the preparation reports what fails
			a.config.Compile(limit, d)
			return nil
		})
	})
	o.update(func() { o.status.Compiling = true })
	defer o.update(func() { o.status.Compiling = false })
	for ; Revision(view, name) == o.request.Base; view, changed = a.config.State.Watch() {
		select {
		case <-changed:
		case <-o.detached:
			return
		case <-limit.Done():
			return
		}
	}
}

func isGuest(n record.ScheduledNode) bool { return n.Key.Kind == model.KindWasmProcessor }

// catchUp reports whether this node has applied an index before the context ended.
func (a *Agent) catchUp(ctx context.Context, index uint64) bool {
	for view, changed := a.config.State.Watch(); view.Position.Index < index; view, changed = a.config.State.Watch() {
		select {
		case <-changed:
		case <-ctx.Done():
			return false
		}
	}
	return true
}

// Revision returns the revision of a domain in a view; 0 for a dropped one.
func Revision(view *state.View, domain string) uint64 {
	if d, err := view.Domain(domain); err == nil {
		return d.Record.Revision
	}
	return 0
}

// guarded runs a part of the installation of a domain. It fails with failure.DomainDown when the process has crashed in
// that too often.
func (a *Agent) guarded(ctx context.Context, domain string, last bool, install func() error) error {
	view := a.config.State.View()
	if err := a.config.Crashes.Down(view, domain); err != nil {
		return err
	}
	return a.config.Crashes.RunPart(ctx, crashloop.Installation(view, domain), last, install)
}

// note records how an operation has ended, unless it was cancelled.
func (a *Agent) note(ctx context.Context, domain string, change func(*Installation)) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if ctx.Err() == nil {
		done := a.installed[domain]
		change(&done)
		a.installed[domain] = done
	}
}
