package rollout

import (
	"cmp"
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"

	"nervix/controlplane/agent/crashloop"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/metric"
	"nervix/generated/record"
	"nervix/runtime/clock"
)

// Config says what a Rollout works with.
type Config struct {
	// Self is the name of this node, and Term the one in which it leads.
	Self string
	Term uint64
	// State is the committed state, and Propose adds to it.
	State   *state.Machine
	Propose func(context.Context, record.Command) (state.Answer, error)
	Nodes   Nodes
	// Crashes tells which domains were coming up when this node crashed.
	Crashes *crashloop.Guard
	// ComingUpTimeout is how long a change waits for a domain that is coming up.
	ComingUpTimeout time.Duration
	Metrics         *metric.Families
	Logger          *slog.Logger
}

// Rollout is the work of one tenure. It is safe for concurrent use.
type Rollout struct {
	config Config
	woken  chan struct{}
	// queue has the domains that the tenure has found, in the order in which they come up.
	queue []*progress

	mu      sync.Mutex
	domains map[string]*progress
	nodes   map[string]*node
	// arrivals counts how often the content of a resource has reached a node.
	arrivals uint64
}

// New returns a rollout in which every committed domain is coming up. Nothing is installed before Run.
func New(config Config) *Rollout {
	r := &Rollout{config: config, woken: make(chan struct{}, 1), domains: map[string]*progress{}, nodes: map[string]*node{}}
	for _, d := range config.State.View().Domains() {
		p := r.progress(d.Record.Name)
		p.state, p.tried, p.comingUp = machine.RolloutStateQueued, d, true
		r.queue = append(r.queue, p)
	}
	return r
}

// Run makes the nodes follow the committed state until the context ends, and returns when nothing of it runs.
func (r *Rollout) Run(ctx context.Context) {
	var tasks sync.WaitGroup
	defer tasks.Wait()
	tasks.Go(func() { r.bringUp(ctx) })
	// A failover may wait for the log, and the heartbeats must go on.
	tasks.Go(func() {
		for running := true; running; running = clock.Sleep(ctx, heartbeatInterval) {
			_, _ = r.failOverAll(ctx)
		}
	})
	ticker := time.NewTicker(heartbeatInterval)
	defer ticker.Stop()
	for reviewed, woken, tick := uint64(0), true, true; ctx.Err() == nil; {
		view, changed := r.config.State.Watch()
		if woken || view.Revision != reviewed {
			members := r.config.Nodes.Members()
			for _, p := range r.review(members.Live) {
				tasks.Go(func() { r.install(ctx, p) })
			}
			for name, beat := range r.dueHeartbeats(members, tick) {
				tasks.Go(func() { r.heartbeat(ctx, name, beat) })
			}
		}
		reviewed, woken, tick = view.Revision, false, false
		select {
		case <-changed:
		case <-r.woken:
			woken = true
		case <-ticker.C:
			woken, tick = true, true
		case <-ctx.Done():
		}
	}
}

func (r *Rollout) wake() {
	select {
	case r.woken <- struct{}{}:
	default:
	}
}

// review decides for every domain what is next. It returns those whose installation begins.
func (r *Rollout) review(live []string) (begun []*progress) {
	r.mu.Lock()
	defer r.mu.Unlock()
	// A node that was lost has missed changes, also if its incarnation is the same.
	for name, n := range r.nodes {
		if !slices.Contains(live, name) {
			n.lose()
			delete(r.nodes, name)
		}
	}
	view := r.config.State.View()
	for _, d := range view.Domains() {
		r.progress(d.Record.Name)
	}
	for name, p := range r.domains {
		d := committed(view, name)
		f := facts{changed: p.differs(d), lacking: d.Schedule != nil && r.lacks(p), content: p.mayHaveContent(d, r.arrivals)}
		f.moved, f.retry = f.changed && p.onlyPlacementDiffers(d), p.retryIsDue()
		switch decide(p, f) {
		case begin:
			p.advance(machine.RolloutEventBegin)
			p.unheard, p.interrupt = false, func() {}
			begun = append(begun, p)
		case interrupt:
			p.interrupt()
		case wait:
			if d.Schedule == nil && p.state == machine.RolloutStateSettled && p.waiters == 0 && !p.unheard {
				delete(r.domains, name)
			}
		}
	}
	return begun
}

// lacks reports whether a domain was last prepared without the present process of a live node. A request with barriers
// that is under way finds that out by itself. The caller holds the lock.
func (r *Rollout) lacks(p *progress) bool {
	for name, n := range r.nodes {
		if n.incarnation != 0 && n.incarnation != p.prepared[name] {
			return len(p.turn) == 0
		}
	}
	return false
}

// progress returns the record of a domain, a new one if there is none. The caller holds the lock.
func (r *Rollout) progress(domain string) *progress {
	if r.domains[domain] == nil {
		r.domains[domain] = &progress{compiling: map[string]bool{}, domain: domain, state: machine.RolloutStateSettled, turn: make(chan struct{}, 1), changed: make(chan struct{})}
	}
	return r.domains[domain]
}

// update runs a function on the record of a domain, under the lock, and has the domains reviewed.
func (r *Rollout) update(p *progress, change func()) {
	defer r.wake()
	r.mu.Lock()
	defer r.mu.Unlock()
	change()
	close(p.changed)
	p.changed = make(chan struct{})
}

// until waits for a condition on the record of a domain, which it tests under the lock. It reports whether that holds.
func (r *Rollout) until(ctx context.Context, domain string, holds func(*progress) bool) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	p := r.progress(domain)
	p.waiters++
	defer func() { p.waiters-- }()
	for !holds(p) {
		if ctx.Err() != nil {
			return false
		}
		changed := p.changed
		r.mu.Unlock()
		select {
		case <-changed:
		case <-ctx.Done():
		}
		r.mu.Lock()
	}
	return true
}

// Await returns the result of installing what is committed of a domain. A result is returned once. The next call waits
// for a further installation, so that a command which changes nothing tries a failed domain again. For a domain that
// does not come up within Config.ComingUpTimeout it fails with failure.DomainComingUp, so that the next repair can follow.
func (r *Rollout) Await(ctx context.Context, domain string) (widened bool, err error) {
	var asked *progress
	ask := func(p *progress) bool {
		r.wake()
		if p.state == machine.RolloutStateSettled && p.unheard && !p.differs(committed(r.config.State.View(), domain)) {
			widened, err, p.unheard = p.widened, p.err, false
			return true
		}
		asked, p.awaited = p, true
		return false
	}
	answered := false
	if r.patiently(ctx, domain, func(p *progress) bool { return !p.comingUp || ask(p) }) {
		r.until(ctx, domain, func(p *progress) bool {
			answered = ask(p)
			return answered || p.yielded && p.overtaken
		})
	}
	if answered {
		return widened, err
	}
	// The result comes too late, and a later command must not take it. Those that still wait ask again.
	r.update(asked, func() { asked.awaited, asked.unheard = false, false })
	return false, cmp.Or[error](ctx.Err(), &failure.DomainComingUp{Domain: domain})
}

// Failure returns the error of the last installation of a domain; nil if it succeeded or none has ended.
func (r *Rollout) Failure(domain string) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if p := r.domains[domain]; p != nil {
		return p.err
	}
	return nil
}
