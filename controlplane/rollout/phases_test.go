package rollout_test

import (
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/agent"
	"nervix/generated/machine"
	"nervix/generated/message"
	"nervix/runtime/connector"
)

// A hold keeps one phase of a command from ending, until its result is called.
type hold func(*world) (release func())

// holdUntilReleased makes a hold of a hook that waits.
func holdUntilReleased(install func(w *world, wait func())) hold {
	return func(w *world) func() {
		released := make(chan struct{})
		install(w, func() { <-released })
		return sync.OnceFunc(func() { close(released) })
	}
}

// holdRequest keeps some requests of the leader from node c.
func holdRequest(chosen func(agent.Request) bool) hold {
	return holdUntilReleased(func(w *world, wait func()) {
		w.asked.Store(new(func(node string, request agent.Request) {
			if node == "c" && chosen(request) {
				wait()
			}
		}))
	})
}

var (
	holdBuild   = holdUntilReleased(func(w *world, wait func()) { w.built.Store(&wait) })
	holdSources = holdUntilReleased(func(w *world, wait func()) {
		w.sourceStarts.Store(new(func(connector.SourceConfig) { wait() }))
	})
	holdEndOfASource = holdUntilReleased(func(w *world, wait func()) { w.sourceEnds.Store(&wait) })
	holdRelease      = holdRequest(func(r agent.Request) bool { return r.Duty == message.DutyRelease })
	holdVisibility   = holdRequest(func(r agent.Request) bool { return r.Duty == message.DutyStatus && r.Domain == "" })
)

func holdRow(w *world) func() {
	resume := w.stall()
	w.post("b", "in", row("x", 1))
	elapse(time.Second)
	return resume
}

func holdLog(w *world) func() {
	w.log <- struct{}{}
	return func() { <-w.log }
}

// Each transaction has a second step, which creates a resource.
func TestCommitWaitsForEveryPhaseOfAStep(t *testing.T) {
	const (
		open, committing = machine.TransactionStateOpen, machine.TransactionStateCommitting
		committed        = machine.TransactionStateCommitted
	)
	swap := replaced(strings.Replace(emitter("r3"), "SUBJECT out", "SUBJECT other", 1))
	for _, c := range sweep([]struct {
		phase, before, step string
		hold                hold
		// stored is how many steps have their effect in the log meanwhile.
		stored uint64
		state  machine.TransactionState
	}{
		{"replication", "", relays("r4"), holdLog, 0, open},
		{"drain", "", swap, holdRow, 0, committing},
		{"drain of a move", "", "CREATE PLACEMENT near FROM one TO sink REQUIRE COLOCATION;", holdRow, 0, committing},
		{"build", "", relays("r4"), holdBuild, 1, committing},
		{"start of a source", "", ingestor("other", acknowledged, "json", "r1", immediate), holdSources, 1, committing},
		{"release of the gates", "", swap, holdRelease, 1, committing},
		{"drain of a stop", "", "STOP;", holdRow, 1, committing},
		{"end of a source", "", "STOP;", holdEndOfASource, 1, committing},
		{"start of the domain", "STOP;", "START;", holdSources, 1, committing},
		{"visibility", "", relays("r4"), holdVisibility, 2, committed},
	}) {
		t.Run(c.phase, func(t *testing.T) {
			simulate(t, 1, func(w *world) {
				startChain(w, unacknowledged)
				w.must(c.before + "BEGIN;" + c.step + "CREATE RESOURCE later;")
				before := w.machine.View()
				progress := func() []any {
					view := w.machine.View()
					transaction, err := view.Transaction(before.Live()[0].ID)
					require.NoError(w, err)
					return []any{view.Revision - before.Revision, machine.TransactionState(transaction.State)}
				}
				release := c.hold(w)
				var answered atomic.Bool
				wait := w.meanwhile("COMMIT;")
				go func() {
					_, _ = wait()
					answered.Store(true)
				}()
				elapse(3 * time.Second)
				held, early := progress(), answered.Load()
				release()
				_, err := wait()
				require.NoError(w, err)
				require.False(w, early, "it was answered")
				require.Equal(w, []any{c.stored, c.state}, held)
				require.Equal(w, []any{uint64(2), committed}, progress())
			})
		})
	}
}

func TestDrainWaitsForRowsBetweenNodesAndForTheirOutcomes(t *testing.T) {
	for _, mode := range sweep([]string{unacknowledged, acknowledged}) {
		simulate(t, 1, func(w *world) {
			startChain(w, mode)
			before := w.machine.View().Revision
			join, resume := w.separate("b", "c"), w.stall()
			attempt, admitted := w.offer("b", "in", row("x", 1))
			require.True(w, admitted)
			wait := w.meanwhile(replaced("CREATE BRANCH by_k SCHEMA key TTL 2m;"))
			for _, next := range []func(){join, resume} {
				elapse(3 * time.Second)
				require.Equal(w, before, w.machine.View().Revision)
				next()
			}
			_, err := wait()
			require.NoError(w, err)
			require.Equal(w, []any{[]string{row("x", 1)}, 0}, []any{w.take(), w.lost()})
			if attempt != nil {
				require.Zero(w, w.nodes["b"].app.Domain("d").Outstanding())
				require.NoError(w, attempt.Err(0))
			}
		})
	}
}
