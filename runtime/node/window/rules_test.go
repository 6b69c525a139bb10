package window

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/store/statename"
	"nervix/runtime/watermark"
	"nervix/tools/harness/effort"
)

var (
	f64  = datatype.Type{Kind: datatype.KindF64}
	text = datatype.Type{Kind: datatype.KindString}
	flag = datatype.Type{Kind: datatype.KindBool}
)

// The columns of a drawn table.
const (
	nameColumn = iota
	kindColumn
	countColumn
	realColumn
	wordColumn
	flagColumn
)

var tableTypes = []datatype.Type{text, i64, i64, f64, text, flag}

// tableRow has nil for null.
type tableRow struct {
	at    int64
	cells [6]any
}

// drawTable draws rows with pauses, and with disorder of up to some units of time.
func drawTable(random *rand.Rand, count int, disorder int64) []tableRow {
	rows, now, pace := make([]tableRow, count), random.Int64N(200)-100, []int{2, 4, 60}[random.IntN(3)]
	for i := range rows {
		if random.IntN(pace) == 0 {
			now += 1 + random.Int64N(3)*random.Int64N(3)
		}
		rows[i] = tableRow{at: now, cells: [6]any{
			fmt.Sprint("n", random.IntN(3)), random.Int64N(2), random.Int64N(9) - 4, random.Float64() * 10, strings.Repeat("w", random.IntN(4)), random.IntN(2) == 0,
		}}
		if random.IntN(4) == 0 {
			rows[i].at -= random.Int64N(disorder + 1)
		}
		for column := range rows[i].cells {
			if random.IntN(4) == 0 {
				rows[i].cells[column] = nil
			}
		}
	}
	return rows
}

func columnsOf(rows []tableRow) (columns []arrow.Array) {
	for column, kind := range tableTypes {
		builder := array.NewBuilder(memory.DefaultAllocator, columnar.ArrowType(kind))
		for _, row := range rows {
			branch.AppendValue(builder, kind.Kind, row.cells[column])
		}
		columns = append(columns, builder.NewArray())
	}
	return columns
}

// withAggregates gives a plan its groups and every aggregate; those that read rows only on request.
func withAggregates(plan *revision.WindowProcessor, groups int, readsRows bool) *revision.WindowProcessor {
	plan.ArgumentTypes = tableTypes
	add := func(aggregate revision.Aggregate, argument uint32, result datatype.Type) *revision.Accumulator {
		plan.Accumulators = append(plan.Accumulators, revision.Accumulator{Aggregate: aggregate, Argument: argument, Type: result})
		return &plan.Accumulators[len(plan.Accumulators)-1]
	}
	add(revision.AggregateWindowStart, 0, i64)
	add(revision.AggregateWindowEnd, 0, i64)
	for group := range uint32(groups) {
		add(revision.AggregateGrouped, group, tableTypes[group])
		plan.Groups = append(plan.Groups, 2+group)
	}
	add(revision.AggregateRows, 0, i64)
	add(revision.AggregateCountIf, flagColumn, i64)
	for column := uint32(countColumn); column <= flagColumn; column++ {
		add(revision.AggregateCount, column, i64)
		add(revision.AggregateCountDistinct, column, i64)
		for _, choice := range []revision.Aggregate{revision.AggregateMin, revision.AggregateMax, revision.AggregateFirst, revision.AggregateLast} {
			add(choice, column, tableTypes[column])
		}
		add(revision.AggregateArgMin, column, tableTypes[column]).By = countColumn
		add(revision.AggregateArgMax, column, tableTypes[column]).By = wordColumn
		if readsRows {
			add(revision.AggregateCollect, column, datatype.Type{Kind: datatype.KindVec, Element: &tableTypes[column]})
		}
	}
	for _, column := range []uint32{countColumn, realColumn} {
		add(revision.AggregateSum, column, tableTypes[column])
		for _, aggregate := range []revision.Aggregate{
			revision.AggregateAvg, revision.AggregateStddev, revision.AggregateVarPop, revision.AggregateVarSamp, revision.AggregateStddevPop, revision.AggregateStddevSamp,
		} {
			add(aggregate, column, f64)
		}
		add(revision.AggregatePercentile, column, f64).Histogram = &revision.Histogram{Percent: 50, Buckets: 20, Minimum: -10, Maximum: 10}
		add(revision.AggregateApproxPercentile, column, f64).Percent = 62.5
		if readsRows {
			add(revision.AggregateQuantile, column, f64).Percent = 37.5
		}
	}
	add(revision.AggregateApproxCountDistinct, countColumn, i64)
	add(revision.AggregateApproxCountDistinct, wordColumn, i64)
	add(revision.AggregateCorr, countColumn, f64).By = realColumn
	add(revision.AggregateCovarSamp, realColumn, f64).By = countColumn
	return plan
}

