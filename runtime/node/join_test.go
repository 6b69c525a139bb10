package node

import (
	"fmt"
	"math"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/budget"
	"nervix/runtime/node/join"
	"nervix/runtime/node/nodetest"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
	"nervix/runtime/watermark"
	"nervix/tools/harness/effort"
)

const (
	latest, asof, within = revision.JoinMatchLatest, revision.JoinMatchAsof, revision.JoinMatchWithin
	never                = int64(math.MaxInt64)
)

func TestWithinSendsPairsAtOnceAndMissingRowsAtTheHorizon(t *testing.T) {
	j := newJoining(t, revision.Join{Match: within, Before: 2, After: 10, Lateness: 5, KeepsMissing: true})
	views := j.feed(left, event{key: 1, id: 1, at: 100}, event{key: 2, id: 2, at: 100})
	require.Equal(t, "open", nodetest.Outcomes(views), "a source waits for the write")
	j.feed(right, event{key: 1, id: 11, at: 97}, event{key: 1, id: 12, at: 98}, event{key: 1, id: 13, at: 110}, event{key: 1, id: 14, at: 111})
	j.write(false)
	require.Equal(t, "<nil>, <nil>", nodetest.Outcomes(views))
	j.take(func(_ int, b *batch.Batch) {
		require.Equal(t, "1 12 (null), 1 13 (null)", rowsText(b))
		require.Equal(t, []int64{100, 100}, b.Low, "a result has the time of its left row")
	})
	require.Equal(t, [2]int64{105, 105}, j.waitingFor().Time)
	require.Equal(t, int64(100), j.task.stateful.Earliest())
	require.Empty(t, j.reach(watermark.None, 1000), "there is no horizon while a side has no time")
	require.Equal(t, [2]int64{105, never}, j.waitingFor().Time)
	require.Empty(t, j.reach(115, 1000))
	require.Equal(t, 4, j.stored())
	require.Equal(t, []string{"2 -"}, j.reach(116, 1000))

	j.feed(left, event{key: 1, id: 3, at: 101}, event{key: 2, id: 4, at: 110}, event{key: 2, id: 5, at: 111})
	require.Equal(t, []string{"3 13", "3 14"}, j.sent(), "a late row meets what is still stored")
	require.Equal(t, []string{"5 -", "4 - late_row"}, j.reach(1000, 1000))
	require.Equal(t, [3]int64{2, 2, 0}, [3]int64{j.standing().Late, j.standing().Missing, int64(j.stored())})
}

func TestAsofReleasesInOrderOfTimeAndKeepsOneVersionBeforeTheHorizon(t *testing.T) {
	j := newJoining(t, revision.Join{Match: asof, Lateness: 1, KeepsMissing: true})
	j.feed(left, event{key: 1, id: 1, at: 30}, event{key: 1, id: 2, at: 20}, event{key: -1, id: 3, at: 25}, event{key: 1, id: 4, at: 9})
	j.feed(right, event{key: 1, id: 11, at: 10}, event{key: 1, id: 12, at: 20}, event{key: 1, id: 13, at: 40}, event{key: 2, at: 5}, event{key: 2, at: 6, gone: true})
	require.Equal(t, [2]int64{8, 8}, j.waitingFor().Time)
	require.Equal(t, []string{"4 -", "2 12", "3 -"}, j.reach(watermark.None, 31))
	require.Equal(t, int64(32), j.waitingFor().Time[right])
	require.Equal(t, 6, j.stored(), "every version is kept while the left side has no time")

	j.feed(right, event{key: 1, id: 14, at: 25})
	require.Equal(t, int64(1), j.standing().Late, "a left row of that time has left")
	require.Equal(t, []string{"1 14"}, j.reach(31, 32))
	require.Equal(t, 2, j.stored())
	j.feed(left, event{key: 1, id: 5, at: 24}, event{key: 1, id: 6, at: 26})
	require.Equal(t, []string{"6 14", "5 - late_row"}, j.sent())
	require.Equal(t, int64(3), j.standing().Late)
}

