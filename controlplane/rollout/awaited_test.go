package rollout_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/runtime/connector"
)

// The source is on a, the relay on b, and its consumer on c. No probe tells anybody that b and c are apart.
func TestRelayOwnerFailsTheRowsOfASilentConsumer(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(declarations + relays("r1") + ingestor("in", acknowledged, "json", "r1", immediate))
		w.on("c", emitter("r1"))
		w.must("START;" + relocate("RELAY r1", "b"))
		resume := w.stall()
		attempt, _ := w.offer("a", "in", row("x", 1))
		elapse(time.Second)
		w.Cut("b", "c")
		cut := time.Now()
		settled, _ := attempt.Wait(w.Context(), time.Hour)
		require.True(w, settled)
		require.ErrorIs(w, attempt.Err(0), failure.CodeOutcomeLost)
		require.InDelta(w, 15, time.Since(cut).Seconds(), 0.5)
		w.Heal("b", "c")
		resume()
		elapse(time.Minute)
		require.True(w, w.confirmed("a", "in", row("x", 1)))
	})
}

func TestRowsAtAStalledSinkOutlastAnAckTimeoutOfOneSecond(t *testing.T) {
	dividing := `CREATE JUNCTION divide FROM r1 BRANCHED BY by_k TO r3 SET k = input.k, v = 1 / input.v FLUSH IMMEDIATE
		ON MESSAGE ERROR SEND TO r2 SET k = input.k, v = input.v;`
	for name, c := range sweepNamed(map[string]struct{ junction, sinkOn string }{
		"here":            {junction("pass", "r1", "r2", immediate), "a"},
		"on another node": {junction("pass", "r1", "r2", immediate), "b"},
		"an error record": {dividing, "a"},
	}) {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(w *world) {
				w.on("a", declarations+relays("r1", "r2", "r3")+ingestor("in", "ACK PARALLEL MAX 100 ACK TIMEOUT 1s", "json", "r1", immediate)+c.junction)
				w.on(c.sinkOn, emitter("r2"))
				w.must("START;")
				time.AfterFunc(20*time.Second, w.stall())
				attempt, _ := w.offer("a", "in", row("x", 0))
				began := time.Now()
				settled, _ := attempt.Wait(w.Context(), time.Second)
				require.Equal(w, []any{true, nil, []string{row("x", 0)}}, []any{settled, attempt.Err(0), w.take()})
				require.GreaterOrEqual(w, time.Since(began), 20*time.Second)
			})
		})
	}
}

// Only the leader loses node c. That node has admitted rows of b for a sink that it gives up when it hears of its failover.
func TestNoRowIsConfirmedByANodeThatItsConsumerHasLeft(t *testing.T) {
	for name, stalls := range sweepNamed(map[string]time.Duration{"briefly": time.Second, "beyond the drain": 3 * drainTimeout}) {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(w *world) {
				w.must(declarations + relays("r1") + ingestor("in", acknowledged, "json", "r1", immediate))
				w.on("c", emitter("r1"))
				w.must("ALTER RELAY r1 SET CAPACITY 1; START;" + relocate("RELAY r1", "b"))
				resume, attempts := w.stall(), map[string]connector.Attempt{}
				for v := range 8 {
					attempts[row("x", v)], _ = w.offer("b", "in", row("x", v))
					elapse(10 * time.Millisecond)
				}
				join := w.separate("a", "c")
				elapse(failover)
				require.NotEqual(w, "c", w.owners("sink"))
				join()
				elapse(stalls)
				resume()
				elapse(time.Minute)
				emitted, failed := w.take(), 0
				for record, attempt := range attempts {
					settled, _ := attempt.Wait(w.Context(), time.Minute)
					require.True(w, settled, record)
					if attempt.Err(0) == nil {
						require.Contains(w, emitted, record)
						continue
					}
					failed++
					require.True(w, w.confirmed("b", "in", record))
					require.Equal(w, []string{record}, w.take())
				}
				require.Positive(w, failed)
			})
		})
	}
}
