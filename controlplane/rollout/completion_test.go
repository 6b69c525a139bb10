package rollout_test

import (
	"bytes"
	"fmt"
	"maps"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/agent"
	"nervix/controlplane/planner"
	"nervix/controlplane/scheduler"
	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/message"
	"nervix/generated/model"
	"nervix/runtime/connector"
)

// current lists the nodes that have installed the committed schedule of d.
func (w *world) current() (nodes []string) {
	d, err := w.machine.View().Domain("d")
	require.NoError(w, err)
	digest, _, err := planner.Digests(d.Schedule)
	require.NoError(w, err)
	for _, name := range names {
		if installed := w.nodes[name].app.Domain("d"); installed != nil && bytes.Equal(installed.Snapshot().Revision.SourceDigest, digest) {
			nodes = append(nodes, name)
		}
	}
	return nodes
}

// pending runs a statement, and requires that it has no answer after a time.
func (w *world) pending(text string, after time.Duration) (answered func() error) {
	w.Helper()
	answer := make(chan error, 1)
	go func() {
		_, err := w.try(text)
		answer <- err
	}()
	elapse(after)
	require.Empty(w, answer, text)
	return func() error { return <-answer }
}

var holdPreparation = holdRequest(func(r agent.Request) bool { return r.Duty == message.DutyPrepare && r.Domain == "d" })

func TestEveryNodeHasTheRevisionWhenItsCommandIsAnswered(t *testing.T) {
	simulate(t, 1, func(w *world) {
		for _, text := range []string{"START;", "STOP;", declarations, relays("r1"), "START;", relays("r2"), "STOP;", "DROP RELAY r2;"} {
			w.must(text)
			require.Equal(w, names, w.current(), text)
		}
	})
}

func TestNoSourceStartsBeforeEveryNodeIsPrepared(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		w.must("STOP;")
		var started atomic.Int32
		w.sourceStarts.Store(new(func(connector.SourceConfig) {
			assert.Equal(w, names, w.current())
			started.Add(1)
		}))
		release := holdPreparation(w)
		defer release()
		answered := w.pending("START;", 5*time.Second)
		require.Zero(w, started.Load())
		release()
		require.NoError(w, answered())
		require.EqualValues(w, len(names), started.Load())
	})
}

// Node c does not hear that all have agreed on the revision.
func TestEachNodePublishesItsRevisionByItself(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		release := holdRequest(func(r agent.Request) bool { return r.Duty == message.DutyPrepare && r.Met > 0 })(w)
		defer release()
		answered := w.pending("CREATE SCHEMA other (a I64);", time.Second)
		require.Equal(w, []string{"a", "b"}, w.current())
		release()
		require.NoError(w, answered())
		require.Equal(w, names, w.current())
	})
}

// The leader is slow with its own part, for longer than it would wait for a silent node.
func TestTheLeaderWaitsForItself(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		release := holdBuild(w)
		defer release()
		answered := w.pending("CREATE SCHEMA other (a I64);", 2*unavailability)
		release()
		require.NoError(w, answered())
		require.Equal(w, names, w.current())
	})
}

func TestALeaderThatReachesNobodyCompletesNothing(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		heal := w.isolate("a")
		answered := w.pending(relays("r4"), 3*unavailability)
		heal()
		require.NoError(w, answered())
		require.Equal(w, []any{names, "b c"}, []any{w.current(), w.owners("one", "two")})
	})
}

func TestAnOrderAboutAnotherRevisionIsNotCarriedOut(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		view := w.machine.View()
		for i, want := range []message.Stage{message.StageStale, message.StageDone} {
			order := agent.Request{
				Duty: message.DutyPrepare, Domain: "d", Term: w.term, Number: 1<<40 + uint64(i),
				Index: view.Position.Index, Base: agent.Revision(view, "d") - 1 + uint64(i),
			}
			var status agent.Status
			for status.Stage == message.StageWorking || status.Stage == message.StageMeeting {
				var err error
				order.Met, order.Busy = status.Meeting, status.Busy // what a leader answers when it has asked no other node
				status, err = agent.Remote{Hub: w.nodes["a"].hub, Node: "b"}.Handle(w.Context(), "a", order)
				require.NoError(w, err)
			}
			require.Equal(w, want, status.Stage)
		}
	})
}

func TestOtherDomainsDoNotMoveWhatACommandWaitsFor(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		var orders sync.Map
		release := holdRequest(func(r agent.Request) bool {
			if r.Duty != message.DutyPrepare || r.Domain != "d" {
				return false
			}
			orders.Store(r.Number, nil)
			return true
		})(w)
		defer release()
		answered := w.pending(relays("r4"), time.Second)
		_, err := w.tryAs("other", "e", "CREATE DOMAIN e;"+declarations+"START;")
		require.NoError(w, err)
		release()
		require.NoError(w, answered())
		require.Len(w, maps.Collect(orders.Range), 1, "the installation has not begun again")
	})
}

func TestQuestionsRepairNothingAndANodeIsReadyOnlyAfterItsInstallation(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		release := holdPreparation(w)
		defer release()
		w.kill("c")
		c := w.start("c")
		for range 5 {
			elapse(time.Second)
			status, err := agent.Remote{Hub: w.nodes["a"].hub, Node: "c"}.Handle(w.Context(), "a", agent.Request{Duty: message.DutyStatus, Domain: "d"})
			require.NoError(w, err)
			require.Equal(w, []any{message.StageStale, []string{"a", "b"}, false}, []any{status.Stage, w.current(), c.current.Load()})
		}
		release()
		elapse(time.Second)
		require.Equal(w, []any{names, true}, []any{w.current(), c.current.Load()})
	})
}

