package node

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/node/dealer"
	"nervix/runtime/node/nodetest"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/window"
	"nervix/runtime/partition"
	"nervix/runtime/store/nodestate"
)

// totals emits two aggregates of the amounts and the version, each 10 ns.
func totals(one, other revision.Aggregate) (*revision.Processor, *revision.WindowProcessor) {
	number := datatype.Type{Kind: datatype.KindI64}
	plan := &revision.WindowProcessor{
		Emit: &revision.Emit{Interval: 10}, ArgumentTypes: []datatype.Type{number},
		Arguments: revision.Values{Registers: 1, Blocks: []revision.Block{{Instructions: nodetest.Load(0, revision.ColumnSourceInput, 1, datatype.KindI64)}}},
	}
	for i, aggregate := range []revision.Aggregate{one, other, revision.AggregateWindowVersion} {
		if plan.Accumulators = append(plan.Accumulators, revision.Accumulator{Aggregate: aggregate, Type: number}); aggregate == revision.AggregateGrouped {
			plan.Groups = append(plan.Groups, uint32(i))
		}
	}
	return &revision.Processor{Inputs: []revision.Input{{Relay: 0}}, Routes: []revision.Route{benchSums()}, Operation: plan}, plan
}

func TestAnEmissionWaitsUntilTheLastOneWasTaken(t *testing.T) {
	plan, _ := totals(revision.AggregateSum, revision.AggregateRows)
	d := drive(t, plan)
	d.feed(0, order{"a", 1}, order{"b", 2})
	d.at(10)
	require.Empty(t, d.published(2))
	d.at(11)
	first := d.inboxes[2].Take()
	require.Equal(t, "1 1 11, 2 1 11", rowsText(first))
	require.Equal(t, []int64{11, 11}, first.Low)
	for at := int64(100); at < 500; at += 100 {
		d.feed(0, order{"a", 1})
		d.at(at)
	}
	require.Empty(t, d.published(2))
	next, _ := d.task.deadline()
	require.Greater(t, next, int64(operator.ShortestProbe), "the consumer wakes the task")
	first.Acks.Resolve(nil)
	d.at(500)
	second := d.inboxes[2].Take()
	require.Equal(t, "5 5 500", rowsText(second))

	d.feed(0, order{"b", 2})
	d.task.Empty(t.Context())
	require.Equal(t, []string{"4 2 501"}, d.published(2), "a drain waits for nobody")
	second.Acks.Resolve(nil)
	require.Equal(t, 2, d.retained())
	left, _ := d.task.Left()
	require.Zero(t, left)
	gone, _ := d.env.Branches[0].Expire(1 << 61)
	require.Empty(t, gone)
}

func TestAnEmissionWaitsForNoCommit(t *testing.T) {
	plan, _ := totals(revision.AggregateSum, revision.AggregateRows)
	d, free, second := drive(t, plan), int64(1<<20), int64(time.Second)
	d.task.results.Free = func() int64 { return free }
	d.task.Expect(time.Hour)
	add := func() {
		d.feed(0, order{"a", 1})
		d.at(d.clock.Time + second)
	}
	var staged []*batch.Batch
	commit := ack.Lingering{Wake: func() {}}
	stage := func(want string) {
		b := d.inboxes[2].Take()
		require.True(t, strings.HasPrefix(rowsText(b), want), rowsText(b))
		commit.Add(b.Acks)
		staged = append(staged, b)
	}
	add()
	stage("1 1 ")
	add()
	add()
	add()
	require.Equal(t, 1, d.inboxes[2].Len(), "no queue grows")
	stage("2 2 ")
	d.at(d.clock.Time + second)
	stage("4 4 ")
	require.False(t, commit.Hurried())

	free = 1
	add()
	require.Zero(t, d.inboxes[2].Len())
	require.True(t, commit.Hurried())
	require.Empty(t, d.task.Notices())
	d.at(d.clock.Time + 61*second)
	require.Contains(t, d.task.Notices()[0].Text, "its totals are more than a minute late")
	for _, b := range staged {
		b.Acks.Resolve(nil)
	}
	d.at(d.clock.Time)
	stage("5 5 ")
	require.Empty(t, d.task.Notices())
}