func TestLatestWaitsUntilItsTableHasCaughtUp(t *testing.T) {
	j := newJoining(t, revision.Join{Match: latest, MaxLag: 10, KeepsMissing: true})
	j.clock.Time = 100
	j.feed(left, event{key: 1, id: 1, at: 9}, event{key: 2, id: 2, at: 3})
	j.feed(right, event{key: 1, id: 11})
	require.Empty(t, j.reach(1000, 1000))
	require.Equal(t, [2]int64{91, 3}, [2]int64{j.waitingFor().CaughtUp, j.task.stateful.Earliest()})
	require.Equal(t, []string{"1 11", "2 -"}, j.catchUp())
	j.clock.Time = 110
	j.feed(left, event{key: 1, id: 3})
	require.Equal(t, []string{"3 11"}, j.sent(), "the table is less than MAX LAG behind")
	j.clock.Time = 111
	j.feed(left, event{key: 1, id: 4})
	require.Empty(t, j.sent())

	j.clock.Time, j.sides.times[right].CaughtUp = 50, watermark.None
	j.restart()
	require.Equal(t, []string{"4 11"}, j.catchUp(), "the clock of another node is behind")
}

func TestAStoredResultIsRepeatedWithItsValues(t *testing.T) {
	j := newJoining(t, revision.Join{Match: latest})
	j.feed(right, event{key: 1, id: 11})
	j.feed(left, event{key: 1, id: 1})
	j.sides.times[right].CaughtUp = 2
	j.tick()
	j.feed(right, event{key: 1, id: 12})
	j.write(false)
	j.restart()
	require.Equal(t, []string{"1 11"}, j.catchUp())
}

func TestLatestKeepsADeletionForAnHourOrUntilItsCommit(t *testing.T) {
	const hour = int64(time.Hour)
	j, log := newJoining(t, revision.Join{Match: latest, KeepsMissing: true}), &ack.Log{ID: 1}
	wake := func(now int64) int {
		j.clock.Time = now
		j.task.tick(t.Context())
		return j.stored()
	}
	j.feed(right, event{key: 1, gone: true, log: log, offset: 7}, event{key: 2, gone: true})
	j.write(false)
	j.clock.Time = hour / 2
	j.restart()
	j.feed(right, event{key: 1, id: 11, log: log, offset: 6})
	j.feed(left, event{key: 1, id: 1})
	require.Equal(t, []string{"1 -"}, j.catchUp(), "an older row does not revive the key")
	log.Committed.Store(7)
	require.Equal(t, 2, wake(hour))
	log.Committed.Store(8)
	require.Equal(t, 1, wake(hour+int64(time.Second)))
	require.Equal(t, 1, wake(hour*3/2-1), "the hour has begun anew")
	require.Equal(t, 0, wake(hour*3/2))

	j.sides.dated = true
	j.feed(right, event{key: 1, gone: true, at: 5, log: log, offset: 8})
	log.Committed.Store(9)
	require.Equal(t, 1, wake(2*hour), "a row with an earlier time may have a later position")
}

func TestExpiredVersionsAreRemoved(t *testing.T) {
	for _, match := range []revision.JoinMatch{latest, asof} {
		j := newJoining(t, revision.Join{Match: match, TTL: 10})
		j.feed(right, event{key: 1, id: 11, at: 100})
		j.feed(left, event{key: 1, id: 1, at: 109}, event{key: 1, id: 2, at: 110})
		require.Equal(t, int64(110), j.waitingFor().Time[left])
		require.Empty(t, j.reach(500, 100))
		require.Equal(t, 3, j.stored(), "a waiting row still needs it")
		j.sides.times[right].Time = 500
		require.Equal(t, []string{"1 11"}, j.catchUp())
		require.Zero(t, j.stored())
	}
}

// One left row has more partners than one change may send, and each change is followed by a restore.
func TestOneChangeOfAJoinHasBoundedResults(t *testing.T) {
	const partners = 70_000
	j := newJoining(t, revision.Join{Match: within})
	j.load(right, partners, func(int64) (key, at int64) { return 1, 0 })
	j.feed(left, event{tenant: "a", key: 1, id: 1}, event{tenant: "a", key: 1, id: 2})
	var counts []int
	var seen [2][partners]bool
	for more := true; more; more = j.tick() || len(counts) < 3 {
		j.write(false)
		j.restart()
		counts = append(counts, 0)
		j.take(func(_ int, b *batch.Batch) {
			for row, partner := range b.Columns[1].(*array.Int64).Int64Values() {
				seen[b.Columns[0].(*array.Int64).Value(row)-1][partner] = true
			}
			counts[len(counts)-1] += b.Rows
		})
	}
	require.Equal(t, []int{1 << 16, 1 << 16, 2*partners - 2<<16}, counts)
	require.False(t, slices.Contains(seen[0][:], false) || slices.Contains(seen[1][:], false))
}

