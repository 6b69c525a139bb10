package node

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/node/nodetest"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/table"
	"nervix/runtime/partition"
)

// newLatest keeps the newest event of each key, and groups those by their notes. A pair is the count and the greatest id of a group,
// and the relay of the errors also gets its first id and its version. The tests run in simulated time, where an emission takes
// no time and so does not delay the next one.
func newLatest(t *testing.T, ttl int64) *joining {
	const input = revision.ColumnSourceInput
	number, text := datatype.Type{Kind: datatype.KindI64}, datatype.Type{Kind: datatype.KindString}
	route := func(relay, one, other uint32) revision.Route {
		made := revision.Route{Relay: relay, Construction: revision.Construction{Registers: 3}}
		for i, aggregate := range []uint32{one, other, 0} {
			load := nodetest.Load(uint32(i), revision.ColumnSourceAggregate, aggregate, [...]datatype.Kind{number.Kind, number.Kind, text.Kind}[i])[0]
			load.Nullable = true
			made.Construction.Operations = append(made.Construction.Operations, &revision.AssignColumn{Output: uint32(i), Value: blockOf(load)})
		}
		return made
	}
	j := &joining{t: t, part: partition.Whole, plan: &revision.Processor{
		Schema: eventSchema, Inputs: []revision.Input{{Relay: leftRelay}}, Routes: []revision.Route{route(pairRelay, 1, 2), route(failedRelay, 3, 4)},
		Operation: &revision.WindowProcessor{
			Emit: &revision.Emit{Interval: 10, TTL: ttl}, Groups: []uint32{0}, ArgumentTypes: []datatype.Type{number, text},
			Latest:    &revision.LatestBy{Key: []uint32{eventKey}, Delete: filterOf(eventLoad(0, input, eventGone))},
			Arguments: revision.Values{Registers: 2, Blocks: []revision.Block{blockOf(eventLoad(0, input, eventID)), blockOf(eventLoad(1, input, eventNote))}},
			Accumulators: []revision.Accumulator{
				{Aggregate: revision.AggregateGrouped, Argument: 1, Type: text},
				{Aggregate: revision.AggregateRows, Type: number},
				{Aggregate: revision.AggregateMax, Type: number},
				{Aggregate: revision.AggregateFirst, Type: number},
				{Aggregate: revision.AggregateWindowVersion, Type: number},
			},
		},
	}}
	j.sides = &givenSides{}
	j.blank, j.clock = nodetest.Environment(t)
	j.restart()
	return j
}

// emitted makes the changes due, and returns the results of the first route.
func (j *joining) emitted() (texts []string) {
	j.emitNow()
	j.take(func(from int, b *batch.Batch) {
		if from == pairRelay {
			texts = append(texts, strings.Split(rowsText(b), ", ")...)
		}
	})
	j.write(false)
	return texts
}

func (j *joining) emitNow() {
	j.clock.Time += 10
	j.tick()
	j.write(false)
}

