package lake

import (
	"encoding/binary"
	"math/big"
	"regexp"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/decimal128"
	"github.com/stretchr/testify/require"
)

var decimalText = regexp.MustCompile(`^[+-]?(\d+\.?\d*|\.\d+)$`)

func FuzzDecimalsAgreeWithRationals(f *testing.F) {
	for _, text := range []string{"0", "-.5", "+1.", "9.995", "-0.004", "007.10", "", ".", "1.2.3", "NaN", strings.Repeat("9", 38), strings.Repeat("9", 36) + ".995"} {
		f.Add(text, uint8(2), uint8(2))
		f.Add(text, uint8(37), uint8(2))
		f.Add(text, uint8(37), uint8(0))
	}
	f.Fuzz(func(t *testing.T, text string, precision, scale uint8) {
		kind := &arrow.Decimal128Type{Precision: 1 + int32(precision)%38}
		kind.Scale = int32(scale) % (kind.Precision + 1)
		var bytes [16]byte
		reason := putDecimal(bytes[:], text, kind)
		if !decimalText.MatchString(text) {
			require.Equal(t, "is no decimal number", reason)
			return
		}
		exact, _ := new(big.Rat).SetString(text)
		want, _ := new(big.Int).SetString(strings.Replace(exact.FloatString(int(kind.Scale)), ".", "", 1), 10) // rounds halves away from zero
		if len(new(big.Int).Abs(want).String()) > int(kind.Precision) {
			require.Equal(t, outOfRange, reason)
			return
		}
		require.Empty(t, reason)
		require.Equal(t, want.String(), decimal128.New(int64(binary.LittleEndian.Uint64(bytes[8:])), binary.LittleEndian.Uint64(bytes[:])).BigInt().String())
	})
}
