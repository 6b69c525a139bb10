package program

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"
)

// The expected values were computed with 400 bits.
func TestElementaryFunctionsKeepTheirDigits(t *testing.T) {
	for _, c := range []struct {
		name      string
		arguments []float64
		want      float64
	}{
		{"exp", []float64{709.5}, 1.3549863193146328e+308},
		{"exp", []float64{709.78}, 1.7928227943945155e+308},
		{"acos", []float64{0.999999999}, 4.4721358921319356e-05},
		{"acos", []float64{0.9999}, 0.014142253477512098},
		{"acos", []float64{-0.999999999}, 3.1415479322308717},
		{"acos", []float64{1}, 0.0},
		{"acos", []float64{-1}, 3.141592653589793},
		{"asin", []float64{0.999999999}, 1.5707516054359754},
		{"asin", []float64{-0.999999999}, -1.5707516054359754},
		{"asin", []float64{1}, 1.5707963267948966},
		{"pow", []float64{1.0000001, 1000000000.0}, 2.6881038582144647e+43},
		{"pow", []float64{0.999999999, 1000000000.0}, 0.3678794513918439},
		{"pow", []float64{1.0000000000000002, 1000000000000000.0}, 1.2486270715390861},
		{"pow", []float64{0.9999, 1000000.0}, 3.7015207857933866e-44},
		{"pow", []float64{1.0001, -3650.25}, 0.6941919650895731},
		{"pow", []float64{-1.0001, 100001}, -22017.65759413281},
		{"pow", []float64{-1.0001, -100000}, 4.542263388937901e-05},
		{"pow", []float64{1.5, 1750}, 1.4444527745742028e+308},
		{"pow", []float64{1.5, -1745}, 5.257181220229573e-308},
		{"pow", []float64{1.9, 1105.5}, 1.4524655931116446e+308},
	} {
		require.InDelta(t, c.want, computed(t, c.name, c.arguments...), math.Abs(c.want)*1e-15, c)
	}
}

func TestLargePowersAtTheEndsOfTheRange(t *testing.T) {
	for n := -1074; n <= 1023; n++ {
		require.Equal(t, math.Ldexp(1, n), computed(t, "pow", 2, float64(n)))
	}
	for _, c := range [][3]float64{{3, 33, 5559060566555523}, {0, 100, 0}, {1, 1e300, 1}, {-1, 1e300, 1}, {-1, 101, -1}, {0.5, 1e18, 0}} {
		require.Equal(t, c[2], computed(t, "pow", c[0], c[1]), c)
	}
	for _, e := range []*expr{
		call("exp", f64(709.79)), call("acos", f64(1.1)), call("asin", f64(-1.1)),
		call("pow", f64(2), f64(1024)), call("pow", f64(-2), f64(100.5)), call("pow", f64(0), f64(-100)),
	} {
		_, code := one(t, e)
		require.NotEmpty(t, code)
	}
}