func TestGroupsAreEmittedAgainWhenAResultIsDiscarded(t *testing.T) {
	plan, _ := totals(revision.AggregateSum, revision.AggregateRows)
	d := drive(t, plan)
	d.feed(0, order{"a", 1})
	d.at(11)
	d.inboxes[2].Take().Acks.Resolve(ack.ErrStopped)
	state := d.task.TakeState()
	d.task = d.prepare(plan)
	d.task.outputs[0].name = "another 0"
	require.Zero(t, state.PassTo(d.task))
	d.at(20)
	require.Equal(t, []string{"1 1 20"}, d.published(2))
}

func TestAHotChangeEmitsAllGroups(t *testing.T) {
	plan, _ := totals(revision.AggregateSum, revision.AggregateRows)
	d := drive(t, plan)
	d.feed(0, order{"a", 1})
	d.at(11)
	require.Len(t, d.published(2), 1)
	require.True(t, d.task.Adopt(d.prepare(plan)))
	d.at(20)
	require.Equal(t, []string{"1 1 20"}, d.published(2))
}

func TestARankingIsEmittedAsAWhole(t *testing.T) {
	plan, _ := totals(revision.AggregateGrouped, revision.AggregateRows)
	ranked := benchSums()
	ranked.Ranking = &revision.Ranking{
		Limit: 2, Descending: []uint32{0},
		Keys: revision.Values{Registers: 1, Blocks: []revision.Block{{Instructions: nodetest.Load(0, revision.ColumnSourceOutput, 1, datatype.KindI64)}}},
	}
	plan.Routes = append(plan.Routes, ranked)
	d := drive(t, plan)
	d.feed(0, order{"a", 7}, order{"a", 8}, order{"a", 8}, order{"a", 8}, order{"a", 9}, order{"b", 7})
	d.at(20)
	require.Equal(t, []string{"7 1 20, 8 3 20, 9 1 20, 7 1 20", "8 3 20, 7 1 20, 7 1 20"}, d.published(2))
	d.feed(0, order{"a", 9})
	d.at(40)
	require.Equal(t, []string{"9 2 40", "8 3 40, 9 2 40"}, d.published(2))
}

func TestGroupsExpireWithoutAResultAndFreeTheirBranch(t *testing.T) {
	plan, windows := totals(revision.AggregateSum, revision.AggregateRows)
	windows.Emit.TTL = 100
	d := drive(t, plan)
	d.task.work.Start()
	d.feed(0, order{"a", 1})
	d.at(100)
	require.Equal(t, []string{"1 1 100"}, d.published(2))
	require.Equal(t, 1, d.retained())
	d.at(101)
	require.Empty(t, d.published(2))
	require.Zero(t, d.retained())
	gone, _ := d.env.Branches[0].Expire(1 << 61)
	require.Len(t, gone, 1)
}