func cellOf(column arrow.Array, row int) any {
	list, is := column.(*array.List)
	if !is || list.IsNull(row) {
		return column.GetOneForMarshal(row)
	}
	var elements []any
	for at, end := list.ValueOffsets(row); at < end; at++ {
		elements = append(elements, list.ListValues().GetOneForMarshal(int(at)))
	}
	return elements
}

// disk keeps what a set captures.
type disk struct{ sections []nodestate.Section }

func (d *disk) write(t *testing.T, set *Set) {
	changes := set.Capture(len(d.sections) == 0)
	section := nodestate.Section{Gone: changes.Gone}
	if changes.Tables != nil {
		var err error
		section.Rows, section.Departed, err = changes.Tables()
		require.NoError(t, err)
	}
	for _, named := range changes.Named {
		table, _ := named()
		section.Named = append(section.Named, table)
	}
	d.sections = append(d.sections, section)
}

func (d *disk) restore(plan *revision.WindowProcessor) *Set {
	restoring := NewRestoring(plan)
	for _, section := range d.sections {
		restoring.Add(section)
	}
	return restoring.Finish(branch.NewCited(nil, 0))
}

// succeed returns the successor of a set, which begins a new chain.
func (d *disk) succeed(t *testing.T, from *Set) *Set {
	set := NewSet(from.plan, 0)
	set.TakeOver(from, statename.Carry{}, future)
	d.sections = nil
	d.write(t, set)
	return set
}

const future = 1 << 40

// play feeds a table in random batches as one partition does, and returns the results and the number of refused rows.
func play(t *testing.T, random *rand.Rand, plan *revision.WindowProcessor, rows []tableRow, restarts bool) (results [][]any, late int) {
	set, saved, mark, most := NewSet(plan, 0), &disk{}, watermark.None, 1+random.IntN(len(rows))
	promised := watermark.None
	take := func() {
		done, columns, err := set.Take()
		require.NoError(t, err)
		require.Empty(t, done.Failed)
		for row := range done.Low {
			result := make([]any, len(columns))
			for i, column := range columns {
				result[i] = cellOf(column, row)
			}
			results = append(results, result)
			if plan.TimestampAtEnd {
				require.EqualValues(t, result[1], done.Low[row]+1, "the last instant before window_end()")
				require.GreaterOrEqual(t, done.Low[row], promised)
			}
		}
		if plan.TimestampAtEnd && set.Closed != watermark.None {
			promised = max(promised, set.Earliest())
			require.True(t, set.DueAt(set.Closed) || plan.Gap > plan.Width.Duration || promised >= set.Closed, "an open window holds nobody back")
		}
	}
	if restarts {
		most = 1 + most/8
	}
	// A crash goes back to the last write: no later result was published, and the source brings the later rows again.
	var rollBack func()
	written := func() {
		rowsThen, resultsThen, markThen, lateThen, promisedThen := rows, results, mark, late, promised
		rollBack = func() { rows, results, mark, late, promised = rowsThen, resultsThen, markThen, lateThen, promisedThen }
	}
	written()
	for len(rows) > 0 {
		some := rows[:min(len(rows), 1+random.IntN(most))]
		rows = rows[len(some):]
		batch := Rows{Arguments: columnsOf(some), Count: len(some)}
		for _, row := range some {
			batch.Times, batch.Marks, mark = append(batch.Times, row.at), append(batch.Marks, mark), max(mark, row.at)
		}
		refused, _ := set.Add(batch, future)
		if late += len(refused); plan.Alignment != nil && !plan.UntilEnd && random.IntN(4) > 0 {
			set.Closed = mark - plan.Alignment.Lateness
			set.CloseDue(future, 1+random.IntN(40))
		}
		if take(); !restarts {
			continue
		}
		if random.IntN(2) == 0 {
			saved.write(t, set)
			written()
		}
		switch random.IntN(8) {
		case 0, 1:
			rollBack()
			set = saved.succeed(t, saved.restore(plan))
		case 2:
			set = saved.succeed(t, set)
			written()
		}
	}
	if set.Closed = future; plan.UntilEnd {
		set.CloseAll(future, math.MaxInt)
	}
	set.CloseDue(future, math.MaxInt)
	take()
	if retained, bytes := set.Size(); plan.Width.Messages == 0 {
		require.Zero(t, retained)
		require.Zero(t, bytes)
	}
	return results, late
}