func TestAJoinWaitsForTheWriteOfAFullChange(t *testing.T) {
	const partners = 70_000
	j := newJoining(t, revision.Join{Match: within})
	j.load(right, partners, func(int64) (key, at int64) { return 1, 0 })
	j.feed(left, event{tenant: "a", key: 1, id: 1})
	j.feed(left, event{tenant: "a", key: 1, id: 2})
	for _, want := range []int{1 << 16, 1 << 16, 2*partners - 2<<16} {
		j.task.tick(t.Context())
		j.write(false)
		rows := 0
		j.take(func(_ int, b *batch.Batch) { rows += b.Rows })
		require.Equal(t, want, rows)
	}
}

func TestARowWithOverAMillionPartnersFails(t *testing.T) {
	j := newJoining(t, revision.Join{Match: within, After: 999_999, KeepsMissing: true})
	j.env.Saves = false
	j.load(right, 1_000_001, func(id int64) (key, at int64) { return 1, max(0, id-1) })
	j.feed(left, event{tenant: "a", key: 1, id: 1})
	require.Equal(t, []string{"1 - too_many_partners"}, j.published())
	require.Zero(t, j.standing().Waiting)
	j.feed(left, event{tenant: "a", key: 1, id: 2, at: -1})
	pairs := 0
	j.take(func(_ int, b *batch.Batch) { pairs += b.Rows })
	require.Equal(t, 1<<16, pairs, "a million are not too many")
}

func TestFailedConditionsOfAJoinGoToItsRoutes(t *testing.T) {
	number := datatype.Type{Kind: datatype.KindI64}
	quotientIsID := filterOf(eventLoad(0, revision.ColumnSourceRight, eventID),
		revision.Instruction{Register: 1, Type: number, Nullable: true, Step: &revision.BinaryStep{Operation: revision.BinaryOperationDivide}},
		revision.Instruction{Register: 2, Type: datatype.Type{Kind: datatype.KindBool}, Nullable: true, Step: &revision.BinaryStep{Operation: revision.BinaryOperationEqual, Left: 1}})
	j := newJoining(t, revision.Join{Match: within, Where: quotientIsID, KeepsMissing: true})
	j.feed(right, event{key: 1, id: 0}, event{key: 2, id: 2}, event{key: 3, id: 1})
	j.feed(left, event{key: 1, id: 7}, event{key: 2, id: 8}, event{key: 3, id: 9})
	require.Equal(t, []string{"9 1", "8 -", "7 0 division_by_zero"}, j.reach(never, never))

	j = newJoining(t, revision.Join{Match: latest, KeepsMissing: true})
	j.plan.Operation.(*revision.Join).Delete = quotientIsID
	j.restart()
	j.feed(right, event{key: 1, id: 5}, event{key: 1, id: 0}, event{key: -1, id: 6}, event{key: 2, id: 1})
	j.feed(left, event{key: 1, id: 7}, event{key: 2, id: 8})
	require.Equal(t, []string{"7 5", "8 -", "- 0 division_by_zero", "- 6 null_key"}, j.catchUp())
}

func TestTheBufferOfAJoinLeavesOutItsNewestRows(t *testing.T) {
	j := newJoining(t, revision.Join{Match: asof})
	j.prepare = func(env *operator.Environment) {
		env.Budget = budget.New(budget.Config{Limit: 16 * 5000})
		for number, owner := range []string{env.Host, env.Host, "other"} {
			part := partition.Part{Number: number, Count: 3}
			env.Revision.Nodes = append(env.Revision.Nodes, revision.Node{
				Identity: revision.Identity{Kind: revision.NodeKindJoin, Name: part.Name("joined")}, Placement: revision.Placement{Primary: owner},
			})
		}
	}
	j.restart()
	j.sides.times[right].Slowest = "rates"
	j.load(right, 1000, func(id int64) (key, at int64) { return id, 0 })
	require.Equal(t, [3]int64{5000, 1000, 0}, [3]int64{j.standing().Limit, j.standing().Keys, j.standing().BufferBytes})
	j.load(right, 60, func(id int64) (key, at int64) { return id, 1 })
	require.Equal(t, []any{true, right}, []any{j.waitingFor().Over, j.waitingFor().Larger})
	j.load(left, 70, func(id int64) (key, at int64) { return id, 1 })
	require.Equal(t, []any{true, left}, []any{j.waitingFor().Over, j.waitingFor().Larger})
	j.load(left, 1, func(int64) (key, at int64) { return 5000, 0 })
	j.tick()
	labels := metric.TargetLabels{Domain: "bench", TargetKind: "JOIN", Target: "joined"}
	shown := func() []float64 {
		m := j.env.Metrics
		awaited := m.JoinWaitingRows.With(metric.AwaitedLabels{Domain: "bench", TargetKind: "JOIN", Target: "joined", Ingestor: "rates"})
		return []float64{testutil.ToFloat64(awaited), testutil.ToFloat64(m.JoinBufferBytes.With(labels)), testutil.ToFloat64(m.MissingRowsTotal.With(labels))}
	}
	require.Equal(t, []any{"rates", int64(131)}, []any{j.standing().WaitsFor, j.standing().BufferRows})
	require.Equal(t, []float64{71, float64(j.standing().BufferBytes), 0}, shown())
	j.reach(2, 2)
	require.Equal(t, []float64{0, 0, 1}, shown())
	require.False(t, j.waitingFor().Over)
}