func TestTotalsOfATableAgainstALoop(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		type place struct{ tenant, name string }
		type stored struct {
			event
			arrival int64
		}
		for seed := range uint64(8) {
			r, ttl := rand.New(rand.NewPCG(seed, 0)), int64(seed%2*45)
			parts := []*joining{newLatest(t, ttl)}
			clock, rows, changed, versions := parts[0].clock, map[place]stored{}, map[place]bool{}, map[place]int64{}
			remove := func(key place) {
				if before, known := rows[key]; known {
					changed[place{key.tenant, before.note}] = true
					delete(rows, key)
				}
			}
			for round, id := 0, int64(0); round < 40; round++ {
				events := make([]event, 1+r.IntN(8))
				for i := range events {
					id++
					e := event{tenant: fmt.Sprint(r.IntN(3)), key: r.Int64N(7) - 1, id: id * 7919 % 1000, gone: r.IntN(3) == 0, note: []string{"", "x", "y", "z"}[r.IntN(4)], at: id}
					key := place{e.tenant, fmt.Sprint(e.key)}
					events[i] = e
					remove(key)
					if e.key >= 0 && !e.gone {
						rows[key], changed[place{e.tenant, e.note}] = stored{e, clock.Time}, true
					}
				}
				for _, j := range parts {
					j.feed(0, events...)
					j.write(false)
					if seed < 6 {
						j.restart()
					}
				}
				if round == 20 {
					parts = parts[0].split(3)
				}
				if r.IntN(2) == 0 {
					continue
				}

				got, want, now := map[place]string{}, map[place]string{}, clock.Time
				for _, j := range parts {
					clock.Time = now
					j.emitNow()
					j.task.Empty(t.Context()) // rows that have just expired
					j.write(false)
					j.take(func(from int, b *batch.Batch) {
						for row := range b.Rows {
							group := place{b.Keys.Key(row).Values[0].(string), strings.TrimPrefix(b.Columns[2].ValueStr(row), "(null)")}
							got[group] += b.Columns[0].ValueStr(row) + " "
							if from == pairRelay {
								got[group] += b.Columns[1].ValueStr(row) + " "
								continue
							}
							version, _ := strconv.ParseInt(b.Columns[1].ValueStr(row), 10, 64)
							require.Greater(t, version, versions[group])
							versions[group] = version
						}
					})
					j.write(false)
					if seed < 6 {
						j.task.work.Stop(ack.ErrStopped) // or it would forget a little of its running time
						j.write(false)
						j.restart()
					}
				}
				for key, row := range rows {
					if ttl > 0 && row.arrival+ttl <= clock.Time {
						remove(key)
					}
				}
				for group := range changed {
					own := slices.DeleteFunc(slices.Collect(maps.Values(rows)), func(s stored) bool { return group != place{s.tenant, s.note} })
					want[group] = "0 (null) (null) "
					if len(own) > 0 {
						most := slices.MaxFunc(own, func(a, b stored) int { return cmp.Compare(a.id, b.id) })
						first := slices.MinFunc(own, func(a, b stored) int { return cmp.Compare(a.at, b.at) })
						want[group] = fmt.Sprint(len(own), most.id, first.id, " ")
					}
				}
				require.Equal(t, want, got, "seed %d, round %d", seed, round)
				clear(changed)
			}
		}
	})
}

func TestATableIsFollowedWhileItsSinkIsDown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		j := newLatest(t, 0)
		row := func(key, id int64, note string) event {
			return event{tenant: "a", key: key, id: id, note: note, gone: note == ""}
		}
		j.feed(0, row(1, 10, "x"), row(2, 20, "x"), row(3, 30, "x"), row(4, 40, "y"), row(5, 50, "z"))
		j.emitNow()
		for _, e := range []event{row(1, 11, "w"), row(3, 0, ""), row(4, 0, ""), row(5, 0, ""), row(6, 60, "y")} {
			j.feed(0, e)
			j.emitNow()
		}
		j.task.release(t.Context())
		require.Equal(t, 1, j.inboxes[pairRelay].Len())
		j.restart()
		require.Equal(t, []string{"3 30 x", "1 40 y", "1 50 z"}, j.emitted())
		require.ElementsMatch(t, []string{"1 20 x", "1 11 w", "1 60 y", "0 (null) z"}, j.emitted())
		j.restart()
		require.Empty(t, j.emitted())
		j.task.Transform().(operator.Reemitting).ResultLost()
		j.write(false)
		j.restart()
		require.ElementsMatch(t, []string{"1 20 x", "1 11 w", "1 60 y"}, j.emitted())
	})
}

func TestAnOlderRowRevivesNoKeyOfATotal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		j, log := newLatest(t, 0), &ack.Log{ID: 1}
		j.feed(0, event{tenant: "a", key: 1, gone: true, log: log, offset: 5}, event{tenant: "a", key: 2, id: 7, note: "x", log: log, offset: 6})
		require.Equal(t, []string{"1 7 x"}, j.emitted())
		j.restart()
		j.feed(0, event{tenant: "a", key: 1, id: 8, note: "x", log: log, offset: 3}, event{tenant: "a", key: 2, id: 9, note: "y", log: log, offset: 4})
		require.Empty(t, j.emitted())
		require.Equal(t, 2, j.stored())
		log.Committed.Store(7)
		j.clock.Time, _ = j.task.deadline()
		j.tick()
		require.Equal(t, 1, j.stored())

		j.feed(0, event{tenant: "a", key: 2, gone: true})
		require.Equal(t, []string{"0 (null) x"}, j.emitted())
		j.clock.Time, _ = j.task.deadline()
		require.Greater(t, j.clock.Time, int64(table.DeletionMemory))
		j.tick()
		gone, _ := j.env.Branches[0].Expire(1 << 61)
		require.Len(t, gone, 1)
	})
}

