package rollout_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Each of twenty results must arrive once or be counted as lost.
func TestResultsAfterASplitAndAnotherBranch(t *testing.T) {
	split := func(branch string, count int) string {
		return fmt.Sprintf("ALTER BRANCH %s SET PARTITIONS %d;", branch, count)
	}
	const move, run, restart, drop = "move", "run", "restart", "DROP WINDOW PROCESSOR sums;"
	widen := replaced(sums("r1", "WIDTH 2 MESSAGES STEP 2 MESSAGES", "r2"))
	recompute := replaced(strings.Replace(sums("r1", "WIDTH 1 MESSAGES STEP 1 MESSAGES", "r2"), "SUM(", "MAX(", 1))
	for _, c := range sweep([]struct {
		name        string
		from, other int
		changes     []string
	}{
		{"split", 2, 4, []string{split("by_k", 4)}},
		{"move", 2, 2, []string{move}},
		{"move to more", 2, 4, []string{move}},
		{"move to fewer", 4, 2, []string{move}},
		{"split whole, move", 1, 4, []string{split("by_k", 4), move}},
		{"split whole, run, move", 1, 4, []string{split("by_k", 4), run, move}},
		{"split, move", 2, 4, []string{split("by_k", 4), move}},
		{"split, run, move", 2, 4, []string{split("by_k", 4), run, move}},
		{"split, move, restart", 2, 4, []string{split("by_k", 4), move, restart}},
		{"split, move to former count", 2, 2, []string{split("by_k", 4), move}},
		{"split, move to more", 2, 8, []string{split("by_k", 4), move}},
		{"move, split", 2, 2, []string{move, split("other", 4)}},
		{"move whole, split", 1, 1, []string{move, split("other", 4)}},
		{"move, split, drop", 2, 2, []string{move, split("other", 4), drop}},
		{"same branch: widen, split", 2, 2, []string{widen, split("by_k", 4)}},
		{"same branch: recompute, split", 2, 2, []string{recompute, split("by_k", 4)}},
		{"same branch: recompute, split, drop", 2, 2, []string{recompute, split("by_k", 4), drop}},
		{"same branch: widen and split at once", 2, 2, []string{"BEGIN;" + widen + split("by_k", 4) + "COMMIT;"}},
		{"split whole, run, move, restart", 1, 4, []string{split("by_k", 4), run, move, restart}},
		{"split whole, move, restart", 1, 4, []string{split("by_k", 4), move, restart}},
		{"split, run, drop", 2, 2, []string{split("by_k", 4), run, drop}},
	}) {
		t.Run(c.name, func(t *testing.T) {
			simulate(t, 1, func(w *world) {
				steps := strings.NewReplacer("by_k", "other", "CREATE ", "CREATE OR REPLACE ").Replace(w.stopWithResults(c.from))
				w.must(fmt.Sprintf("CREATE BRANCH other SCHEMA key TTL 1h PARTITIONS %d;", c.other))
				for _, change := range c.changes {
					switch change {
					case move:
						w.must("BEGIN;" + steps + "COMMIT;")
					case run:
						resume := w.stall()
						w.must("START;")
						elapse(time.Second)
						w.must("STOP;")
						resume()
					case restart:
						w.kill("b")
						w.start("b")
					default:
						w.must(change)
					}
					elapse(time.Second)
				}
				w.must("START;")
				elapse(10 * time.Second)
				got := w.take()
				distinct := len(slices.Compact(slices.Sorted(slices.Values(got))))
				require.Equal(w, distinct, len(got))
				require.Equal(w, 20, distinct+w.lost())
				if !slices.Contains(c.changes, move) && !slices.Contains(c.changes, drop) {
					require.Zero(w, w.lost())
				}
			})
		})
	}
}
