package dealer

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/runtime/node/outbox"
	"nervix/runtime/partition"
	"nervix/runtime/store/nodestate"
)

func integers(name string, schema *arrow.Schema, cells ...int64) nodestate.Named {
	return nodestate.Named{Name: name, Table: nodestate.Table{Schema: schema, Columns: nodestate.IntegerColumns(schema.NumFields(), cells)}}
}

// dealerOf returns one for three heirs that has got some tables.
func dealerOf(t *testing.T, tables ...nodestate.Named) (*Dealer, error) {
	chain, err := nodestate.Encode(nodestate.Section{Named: tables})
	require.NoError(t, err)
	d := New(nodestate.Place{}, "by_id", []partition.Part{{Number: 0, Count: 3}, {Number: 1, Count: 3}, {Number: 2, Count: 3}})
	for _, section := range chain {
		if err := d.Add(section.Bytes); err != nil {
			return nil, err
		}
	}
	return d, nil
}

// State downstream knows a repetition by its offset, so a row keeps that in its part of a result.
func TestHeirsGetTheirRowsOfAResultUnderTheSameOffsets(t *testing.T) {
	const rows, keys = 40, 10
	fields := nodestate.IntegerSchema("offset", "low", "high", "branch", outbox.KeyPrefix+"id", "value").Fields()
	fields[4].Nullable = true // Nulls pad the keys of a result.
	result := func(first int64) nodestate.Named {
		var cells []int64
		for row := range int64(rows) {
			cells = append(cells, first+row, 0, 0, row%keys, 1000+row, first+row)
		}
		return integers(outbox.ResultsPrefix+"out", arrow.NewSchema(fields, nil), cells...)
	}
	d, err := dealerOf(t, result(0), result(rows), integers("taken", nodestate.IntegerSchema("first", "end"), 0, rows))
	require.NoError(t, err)
	var owed []int64
	for heir := range 3 {
		results := outbox.New()
		restoring := results.Restore()
		reader := nodestate.NewReader(nodestate.Place{}, outbox.Shape, func(s nodestate.Section) error {
			restoring.Add(s.Named[0])
			return nil
		})
		share, err := d.Share(heir)
		require.NoError(t, err)
		for _, section := range share {
			require.NoError(t, reader.Add(section.Bytes))
		}
		restoring.Finish(false, true)
		outbox.DivideResults(results, partition.Part{Number: heir, Count: 3}, "by_id")
		for next, found := results.Next(0, true); found; next, found = results.Next(0, true) {
			r, saved := next.Result, next.Result.Saved()
			require.Len(t, r.Left, r.Count, "an heir gets no rows of the others")
			for _, row := range r.Left {
				offset := r.Offset(int(row))
				require.Equal(t, []int64{offset, 1000 + offset%keys}, []int64{saved.Integers(5)[row], saved.Integers(4)[saved.Integers(3)[row]]})
				owed = append(owed, offset)
			}
		}
	}
	slices.Sort(owed)
	require.Equal(t, result(rows).Integers(0), owed)
}

func TestACopyOfAStoreGivesNoOffsetOfItsOriginal(t *testing.T) {
	synctest.Test(t, func(*testing.T) {
		load := func() int64 {
			results := outbox.New()
			restoring := results.Restore()
			restoring.Add(integers("outbox", nodestate.IntegerSchema("log", "next"), 7, 1000))
			restoring.Finish(false, false)
			return results.End()
		}
		const resultsInASecond = 100_000_000
		original := load()
		time.Sleep(time.Second)
		require.Greater(t, load(), original+resultsInASecond)
	})
}

func TestAChainWhoseKeysCannotBeReadIsDamaged(t *testing.T) {
	_, err := dealerOf(t, integers(nodestate.BranchesPrefix+"by_id", nodestate.IntegerSchema("other"), 1))
	require.ErrorIs(t, err, failure.CodeCorruptRecord)
}
