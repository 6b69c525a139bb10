package window

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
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

// keeper is a set with EMIT EACH and its chain, in the bytes that a store has.
type keeper struct {
	*Set
	t        testing.TB
	branches *branch.Registry // nil without any
	chain    [][]byte
	now      int64
}

func keep(t testing.TB, plan *revision.WindowProcessor) *keeper {
	k := &keeper{Set: NewSet(plan, 0), t: t}
	k.write(true)
	return k
}

// write returns the bytes and the groups that it has written.
func (k *keeper) write(whole bool) (bytes, groups int) {
	changes := k.Capture(whole)
	section := nodestate.Section{Gone: changes.Gone}
	if changes.Tables != nil {
		var err error
		section.Rows, section.Departed, err = changes.Tables()
		require.NoError(k.t, err)
	}
	for _, named := range changes.Named {
		table, err := named()
		require.NoError(k.t, err)
		section.Named = append(section.Named, table)
	}
	chunks, err := nodestate.Encode(section)
	require.NoError(k.t, err)
	if whole {
		k.chain = nil
	}
	for _, chunk := range chunks {
		k.chain, bytes = append(k.chain, chunk.Bytes), bytes+len(chunk.Bytes)
	}
	return bytes, section.Rows.Rows()
}

// succeed goes on under a plan, from memory or from the chain.
func (k *keeper) succeed(plan *revision.WindowProcessor, carry statename.Carry, crash bool) {
	from := k.Set
	if crash {
		from.Discard()
		restoring, cited := NewRestoring(plan), branch.NewCited(k.branches, k.now)
		convert := restoring.From(carry)
		shape, named := restoring.Shape()
		reader := nodestate.NewReader(nodestate.Place{}, func(name string, _ *arrow.Schema) *arrow.Schema { return named[name] }, func(section nodestate.Section) error {
			if section.Rows.Rows() > 0 {
				section.Rows = convert("", section.Rows)
				require.Len(k.t, section.Rows.Columns, shape.Rows.NumFields())
			}
			restoring.Add(section)
			cited.Add(section)
			return nil
		})
		for _, section := range k.chain {
			require.NoError(k.t, reader.Add(section))
		}
		from, carry = restoring.Finish(cited), statename.Carry{}
	}
	k.Set = NewSet(plan, 0)
	k.TakeOver(from, carry, k.now)
	k.write(true)
}

// take returns the finished rows. Each ends with its branch, and with the cause if it has failed.
func (k *keeper) take() (results [][]any) {
	done, columns, err := k.Take()
	require.NoError(k.t, err)
	for row := range done.Low {
		var result []any
		for _, column := range columns {
			result = append(result, cellOf(column, row))
		}
		if key := done.Keys[row]; key != nil {
			result = append(result, key.Values[0])
		}
		results = append(results, result)
	}
	for _, failed := range done.Failed {
		results[failed.Row] = append(results[failed.Row], failed.Cause)
	}
	return results
}

func (k *keeper) emit(whole bool) (results [][]any) {
	k.EmitChanges(k.now, !whole, whole, 3, func(bool) { results = append(results, k.take()...) })
	return results
}

func numbers[T int64 | float64](values ...T) arrow.Array {
	kind := map[bool]arrow.DataType{true: arrow.PrimitiveTypes.Float64, false: arrow.PrimitiveTypes.Int64}[T(1)/2 > 0]
	return columnar.Fixed(kind, len(values), nil, arrow.GetBytes(values))
}

func (k *keeper) add(columns ...arrow.Array) {
	refused, _ := k.Add(Rows{Arguments: columns, Count: columns[0].Len(), Times: make([]int64, columns[0].Len())}, k.now)
	require.Empty(k.t, refused)
}

