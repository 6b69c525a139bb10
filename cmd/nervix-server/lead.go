package main

import (
	"context"
	"errors"
	"sync"
	"time"

	"nervix/controlplane/consensus"
	"nervix/generated/failure"
	"nervix/runtime/connector"
	"nervix/runtime/execution"
)

// recoverPause lies between two tries to begin a tenure in one term.
const recoverPause = 100 * time.Millisecond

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

// lead executes commands whenever this node leads, until the context ends. A tenure that is in progress then
// stays until the stop ends it.
func (n *node) lead(ctx context.Context) error {
	for {
		leadership, ok := n.awaitLeadership(ctx, func(l consensus.Leadership) bool { return l.Established })
		if !ok {
			return nil
		}
		if err := n.serveTerm(ctx, leadership.Term); err != nil || ctx.Err() != nil {
			return stopped(ctx, err)
		}
		n.log.Warn("this node no longer leads")
		n.commands.Resign()
		n.fleet.Resign()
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
	n.recovered.reach()
	if n.cluster != nil {
		n.log.Info("this node leads", "term", term)
		n.fleet.Lead(ctx, term)
		return nil
	}
	// A domain that failed is in the log and does not hold up the others.
	if _ = n.commands.AwaitDomains(ctx); ctx.Err() == nil {
		n.setCurrent()
	}
	<-ctx.Done()
	return nil
}

// setCurrent tells that every domain is up on this node, or has failed.
func (n *node) setCurrent() {
	n.intake.Starting.Store(false)
	n.health.ready.Store(true)
	n.usable.reach()
}

// led reports whether this node is a member that knows of a leader, or has begun to lead alone.
func (n *node) led() bool {
	if n.cluster == nil {
		return n.commands.Leading() == nil
	}
	status := n.consensus.Status()
	_, isMember := status.Membership.Member(status.Self)
	return isMember && status.Leader != 0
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

func (n *node) newHost() *execution.Host {
	config := n.config.host
	config.Connectors = connector.NewRegistry(connectors{n.table})
	return execution.NewHost(config)
}
