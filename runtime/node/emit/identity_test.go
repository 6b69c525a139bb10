package emit

import (
	"testing"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/stretchr/testify/require"

	"nervix/runtime/ack"
)

func idsOf(seed uint64, acks ack.Set, rows int) (ids []string) {
	column := rowIDs(seed, acks, rows).(*array.String)
	for row := range rows {
		ids = append(ids, column.Value(row))
	}
	return ids
}

// sharesAt returns shares as they come from another node.
func sharesAt(positions ...ack.Position) ack.Set {
	return ack.Records(ack.Forwarded(len(positions), nil, func(row int) ack.Position { return positions[row] }))
}

func TestAnIDFollowsFromThePositionAndTheEmitter(t *testing.T) {
	log := &ack.Log{ID: 1}
	acks := sharesAt(ack.Position{Log: log, Offset: 2, Path: 3, Item: 4}, ack.Position{Log: log}, ack.Position{Log: &ack.Log{ID: 2}},
		ack.Position{Log: log, Offset: 1}, ack.Position{Log: log, Path: 1}, ack.Position{Log: log, Item: 1}, ack.Position{}, ack.Position{})
	first, again := idsOf(idSeed("d", "e"), acks, 8), idsOf(idSeed("d", "e"), acks, 8)
	require.Equal(t, "1260b2e9b2dbbb0039522b983d1d41c3", first[0], "tables hold the ids of earlier releases")
	require.Equal(t, first[:6], again[:6])

	seen := map[string]bool{}
	unawaited := ack.Uniform(ack.NewRoot(1, nil), 3)
	for _, ids := range [][]string{first, again[6:], idsOf(idSeed("d", "f"), acks, 8), idsOf(idSeed("c", "e"), acks, 8), idsOf(0, unawaited, 3), idsOf(0, ack.Set{}, 3)} {
		for _, id := range ids {
			require.Regexp(t, "^[0-9a-f]{32}$", id)
			require.False(t, seen[id])
			seen[id] = true
		}
	}
}

func TestIDsCostNoAllocationForARow(t *testing.T) {
	allocations := func(rows int) float64 {
		root, log := ack.NewRoot(rows, nil), &ack.Log{}
		root.Locate(func(record int) (*ack.Log, int64) { return log, int64(record) })
		acks := ack.Records(root)
		return testing.AllocsPerRun(5, func() { rowIDs(0, acks, rows) })
	}
	require.Equal(t, allocations(10), allocations(1000))
}

func BenchmarkRowIDs(b *testing.B) {
	const rows = 1024
	root, log := ack.NewRoot(rows, nil), &ack.Log{ID: 1}
	root.Locate(func(record int) (*ack.Log, int64) { return log, int64(record) })
	b.ReportAllocs()
	for acks := ack.Records(root); b.Loop(); {
		rowIDs(1, acks, rows)
	}
}