// totalsOf groups by the first of two arguments, and has aggregates of the second.
func totalsOf(argument datatype.Type, aggregates ...revision.Aggregate) *revision.WindowProcessor {
	plan := &revision.WindowProcessor{
		Emit: &revision.Emit{Interval: 10}, ArgumentTypes: []datatype.Type{i64, argument}, Groups: []uint32{0},
		Accumulators: []revision.Accumulator{{Aggregate: revision.AggregateGrouped, Type: i64}},
	}
	for _, aggregate := range aggregates {
		a := revision.Accumulator{Aggregate: aggregate, Argument: 1, Type: i64}
		if aggregate == revision.AggregateApproxPercentile {
			a.Type, a.Percent = f64, 50
		}
		plan.Accumulators = append(plan.Accumulators, a)
	}
	return plan
}

func tenantOf(row tableRow) string { return fmt.Sprint(row.cells[flagColumn]) }

// playTotals feeds a table in random batches, and returns the highest version of each group of each window.
func playTotals(t *testing.T, random *rand.Rand, plan *revision.WindowProcessor, rows []tableRow, branched, crashes bool) (map[string][]any, int) {
	type progress struct {
		rows    []tableRow
		results [][]any
		mark    int64
		late    int
	}
	k, now, most := keep(t, plan), progress{rows: rows, mark: watermark.None}, 1+random.IntN(len(rows))/3
	k.now = future // it stands still, so that only the state lets versions grow
	if branched {
		k.branches = branch.NewRegistry(&revision.Branch{Name: "by_tenant", TTL: 1}, &revision.Schema{Fields: []revision.Field{{Name: "tenant", Type: text}}})
	}
	for written := now; len(now.rows) > 0; {
		some := now.rows[:min(len(now.rows), 1+random.IntN(most))]
		now.rows = now.rows[len(some):]
		batch, tenants := Rows{Arguments: columnsOf(some), Count: len(some)}, []string{}
		for _, row := range some {
			batch.Times, batch.Marks, now.mark, tenants = append(batch.Times, row.at), append(batch.Marks, now.mark), max(now.mark, row.at), append(tenants, tenantOf(row))
		}
		if branched {
			column, _ := textColumn(tenants, nil)
			batch.Branches.Table, batch.Branches.Row, _ = k.branches.Assign([]arrow.Array{column}, len(some), 0)
		}
		refused, _ := k.Add(batch, k.now)
		if now.late += len(refused); plan.Alignment != nil && !plan.UntilEnd && random.IntN(2) == 0 {
			k.Closed = now.mark - plan.Alignment.Lateness
			k.CloseDue(k.now, 1+random.IntN(20))
			now.results = append(now.results, k.take()...)
		}
		if random.IntN(3) == 0 {
			now.results = append(now.results, k.emit(random.IntN(4) == 0)...)
		}
		if crashes && random.IntN(3) > 0 {
			k.write(false)
			written = now
		}
		if crash := random.IntN(3) > 0; crashes && random.IntN(3) == 0 {
			if k.succeed(plan, statename.Carry{}, crash); crash {
				now = written
			}
			written = now
		}
	}
	if k.Closed = future; plan.Alignment != nil {
		k.CloseAll(k.now, math.MaxInt)
		rows, bytes := k.Size()
		require.Equal(t, []int64{0, 0, 0}, []int64{int64(rows), bytes, int64(k.entries)})
	}
	now.results = append(now.results, k.take()...)
	now.results = append(now.results, k.emit(false)...)
	require.Empty(t, k.emit(false))

	latest, versions, version := map[string][]any{}, map[string]int64{}, len(plan.Accumulators)-2
	for _, result := range now.results {
		group := groupName(plan, result, result[version+2:]...)
		require.Greater(t, result[version], versions[group])
		require.False(t, latest[group] != nil && latest[group][version] == true, "a result behind the last one")
		versions[group] = result[version].(int64)
		latest[group] = slices.Delete(result, version, version+1)
	}
	return latest, now.late
}

func groupName(plan *revision.WindowProcessor, result []any, tenant ...any) string {
	if Endless(plan) {
		return fmt.Sprint(result[2:2+len(plan.Groups)], tenant)
	}
	return fmt.Sprint(result[:2+len(plan.Groups)], tenant)
}

