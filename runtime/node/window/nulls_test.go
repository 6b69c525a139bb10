package window

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/store/statename"
)

var i64 = datatype.Type{Kind: datatype.KindI64}

// planOver has count(*), and then the count, sum and last value of each of some arguments.
func planOver(arguments int, aligned bool) *revision.WindowProcessor {
	plan := &revision.WindowProcessor{
		Width: revision.WindowBound{Messages: 4}, Step: revision.WindowBound{Messages: 2},
		Arguments: revision.Values{Blocks: make([]revision.Block, arguments)}, ArgumentTypes: slices.Repeat([]datatype.Type{i64}, arguments),
		Accumulators: []revision.Accumulator{{Aggregate: revision.AggregateRows, Type: i64}},
	}
	if aligned {
		plan.Width, plan.Step, plan.Alignment = revision.WindowBound{Duration: 4}, revision.WindowBound{Duration: 2}, &revision.Alignment{}
	}
	for i := range uint32(arguments) {
		for _, aggregate := range []revision.Aggregate{revision.AggregateCount, revision.AggregateSum, revision.AggregateLast} {
			plan.Accumulators = append(plan.Accumulators, revision.Accumulator{Aggregate: aggregate, Argument: i, Type: i64})
		}
	}
	return plan
}

// moved returns the successor of a set under another plan, by way of memory or of the saved form.
func moved(t *testing.T, from *Set, plan *revision.WindowProcessor, carry statename.Carry, saved bool) *Set {
	if saved {
		changes, restoring := from.Capture(true), NewRestoring(plan)
		convert, section := restoring.From(carry), nodestate.Section{}
		rows, _, err := changes.Tables()
		require.NoError(t, err)
		section.Rows = convert("", rows)
		for _, named := range changes.Named {
			table, _ := named()
			section.Named = append(section.Named, table)
		}
		restoring.Add(section)
		from, carry = restoring.Finish(branch.NewCited(nil, 0)), statename.Carry{}
	}
	next := NewSet(plan, 0)
	next.TakeOver(from, carry, 1000)
	return next
}

// Row n has the time n. Halfway the arguments a and b become b, a new one c, and a.
func TestEachAggregateLeavesOutOnlyItsOwnNulls(t *testing.T) {
	const count, change = 40, 21
	for seed := range uint64(40) {
		random, aligned := rand.New(rand.NewPCG(seed, 0)), seed%2 == 0
		var table [3][count]any
		for column := range table {
			for row := range count {
				if random.IntN(2) == 0 && (column < 2 || row >= change) {
					table[column][row] = random.Int64N(100)
				}
			}
		}
		set, order := NewSet(planOver(2, aligned), 0), []int{0, 1}
		for row := range count {
			if row == change {
				set, order = moved(t, set, planOver(3, aligned), statename.Carry{Arguments: []int{1, -1, 0}}, seed%4 < 2), []int{1, 2, 0}
			}
			var arguments []arrow.Array
			for _, column := range order {
				builder := array.NewInt64Builder(memory.DefaultAllocator)
				value, valid := table[column][row].(int64)
				builder.AppendValues([]int64{value}, []bool{valid})
				arguments = append(arguments, builder.NewArray())
			}
			refused, _ := set.Add(Rows{Arguments: arguments, Count: 1, Times: []int64{int64(row)}}, 1000)
			require.Empty(t, refused)
			if aligned {
				set.Closed = int64(row) + 1
				set.CloseDue(1000, 10)
			}
			done, columns, err := set.Take()
			require.NoError(t, err)
			require.Empty(t, done.Failed)
			if row%2 == 0 || row < 3 {
				continue
			}
			want := []any{int64(4)}
			for _, column := range order {
				values, sum, last := int64(0), any(nil), any(nil)
				for _, value := range table[column][row-3 : row+1] {
					if value != nil {
						before, _ := sum.(int64)
						values, sum, last = values+1, before+value.(int64), value
					}
				}
				want = append(want, values, sum, last)
			}
			var got []any
			for _, column := range columns {
				got = append(got, column.GetOneForMarshal(0))
			}
			require.Equal(t, want, got, "seed %d, row %d", seed, row)
		}
	}
}