// plainWindow is a window with its rows in order of arrival.
type plainWindow struct {
	start, end int64
	rows       []tableRow
}

func byTime(a, b tableRow) int { return cmp.Compare(a.at, b.at) }

func spanned(rows []tableRow) plainWindow {
	return plainWindow{slices.MinFunc(rows, byTime).at, slices.MaxFunc(rows, byTime).at, rows}
}

func plainSessions(plan *revision.WindowProcessor, rows []tableRow) (sessions []plainWindow) {
	for _, row := range slices.SortedStableFunc(slices.Values(rows), byTime) {
		if len(sessions) == 0 || row.at >= sessions[len(sessions)-1].end {
			sessions = append(sessions, plainWindow{start: row.at})
		}
		last := &sessions[len(sessions)-1]
		last.rows, last.end = append(last.rows, row), min(row.at+plan.Gap, last.start+plan.Width.Duration)
	}
	return sessions
}

// plainWindows follows the rules of the manual.
func plainWindows(plan *revision.WindowProcessor, rows []tableRow) (windows []plainWindow, late int) {
	switch {
	case plan.Width.Messages > 0:
		for from := uint64(0); from+plan.Width.Messages <= uint64(len(rows)); from += plan.Step.Messages {
			windows = append(windows, spanned(rows[from:from+plan.Width.Messages]))
		}
		return windows, 0
	case plan.Alignment == nil:
		return []plainWindow{spanned(rows)}, 0
	}
	closed, starts, taken := int64(-future), map[int64][]tableRow{}, []tableRow{}
	for _, row := range rows {
		counted := false
		if plan.Gap > 0 {
			ended := func(s plainWindow) bool { return row.at < s.end && s.end <= closed }
			if counted = row.at+plan.Gap > closed && !slices.ContainsFunc(plainSessions(plan, taken), ended); counted {
				taken = append(taken, row)
			}
		}
		for start := row.at; plan.Gap == 0 && start+plan.Width.Duration > max(row.at, closed); start-- {
			if (start-plan.Alignment.Offset)%plan.Step.Duration == 0 {
				starts[start], counted = append(starts[start], row), true
			}
		}
		if !counted {
			late++
		}
		if !plan.UntilEnd {
			closed = max(closed, row.at-plan.Alignment.Lateness)
		}
	}
	for start, rows := range starts {
		windows = append(windows, plainWindow{start, start + plan.Width.Duration, rows})
	}
	slices.SortFunc(windows, func(a, b plainWindow) int { return cmp.Compare(a.start, b.start) })
	return append(windows, plainSessions(plan, taken)...), late
}

