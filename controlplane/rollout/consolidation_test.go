package rollout_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/machine"
)

func TestConsolidationIsPartOfItsChange(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		w.on("b", relays("x1", "x2", "x3")+junction("left", "x1", "x2", immediate))
		w.on("c", junction("right", "x2", "x3", immediate))
		require.Contains(w, w.must("CREATE PLACEMENT near FROM two TO sink PREFER COLOCATION;")[0], "quiesce level: DYNAMIC; planned relocations: 0")
		require.Equal(w, []string{"set domain 'd' placement to SUGGEST SEPARATION; planned relocations: 0"}, w.must("ALTER DOMAIN SET PLACEMENT SUGGEST SEPARATION;"))

		w.must("CORDON NODE a; BEGIN; ALTER PLACEMENT near SET POLICY REQUIRE COLOCATION; CREATE PLACEMENT pair FROM left TO right REQUIRE COLOCATION;" +
			relays("r4") + "CREATE RESOURCE later;")
		before := w.machine.View().Revision
		w.closeDelay.Store(int64(2 * time.Second))
		wait := w.meanwhile("COMMIT;")
		elapse(time.Second)
		view := w.machine.View()
		require.Equal(w, []any{before + 1, "c c b b"}, []any{view.Revision, w.owners("two", "sink", "left", "right")}, "one write, and the next step waits for the former owner")
		require.NotEmpty(w, w.scheduled("r4").Primary)
		require.EqualValues(w, machine.TransactionStateCommitting, view.Live()[0].State)
		lines, err := wait()
		require.NoError(w, err)
		require.Equal(w, "quiesce level: ENTITY_PAUSE; planned relocations: 2", lines[1])

		require.Equal(w, []string{"set domain 'd' placement to REQUIRE COLOCATION; planned relocations: 2"}, w.must("ALTER DOMAIN SET PLACEMENT REQUIRE COLOCATION;"))
		steps := []string{"one", "two", "sink", "left", "right"}
		require.Equal(w, "b b b b b", w.owners(steps...))
		require.True(w, w.confirmed("a", "in", row("x", 1)))

		w.must("UNCORDON NODE a;")
		w.kill("b")
		elapse(unavailability + 2*time.Second)
		require.Contains(w, []string{"a a a a a", "c c c c c"}, w.owners(steps...), "a failover moves the group whole")
	})
}

func TestNodeThatRestartsDuringAHoldGetsTheNewOwners(t *testing.T) {
	for _, restarting := range sweep([]string{"b", "c"}) {
		simulate(t, 1, func(w *world) {
			resume := startStuck(w)
			wait := w.meanwhile(relocate("JUNCTION one", "c"))
			elapse(time.Second)
			w.kill(restarting)
			w.start(restarting)
			elapse(time.Second)
			resume()
			_, err := wait()
			require.NoError(w, err)
			elapse(time.Second)
			for _, name := range names {
				w.post(name, "in", row(name, 2))
			}
			elapse(time.Second)
			require.ElementsMatch(w, []string{row("x", 1), row("a", 2), row("b", 2), row("c", 2)}, w.take())
			require.Equal(w, []bool{true, false}, []bool{w.tasks()["c one"] != nil, w.tasks()["b one"] != nil})
		})
	}
}

func TestRowsWaitForADestinationThatCannotBuildTheStep(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, unacknowledged)
		w.must(relocate("JUNCTION two, RELAY r2, RELAY r3", "b"))
		w.refusedSinks.Store(1000)
		_, err := w.try(relocate("EMITTER sink", "c"))
		require.ErrorIs(w, err, failure.CodeActivationFailed)
		require.ErrorContains(w, err, "the sink cannot be opened")
		w.post("a", "in", row("x", 1))
		elapse(10 * time.Second)
		require.Empty(w, w.take())
		w.refusedSinks.Store(0)
		elapse(time.Minute)
		require.Equal(w, []any{[]string{row("x", 1)}, 0}, []any{w.take(), w.lost()})
	})
}

// Node c ends a junction that moves, and then fails to open a new emitter. A row waits at the gate before that junction.
func TestFormerOwnerWhoseSwapFailsAcknowledgesNoRowWithoutTheStep(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(declarations + relays("r0", "r1", "r2", "r3", "x1", "x2") + ingestor("in", acknowledged, "json", "r0", immediate))
		w.on("c", junction("before", "r0", "r1", immediate)+junction("one", "r1", "r2", immediate))
		w.on("b", junction("two", "r2", "r3", immediate))
		w.on("a", emitter("r3")+junction("spare", "x1", "x2", immediate))
		w.must("START;")
		resume := w.stall()
		w.offer("a", "in", row("x", 1))
		elapse(time.Second)
		w.must("BEGIN; CREATE PLACEMENT near FROM one TO two REQUIRE COLOCATION;" + strings.Replace(emitter("x2"), "sink", "other", 1))
		wait := w.meanwhile("COMMIT;")
		elapse(time.Second)
		attempt, _ := w.offer("c", "in", row("x", 2))
		elapse(time.Second)
		w.refusedSinks.Store(1)
		resume()
		_, err := wait()
		require.NoError(w, err)
		require.Equal(w, "b c", w.owners("one", "other"))
		settled, _ := attempt.Wait(w.Context(), time.Minute)
		require.True(w, settled)
		require.Error(w, attempt.Err(0))
		require.Equal(w, []string{row("x", 1)}, w.take())
		require.True(w, w.confirmed("c", "in", row("x", 2)))
	})
}
