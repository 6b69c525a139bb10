package rollout_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The busy key comes first in the joined batch, and also last.
func TestAJoinedBatchEvictsTheBranchThatWasIdleLongest(t *testing.T) {
	for _, queued := range []bool{false, true} {
		simulateWith(t, 1, 0, func(w *world) {
			w.on("a", strings.Replace(declarations, "TTL 1m", "TTL 1h MAX INSTANCES 2 EVICT LRU", 1)+"CREATE RELAY r1 SCHEMA row BRANCHED BY by_k CAPACITY 8;"+
				ingestor("in", acknowledged, "json", "r1", immediate))
			w.on("b", relays("r2")+sums("r1", "WIDTH 4 MESSAGES STEP 4 MESSAGES", "r2")+emitter("r2"))
			w.must("START;")
			post := func(keys ...string) {
				for _, key := range keys {
					w.post("a", "in", row(key, 1))
					elapse(50 * time.Millisecond)
				}
			}
			if queued {
				w.Cut("a", "b")
			}
			post("busy", "busy", "idle", "busy")
			w.Heal("a", "b")
			elapse(5 * time.Second)
			post("new", "busy")
			elapse(time.Second)
			require.Equal(w, []string{row("busy", 4)}, w.take(), "queued: %v", queued)
		})
	}
}