func TestStoredRowsOfAJoinKeepTheirBranch(t *testing.T) {
	j := newJoining(t, revision.Join{Match: within})
	j.prepare = func(env *operator.Environment) {
		env.Branches[0].SetBounds(&revision.Branch{TTL: 10})
	}
	j.restart()
	j.feed(right, event{tenant: "a", key: 1, id: 11}, event{tenant: "b", key: 1, id: 12}, event{tenant: "c", key: -1})
	j.env.Branches[0].Expire(100)
	require.Equal(t, 2, j.env.Branches[0].Len())
	j.write(false)
	j.task.drop([]*branch.Key{j.env.Branches[0].Find(`{"tenant":"a"}`)})
	j.write(false)
	j.restart()
	j.feed(left, event{tenant: "a", key: 1, id: 1}, event{tenant: "b", key: 1, id: 2})
	require.Equal(t, []string{"2 12"}, j.reach(100, 100))
	j.write(false)
	j.env.Branches[0].Expire(100)
	require.Zero(t, j.env.Branches[0].Len())
}

func TestAJoinGoesOnWithOtherColumnsAndAfterAStartAt(t *testing.T) {
	j := newJoining(t, revision.Join{Match: asof})
	j.sides.latest, j.clock.Time = watermark.Resumable{7: 90}, 150
	j.feed(right, event{key: 1, id: 11, at: 10, note: "kept"})
	j.feed(left, event{key: 1, id: 1, at: 200})
	j.reach(100, 100)
	j.sides.latest, j.sides.times[left].Time, j.sides.times[right].Time = nil, watermark.None, watermark.None
	j.restart()
	require.Equal(t, []any{[2]int64{100, 100}, watermark.Resumable{7: 90}}, []any{j.standing().Times, j.sides.resumed})
	require.Equal(t, [2]int64{watermark.None, 10}, j.waitingFor().Latest, "the left row is from the future")

	j.task.work.Stop(ack.ErrStopped)
	fields := j.env.Revision.Schemas[eventSchema].Fields
	fields[eventTenant], fields[eventNote] = fields[eventNote], revision.Field{Name: "new", Type: fields[eventNote].Type, Nullable: true}
	j.plan.Routes[0].Construction.Operations[2] = &revision.AssignColumn{Output: 2, Value: blockOf(eventLoad(2, revision.ColumnSourceRight, 0))}
	j.env.Revision.Origin = &revision.SourceOrigin{Version: 2}
	j.succeed(j.task.TakeState())
	require.Equal(t, [2]int64{watermark.None, watermark.None}, j.standing().Times)
	require.Equal(t, j.standing().Times, j.waitingFor().Latest)
	require.Empty(t, j.sides.resumed)
	require.Equal(t, []string{"1 11 kept"}, j.reach(0, 201))
}

func TestOnlyALargeBufferIsAmple(t *testing.T) {
	j := newJoining(t, revision.Join{Match: within})
	j.load(left, 10, func(id int64) (key, at int64) { return id, 0 })
	require.False(t, j.waitingFor().Ample)
	j.load(left, 100_000, func(id int64) (key, at int64) { return id, 0 })
	require.True(t, j.waitingFor().Ample)
}

// eventBytes are those of the columns of a numbered event.
const eventBytes = 4 + 1 + 8 + 8 + 4 + 16

