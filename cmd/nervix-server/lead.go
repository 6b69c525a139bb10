package main

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"nervix/controlplane/consensus"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/execution"
)

const (
	// returnGrace is what the drain of a former tenure has left once this node leads again.
	returnGrace = time.Second
	// recoverPause lies between two tries to begin a tenure in one term.
	recoverPause = 100 * time.Millisecond
)

// milestone is something that happens once in the life of the process.
type milestone struct {
	once    sync.Once
	reached chan struct{}
}

func newMilestone() *milestone { return &milestone{reached: make(chan struct{})} }

func (m *milestone) reach() { m.once.Do(func() { close(m.reached) }) }

// await reports whether the milestone was reached before the context ended.
func (m *milestone) await(ctx context.Context) bool {
	select {
	case <-m.reached:
		return true
	case <-ctx.Done():
		return false
	}
}

// lead runs the domains whenever this node leads, until the context ends. A tenure that is in progress then
// stays, so that the stop can drain it.
func (n *node) lead(ctx context.Context) error {
	for {
		leadership, ok := n.awaitLeadership(ctx, func(l consensus.Leadership) bool { return l.Established })
		if !ok {
			return nil
		}
		if err := n.serveTerm(ctx, leadership.Term); err != nil || ctx.Err() != nil {
			return stopped(ctx, err)
		}
		n.resign(ctx)
	}
}

// awaitLeadership returns the first leadership that is wanted; false when the context or consensus ends first.
func (n *node) awaitLeadership(ctx context.Context, wanted func(consensus.Leadership) bool) (consensus.Leadership, bool) {
	for {
		leadership, changed := n.consensus.Leadership()
		if wanted(leadership) {
			return leadership, true
		}
		select {
		case <-changed:
		case <-n.consensus.Done():
			<-ctx.Done() // The owner of the context reports the fault.
			return leadership, false
		case <-ctx.Done():
			return leadership, false
		}
	}
}

// serveTerm begins a tenure and returns when the term or the context has ended.
func (n *node) serveTerm(ctx context.Context, term uint64) error {
	var watching sync.WaitGroup
	defer watching.Wait()
	ctx, end := context.WithCancel(ctx)
	defer end()
	// A single server has no successor. When its consensus ends, the process stops with that reason.
	if n.cluster != nil {
		watching.Go(func() {
			n.awaitLeadership(ctx, func(l consensus.Leadership) bool { return !l.Leading || l.Term != term })
			end()
		})
	}
	if err := n.beginTenure(ctx); err != nil {
		return stopped(ctx, err)
	}
	n.health.starting.Store(true)
	defer n.health.starting.Store(false)
	n.recovered.reach()
	if n.cluster != nil {
		n.log.Info("this node leads; domains are coming up", "term", term)
	}
	// A domain that failed is in the log and does not hold up the others.
	if _ = n.commands.AwaitDomains(ctx); ctx.Err() == nil {
		n.intake.Starting.Store(false)
		n.health.ready.Store(true)
		n.usable.reach()
	}
	<-ctx.Done()
	n.health.ready.Store(false)
	return nil
}

// beginTenure begins to bring the committed domains up.
func (n *node) beginTenure(ctx context.Context) error {
	if err := n.reviewStore(); err != nil {
		return err
	}
	for {
		err := n.commands.Recover(ctx)
		// The log refuses proposals while leadership is being handed over, and the handover may fail.
		if !errors.Is(err, failure.ClassRedirect) && !errors.Is(err, failure.ClassOutcomeUnknown) || n.cluster == nil {
			return err
		}
		select {
		case <-time.After(recoverPause):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// reviewStore checks what is stored against the settings and the disk. That is done before the first tenure only.
func (n *node) reviewStore() error {
	select {
	case <-n.recovered.reached:
		return nil
	default:
	}
	if u, exists := n.state.View().User(n.settings.SuperuserName); !exists || u.Secret == nil {
		if err := n.settings.ValidateWithoutStoredPassword(); err != nil {
			return err
		}
	}
	if n.cluster == nil { // A node of several fetches what it lacks, and sweeps whether or not it leads.
		n.sweepResources()
	}
	n.warnOfClientFiles()
	n.warnOfOpenUsers()
	return nil
}

// resign ends a tenure whose term is over. Sources stop at once, and what they have admitted is drained.
func (n *node) resign(ctx context.Context) {
	n.log.Warn("this node no longer leads; its domains stop")
	n.intake.Starting.Store(true)
	var tasks sync.WaitGroup
	defer tasks.Wait()
	// The drain goes on during a stop, whose deadline is longer.
	limit, cut := context.WithCancel(context.WithoutCancel(ctx))
	defer cut()
	tasks.Go(func() {
		if _, again := n.awaitLeadership(limit, func(l consensus.Leadership) bool { return l.Established }); again {
			select {
			case <-time.After(returnGrace):
				cut()
			case <-limit.Done():
			}
		}
	})
	n.commands.Resign()
	n.drain(limit)
	n.application.Use(n.newHost())
	for _, d := range n.state.View().Domains() {
		n.forget(d.Record.Name)
	}
}

// forget withdraws what a domain shows even while it is stopped. Nothing keeps that up to date on a follower.
func (n *node) forget(domain string) {
	if install, err := n.config.host.Endpoints.Prepare(&revision.ExecutionRevision{Domain: domain}); err == nil {
		install()
	}
	n.metrics.Forget(prometheus.Labels{"domain": domain})
}

func (n *node) newHost() *execution.Host {
	config := n.config.host
	config.Connectors = connector.NewRegistry(connectors{n.table})
	return execution.NewHost(config)
}

// follows reports whether this node is a member that knows of another node as the leader.
func (n *node) follows() bool {
	status := n.consensus.Status()
	_, isMember := status.Membership.Member(status.Self)
	return isMember && status.Leader != 0 && !status.Leading && len(n.state.View().Users()) > 0
}

// awaitFollowing marks the node as usable once it follows a leader.
func (n *node) awaitFollowing(ctx context.Context) {
	for {
		_, applied := n.state.Watch()
		_, elected := n.consensus.Leadership()
		if n.follows() {
			n.usable.reach()
		}
		select {
		case <-applied:
		case <-elected:
		case <-time.After(time.Second): // The status of consensus may trail the state.
		case <-n.usable.reached:
			return
		case <-n.consensus.Done():
			return
		case <-ctx.Done():
			return
		}
	}
}