func numberOf(cell any) float64 {
	switch cell := cell.(type) {
	case int64:
		return float64(cell)
	case float64:
		return cell
	case string:
		return float64(len(cell)) // the texts differ in length only
	}
	if cell == true {
		return 1
	}
	return 0
}

func plainAggregate(a *revision.Accumulator, w plainWindow) any {
	switch a.Aggregate {
	case revision.AggregateWindowStart:
		return w.start
	case revision.AggregateWindowEnd:
		return w.end
	case revision.AggregateRows:
		return int64(len(w.rows))
	case revision.AggregateGrouped:
		return w.rows[0].cells[a.Argument]
	}
	by := cmp.Or(a.By, a.Argument)
	rows := slices.DeleteFunc(slices.SortedStableFunc(slices.Values(w.rows), byTime), func(r tableRow) bool { return r.cells[a.Argument] == nil || r.cells[by] == nil })
	var values []any
	var numbers []float64
	n, sum, squares := float64(len(rows)), 0.0, 0.0
	for _, row := range rows {
		values, numbers, sum = append(values, row.cells[a.Argument]), append(numbers, numberOf(row.cells[a.Argument])), sum+numberOf(row.cells[a.Argument])
	}
	for _, number := range numbers {
		squares += (number - sum/n) * (number - sum/n)
	}
	if a.Aggregate == revision.AggregateCorr || a.Aggregate == revision.AggregateCovarSamp {
		return plainPairs(a, rows)
	}
	for i := 0; a.Aggregate == revision.AggregateApproxPercentile && i < len(numbers); i++ {
		fraction, exponent := math.Frexp(numbers[i])
		numbers[i] = math.Ldexp(math.Round(fraction*128)/128, exponent)
	}
	slices.Sort(numbers)
	byKey := func(a, b tableRow) int { return cmp.Compare(numberOf(a.cells[by]), numberOf(b.cells[by])) }
	switch is := a.Aggregate; {
	case is == revision.AggregateCount:
		return int64(n)
	case is == revision.AggregateCountDistinct, is == revision.AggregateApproxCountDistinct:
		return int64(len(slices.Compact(numbers)))
	case is == revision.AggregateCountIf, is == revision.AggregateSum && a.Argument == countColumn && n > 0:
		return int64(sum)
	case n == 0, n == 1 && (is == revision.AggregateVarSamp || is == revision.AggregateStddevSamp):
		return nil
	case is == revision.AggregateMin, is == revision.AggregateArgMin:
		return slices.MinFunc(rows, byKey).cells[a.Argument]
	case is == revision.AggregateMax, is == revision.AggregateArgMax:
		return slices.MaxFunc(rows, byKey).cells[a.Argument]
	}
	rank, fraction := math.Modf((n - 1) * a.Percent / 100)
	quantile := numbers[int(rank)]*(1-fraction) + numbers[min(int(rank)+1, len(numbers)-1)]*fraction
	return map[revision.Aggregate]any{
		revision.AggregateFirst: values[0], revision.AggregateLast: values[len(values)-1], revision.AggregateCollect: values,
		revision.AggregateSum: sum, revision.AggregateAvg: sum / n, revision.AggregateVarPop: squares / n, revision.AggregateVarSamp: squares / (n - 1),
		revision.AggregateStddevPop: math.Sqrt(squares / n), revision.AggregateStddevSamp: math.Sqrt(squares / (n - 1)), revision.AggregateStddev: math.Sqrt(squares / max(1, n-1)),
		revision.AggregatePercentile: math.Floor(numbers[len(numbers)/2]) + 0.5,
		revision.AggregateQuantile:   quantile, revision.AggregateApproxPercentile: quantile,
	}[a.Aggregate]
}