func TestTheHighestVersionsAgreeWithAPlainLoop(t *testing.T) {
	forSeeds(t, uint64(effort.Times(30, 600)), func(t *testing.T, random *rand.Rand) {
		plan, branched := &revision.WindowProcessor{Emit: &revision.Emit{Interval: 1}}, random.IntN(2) == 0
		if width := 1 + random.Int64N(8); random.IntN(3) > 0 {
			plan.Width.Duration, plan.Step.Duration, plan.UntilEnd = width, width, random.IntN(6) == 0
			plan.Alignment = &revision.Alignment{Offset: random.Int64N(width), Lateness: random.Int64N(6)}
		}
		if withAggregates(plan, random.IntN(3), false); random.IntN(2) == 0 { // a histogram looks at each row
			plan.Accumulators = slices.DeleteFunc(plan.Accumulators, func(a revision.Accumulator) bool { return a.Histogram != nil })
		}
		plain := *plan
		plan.Accumulators = append(slices.Clip(plan.Accumulators),
			revision.Accumulator{Aggregate: revision.AggregateWindowVersion, Type: i64}, revision.Accumulator{Aggregate: revision.AggregateWindowClosed, Type: flag})
		rows := drawTable(random, 1+random.IntN(100), random.Int64N(12))
		got, late := playTotals(t, random, plan, rows, branched, false)
		again, lateAgain := playTotals(t, random, plan, rows, branched, !plan.UntilEnd)
		require.Equal(t, got, again, "in other batches, with crashes and successors")

		windows, wantLate := plainWindows(&plain, rows)
		require.Equal(t, []int{wantLate, wantLate}, []int{late, lateAgain})
		count := 0
		for _, w := range windows {
			groups := map[string][]tableRow{}
			for _, row := range w.rows {
				name := fmt.Sprint(row.cells[:len(plan.Groups)], map[bool]string{true: tenantOf(row)}[branched])
				groups[name] = append(groups[name], row)
			}
			for _, group := range groups {
				one, tenant := plainWindow{w.start, w.end, group}, map[bool][]any{true: {tenantOf(group[0])}}[branched]
				if Endless(plan) {
					one = spanned(group)
				}
				want := plainResults(&plain, []plainWindow{one})[0]
				result := got[groupName(plan, want, tenant...)]
				require.NotNil(t, result)
				require.Equal(t, !Endless(plan), result[len(want)], "closed")
				requireResult(t, plan, want, result)
				count++
			}
		}
		require.Len(t, got, count)
	})
}

func TestOnlyChangedGroupsAreEmittedAndWritten(t *testing.T) {
	k := keep(t, totalsOf(i64, revision.AggregateSum, revision.AggregateWindowVersion))
	k.now = 100
	k.add(numbers[int64](1, 2, 3), numbers[int64](10, 20, 30))
	k.now = 105
	k.add(numbers[int64](1), numbers[int64](1))
	due, _ := k.NextEmission()
	require.EqualValues(t, 110, due)
	require.Equal(t, "[[1 11 105] [2 20 105] [3 30 105]]", fmt.Sprint(k.emit(false)))
	k.write(false)
	k.now = 50
	k.add(numbers[int64](2, 2), numbers[int64](1, 1))
	_, groups := k.write(false)
	require.Equal(t, 1, groups)
	k.succeed(k.plan, statename.Carry{}, true)
	require.Equal(t, "[[2 22 106]]", fmt.Sprint(k.emit(false)), "after a crash, and with a clock that was set back")
	_, groups = k.write(false)
	require.Zero(t, groups)
	k.succeed(k.plan, statename.Carry{}, true)
	_, changed := k.NextEmission()
	require.False(t, changed)
}

