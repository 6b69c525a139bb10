package program

import (
	"math"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

func computed(t *testing.T, name string, numbers ...float64) float64 {
	t.Helper()
	var arguments []*expr
	for _, x := range numbers {
		arguments = append(arguments, f64(x))
	}
	value, code := one(t, call(name, arguments...))
	require.Empty(t, code)
	return value.(float64)
}

func TestSubnormalArguments(t *testing.T) {
	require.InEpsilon(t, -713.8013788281542, computed(t, "ln", 1e-310), 1e-15)
	require.InEpsilon(t, -744.4400719213812, computed(t, "ln", 5e-324), 1e-15)
	require.InEpsilon(t, -323.3062153431158, computed(t, "log", 5e-324), 1e-15)
	require.InEpsilon(t, -1.0/310, computed(t, "log", 1e-310, 10), 1e-15)
	require.InEpsilon(t, 0x1p-265, computed(t, "pow", 0x1p-1060, 0.25), 1e-13)
	require.InEpsilon(t, 0x1p795, computed(t, "pow", 0x1p-1060, -0.75), 1e-13)
	require.Equal(t, 1e-310, computed(t, "pow", 1e-310, 1))
	require.Zero(t, computed(t, "pow", 1e-310, 20.5))
}

func TestLogarithmsOfPowersAreExact(t *testing.T) {
	for n := -310; n <= 308; n++ {
		x, err := strconv.ParseFloat("1e"+strconv.Itoa(n), 64)
		require.NoError(t, err)
		require.Equal(t, float64(n), computed(t, "log", x))
		require.Equal(t, float64(n), computed(t, "log", 10, x))
		require.Equal(t, x, computed(t, "pow", 10, float64(n)))
		require.GreaterOrEqual(t, computed(t, "log", math.Nextafter(x, math.Inf(1))), float64(n))
		require.LessOrEqual(t, computed(t, "log", math.Nextafter(x, 0)), float64(n))
	}
	for _, c := range [][3]float64{{2, 1 << 29, 29}, {2, 5e-324, -1074}, {3, 243, 5}, {5, 125, 3}, {0.5, 1 << 29, -29}, {1000, 1e15, 5}} {
		require.Equal(t, c[2], computed(t, "log", c[0], c[1]), c)
	}
}