// The index has just doubled.
func TestATableTakesItsColumnsAndAHundredBytesAndSmallWrites(t *testing.T) {
	const keys = 9<<13 + 1
	j := newJoining(t, revision.Join{Match: latest})
	update := func() int {
		j.load(right, 100, func(id int64) (key, at int64) { return id, 0 })
		return j.write(false)
	}
	update()
	small := update()
	for range 2 {
		j.load(right, keys, func(id int64) (key, at int64) { return id * 7919 % keys, 0 })
		j.write(false)
		require.Less(t, stateBytes(j.task), int64(keys*(eventBytes+100)))
	}
	require.Equal(t, small, update())
	b := j.numbered(0, nodetest.Rows, func(id int64) (key, at int64) { return id, 0 })
	j.sides.times[right].CaughtUp = never
	j.tick()
	require.Less(t, testing.AllocsPerRun(effort.Times(2, 20), func() {
		for side := range 2 {
			fresh := *b
			j.task.take(t.Context(), side, &fresh)
		}
	}), float64(nodetest.Rows/4), "nothing is allocated for a row")
}

// BenchmarkJoin joins a million rows of each side, whose times advance together. It encodes the writes too.
func BenchmarkJoin(b *testing.B) {
	const rows = 1 << 20
	for _, plan := range []revision.Join{{Match: latest}, {Match: asof, Lateness: 1000}, {Match: within, Lateness: 60_000}} {
		for _, keys := range []int64{1000, rows} {
			b.Run(fmt.Sprint(plan.Match, "/keys=", keys), func(b *testing.B) {
				for range b.N {
					b.StopTimer()
					j := newJoining(b, plan)
					var batches []*batch.Batch
					for i := range 2 * rows / nodetest.Rows {
						batches = append(batches, j.numbered(i/2*nodetest.Rows, nodetest.Rows, func(id int64) (key, at int64) { return id * 7919 % keys, id ^ 0x55 }))
					}
					b.StartTimer()
					for i, next := range batches {
						j.task.take(b.Context(), i%2, next)
						if j.clock.Time++; i%16 == 15 {
							j.sides.times = [2]join.SideTime{{Time: next.Low[0]}, {Time: next.Low[0], CaughtUp: j.clock.Time}}
							j.tick()
							j.write(false)
							j.chain = nil
							j.take(func(int, *batch.Batch) {})
						}
					}
				}
				b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*2*rows), "ns/record")
			})
		}
	}
}

// BenchmarkVersions stores 100,000 rows, and finds each.
func BenchmarkVersions(b *testing.B) {
	const rows = 100_000
	for name, of := range map[string]func(int64) (key, at int64){
		"keys":               func(id int64) (key, at int64) { return id, 0 },
		"operator.Ascending": func(id int64) (key, at int64) { return 0, id },
		"reversed":           func(id int64) (key, at int64) { return 0, -id },
		"shuffled":           func(id int64) (key, at int64) { return 0, int64(uint64(id) * uint64(id+1) * 0x9e3779b97f4a7c15 >> 8) },
	} {
		b.Run(name, func(b *testing.B) {
			for range b.N {
				j := newJoining(b, revision.Join{Match: asof})
				j.env.Saves = false
				j.load(right, rows, of)
				j.load(left, rows, of)
				for j.sides.times[right].Time = never; j.tick(); {
				}
			}
		})
	}
}

// BenchmarkTableHeap reports the live heap beside the columns, after every row was replaced.
func BenchmarkTableHeap(b *testing.B) {
	heap := func() float64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return float64(stats.HeapAlloc)
	}
	for _, keys := range []int{1_000_000, 10_000_000} {
		for _, match := range []revision.JoinMatch{latest, asof} {
			b.Run(fmt.Sprint(match, "/keys=", keys), func(b *testing.B) {
				j, before := newJoining(b, revision.Join{Match: match}), heap()
				for first := 0; first < 2*keys; first += 1000 {
					j.task.take(b.Context(), right, j.numbered(first, 1000, func(id int64) (key, at int64) { return id * 7919 % int64(keys), id }))
					j.sides.times = [2]join.SideTime{{Time: int64(first)}, {Time: int64(first)}}
					j.tick()
					j.task.stateful.SavedPart().Capture(false)
				}
				b.ReportMetric((heap()-before)/float64(keys)-eventBytes, "B/row")
				require.Equal(b, int64(keys), j.standing().Keys)
			})
		}
	}
}
