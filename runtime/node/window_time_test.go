package node

import (
	"slices"
	"testing"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/nodestate"
)

// members runs rows through a window and returns the rows of each emission as bits. Row i arrives at the domain
// time now(i). Before the rows for which restart is true, the window goes through its saved form.
func members(t require.TestingT, width, step revision.WindowBound, times []int64, now func(int) int64, restart func(int) bool) []int64 {
	i64 := datatype.Type{Kind: datatype.KindI64}
	plan := &revision.WindowProcessor{
		Width: width, Step: step, ArgumentTypes: []datatype.Type{i64}, Accumulators: []revision.Accumulator{{Aggregate: revision.AggregateSum, Type: i64}},
	}
	plan.Arguments.Blocks = slices.Grow(plan.Arguments.Blocks, 1)[:1]
	w, state := newWindowProcessor(nil, plan, nil), newWindow(nil, 1)
	for i, time := range times {
		if restart(i) {
			rows, departed, err := tablesOf(windowShape(plan).Rows, []capturedWindow{state.copy()})
			require.NoError(t, err)
			restored := &restoredWindows{plan: plan, list: map[uint64]*window{}}
			restored.Add(nodestate.Section{Rows: rows, Departed: departed})
			handed := restored.window(state.key.Life()).copy()
			state = handed.window(nil)
		}
		w.arrive(state, time, arguments{{integers: []int64{1 << i}}}, 0, ack.Share{}, now(i))
	}
	return append([]int64{}, w.emitted.columns[0].builder.NewArray().(*array.Int64).Int64Values()...)
}

func TestRowsOfDurationWindows(t *testing.T) {
	minute, never := revision.WindowBound{Duration: 60}, func(int) bool { return false }
	later, live := func(int) int64 { return 1000 }, func(i int) int64 { return 30 * int64(i) }
	require.Equal(t, []int64{0b11, 0b1100, 0b110000}, members(t, minute, minute, []int64{0, 30, 60, 90, 120, 150, 180}, later, never),
		"the row that closes a window belongs to the next")
	require.Equal(t, []int64{0b11, 0b1100, 0b110000}, members(t, minute, minute, []int64{0, 30, 1 << 60, 90, 120, 150, 180}, live, never),
		"a row from the future counts at domain time")
	require.Equal(t, []int64{0b111, 0b1010}, members(t, minute, revision.WindowBound{Duration: 30}, []int64{100, 140, 5, 160, 200}, later, never),
		"a late row counts once")
}

// Windows hold the rows that a plain loop over the rules gives them, whatever the times and the restarts.
func TestWindowsAgainstPlainRules(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		width := revision.WindowBound{Duration: rapid.Int64Range(1, 40).Draw(t, "width"), Messages: rapid.Uint64Range(0, 6).Draw(t, "count")}
		step := revision.WindowBound{Messages: rapid.Uint64Range(0, width.Messages).Draw(t, "rows a step")}
		step.Duration = rapid.Int64Range(int64(1-min(step.Messages, 1)), width.Duration).Draw(t, "step")
		now := func(i int) int64 { return 5 * int64(i) }
		times := rapid.SliceOfN(rapid.Int64Range(-50, 10), 20, 60).Draw(t, "offsets")
		want, start := []int64{}, int64(0)
		var open []int
		at := func(row int) int64 { return min(times[row], now(row)) }
		emit := func(byTime bool) {
			want = append(want, 0)
			for _, row := range open {
				want[len(want)-1] |= 1 << row
			}
			if byTime {
				open = slices.DeleteFunc(open, func(row int) bool { return at(row) < start+step.Duration })
			} else {
				open = open[min(int(step.Messages), len(open)):]
			}
			if len(open) > 0 {
				start = max(start, at(slices.MinFunc(open, func(a, b int) int { return int(at(a) - at(b)) })))
			}
		}
		for row := range times {
			times[row] += now(row)
			for len(open) > 0 && at(row) >= start+width.Duration {
				emit(step.Duration > 0)
			}
			if open = append(open, row); len(open) == 1 {
				start = at(row)
			}
			if len(open) == int(width.Messages) {
				emit(step.Messages == 0)
			}
		}
		restarts := rapid.Uint64().Draw(t, "restarts")
		require.Equal(t, want, members(t, width, step, times, now, func(i int) bool { return restarts>>i&1 == 1 }))
	})
}
