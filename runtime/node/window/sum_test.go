package window

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
)

func TestFloatSumFailsOnlyByItsResult(t *testing.T) {
	for part := 1; part <= 5; part++ {
		for want, values := range map[float64][]float64{
			1e308: {1e308, 1e308, -1e308}, -1e308: {-1e308, -1e308, 1e308}, 0x1p1000: {1e308, 1e308, 0x1p1000, -1e308, -1e308},
		} {
			require.Equal(t, want, aggregated(revision.AggregateSum, series{reals: values}, part))
		}
		for _, values := range [][]float64{{1e308, 1e308}, {math.Inf(1), math.Inf(-1)}, {1, math.Inf(1)}, {1e308, 1e308, math.NaN()}} {
			require.ErrorIs(t, aggregated(revision.AggregateSum, series{reals: values}, part).(error), failure.CodeInvalidArgument)
		}
	}
}
