package fleet_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The slow report of the lost row holds c in the middle of its installation, while a has finished its own.
func TestRowWaitsWhileItsNewOwnerInstalls(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(declarations + relays("r1") + ingestor("in", unacknowledged, "json", "r1", immediate))
		w.on("b", emitter("r1"))
		w.must("START; CORDON NODE a;")
		w.kill("b")
		w.post("c", "in", row("x", 1))
		w.logDelay.Store(int64(4 * time.Second))
		elapse(unavailability + 2*time.Second)
		w.logDelay.Store(0)
		w.post("a", "in", row("x", 2))
		elapse(time.Minute)
		require.Equal(w, []any{[]string{row("x", 2)}, 1}, []any{w.take(), w.lost()}, "%q", w.reported())
	})
}