func TestGroupsExpireAsInAPlainLoop(t *testing.T) {
	type group struct {
		values  []int64
		touched int64
		changed bool
	}
	forSeeds(t, uint64(effort.Times(10, 200)), func(t *testing.T, random *rand.Rand) {
		plan := totalsOf(i64, revision.AggregateRows, revision.AggregateCountDistinct, revision.AggregateApproxCountDistinct)
		plan.Emit.TTL = 1 + random.Int64N(20)
		k, groups, keys := keep(t, plan), map[int64]*group{}, 1+random.Int64N(12)
		var running int64
		for range 150 {
			running += random.Int64N(3) * random.Int64N(5)
			k.now, k.Running = k.now+random.Int64N(100), running
			maps.DeleteFunc(groups, func(_ int64, g *group) bool { return !g.changed && g.touched+plan.Emit.TTL <= running })
			switch action := random.IntN(8); {
			case action < 5:
				key, value := random.Int64N(keys), random.Int64N(5)
				if k.add(numbers(key), numbers(value)); groups[key] == nil {
					groups[key] = &group{}
				}
				*groups[key] = group{append(groups[key].values, value), running, true}
			case action < 7:
				var want [][]any
				whole := random.IntN(2) == 0 && slices.ContainsFunc(slices.Collect(maps.Values(groups)), func(g *group) bool { return g.changed })
				for key, g := range groups {
					if distinct := int64(len(slices.Compact(slices.Sorted(slices.Values(g.values))))); g.changed || whole {
						want = append(want, []any{key, int64(len(g.values)), distinct, distinct})
					}
					g.changed = false
				}
				k.Expire()
				rows, _ := k.Size()
				require.Len(t, groups, rows)
				require.ElementsMatch(t, want, k.emit(whole))
			default:
				k.write(false)
				if random.IntN(2) == 0 {
					k.succeed(plan, statename.Carry{}, random.IntN(3) > 0)
				}
			}
		}
		k.emit(false)
		k.Running = future
		k.Expire()
		rows, bytes := k.Size()
		require.Equal(t, []int64{0, 0, 0}, []int64{int64(rows), bytes, int64(k.entries)})
	})
}

func TestAggregatesGoOnAfterAChange(t *testing.T) {
	for _, crash := range []bool{false, true} {
		k := keep(t, totalsOf(i64, revision.AggregateCountDistinct, revision.AggregateMax, revision.AggregateApproxCountDistinct, revision.AggregateApproxPercentile, revision.AggregateRows))
		k.add(numbers[int64](1, 1, 2), numbers[int64](5, 7, 9))
		k.write(false)
		next := totalsOf(i64, revision.AggregateApproxPercentile, revision.AggregateSum, revision.AggregateRows, revision.AggregateCountDistinct, revision.AggregateMin, revision.AggregateMax)
		next.Emit.Required = []uint32{2}
		k.succeed(next, statename.Carry{Aggregates: []int{0, 4, -1, 5, 1, -1, 2}}, crash)
		k.add(numbers[int64](1, 1), numbers[int64](6, 7))
		require.Equal(t, "[[1 6.5 13 4 3 6 7] [2 9 0 1 1 <nil> 9]]", fmt.Sprint(k.emit(false)))

		next = next.Clone()
		next.Emit.Required = []uint32{2, 5}
		k.write(false)
		k.succeed(next, statename.Carry{}, crash)
		k.add(numbers[int64](1), numbers[int64](6))
		results := k.emit(true)
		require.Len(t, results[0], 7)
		require.Equal(t, errNoValue, results[1][7], "no null enters a required field")
	}
}

func TestAllGroupsAreEmittedOnceForAnotherStep(t *testing.T) {
	k := keep(t, totalsOf(i64, revision.AggregateSum))
	k.EmitFor(1, 0)
	k.add(numbers[int64](1, 2), numbers[int64](10, 20))
	require.Len(t, k.emit(false), 2)
	restart := func(step int64) {
		k.write(false)
		k.succeed(k.plan, statename.Carry{}, true)
		k.EmitFor(step, 0)
	}
	restart(1)
	require.Empty(t, k.emit(false))
	restart(2)
	restart(2)
	require.Equal(t, "[[1 10] [2 20]]", fmt.Sprint(k.emit(false)))
	restart(2)
	require.Empty(t, k.emit(false))
}

func TestAClockThatIsBehindOpensNoTotalAgain(t *testing.T) {
	plan := totalsOf(i64, revision.AggregateSum)
	plan.Width.Duration, plan.Step.Duration, plan.Alignment = 100, 100, &revision.Alignment{}
	k := keep(t, plan)
	k.add(numbers[int64](1), numbers[int64](10))
	k.Closed = 100
	k.CloseDue(100, 1)
	require.Equal(t, "[[1 10]]", fmt.Sprint(k.take()))
	k.write(false)
	k.now = 99
	k.succeed(plan, statename.Carry{}, true)
	refused, _ := k.Add(Rows{Arguments: []arrow.Array{numbers[int64](1), numbers[int64](1)}, Count: 1, Times: []int64{98}}, k.now)
	require.Equal(t, []Failed{{0, -1, ErrLate, ""}}, refused)
	require.Empty(t, k.emit(false))
}

