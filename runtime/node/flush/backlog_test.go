package flush

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"nervix/generated/revision"
	"nervix/runtime/branch"
)

// Whatever leaves in whatever order, each part has the rows of the chosen branches of one batch, in order.
func TestBacklogAgainstLists(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		table := []*branch.Key{{}, {}, {}, {}, {}, {}, {}}
		var backlog Backlog[int]
		var waiting [][]int64 // by tag
		var keyOf []*branch.Key
		take := func(keys []*branch.Key, parts []Part[int]) {
			for tag, list := range waiting {
				chosen := func(n int64) bool { return slices.Contains(keys, keyOf[n]) }
				want := slices.DeleteFunc(slices.Clone(list), func(n int64) bool { return !chosen(n) })
				if waiting[tag] = slices.DeleteFunc(list, chosen); len(want) == 0 {
					continue
				}
				require.Equal(t, tag, parts[0].Tag)
				require.Equal(t, want, values(parts[0].Batch))
				for row, n := range want {
					require.Same(t, keyOf[n], parts[0].Keys.Key(row))
				}
				parts = parts[1:]
			}
			require.Empty(t, parts)
		}
		for tag := range rapid.IntRange(1, 20).Draw(t, "batches") {
			keys := rapid.SliceOfN(rapid.SampledFrom(table), rapid.IntRange(1, 150).Draw(t, "rows"), 150).Draw(t, "keys")
			var numbers []int64
			for _, key := range keys {
				numbers, keyOf = append(numbers, int64(len(keyOf))), append(keyOf, key)
			}
			backlog.Add(rows(numbers, keys), tag)
			waiting = append(waiting, slices.Clone(numbers))
			leaving := rapid.SliceOfN(rapid.SampledFrom(table), 0, 3).Draw(t, "leaving")
			take(leaving, backlog.Take(leaving))
		}
		take(table, backlog.TakeAll())
		require.True(t, backlog.Empty())
		require.Zero(t, backlog.Bytes())
	})
}

// A batch of new branches comes at every step and leaves an interval later. The interval does not change its cost.
func TestPartialFlushCostsByWhatLeaves(t *testing.T) {
	cost := func(interval int64) float64 {
		buffer, now := New(revision.Flush{Interval: interval, MaxBytes: 1 << 30}), int64(0)
		step := func() {
			buffer.Add(rows(make([]int64, 3), []*branch.Key{{}, {}, {}}), now)
			buffer.TakeDue(now)
			now++
		}
		for range interval {
			step()
		}
		allocations := testing.AllocsPerRun(100, step)
		require.EqualValues(t, 3*interval, buffer.Rows())
		return allocations
	}
	require.Less(t, cost(10000), 1.5*cost(10))
}