func plainPairs(a *revision.Accumulator, rows []tableRow) any {
	var x, y, xx, yy, xy float64
	n := float64(len(rows))
	for _, row := range rows {
		x, y = x+numberOf(row.cells[a.Argument]), y+numberOf(row.cells[a.By])
	}
	for _, row := range rows {
		dx, dy := numberOf(row.cells[a.Argument])-x/n, numberOf(row.cells[a.By])-y/n
		xx, yy, xy = xx+dx*dx, yy+dy*dy, xy+dx*dy
	}
	switch {
	case n < 2, a.Aggregate == revision.AggregateCorr && xx*yy == 0:
		return nil
	case a.Aggregate == revision.AggregateCorr:
		return xy / math.Sqrt(xx*yy)
	}
	return xy / (n - 1)
}

func plainResults(plan *revision.WindowProcessor, windows []plainWindow) (results [][]any) {
	for _, w := range windows {
		for left := slices.Clone(w.rows); len(left) > 0; {
			first := left[0]
			same := func(r tableRow) bool { return slices.Equal(r.cells[:len(plan.Groups)], first.cells[:len(plan.Groups)]) }
			group := plainWindow{w.start, w.end, slices.DeleteFunc(slices.Clone(left), func(r tableRow) bool { return !same(r) })}
			var result []any
			for i := range plan.Accumulators {
				result = append(result, plainAggregate(&plan.Accumulators[i], group))
			}
			results, left = append(results, result), slices.DeleteFunc(left, same)
		}
	}
	return results
}

// agree plays a table twice. Both runs must have the same digits, and the values of the plain loop.
func agree(t *testing.T, random *rand.Rand, plan *revision.WindowProcessor, rows []tableRow) {
	got, late := play(t, random, plan, rows, false)
	again, lateAgain := play(t, random, plan, rows, !plan.UntilEnd)
	require.Equal(t, got, again, "in other batches, with crashes and successors")
	windows, wantLate := plainWindows(plan, rows)
	require.Equal(t, []int{wantLate, wantLate}, []int{late, lateAgain})
	want := plainResults(plan, windows)
	require.Len(t, got, len(want))
	// The groups of overlapping windows come pane by pane.
	if len(plan.Groups) > 0 && plan.Step != plan.Width && !slices.IsSortedFunc(rows, byTime) {
		for _, results := range [][][]any{got, want} {
			slices.SortFunc(results, func(a, b []any) int {
				return cmp.Compare(fmt.Sprint(a[:2+len(plan.Groups)]), fmt.Sprint(b[:2+len(plan.Groups)]))
			})
		}
	}
	for row := range want {
		requireResult(t, plan, want[row], got[row])
	}
}

func requireResult(t *testing.T, plan *revision.WindowProcessor, want, got []any) {
	for i, cell := range want {
		if real, is := got[i].(float64); is && cell != nil && math.Abs(real-cell.(float64)) < 1e-7 || fmt.Sprint(cell) == fmt.Sprint(got[i]) {
			continue
		}
		t.Fatalf("%v of the result %v is %v, not %v", plan.Accumulators[i], want[:4], got[i], cell)
	}
}

func forSeeds(t *testing.T, seeds uint64, test func(*testing.T, *rand.Rand)) {
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { test(t, rand.New(rand.NewPCG(seed, 0))) })
	}
}

func TestGroupsOfAlignedWindowsAgreeWithAPlainLoop(t *testing.T) {
	forSeeds(t, uint64(effort.Times(50, 500)), func(t *testing.T, random *rand.Rand) {
		step := 1 + random.Int64N(3)
		width := step + []int64{0, random.Int64N(8), 4*step + random.Int64N(6), 4*step + random.Int64N(6)}[random.IntN(4)]
		plan := &revision.WindowProcessor{
			Width: revision.WindowBound{Duration: width}, Step: revision.WindowBound{Duration: step}, UntilEnd: random.IntN(6) == 0,
			Alignment: &revision.Alignment{Offset: random.Int64N(step), Lateness: random.Int64N(3)}, TimestampAtEnd: random.IntN(2) == 0,
		}
		agree(t, random, withAggregates(plan, random.IntN(3), random.IntN(5) == 0), drawTable(random, 1+random.IntN(100), width*random.Int64N(3)))
	})
}