func TestSeveralAggregatesGoOnFromOne(t *testing.T) {
	const percentile, distinct = revision.AggregateApproxPercentile, revision.AggregateCountDistinct
	for _, crash := range []bool{false, true} {
		k := keep(t, totalsOf(i64, percentile, distinct, revision.AggregateSum))
		k.add(numbers[int64](1, 1, 1), numbers[int64](10, 20, 30))
		k.write(false)
		next := totalsOf(i64, percentile, percentile, distinct, distinct, revision.AggregateAvg)
		next.Accumulators[2].Percent, next.Accumulators[5].Type = 25, f64
		k.succeed(next, statename.Carry{Aggregates: []int{0, 1, 1, 2, 2, 3}}, crash)
		k.add(numbers[int64](1, 1), numbers[int64](40, 50))
		k.write(false)
		k.succeed(next, statename.Carry{}, true)
		require.Equal(t, "[[1 30 20 5 5 30]]", fmt.Sprint(k.emit(false)))
	}
}

func TestCollectionsAreChosenAndSaved(t *testing.T) {
	vec := datatype.Type{Kind: datatype.KindVec, Element: &i64}
	plan := totalsOf(vec, revision.AggregateFirst, revision.AggregateLast)
	plan.Accumulators[1].Type, plan.Accumulators[2].Type = vec, vec
	k := keep(t, plan)
	k.add(numbers[int64](1, 2, 1), columnar.Vecs(columnar.ArrowType(vec), []byte{0b101}, []int32{0, 2, 2, 3}, numbers[int64](4, 5, 6)))
	k.write(false)
	k.succeed(plan, statename.Carry{}, true)
	require.Equal(t, "[[1 [4 5] [6]] [2 <nil> <nil>]]", fmt.Sprint(k.emit(false)))
}

// The names and types of these columns are on the disks of users.
func TestTheSavedFormOfGroups(t *testing.T) {
	plan := totalsOf(f64, revision.AggregateRows, revision.AggregateSum, revision.AggregateArgMax, revision.AggregateStddev, revision.AggregateCorr, revision.AggregateCountDistinct)
	var columns []string
	for _, field := range NewSet(plan, 0).shape().Rows.Fields() {
		columns = append(columns, field.Name+":"+field.Type.String())
	}
	require.Equal(t, "[incarnation:int64 window:int64 group:int64 round:int64 touched:int64 low:int64 high:int64 0 value:int64 1 count:int64 "+
		"2 count:int64 2 sum:float64 2 carry:int64 3 value:float64 3 time:int64 3 key:int64 "+
		"4 count:int64 4 first:float64 4 exponent:int64 4 mean:float64 4 squares:float64 "+
		"5 count:int64 5 first:float64 5 exponent:int64 5 mean:float64 5 squares:float64 "+
		"5 other count:int64 5 other first:int64 5 other exponent:int64 5 other mean:float64 5 other squares:float64 5 products:float64]", fmt.Sprint(columns))
}

// shopBatch has rows in a thousand groups with names. Its texts are those of a new batch each time.
func shopBatch(random *rand.Rand, rows int) func() []arrow.Array {
	names, cents := make([]string, rows), make([]int64, rows)
	for row := range rows {
		names[row], cents[row] = fmt.Sprintf("shop %03d", (row*7)%1000), random.Int64N(10_000)
	}
	random.Shuffle(rows, func(a, b int) { names[a], names[b] = names[b], names[a] })
	return func() []arrow.Array {
		column, _ := textColumn(names, nil)
		return []arrow.Array{column, numbers(cents...)}
	}
}

