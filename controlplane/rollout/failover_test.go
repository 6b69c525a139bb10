package rollout_test

import (
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/agent"
	"nervix/generated/metric"
	"nervix/generated/record"
)

// The node is lost after it has built its part, and the installation is the first to notice.
func TestFailoverDuringAnInstallationIsCounted(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(declarations + relays("r1") + ingestor("in", acknowledged, "json", "r1", immediate))
		w.on("b", emitter("r1"))
		w.answerDelay.Store(int64(time.Millisecond))
		w.built.Store(new(func() {
			time.Sleep(100 * time.Millisecond)
			w.kill("b")
			w.mu.Lock()
			defer w.mu.Unlock()
			w.silent["b"] = time.Now().Add(-unavailability)
		}))
		elapse(unavailability)
		w.must("START;")
		elapse(time.Second)
		counted := testutil.ToFloat64(w.leader.metrics.FailoversTotal.With(metric.DomainLabels{Domain: "d"}))
		require.Equal(w, []any{uint64(1), uint64(1), 2.0}, []any{w.scheduled("r1").Failovers, w.scheduled("sink").Failovers, counted})
	})
}

// The former leader has stored a change that no node has heard of, so the first installation of the next one drains.
func TestFailoverCutsNoDrainOfANewLeaderShort(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(declarations + relays("r1") + ingestor("in", unacknowledged, "json", "r1", immediate))
		w.on("b", emitter("r1"))
		w.must("START;")
		before := agent.Revision(w.machine.View(), "d")
		var asking sync.WaitGroup
		asking.Go(func() { _, _ = w.try(replaced(strings.Replace(emitter("r1"), "SUBJECT out", "SUBJECT other", 1))) })
		for view, changed := w.machine.Watch(); agent.Revision(view, "d") == before; view, changed = w.machine.Watch() {
			<-changed
		}
		w.resign()
		asking.Wait()
		elapse(time.Second)
		resume := w.stall()
		w.post("a", "in", row("x", 1))
		elapse(time.Second)
		w.elect("a")
		elapse(time.Second)
		w.kill("c")
		elapse(unavailability + 2*time.Second)
		require.Equal(w, []string{"a", "b"}, w.scheduled("in").Listeners)
		resume()
		elapse(time.Minute)
		require.Equal(w, []any{[]string{row("x", 1)}, 0}, []any{w.take(), w.lost()}, "%q", w.reported())
	})
}

func TestAFailoverIsPlannedAgainAfterACordon(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(declarations + relays("r1") + ingestor("in", acknowledged, "json", "r1", immediate))
		w.on("b", emitter("r1"))
		w.must("START;")
		chosen := make(chan string, 1)
		w.failingOver.Store(new(func(failover *record.Reassignment) {
			at := slices.IndexFunc(failover.Nodes, func(n record.ScheduledNode) bool { return n.Key.Name == "sink" })
			_, _ = w.try("CORDON NODE " + failover.Nodes[at].Primary + ";")
			chosen <- failover.Nodes[at].Primary
		}))
		w.kill("b")
		elapse(unavailability + 2*time.Second)
		require.ElementsMatch(w, []string{"a", "c"}, []string{<-chosen, w.scheduled("sink").Primary})
	})
}