func TestWindowsOfMessagesAgreeWithAPlainLoop(t *testing.T) {
	forSeeds(t, uint64(effort.Times(20, 200)), func(t *testing.T, random *rand.Rand) {
		step := 1 + random.Uint64N(3)
		plan := &revision.WindowProcessor{Width: revision.WindowBound{Messages: step + random.Uint64N(20)}, Step: revision.WindowBound{Messages: step}}
		agree(t, random, withAggregates(plan, 0, random.IntN(5) == 0), drawTable(random, 1+random.IntN(80), 5))
	})
}

func TestSessionsAgreeWithAPlainLoop(t *testing.T) {
	forSeeds(t, uint64(effort.Times(80, 800)), func(t *testing.T, random *rand.Rand) {
		plan := &revision.WindowProcessor{
			Gap: 1 + random.Int64N(5), Width: revision.WindowBound{Duration: 1 + random.Int64N(20)}, Alignment: &revision.Alignment{Lateness: random.Int64N(3) * random.Int64N(6)},
			TimestampAtEnd: random.IntN(2) == 0,
		}
		agree(t, random, withAggregates(plan, 0, true), drawTable(random, 1+random.IntN(80), random.Int64N(12)))
	})
}

func TestTotalsAgreeWithAPlainLoop(t *testing.T) {
	forSeeds(t, 3, func(t *testing.T, random *rand.Rand) {
		agree(t, random, withAggregates(&revision.WindowProcessor{UntilEnd: true}, 1, false), drawTable(random, droppedRows+random.IntN(droppedRows), 5))
	})
}

func TestTotalsKeepNoRows(t *testing.T) {
	set, rows := NewSet(withAggregates(&revision.WindowProcessor{UntilEnd: true}, 2, false), 0), drawTable(rand.New(rand.NewPCG(0, 0)), droppedRows, 0)
	for range 3 {
		set.Add(Rows{Arguments: columnsOf(rows), Count: len(rows), Times: make([]int64, len(rows))}, 0)
	}
	retained, bytes := set.Size()
	require.Equal(t, 3*droppedRows, retained)
	require.Zero(t, bytes)
}

func TestAFileThatBeginsWithItsNewestRow(t *testing.T) {
	bound, random := revision.WindowBound{Duration: 1}, rand.New(rand.NewPCG(0, 0))
	rows := drawTable(random, 4*mostMoved, 0)
	for i := range rows {
		rows[i].at = int64(-i % (2 * mostMoved))
	}
	plan := &revision.WindowProcessor{Width: bound, Step: bound, Alignment: &revision.Alignment{}, UntilEnd: true, ArgumentTypes: tableTypes}
	plan.Accumulators = []revision.Accumulator{{Aggregate: revision.AggregateWindowStart, Type: i64}, {Aggregate: revision.AggregateRows, Type: i64}}
	results, _ := play(t, random, plan, rows, false)
	require.Len(t, results, 2*mostMoved)
	for i, result := range results {
		require.Equal(t, []any{int64(i + 1 - 2*mostMoved), int64(2)}, result)
	}
}

func TestOverlappingWindowsOfAFileCountTheRowsThatTheyHaveDropped(t *testing.T) {
	random := rand.New(rand.NewPCG(0, 0))
	rows := drawTable(random, droppedRows+200, 0)
	for i := range rows {
		rows[i].at = int64(max(0, i-droppedRows-100) % 7)
	}
	plan := withAggregates(&revision.WindowProcessor{
		Width: revision.WindowBound{Duration: leastOverlap}, Step: revision.WindowBound{Duration: 1}, Alignment: &revision.Alignment{}, UntilEnd: true,
	}, 1, false)
	plan.Accumulators = slices.DeleteFunc(plan.Accumulators, func(a revision.Accumulator) bool {
		return methodOf(a.Aggregate) != stateless && methodOf(a.Aggregate) != tallying
	})
	agree(t, random, plan, rows)
}
