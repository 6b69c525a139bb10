package node

import (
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
	"pgregory.net/rapid"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/codec/codectest"
	"nervix/runtime/columnar"
	"nervix/runtime/node/table"
	"nervix/tools/harness/effort"
)

type eventKeyOf struct {
	tenant string
	key    int64
}

// plainJoin has all right rows so far, and searches them for each left row.
type plainJoin struct {
	plan    revision.Join
	dated   bool
	rights  map[eventKeyOf][]event
	missing int64
}

func (p *plainJoin) results(l event) (texts []string) {
	var partners []event
	for _, r := range p.rights[eventKeyOf{l.tenant, l.key}] {
		switch {
		case p.plan.Match == revision.JoinMatchWithin:
			if l.at-p.plan.Before <= r.at && r.at <= l.at+p.plan.After && (p.plan.Where == nil || r.gone) {
				partners = append(partners, r)
			}
		case p.plan.Match == revision.JoinMatchAsof && r.at > l.at:
		case partners == nil:
			partners = []event{r}
		case (p.dated || p.plan.Match == revision.JoinMatchAsof) && r.at != partners[0].at:
			if r.at > partners[0].at {
				partners[0] = r
			}
		case r.log == nil || r.log != partners[0].log || r.offset > partners[0].offset:
			partners[0] = r
		}
	}
	for _, r := range partners {
		if p.plan.Match == revision.JoinMatchWithin || !r.gone && (p.plan.TTL == 0 || l.at-r.at < p.plan.TTL) {
			texts = append(texts, strings.TrimSpace(fmt.Sprint(l.id, " ", r.id, " ", r.note)))
		}
	}
	if texts != nil {
		return texts
	}
	switch p.missing++; {
	case p.plan.KeepsMissing:
		return []string{fmt.Sprint(l.id, " -")}
	case p.plan.MissingRelay != nil:
		return []string{fmt.Sprint(l.id, " missing")}
	}
	return nil
}

// Tables have nulls, equal times, deletions, and disorder within LATENESS. Batches come again, a restore may follow each write, and
// the join is split on its way. Large tables fill many pages.
func TestJoinsAgainstPlainLoops(t *testing.T) {
	for seed := range effort.Times[uint64](21, 200) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			if seed < effort.Times[uint64](3, 9) {
				searchJoin(t, seed, 15_000, 2000)
			} else {
				searchJoin(t, seed, 150, 20)
			}
		})
	}
}

func searchJoin(t *testing.T, seed uint64, count, most int) {
	random := rand.New(rand.NewPCG(seed, 1))
	plan := revision.Join{Match: revision.JoinMatch(seed % 3), Lateness: random.Int64N(8)}
	plain := plainJoin{dated: random.IntN(2) == 0, rights: map[eventKeyOf][]event{}}
	if plan.KeepsMissing = seed/3%3 == 0; seed/3%3 == 1 {
		plan.MissingRelay = new(uint32(missingRelay))
	}
	if plan.Match == revision.JoinMatchWithin {
		if plan.Before, plan.After = random.Int64N(9), random.Int64N(9); random.IntN(2) == 0 {
			plan.Where = filterOf(eventLoad(0, revision.ColumnSourceRight, eventGone))
		}
	} else if plain.dated || plan.Match == revision.JoinMatchAsof {
		plan.TTL = random.Int64N(2) * (1 + random.Int64N(int64(count/8)))
	}
	plain.plan = plan
	logs, keys := []*ack.Log{nil, {ID: 1}, {ID: 2}}, 1+random.Int64N(int64(count/40))
	var sides [2][]event
	for side := range sides {
		for i, offset := range random.Perm(count) {
			e := event{
				tenant: fmt.Sprint("t", random.IntN(4)), key: random.Int64N(keys+1) - 1, id: int64(side*count + i), at: int64(i/3) - random.Int64N(plan.Lateness+1),
				gone: random.IntN(4) == 0, note: strings.Repeat("n", random.IntN(20)), log: logs[random.IntN(3)], offset: int64(side*count + offset),
			}
			if random.IntN(count/3) == 0 {
				e.note = strings.Repeat("long", 1000+random.IntN(50))
			}
			sides[side] = append(sides[side], e)
		}
	}

	joins := []*joining{newJoining(t, plan)}
	given, restarts, splitAt := joins[0].sides, []float64{0, 0.3, 1}[random.IntN(3)]*150/float64(count), random.IntN(30)
	given.dated = plain.dated
	var want, got []string
	each := func(change func(*joining) (more bool)) {
		for _, j := range joins {
			for more := true; more; {
				more = change(j)
				if j.write(false); random.Float64() < restarts {
					j.restart()
				}
				got = append(got, j.published()...)
			}
		}
	}
	var waiting []event
	release := func() {
		for _, l := range waiting {
			want = append(want, plain.results(l)...)
		}
		waiting = nil
	}
	latest, pace := [2]int64{math.MinInt64, math.MinInt64}, []float64{0.1, 0.5, 0.9}[random.IntN(3)]
	for step := 0; len(sides[0])+len(sides[1]) > 0; step++ {
		side := 0
		if len(sides[0]) == 0 || len(sides[1]) > 0 && random.Float64() < pace {
			side = 1
		}
		events := sides[side][:min(1+random.IntN(most), len(sides[side]))]
		sides[side] = sides[side][len(events):]
		for _, e := range events {
			switch latest[side] = max(latest[side], e.at); {
			case side == 0:
				waiting = append(waiting, e)
			case e.key >= 0:
				plain.rights[eventKeyOf{e.tenant, e.key}] = append(plain.rights[eventKeyOf{e.tenant, e.key}], e)
			case plan.Match != revision.JoinMatchWithin:
				want = append(want, fmt.Sprint("- ", e.id, " null_key"))
			}
		}
		for again := true; again && len(events) > 0; again = random.IntN(4) == 0 {
			each(func(j *joining) bool {
				j.feed(side, events...)
				return false
			})
			events = slices.DeleteFunc(slices.Clone(events), func(e event) bool { return e.log == nil })
		}
		if step == splitAt {
			joins[0].write(false)
			joins = joins[0].split(3)
		}
		if random.IntN(3+most/500) > 0 {
			continue
		}
		joins[0].clock.Time++
		given.times[0].Time, given.times[1].Time, given.times[1].CaughtUp = latest[0], latest[1], joins[0].clock.Time
		if plan.Match == revision.JoinMatchLatest {
			given.times[0].Time = max(latest[0], -99) - plan.Lateness
			release()
		}
		each((*joining).tick)
	}
	given.times[0].Time, given.times[1].Time, given.times[1].CaughtUp = math.MaxInt64, math.MaxInt64, math.MaxInt64
	release()
	each((*joining).tick)
	slices.Sort(want)
	slices.Sort(got)
	require.Len(t, got, len(want))
	for i := range want {
		require.Equal(t, want[i], got[i])
	}
	for _, j := range joins {
		require.Zero(t, j.standing().Late+j.standing().Waiting)
		plain.missing -= j.standing().Missing
	}
	require.Zero(t, plain.missing)
}

