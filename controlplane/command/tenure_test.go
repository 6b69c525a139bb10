package command

import (
	"context"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/consensus"
	"nervix/controlplane/inspect"
	"nervix/controlplane/transaction"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// named makes the service that of another cluster node.
func named(name string) func(*Config) {
	return func(c *Config) {
		c.Node, clusterOf(c).Node = name, name
	}
}

// resignAt runs a request and ends the tenure while the runtime is busy with a call. It returns the request's error.
func (n *node) resignAt(call string, r Request) error {
	asked, answered := make(chan struct{}), make(chan error)
	ended := n.service.tenure.Load().ctx.Done()
	n.runtime.set(func(f *fakeRuntime) {
		f.fail[call] = context.Canceled
		f.hook = func(text string) {
			if text == call {
				close(asked)
				<-ended
			}
		}
	})
	go func() {
		_, err := n.service.Execute(n.t.Context(), r)
		answered <- err
	}()
	<-asked
	n.service.Resign()
	n.runtime.set(func(f *fakeRuntime) { f.hook, f.fail = nil, map[string]error{} })
	n.runtime.take()
	return <-answered
}

func TestWorkEndsWithItsTenure(t *testing.T) {
	for _, call := range []string{"pause d ENTITY_PAUSE", "prepare d", "activate d"} {
		n := running(t)
		r := n.request("1", "d", `ALTER JUNCTION j SET DETACHED;`)
		require.ErrorIs(t, n.resignAt(call, r), failure.CodeLeadershipLost, call)
		require.Zero(t, n.service.Running())

		// A follower that gets the command again plans, pauses and proposes nothing.
		at := n.service.View().Position
		_, err := n.service.Execute(t.Context(), r)
		require.ErrorIs(t, err, failure.CodeNoLeaderAddress)
		require.NoError(t, n.service.Maintain(t.Context()))
		require.ErrorIs(t, n.service.Leading(), failure.ClassRedirect)
		require.Empty(t, n.runtime.take())
		require.Equal(t, at, n.service.View().Position)

		require.NoError(t, n.service.Recover(t.Context()))
		result, err := n.service.Execute(t.Context(), r)
		require.NoError(t, err, call)
		require.Equal(t, []string{"altered junction 'j' in domain 'd'; quiesce level: ENTITY_PAUSE; planned relocations: 0"}, result.Lines)
	}
}

func TestEntriesOfALaterTermEndProposals(t *testing.T) {
	n := running(t)
	n.service.term.Add(1)
	at := n.service.View().Position
	require.ErrorIs(t, n.service.settle(t.Context(), &record.Touch{}), failure.ClassRedirect)
	require.Equal(t, at, n.service.View().Position)
}

// Every point of a COMMIT is a point at which the next leader goes on, with all nodes as its own.
func TestNewLeaderTakesOverDomainsAndFrozenSteps(t *testing.T) {
	for _, call := range []string{"pause d ENTITY_PAUSE", "prepare d"} {
		n := running(t)
		n.pausing()
		n.must("1", "d", `STOP;`)
		n.must("1", "d", `CREATE RELAY late SCHEMA s UNBRANCHED;`)
		commit := n.request("1", "d", `COMMIT;`)
		require.ErrorIs(t, n.resignAt(call, commit), failure.CodeLeadershipLost)
		n.reopen(named("n2"))
		result, err := n.service.Execute(t.Context(), commit)
		require.NoError(t, err, call)
		require.Equal(t, "transaction committed: 3 commands", result.Lines[0])
		lines := inspect.ScheduleLines(n.service.View(), n.service.View().Domains())
		require.Contains(t, lines, "- domain=d kind=relay name=late owner=n2 replicas=- former=n1")
		for _, line := range lines {
			require.Contains(t, line, "owner=n2")
		}
	}
}

func TestModelsArePutBackAfterATakeover(t *testing.T) {
	n := presenting(t)
	n.must("1", "d", `CREATE SCHEMA placed (a STRING);`)
	n.must("1", "d", `CREATE RELAY placed SCHEMA placed UNBRANCHED;`)
	before := n.hosts()
	r := n.request("1", "d", `DROP VHOST plain;`)
	require.ErrorIs(t, n.resignAt("prepare d", r), failure.CodeLeadershipLost)
	named("n2")(&n.service.config)
	n.runtime.set(func(f *fakeRuntime) { f.fail["prepare d"] = &failure.CertificateInstallation{Node: "n2", Domain: "d"} })
	require.NoError(t, n.service.Recover(t.Context()))
	_, err := n.service.Execute(t.Context(), r)
	require.ErrorIs(t, err, failure.CodeCertificateInstallation)
	require.Equal(t, before, n.hosts())
	require.False(t, n.service.View().OwnedElsewhere("n2"))
}

func TestCommittedStateInstallsItself(t *testing.T) {
	n := running(t)
	r := n.request("1", "d", `ALTER RELAY r SET CAPACITY 5;`)
	e, err := n.service.execution(t.Context(), &r)
	require.NoError(t, err)
	plan, err := transaction.Compute(n.service.inputs(false), "d", []statement.Statement{r.Statement})
	require.NoError(t, err)
	calls := make(chan string, 2)
	n.runtime.set(func(f *fakeRuntime) { f.hook = func(call string) { calls <- call } })
	require.NoError(t, n.service.settle(t.Context(), &record.Admit{Execution: *e}))
	require.NoError(t, n.service.settle(t.Context(), &record.Record{Reference: r.Reference, Effect: plan.Steps[0].Effect, Outcome: plan.Outcomes[0]}))
	require.Equal(t, []string{"prepare d", "activate d"}, []string{<-calls, <-calls})
	require.Zero(t, n.service.Running(), "no command runs")
}

// cutOff is the log of a leader that has been replaced and does not know it yet.
type cutOff struct {
	Log
	cut *atomic.Bool
}

func (c cutOff) ReadIndex(ctx context.Context) (consensus.Position, error) {
	if c.cut.Load() {
		return consensus.Position{}, &failure.ReadInterrupted{}
	}
	return c.Log.ReadIndex(ctx)
}

func (n *node) addLearner(name string) {
	_, err := n.raft.ChangeMembership(n.t.Context(), consensus.MembershipChange{
		Kind: consensus.ChangeAddLearner, Member: consensus.Member{ID: consensus.MemberIDOf(name), Node: name},
	})
	require.NoError(n.t, err)
}

// The new leader may have created the domain, and even have executed this very request.
func TestReplacedLeaderRefusesNothing(t *testing.T) {
	cut := new(atomic.Bool)
	n := start(t, func(c *Config) { c.Log = cutOff{c.Log, cut} })
	n.addLearner("n2")
	_, err := n.run("1", "unknown", `BEGIN;`)
	require.ErrorIs(t, err, failure.CodeUnknownDomain)
	cut.Store(true)
	_, err = n.run("1", "unknown", `BEGIN;`)
	require.ErrorIs(t, err, failure.ClassRedirect)
}

func TestDropNodeOutlivesItsLeader(t *testing.T) {
	var n *node
	available := true
	n = start(t, func(c *Config) {
		clusterOf(c).remove = func(ctx context.Context, name string) error {
			if available {
				return &failure.LiveNode{Node: name}
			}
			_, err := n.raft.ChangeMembership(ctx, consensus.MembershipChange{Kind: consensus.ChangeRemove, Member: consensus.Member{ID: consensus.MemberIDOf(name)}})
			require.NoError(t, err)
			return &failure.ProposalOutcomeUnknown{}
		}
	})
	n.addLearner("n2")
	_, err := n.run("1", "", `DROP NODE n2;`)
	require.ErrorIs(t, err, failure.CodeLiveNode)
	available = false
	r := n.request("1", "", `DROP NODE n2;`)
	_, err = n.service.Execute(t.Context(), r)
	require.ErrorIs(t, err, failure.ClassOutcomeUnknown)
	result, err := n.service.Execute(t.Context(), r)
	require.NoError(t, err)
	require.Equal(t, []string{"dropped node 'n2'"}, result.Lines)
	_, err = n.run("1", "", `DROP NODE n2;`)
	require.ErrorIs(t, err, failure.CodeUnknownNode)
}

// Another session may have attached the transaction at the leader in between, and works in it still.
func TestSessionOfAFormerTenureRevertsNothing(t *testing.T) {
	n := running(t)
	n.must("idle", "d", `BEGIN;`)
	n.must("busy", "d", `BEGIN;`)
	idle, busy := n.service.Attachment("idle").ID, n.service.Attachment("busy").ID
	n.service.Resign()
	require.NoError(t, n.service.Recover(t.Context()))
	n.must("busy", "d", `CREATE SCHEMA later (a STRING);`)
	for _, session := range []string{"idle", "busy"} {
		require.NoError(t, n.service.Closed(t.Context(), session, true))
	}
	require.True(t, n.service.live(idle))
	require.False(t, n.service.live(busy))
}

// afterEntry calls a function after each entry that it has applied.
type afterEntry struct {
	Log
	applied *atomic.Pointer[func()]
}

func (a afterEntry) Propose(ctx context.Context, command []byte) (consensus.Result, error) {
	result, err := a.Log.Propose(ctx, command)
	if call := a.applied.Load(); call != nil {
		(*call)()
	}
	return result, err
}

// A redirect tells that nothing of a request had an effect.
func TestBatchThatLosesItsLeaderHalfwayIsNotRedirected(t *testing.T) {
	applied := new(atomic.Pointer[func()])
	n := start(t, func(c *Config) { c.Log = afterEntry{c.Log, applied} })
	n.must("1", "", `CREATE DOMAIN d;`)
	var items []Item
	for _, text := range split(t, `BEGIN; CREATE SCHEMA a (a STRING); COMMIT; BEGIN; CREATE SCHEMA b (a STRING); COMMIT;`) {
		items = append(items, n.request("1", "d", text).Item)
	}
	r := n.request("1", "d", `BEGIN;`)
	applied.Store(new(func() {
		if d, _ := n.service.View().Domain("d"); len(d.Schedule.Models) == 1 && len(n.service.View().Unfinished()) == 0 {
			n.service.term.Store(0)
		}
	}))
	_, err := n.service.Batch(t.Context(), r, items)
	require.Equal(t, failure.ClassOutcomeUnknown, failure.ClassOf(err))
	require.Equal(t, &failure.LeadershipLost{Reference: r.Reference}, err)

	applied.Store(nil)
	n.service.Resign()
	require.NoError(t, n.service.Recover(t.Context()))
	_, err = n.service.Batch(t.Context(), r, items)
	require.NoError(t, err)
	d, _ := n.service.View().Domain("d")
	require.Len(t, d.Schedule.Models, 2)
}