func shopTotals(aggregates ...revision.Aggregate) *revision.WindowProcessor {
	plan := totalsOf(i64, aggregates...)
	plan.ArgumentTypes[0], plan.Accumulators[0].Type = text, text
	return plan
}

func TestTenMillionRowsNeedNoMoreThanAHundredThousand(t *testing.T) {
	const batchRows = 50_000
	plan := shopTotals(revision.AggregateRows, revision.AggregateSum)
	plan.Accumulators = append(plan.Accumulators, revision.Accumulator{Aggregate: revision.AggregateFirst, Type: text})
	k, next := keep(t, plan), shopBatch(rand.New(rand.NewPCG(0, 0)), batchRows)
	measure := func(rows int) (sizes []int64, heap int64) {
		written := 0
		for range rows / batchRows {
			k.add(next()...)
			written, _ = k.write(false)
		}
		whole, _ := k.write(true)
		groups, bytes := k.Size()
		return []int64{int64(groups), bytes, int64(written), int64(whole), int64(k.Capture(false).Live)}, heapBytes()
	}
	few, heap := measure(100_000)
	many, heapAfter := measure(9_900_000)
	require.Equal(t, few, many)
	require.Less(t, heapAfter-heap, int64(100_000), "a batch has 600,000 bytes of text")
	require.Less(t, many[3], int64(150*1000))
	require.EqualValues(t, 10_000, k.emit(false)[0][1])
	runtime.KeepAlive(k)
}

func TestGroupsKeepNoBatchAlive(t *testing.T) {
	plan := shopTotals()
	for _, aggregate := range []revision.Aggregate{revision.AggregateMax, revision.AggregateLast, revision.AggregateCountDistinct} {
		plan.Accumulators = append(plan.Accumulators, revision.Accumulator{Aggregate: aggregate, Type: text})
	}
	plan.Accumulators[3].Type = i64
	k, before := keep(t, plan), heapBytes()
	for group := range 20 {
		all, _ := textColumn([]string{fmt.Sprint(group), fmt.Sprint(group), string(make([]byte, 1<<20))}, nil)
		k.add(columnar.Slice(all, 0, 2), numbers[int64](0, 0))
	}
	require.Less(t, heapBytes()-before, int64(3<<20))
	runtime.KeepAlive(k)
}

// BenchmarkEmitEach compares totals in a thousand groups with those that wait for the end of the input. It emits after each
// hundredth batch and saves after each tenth.
func BenchmarkEmitEach(b *testing.B) {
	const batchRows = 4096
	columns, times := shopBatch(rand.New(rand.NewPCG(0, 0)), batchRows)(), make([]int64, batchRows)
	sums := func(change func(*revision.WindowProcessor)) *revision.WindowProcessor {
		plan := shopTotals(revision.AggregateRows, revision.AggregateSum)
		change(plan)
		return plan
	}
	day := revision.WindowBound{Duration: 24 * 3600e9}
	for _, c := range []struct {
		name string
		plan *revision.WindowProcessor
	}{
		{"until the end", sums(func(p *revision.WindowProcessor) { p.Emit, p.UntilEnd = nil, true })},
		{"all", sums(func(*revision.WindowProcessor) {})},
		{"day", sums(func(p *revision.WindowProcessor) {
			p.Width, p.Step, p.Alignment, p.Calendar = day, day, &revision.Alignment{}, &revision.Calendar{Zone: "Europe/Berlin"}
		})},
		{"sketches", shopTotals(revision.AggregateApproxCountDistinct, revision.AggregateApproxPercentile)},
	} {
		b.Run(c.name, func(b *testing.B) {
			k := &keeper{Set: NewSet(c.plan, 0), t: b}
			for n := 1; b.Loop(); n++ {
				if k.Add(Rows{Arguments: columns, Count: batchRows, Times: times}, 0); c.plan.Emit != nil && n%10 == 0 {
					k.chain = nil
					k.write(false)
				}
				if n%100 == 0 {
					k.EmitChanges(0, true, false, math.MaxInt, func(bool) { _, _, _ = k.Take() })
				}
			}
			b.ReportMetric(float64(b.Elapsed())/float64(b.N*batchRows), "ns/row")
		})
	}
}