// Any column may be the key, and may be a part of a longer one.
func TestStoredRowsComeBackAsTheyWere(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		schema, count := codectest.DrawSchema(t, codectest.Scalars()), rapid.IntRange(1, 12).Draw(t, "rows")
		columns := codectest.DrawColumns(t, schema, count+3)
		for i := range columns {
			columns[i] = columnar.Slice(columns[i], 3, count+3)
		}
		rows := table.NewRows(&table.Shared{}, "rows", table.NewLayout(schema, []table.KeyPart{{Type: schema.Fields[0].Type}}))
		ids := slices.Clone(rows.Add(table.Arrivals{Columns: columns, Key: columns[:1]}))
		for i, id := range ids {
			require.Equal(t, columns[0].IsNull(i), rows.At(id).Flags&table.Keyless != 0)
		}
		rows.Remove(ids[0])
		ids[0] = 0
		for i, column := range rows.Take(ids) {
			require.True(t, column.IsNull(0))
			require.True(t, array.SliceEqual(column, 1, int64(count), columns[i], 1, int64(count)), "%v is not %v", column, columns[i])
		}
	})
}

func TestStoredKeysAreEqualByValue(t *testing.T) {
	number := datatype.Type{Kind: datatype.KindF64}
	schema := &revision.Schema{Fields: []revision.Field{{Name: "x", Type: number}}}
	values := []float64{0, math.NaN(), 1, math.Copysign(0, -1), -math.NaN()}
	builder := array.NewFloat64Builder(memory.DefaultAllocator)
	builder.AppendValues(values, nil)
	columns := []arrow.Array{builder.NewArray()}
	newest := table.NewTable(&table.Shared{}, table.NewLayout(schema, []table.KeyPart{{Type: number}}), false)
	ids := newest.Add(table.Arrivals{Columns: columns, Key: columns})
	for i, loser := range []table.ID{0, 0, 0, ids[0], ids[1]} {
		require.Equal(t, loser, newest.Put(ids[i]))
	}
	require.True(t, math.Signbit(newest.Take(ids[3:4])[0].(*array.Float64).Value(0)), "the column keeps its own value")
}

// Most rows go, so that the others get new places, in the middle of their trees and queues.
func TestJoinsGoOnAfterTheyHaveGivenMemoryBack(t *testing.T) {
	const rows, keys, horizon = 20_000, 50, 19_000
	for _, join := range []revision.Join{{Match: asof}, {Match: within, Before: keys - 1}} {
		j := newJoining(t, join)
		shuffled := func(id int64) (key, at int64) { return id * 7919 % rows % keys, id * 7919 % rows }
		j.load(right, rows, shuffled)
		j.load(left, rows, func(id int64) (key, at int64) {
			key, at = shuffled(id)
			return key + keys, at
		})
		before := stateBytes(j.task)
		require.Empty(t, j.reach(horizon, horizon))
		require.Less(t, stateBytes(j.task), before/5)
		j.load(left, rows, func(id int64) (key, at int64) {
			if key, at = shuffled(id); at < horizon {
				return -1, rows
			}
			return key, at
		})
		pairs := j.reach(2*rows, 2*rows)
		require.Len(t, pairs, rows-horizon)
		for _, pair := range pairs {
			require.Equal(t, strings.Fields(pair)[0], strings.Fields(pair)[1])
		}
		require.Equal(t, int64(rows+horizon), j.standing().Missing)
		stored := j.stored()
		j.restart()
		require.Equal(t, []int{int(j.standing().Keys), stored}, []int{stored, j.stored()})
	}
}