func TestAnEmptyGroupHasNoRank(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		j := newLatest(t, 0)
		j.plan.Routes[0].Ranking = &revision.Ranking{Limit: 2, Keys: revision.Values{Registers: 1, Blocks: []revision.Block{blockOf(eventLoad(0, revision.ColumnSourceOutput, 1))}}}
		j.restart()
		j.feed(0, event{tenant: "a", key: 1, id: 3, note: "x"}, event{tenant: "b", key: 1, id: 4, note: "x"}, event{tenant: "a", key: 2, id: 2, note: "y"}, event{tenant: "a", key: 3, id: 1, note: "z"})
		require.Equal(t, []string{"1 1 z", "1 2 y", "1 4 x"}, j.emitted())
		j.feed(0, event{tenant: "a", key: 2, gone: true}, event{tenant: "a", key: 1, gone: true})
		require.Equal(t, []string{"1 1 z"}, j.emitted())
	})
}

func TestATableOutlivesItsGroupsButNotItsBranch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		j := newLatest(t, 0)
		j.feed(0, event{tenant: "a", key: 1, id: 3, note: "x"}, event{tenant: "a", key: 2, id: 2, note: "y"}, event{tenant: "b", key: 1, id: 4, note: "x"})
		require.Len(t, j.emitted(), 3)
		plan := j.plan.Operation.(*revision.WindowProcessor)
		plan.Arguments.Blocks[1], plan.Accumulators[2].Aggregate = blockOf(eventLoad(1, revision.ColumnSourceInput, eventTenant)), revision.AggregateSum
		j.succeed(j.task.TakeState())
		j.feed(0, event{tenant: "a", key: 3, id: 1}, event{tenant: "b", key: 1, gone: true})
		j.task.drop([]*branch.Key{j.env.Branches[0].Find(`{"tenant":"b"}`)})
		require.Equal(t, []string{"3 6 a"}, j.emitted())
		require.Equal(t, 3, j.stored())
	})
}

// The rows get other numbers, and then the groups do.
func TestATableThatShrinksGivesItsMemoryBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const rows, ttl = 12_000, 1000
		j := newLatest(t, ttl)
		var events []event
		for id := range int64(rows) {
			events = append(events, event{tenant: "a", key: id, id: id, note: fmt.Sprint(id / 2)})
		}
		j.feed(0, events...)
		require.Len(t, j.emitted(), rows/2)
		full := stateBytes(j.task)
		j.feed(0, event{tenant: "a", key: rows, id: 5, note: "0"})
		j.clock.Time += 100
		j.feed(0, event{tenant: "a", key: rows + 1, id: 4, note: "0"})
		require.Equal(t, []string{"4 5 0"}, j.emitted())
		j.clock.Time = 1 + ttl
		j.tick()
		require.Contains(t, append(j.emitted(), j.emitted()...), "1 4 0")
		require.Less(t, stateBytes(j.task), full/3)
		j.clock.Time += 100
		j.tick()
		require.Equal(t, []string{"0 (null) 0"}, j.emitted())
		require.Zero(t, j.stored())
	})
}

// slowClock makes an emission take a millisecond.
type slowClock struct{ *nodetest.Clock }

func (c slowClock) Now() int64 {
	time.Sleep(time.Millisecond)
	return c.Time
}

func TestASlowEmissionDelaysTheNextOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		j := newLatest(t, 0)
		j.task.clock = slowClock{j.clock}
		j.feed(0, event{tenant: "a", key: 1, id: 2, note: "x"})
		require.Equal(t, []string{"1 2 x"}, j.emitted())
		j.feed(0, event{tenant: "a", key: 1, id: 3, note: "x"})
		due, _ := j.task.deadline()
		require.GreaterOrEqual(t, due, j.clock.Time+int64(4*time.Millisecond))
		j.clock.Time = due - 1
		j.tick()
		require.Empty(t, j.sent())
		j.clock.Time = due
		j.tick()
		require.Contains(t, j.sent(), "1 3 x")
	})
}
