package rollout_test

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// postWhileLost kills b and posts rows to a until its steps have other owners. It returns the rows.
func postWhileLost(w *world, rows func(v int) string) (sent []string) {
	w.kill("b")
	for v := range 2 * int(unavailability/time.Second+3) {
		sent = append(sent, rows(v))
		w.post("a", "in", sent[v])
		elapse(500 * time.Millisecond)
	}
	elapse(5 * time.Second)
	return sent
}

func ofBranch(records []string, k string) []string {
	return slices.DeleteFunc(slices.Clone(records), func(record string) bool { return !strings.Contains(record, fmt.Sprintf(`"k":%q`, k)) })
}

// With a capacity of 1, the ingestor itself waits with a batch.
func TestRowsForALostRelayGoToItsNewOwner(t *testing.T) {
	for _, heir := range sweep([]string{"a", "c"}) {
		for _, capacity := range sweep([]int{1, 64}) {
			simulate(t, 1, func(w *world) {
				w.must(declarations + relays("r1") + ingestor("in", unacknowledged, "json", "r1", immediate))
				w.on("b", emitter("r1"))
				w.must(fmt.Sprintf("ALTER RELAY r1 SET CAPACITY %d; START; CORDON NODE a; CORDON NODE c; UNCORDON NODE %s;", capacity, heir))
				sent := postWhileLost(w, func(v int) string { return row("x", v) })
				require.Equal(w, []any{heir, sent, 0}, []any{w.scheduled("r1").Primary, w.take(), w.lost()}, "%q", w.reported())
			})
		}
	}
}

// marking returns a junction from r1 to r2 that gives its rows its own name.
func marking(name string) string {
	return strings.Replace(junction(name, "r1", "r2", immediate), "INHERIT ALL", "SET k = '"+name+"', v = input.v", 1)
}

// The relay stays on a, with another consumer that has had the rows already.
func TestRowsForALostConsumerGoToItAlone(t *testing.T) {
	for name, c := range sweepNamed(map[string]struct{ more, cordon, heir string }{
		"here":                        {"", "CORDON NODE c;", "a"},
		"elsewhere":                   {"", "CORDON NODE a;", "c"},
		"not beside a third consumer": {marking("third"), "", "a"},
	}) {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(w *world) {
				w.must(declarations + relays("r1", "r2") + ingestor("in", unacknowledged, "json", "r1", immediate))
				w.on("a", marking("stays")+marking("also")+emitter("r2"))
				w.on("b", marking("moves"))
				if c.more != "" {
					w.on("c", c.more)
				}
				w.must("ALTER RELAY r1 SET CAPACITY 2; START;" + c.cordon)
				sent := postWhileLost(w, func(v int) string { return row("x", v) })
				require.Equal(w, []any{"a", c.heir, 0}, []any{w.scheduled("r1").Primary, w.scheduled("moves").Primary, w.lost()}, "%q", w.reported())
				got := w.take()
				for _, k := range []string{"stays", "moves"} {
					require.Equal(w, strings.ReplaceAll(strings.Join(sent, ""), `"x"`, `"`+k+`"`), strings.Join(ofBranch(got, k), ""))
				}
			})
		})
	}
}

func TestRowsThatCannotFollowTheirConsumerAreCounted(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(declarations + relays("r1", "r2") + ingestor("in", unacknowledged, "json", "r1", immediate))
		w.on("a", marking("stays")+marking("also")+emitter("r2"))
		w.on("b", marking("moves"))
		w.on("c", marking("third"))
		w.must("ALTER RELAY r1 SET CAPACITY 64; START; CORDON NODE a;")
		sent := postWhileLost(w, func(v int) string { return row("x", v) })
		got := w.take()
		require.Len(w, ofBranch(got, "third"), len(sent))
		require.Equal(w, len(sent), len(ofBranch(got, "moves"))+w.lost())
	})
}

// The window is on the node that gets the relay, and a barrier must not reach it before the rows that have waited.
func TestRowsForALostRelayAreNotLate(t *testing.T) {
	for _, heir := range sweep([]string{"a", "c"}) {
		simulate(t, 1, func(w *world) {
			w.must(declarations + relays("r1", "r2", "side") + ingestor("in", unacknowledged, byField, "r1", immediate))
			w.on("b", junction("one", "r1", "side", immediate)+junction("two", "r1", "side", immediate))
			w.must("ALTER RELAY r1 SET CAPACITY 64; START;")
			w.on(heir, sums("r1", minutes, "r2")+emitter("r2"))
			require.Equal(w, "b", w.scheduled("r1").Primary)
			w.must("CORDON NODE a; CORDON NODE c; UNCORDON NODE " + heir + ";")
			postWhileLost(w, func(v int) string { return dated(1, time.Duration(v)*10*time.Second) })
			require.Equal(w, slices.Repeat([]string{row("x", 6)}, 4), w.take(), "%q", w.reported())
		})
	}
}

// The source delivers the rows again, so none of them may go on.
func TestAwaitedRowsForALostNodeFail(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(declarations + relays("r1") + ingestor("in", acknowledged, "json", "r1", immediate))
		w.on("b", emitter("r1"))
		w.must("START;")
		w.kill("b")
		var posting sync.WaitGroup
		for v := range 3 {
			posting.Go(func() { require.False(w, w.confirmed("a", "in", row("x", v))) })
			elapse(time.Second)
		}
		posting.Wait()
		require.Equal(w, []any{0, 0}, []any{len(w.take()), w.lost()})
	})
}

func TestIdleDomainSendsNothing(t *testing.T) {
	simulate(t, 1, func(w *world) {
		idle := func() int64 {
			elapse(10 * time.Second)
			before := w.written.Load()
			elapse(10 * time.Second)
			return w.written.Load() - before
		}
		without := idle()
		startWindows(w, "json", "WIDTH 5s DURATION STEP 5s DURATION")
		for range 2 {
			w.post("b", "in", row("x", 1))
			require.InEpsilon(w, without, idle(), 0.3)
			require.Equal(w, []string{row("x", 1)}, w.take())
		}
	})
}

func TestIdleAlignedWindowAsksSeldomAndClosesInTime(t *testing.T) {
	simulate(t, 1, func(w *world) {
		idle := func() int64 {
			elapse(30 * time.Second)
			before := w.written.Load()
			elapse(10 * time.Second)
			return w.written.Load() - before
		}
		without := idle()
		startWindows(w, "json", "WIDTH 1m DURATION STEP 1m DURATION ALIGNED")
		require.Less(w, idle(), 2*without) // four barriers a second make it eight times as much
		elapse(time.Until(time.Now().Truncate(time.Minute).Add(time.Minute + 10*time.Second)))
		w.post("b", "in", row("x", 1))
		elapse(49 * time.Second)
		require.Empty(w, w.take())
		elapse(2 * time.Second)
		require.Equal(w, []string{row("x", 1)}, w.take())
	})
}

// The window has rested for a minute, and the silence begins before its first question.
func TestWindowThatHasRestedNoticesASilentNode(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(declarations + relays("r1", "r2") + ingestor("in", unacknowledged, "json", "r1", immediate))
		w.on("a", sums("r1", "WIDTH 20s DURATION STEP 20s DURATION", "r2")+emitter("r2"))
		w.must("START;")
		elapse(time.Minute)
		heal := w.isolate("b")
		w.post("a", "in", row("x", 1))
		elapse(8 * time.Second)
		heal()
		elapse(17 * time.Second)
		require.Empty(w, w.take())
		elapse(8 * time.Second)
		require.Equal(w, []string{row("x", 1)}, w.take())
	})
}