// Only b may own something when the COMMIT is admitted, and only c when the next leader goes on.
func TestNextLeaderGoesOnWithTheFrozenStepsOfACommit(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		w.must("STOP; CORDON NODE a; CORDON NODE c; BEGIN; START;" + relays("r4") + junction("three", "r3", "r4", immediate))
		before := w.machine.View()
		progress := func() []any {
			view := w.machine.View()
			transaction, err := view.Transaction(before.Live()[0].ID)
			require.NoError(w, err)
			d, err := view.Domain("d")
			require.NoError(w, err)
			return []any{machine.TransactionState(transaction.State), d.Record.StartVersion, scheduler.Find(d.Schedule, model.Key{Kind: model.KindRelay, Name: "r4"}) != nil}
		}
		release := holdSources(w)
		defer release()
		answered := w.pending("COMMIT;", time.Second)
		_, err := w.tryAs("other", "d", "UNCORDON NODE c; CORDON NODE b;")
		require.NoError(w, err)
		w.elect("c")
		require.ErrorIs(w, answered(), failure.CodeLeadershipLost)
		elapse(3 * time.Second)
		require.Equal(w, []any{machine.TransactionStateCommitting, uint64(2), false}, progress(), "it waits for the sources of the START")
		release()
		elapse(3 * time.Second)
		require.Equal(w, []any{machine.TransactionStateCommitted, uint64(2), true}, progress())
		require.Equal(w, "b b", w.owners("three", "r4"))
	})
}

func TestEveryLeaderAdmitsTheSameNumberOfTransactions(t *testing.T) {
	simulate(t, 1, func(w *world) {
		for i := range w.machine.View().Settings.TransactionsOwned {
			w.elect(names[i%3])
			_, err := w.tryAs(fmt.Sprint(i), "d", "BEGIN;")
			require.NoError(w, err)
		}
		for _, name := range names {
			w.elect(name)
			_, err := w.try("BEGIN;")
			require.ErrorIs(w, err, failure.CodeTransactionOwnerLimit, name)
		}
	})
}

func TestAnEntityPauseHoldsOnlyItsOwnRelaysOnEveryNode(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, unacknowledged)
		w.on("b", relays("x1", "x2")+ingestor("beside", acknowledged, "json", "x1", immediate)+junction("spare", "x1", "x2", immediate))
		release := holdUntilReleased(func(w *world, wait func()) {
			w.asked.Store(new(func(_ string, request agent.Request) {
				if request.Duty == message.DutyPrepare {
					wait()
				}
			}))
		})(w)
		defer release()
		wait := w.meanwhile("ALTER JUNCTION one SET DETACHED;")
		elapse(time.Second)
		for _, name := range names {
			_, admitted := w.offer(name, "in", row(name, 0))
			require.Equal(w, []bool{false, true}, []bool{admitted, w.confirmed(name, "beside", row(name, 2))}, name)
		}
		release()
		lines, err := wait()
		require.NoError(w, err)
		require.Contains(w, lines[0], "quiesce level: ENTITY_PAUSE")
		for _, name := range names {
			w.post(name, "in", row(name, 1))
		}
		elapse(time.Second)
		require.ElementsMatch(w, []string{row("a", 1), row("b", 1), row("c", 1)}, w.take())
	})
}

// The line to b is cut when the order has arrived, for longer than the deadline of a request.
func TestAnOrderToPauseWhoseAnswerIsLostIsRepeated(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, unacknowledged)
		var orders sync.Map
		cut := sync.OnceFunc(func() {
			time.AfterFunc(time.Millisecond, func() { w.Cut("a", "b") })
			time.AfterFunc(5*time.Second, func() { w.Heal("a", "b") })
		})
		w.asked.Store(new(func(node string, request agent.Request) {
			if node == "b" && request.Duty == message.DutyEngage {
				orders.Store(request.Pause.Number, nil)
				cut()
			}
		}))
		require.NoError(w, w.pending("ALTER JUNCTION one SET DETACHED;", 4*time.Second)())
		require.Len(w, maps.Collect(orders.Range), 1)
		w.post("a", "in", row("x", 1))
		elapse(time.Second)
		require.Equal(w, []string{row("x", 1)}, w.take())
	})
}

func TestNodesRunOnlyWhatIsCommitted(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, unacknowledged)
		before, resume := w.tasks(), holdRow(w)
		_, err := w.try(replaced("CREATE BRANCH by_k SCHEMA key TTL 1h;"))
		require.ErrorIs(w, err, failure.CodeDrainTimeout)
		resume()
		require.Equal(w, names, w.current())
		for step, task := range w.tasks() {
			require.Same(w, before[step], task, step)
		}

		release := holdPreparation(w)
		defer release()
		answered := w.pending(relays("r4"), time.Second)
		require.NotContains(w, w.current(), "c")
		time.AfterFunc(time.Second, release)
		w.elect("b")
		require.ErrorIs(w, answered(), failure.CodeLeadershipLost)
		elapse(3 * time.Second)
		require.Equal(w, names, w.current())
	})
}