// Each tenant has a window that has closed, one that is open, and a change that is not emitted yet.
func TestHeirsGoOnWithTheTotalsOfTheirBranches(t *testing.T) {
	const tenants, width, heirs = 12, 1000, 3
	plan, windows := totals(revision.AggregateCountDistinct, revision.AggregateApproxCountDistinct)
	windows.Width.Duration, windows.Step.Duration, windows.Alignment = width, width, &revision.Alignment{}
	d := drive(t, plan)
	d.env.Saves = true
	parts := []partition.Part{{Number: 0, Count: heirs}, {Number: 1, Count: heirs}, {Number: 2, Count: heirs}}
	dealer := dealer.New(nodestate.Place{}, "by_tenant", parts)
	write := func(whole bool) {
		changes, err := d.task.Saved().Capture(t.Context(), whole)
		require.NoError(t, err)
		section := nodestate.Section{Gone: changes.Gone}
		if changes.Tables != nil {
			section.Rows, _, err = changes.Tables()
			require.NoError(t, err)
		}
		for _, named := range changes.Named {
			table, _ := named()
			section.Named = append(section.Named, table)
		}
		chunks, err := nodestate.Encode(section)
		require.NoError(t, err)
		for _, chunk := range chunks {
			require.NoError(t, dealer.Add(chunk.Bytes))
		}
		if changes.Settled != nil {
			changes.Settled(nil)
		}
		d.task.release(t.Context())
		d.published(2)
	}
	// Tenant n gets the amounts from first up to 50 n.
	feed := func(first int64, tenant int) {
		var orders []order
		for amount := first; amount < int64(50*tenant); amount++ {
			orders = append(orders, order{fmt.Sprint(tenant), amount})
		}
		d.feed(0, orders...)
	}
	write(true)
	for _, phase := range []struct{ now, first int64 }{{1, -5000}, {width + 1, 20}, {width + 2, 10}, {width + 500, 5}} {
		d.clock.Time = phase.now
		for tenant := 1; tenant <= tenants; tenant++ {
			feed(phase.first, tenant)
		}
		write(false)
		if phase.first == 10 {
			d.task.stateful.SavedPart().(*window.Set).Closed = width
			d.at(width + 400)
			write(false)
			write(false)
		}
	}

	var got []string
	for heir, part := range parts {
		d = drive(t, plan)
		planned := &revision.Node{Identity: revision.Identity{Name: part.Name("sums")}, Branch: revision.BranchContract{Branched: true}, Plan: plan}
		restoring := restoringOf(d.env, planned)
		reader := nodestate.NewReader(nodestate.Place{}, restoring.Shape().Named, restoring.Add)
		share, err := dealer.Share(heir)
		require.NoError(t, err)
		for _, section := range share {
			require.NoError(t, reader.Add(section.Bytes))
		}
		d.clock.Time = width + 300 // the clock of this node is behind
		require.Zero(t, restoring.State(false).PassTo(d.task))
		d.task.Empty(t.Context())
		results := strings.Split(strings.Join(d.published(2), ", "), ", ")
		require.Less(t, len(results), tenants)
		for tenant := 1; tenant <= tenants; tenant++ {
			if d.env.Branches[0].Find(fmt.Sprintf(`{"tenant":"%d"}`, tenant)) != nil {
				feed(0, tenant)
			}
		}
		d.task.Empty(t.Context())
		got = slices.Concat(got, results, strings.Split(strings.Join(d.published(2), ", "), ", "))
		d.task.work.Stop(ack.ErrStopped)
	}
	var want, exact []string
	for tenant := 1; tenant <= tenants; tenant++ {
		want = append(want, fmt.Sprint(50*tenant-5, width+402), fmt.Sprint(50*tenant, width+403))
	}
	for _, result := range got {
		var count, estimate, version int
		_, err := fmt.Sscan(result, &count, &estimate, &version)
		require.NoError(t, err)
		require.InEpsilon(t, count, estimate, 0.05)
		exact = append(exact, fmt.Sprint(count, version))
	}
	require.ElementsMatch(t, want, exact)
}

// A LATEST BY downstream would ignore a version that is older than the one before.
func TestTheTimeOfAGroupNeverGoesBack(t *testing.T) {
	plan, windows := totals(revision.AggregateSum, revision.AggregateRows)
	windows.Width.Duration, windows.Step.Duration, windows.Alignment = 1000, 1000, &revision.Alignment{}
	d := drive(t, plan)
	d.clock.Time = 100
	emit := func(times ...int64) []any {
		for _, at := range times {
			b, _ := d.batch(order{"a", 1})
			b.Low[0] = at
			d.task.take(t.Context(), 0, b)
		}
		d.task.Empty(t.Context())
		b := d.inboxes[2].Take()
		b.Acks.Resolve(nil)
		return []any{b.Columns[0].ValueStr(0), b.Low[0]}
	}
	require.Equal(t, []any{"2", int64(40)}, emit(50, 40))
	require.Equal(t, []any{"4", int64(40)}, emit(30, 20))
	restart := func(atEnd bool) {
		state := d.task.TakeState()
		windows.TimestampAtEnd = atEnd
		d.task = d.prepare(plan)
		require.Zero(t, state.PassTo(d.task))
	}
	restart(false)
	require.Equal(t, []any{"5", int64(40)}, emit(10))
	restart(true)
	require.Equal(t, []any{"6", int64(50)}, emit(10))
	require.Equal(t, []any{"8", int64(70)}, emit(70, 60))
	restart(false)
	require.Equal(t, []any{"9", int64(70)}, emit(10))
}
