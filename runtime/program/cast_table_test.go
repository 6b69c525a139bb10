package program

import (
	"math"
	"math/big"
	"testing"

	"github.com/stretchr/testify/require"

	casts "nervix/generated/cast"
	"nervix/generated/datatype"
)

// extremes are values of a kind at which casts fail or lose something, if any do.
func extremes(kind datatype.Kind) (list []any) {
	switch {
	case kind == kBool:
		return []any{false, true}
	case kind == kText:
		return []any{"1", "no number"}
	case isFloat(kind):
		return []any{floatOf(0.1, kind), floatOf(-1e30, kind), floatOf(math.MaxFloat32, kind)}
	}
	for bits := range uint(65) {
		power := new(big.Int).Lsh(big.NewInt(1), bits)
		for _, n := range []*big.Int{new(big.Int).Neg(power), power.Sub(power, big.NewInt(1))} {
			if value := integerOf(n, kind); value != nil {
				list = append(list, value)
			}
		}
	}
	return list
}

// The oracle stands for the engine here; TestRandomProgramsAgreeWithOracle holds them together.
func TestCastTableTellsWhatFailsAndWhatIsLost(t *testing.T) {
	for _, from := range scalarKinds {
		for _, to := range scalarKinds {
			fails, loses := false, false
			for _, value := range extremes(from) {
				var o oracle
				there := o.eval(cast(literal(from, value), to))
				fails = fails || there == nil
				loses = loses || there != nil && o.eval(cast(literal(to, there), from)) != value
			}
			rule := casts.Between(from, to)
			require.Equal(t, rule.Fails, fails, "%s to %s fails", from, to)
			if from != kText { // many texts spell one value
				require.Equal(t, rule.Loses, loses, "%s to %s loses", from, to)
			}
		}
	}
}
