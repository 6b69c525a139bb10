package window

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
)

// Texts of each length differ from others in one byte at any place, and a zero byte is no padding.
func TestKeysOfAnyLengthAreToldApart(t *testing.T) {
	random, names := rand.New(rand.NewPCG(5, 6)), []any{nil}
	for size := range 20 {
		names = append(names, strings.Repeat("\x00", size))
		for at := range size {
			names = append(names, strings.Repeat("\x00", at)+"\x03"+strings.Repeat("\x00", size-at-1))
		}
	}
	rows := drawTable(random, 2000, 0)
	for i := range rows {
		rows[i].cells[nameColumn] = names[random.IntN(len(names))]
	}
	for groups := 1; groups <= 2; groups++ {
		plan := withAggregates(&revision.WindowProcessor{UntilEnd: true}, groups, false)
		want, got := map[[2]any]int64{}, map[[2]any]int64{}
		for _, row := range rows {
			want[[2]any{row.cells[nameColumn], row.cells[groups-1]}]++
		}
		results, _ := play(t, random, plan, rows, false)
		for _, result := range results {
			got[[2]any{result[2], result[1+groups]}] = result[2+groups].(int64)
		}
		require.Len(t, results, len(want))
		require.Equal(t, want, got)
	}
}
