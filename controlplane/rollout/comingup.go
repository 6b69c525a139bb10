package rollout

import (
	"context"
	"time"

	"nervix/controlplane/agent/crashloop"
	"nervix/generated/machine"
)

// headStart is how long a domain comes up alone. Loading one after the other keeps the peak of memory low.
const headStart = time.Second

// bringUp gives the domains their turns. Those that were coming up at the last crash go first and alone, so that the
// records of another domain cannot cause their second one.
func (r *Rollout) bringUp(ctx context.Context) {
	view := r.config.State.View()
	var crashed, others []*progress
	for _, p := range r.queue {
		if r.config.Crashes.Crashed(crashloop.Installation(view, p.domain)) {
			crashed = append(crashed, p)
		} else {
			others = append(others, p)
		}
	}
	for i, p := range append(crashed, others...) {
		alone := headStart
		if i < len(crashed) {
			alone = crashloop.RetryTimeout
		}
		r.update(p, func() { p.due = true })
		limit, cancel := context.WithTimeout(ctx, alone)
		r.until(limit, p.domain, isUp)
		cancel()
	}
}

func isUp(p *progress) bool { return !p.comingUp }

// ComingUp reports whether the first installation of a domain in this tenure has yet to end.
func (r *Rollout) ComingUp(domain string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.domains[domain] != nil && r.domains[domain].comingUp
}

// YieldCompilation makes a domain count as coming up if its installation waits for the compilation of a guest. The next
// change can then overtake it.
func (r *Rollout) YieldCompilation(domain string) {
	r.mu.Lock()
	p := r.domains[domain]
	r.mu.Unlock()
	if p == nil {
		return
	}
	r.update(p, func() {
		if len(p.compiling) > 0 && !p.comingUp && p.state == machine.RolloutStatePreparing {
			p.comingUp, p.yielded, p.overtaken = true, true, false
		}
	})
}

// noteCompiling records whether the preparation of a domain on a node waits for a compilation.
func (r *Rollout) noteCompiling(domain, node string, compiling bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if p := r.progress(domain); compiling {
		p.compiling[node] = true
	} else {
		delete(p.compiling, node)
	}
}

// overtakesCompilation reports whether a change has stopped waiting for an installation that waits for a compilation.
func (r *Rollout) overtakesCompilation(domain string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	p := r.domains[domain]
	return p != nil && p.comingUp && p.overtaken && len(p.compiling) > 0
}

// AwaitUp waits until a domain is no longer coming up, or the context ends.
func (r *Rollout) AwaitUp(ctx context.Context, domain string) { r.until(ctx, domain, isUp) }

// Overtake is AwaitUp for a change that may be a repair. It gives up after Config.ComingUpTimeout, and then ends
// AwaitUpOrOvertaken for everybody.
func (r *Rollout) Overtake(ctx context.Context, domain string) {
	var p *progress
	if !r.patiently(ctx, domain, func(found *progress) bool { p = found; return isUp(p) }) {
		r.update(p, func() { p.overtaken = true })
	}
}

// AwaitUpOrOvertaken is AwaitUp for the holder of the alteration lock, whom a repair would have to wait for.
func (r *Rollout) AwaitUpOrOvertaken(ctx context.Context, domain string) {
	r.until(ctx, domain, func(p *progress) bool { return isUp(p) || p.overtaken })
}

// patiently is until within Config.ComingUpTimeout. The wait for a silent node does not count: it ends by itself, and no
// repair of the domain would shorten it.
func (r *Rollout) patiently(ctx context.Context, domain string, holds func(*progress) bool) bool {
	for {
		silent := r.config.Nodes.Silent()
		limit, cancel := context.WithTimeout(ctx, r.config.ComingUpTimeout)
		held := r.until(limit, domain, holds)
		cancel()
		if held || ctx.Err() != nil || !silent && !r.config.Nodes.Silent() {
			return held
		}
	}
}
