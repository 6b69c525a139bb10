package rollout

import (
	"context"
	"errors"
	"slices"

	"nervix/controlplane/agent"
	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/message"
	"nervix/runtime/clock"
)

// install brings a domain to its committed state on all live nodes. It repeats its round until the schedule fits
// them, because a node may be lost or restart while it is waited for.
func (r *Rollout) install(ctx context.Context, p *progress) {
	var widened bool
	var err error
	// Without an eligible node the rest of the domain is installed all the same, and Run keeps trying.
	_, _ = r.failOver(ctx, p.domain)
	for again := true; again && ctx.Err() == nil; {
		round, cancel := context.WithCancel(ctx)
		r.update(p, func() {
			p.advance(machine.RolloutEventRepeat)
			// No command waits for what an upload or a restart leads to, and a later one must not take that result.
			d := committed(r.config.State.View(), p.domain)
			p.unheard = p.unheard || p.differs(d)
			// A rebuild still counts after a failover, but not for the next command's change.
			widened = widened && p.onlyPlacementDiffers(d)
			p.tried, p.arrivals, p.interrupt = d, r.arrivals, cancel
		})
		var rebuilt bool
		rebuilt, again, err = r.round(round, p)
		if err == nil && !again {
			// Not within the round: the new schedule interrupts that, and the failover would go unreported.
			again, _ = r.failOver(ctx, p.domain)
		}
		widened, again = widened || rebuilt, again || round.Err() != nil
		cancel()
	}
	if ctx.Err() != nil {
		return
	}
	if err != nil && !errors.Is(err, failure.CodeDomainDown) {
		err = new(failure.ActivationFailed{Domain: p.domain}).WithCause(err)
	}
	r.update(p, func() {
		switch {
		case err != nil && p.comingUp:
			r.config.Logger.Error("a domain could not be brought up", "domain", p.domain, "error", err)
		case err == nil && p.err != nil:
			r.config.Logger.Info("a domain that had failed is installed", "domain", p.domain)
		}
		p.advance(machine.RolloutEventEnd)
		p.widened, p.err, p.finished = widened, err, p.prepared
		p.planRetry()
		p.unheard, p.awaited, p.comingUp, p.yielded = p.unheard || p.awaited, false, false, false
	})
}

// round prepares every node, and then lets the sources of a running domain start. That also waits for the state of the
// steps, so a split does it in a stopped domain too: the next change could not count the rows that it discards.
func (r *Rollout) round(ctx context.Context, p *progress) (widened, again bool, _ error) {
	splitting := r.config.State.View().Splitting(p.domain)
	prepared, widened, err := r.prepare(ctx, p)
	if d := committed(r.config.State.View(), p.domain); err != nil || d.Schedule == nil || !d.Running() && !splitting {
		return widened, false, err
	}
	r.update(p, func() { p.advance(machine.RolloutEventPrepared) })
	activated, err := r.send(ctx, agent.Request{Duty: message.DutyActivate, Domain: p.domain})
	if err != nil || !r.complete(activated) {
		return widened, true, err
	}
	for _, a := range activated {
		if a.Run != prepared[a.node] {
			return widened, true, nil
		}
	}
	// A node that was lost since it was prepared has started no source, and lacks the domain when it returns.
	r.update(p, func() { p.prepared = activated.incarnations() })
	return widened, false, activated.fault()
}

// prepare has every live node build the committed revision, and returns their incarnations. A node that joins or
// restarts meanwhile is prepared too.
func (r *Rollout) prepare(ctx context.Context, p *progress) (incarnations map[string]uint64, widened bool, _ error) {
	done, err := p.takeTurn(ctx)
	if err != nil {
		return nil, false, err
	}
	defer done()
	for {
		all, err := r.send(ctx, agent.Request{Duty: message.DutyPrepare, Domain: p.domain})
		if err != nil {
			return nil, widened, err
		}
		widened = widened || slices.ContainsFunc(all, func(a answer) bool { return a.Widened })
		if !r.complete(all) {
			clock.Sleep(ctx, retryInterval/10)
			continue
		}
		incarnations = all.incarnations()
		r.update(p, func() {
			for name, incarnation := range incarnations {
				r.node(name).incarnation = incarnation
			}
			p.prepared = incarnations
		})
		return incarnations, widened, all.fault()
	}
}

// complete reports whether every node that is live now has done a request.
func (r *Rollout) complete(all answers) bool {
	for _, node := range r.config.Nodes.Members().Live {
		if !slices.ContainsFunc(all, func(a answer) bool { return a.node == node }) {
			return false
		}
	}
	return !all.any(message.StageStale)
}

func (p *progress) takeTurn(ctx context.Context) (done func(), _ error) {
	select {
	case p.turn <- struct{}{}:
		return func() { <-p.turn }, nil
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}
