package fleet_test

import (
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestDrainOutlivesItsLeader(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, unacknowledged)
		w.must(replaced(junction("one", "r1", "r2", "EACH 1h MAX BATCH SIZE 1MiB")))
		w.post("a", "in", row("x", 1))
		for _, after := range []time.Duration{5, 8, 11, 14, 17, 20, 25} {
			var asking sync.WaitGroup
			asking.Go(func() { _, _ = w.try("STOP;") })
			elapse(after * time.Millisecond)
			w.elect("b")
			asking.Wait()
			elapse(time.Minute)
			require.Equal(w, []string{row("x", 1)}, w.take(), "after %d ms: %q", after, w.reported())
			w.elect("a")
			w.must("START;")
			w.post("a", "in", row("x", 1))
		}
	})
}
