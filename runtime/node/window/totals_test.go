package window

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
)

func TestTotalsOfWholeBatchesAgreeWithAPlainLoop(t *testing.T) {
	forSeeds(t, 30, func(t *testing.T, random *rand.Rand) {
		plan := withAggregates(&revision.WindowProcessor{UntilEnd: true}, random.IntN(3), false)
		require.False(t, foldsBatches(plan, newLayout(plan)))
		plan.Accumulators = slices.DeleteFunc(plan.Accumulators, func(a revision.Accumulator) bool {
			method := methodOf(a.Aggregate)
			return method == spreading || method == tallying || method == choosing && (a.Argument == wordColumn || a.By == wordColumn)
		})
		require.True(t, foldsBatches(plan, newLayout(plan)))
		agree(t, random, plan, drawTable(random, 1+random.IntN(300), 5))
	})
}
