package server

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"nervix/controlplane/agent"
	"nervix/controlplane/state"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
)

const (
	// pulseInterval lies between two signs of life of the process.
	pulseInterval = 250 * time.Millisecond
	// thawDelay lies between a thaw and the question to the leader. By then that has heard of the node again, or has
	// stored its failover.
	thawDelay = 2 * pulseInterval
	// shortestFreeze is more than a pulse takes that asks the leader in vain.
	shortestFreeze = 4 * pulseInterval
	// thawTimeout bounds the wait of records after a thaw. Without a majority nothing fails over, and the domains go on.
	thawTimeout = 10 * time.Second
)

// revisions returns the revision at which a domain has last changed, as of one moment; 0 for a dropped one.
type revisions func(domain string) uint64

// thawing is what a thaw needs to know of its node.
type thawing interface {
	unavailability() time.Duration
	// applied returns the revisions that the node knows of, and committed those that a leader confirms; nil without one.
	applied() revisions
	committed(ctx context.Context) revisions
	// installed returns the revision of the cluster that a domain was last installed from.
	installed(domain string) uint64
	// ownsEmitter reports whether the latest schedule that the node knows of gives it an emitter.
	ownsEmitter(domain, name string) bool
}

// thaw keeps records waiting after the process has stood still for so long that the node may be lost. Its graph would accept
// their rows, and then lose them: its state is deposed, and the other nodes have closed its channels.
//
// The posts that have waited in the sockets run before any timer does. So each one looks at the age of the last pulse.
type thaw struct {
	node thawing
	log  *slog.Logger
	last atomic.Pointer[pulse] // nil unless run runs
}

// pulse is what the process knew at one moment. It never changes.
type pulse struct {
	// late is when the next one is overdue, and next is closed when it has come.
	late time.Time
	next chan struct{}
	// thawed is when the last freeze has ended; zero after thawTimeout.
	thawed time.Time
	// before are the revisions from before that freeze, and after those that the leader has told since; nil until it has.
	before, after revisions
	// answered is the last pulse in which a leader has told the revisions. It outlasts thawTimeout, as the backoff of an emitter may.
	answered *pulse
}

func newThaw(node thawing, log *slog.Logger) *thaw { return &thaw{node: node, log: log} }

// hold implements execution.Config.Stale.
func (t *thaw) hold(domain string) *connector.Held {
	switch p := t.last.Load(); {
	case p == nil:
	case time.Until(p.late) < 0, !p.thawed.IsZero() && t.lacks(p, domain):
		return &connector.Held{Released: p.next, Lossless: true}
	}
	return nil
}

// permit implements execution.Config.Permit. Unlike hold it does not wait for the installation, which drains the emitter.
//
// The schedule alone does not decide, because an emitter that is moved or dropped on purpose still writes its last rows.
func (t *thaw) permit(ctx context.Context, domain string, emitter revision.Identity, fenced bool) error {
	p := t.last.Load()
	for p != nil && (time.Until(p.late) < 0 || !p.thawed.IsZero() && p.after == nil) {
		select {
		case <-p.next:
			p = t.last.Load()
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	// A domain that was dropped during the freeze has no revision by which to tell it from a later namesake.
	outdated := p != nil && p.answered != nil && t.lacks(p.answered, domain) && (p.after != nil || p.answered.after(domain) != 0)
	if (fenced || outdated) && !t.node.ownsEmitter(domain, emitter.Name) {
		return ack.ErrStopped
	}
	return nil
}

// lacks reports whether a domain may have changed during the freeze, and that is not installed yet.
func (t *thaw) lacks(p *pulse, domain string) bool {
	if p.after == nil {
		return true
	}
	now := p.after(domain)
	return now != p.before(domain) && (now == 0 || t.node.installed(domain) < now)
}

// run makes pulses until the context ends.
func (t *thaw) run(ctx context.Context) {
	for t.beat(ctx); clock.Sleep(ctx, pulseInterval); {
		t.beat(ctx)
	}
	close(t.last.Swap(nil).next)
}

func (t *thaw) beat(ctx context.Context) {
	// The time is read last, so that a freeze cannot come between it and revisions that pass for earlier ones.
	applied, now := t.node.applied(), time.Now()
	p := pulse{late: now}
	if last := t.last.Load(); last != nil {
		p = *last
		defer close(last.next)
	}
	switch since := now.Sub(p.thawed); {
	case now.After(p.late):
		t.log.Warn("this process has stood still, and the node may count as lost; its ingestors and emitters wait until it is up to date")
		p.thawed, p.after = now, nil
	case p.thawed.IsZero() || since >= thawTimeout:
		p = pulse{before: applied, answered: p.answered}
	case p.after == nil && since >= thawDelay:
		p.after = t.ask(ctx)
		if p.after != nil {
			p.answered = &p
		}
	}
	// The leader counts from its last heartbeat, which may have come some time before the freeze.
	p.late, p.next = now.Add(max(t.node.unavailability()/3*2, shortestFreeze)), make(chan struct{})
	t.last.Store(&p)
}

// ask returns nil if no leader answers in a moment.
func (t *thaw) ask(ctx context.Context) revisions {
	ctx, cancel := context.WithTimeout(ctx, thawDelay)
	defer cancel()
	return t.node.committed(ctx)
}

func revisionsOf(view *state.View) revisions {
	return func(domain string) uint64 { return agent.Revision(view, domain) }
}

func (m *member) applied() revisions { return revisionsOf(m.state.View()) }

func (m *member) committed(ctx context.Context) revisions {
	view, err := m.commands.Read(ctx)
	if err != nil {
		return nil
	}
	return revisionsOf(view)
}

func (m *member) installed(domain string) uint64 {
	if d := m.domains.Domain(domain); d != nil {
		return d.Snapshot().Revision.ClusterRevision
	}
	return 0
}

func (m *member) ownsEmitter(domain, name string) bool {
	return m.owns(m.state.View(), domain, model.Key{Kind: model.KindEmitter, Name: name})
}
