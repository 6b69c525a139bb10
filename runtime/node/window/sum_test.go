package window

import (
	"math"
	"testing"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/failure"
)

func TestFloatSumFailsOnlyByItsResult(t *testing.T) {
	to := array.NewFloat64Builder(memory.DefaultAllocator)
	for want, values := range map[float64][]float64{
		1e308: {1e308, 1e308, -1e308}, -1e308: {-1e308, -1e308, 1e308}, 5e-324: {1e308, 1e308, 5e-324, -1e308, -1e308},
	} {
		require.Nil(t, (&series{reals: values}).sum(datatype.KindF64, to))
		require.Equal(t, want, to.NewFloat64Array().Value(0))
	}
	for _, values := range [][]float64{{1e308, 1e308}, {math.Inf(1), math.Inf(-1)}, {1, math.Inf(1)}, {1e308, 1e308, math.NaN()}} {
		require.ErrorIs(t, (&series{reals: values}).sum(datatype.KindF64, to), failure.CodeInvalidArgument)
	}
}
