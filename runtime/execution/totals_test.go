package execution

import (
	"encoding/json"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/store/statename"
)

// runningSum emits each second. Without a width it has WIDTH ALL.
func runningSum(width time.Duration) *revision.WindowProcessor {
	plan := tumbling(width)
	if plan.Emit = (&revision.Emit{Interval: int64(time.Second)}); width > 0 {
		plan.Alignment = &revision.Alignment{}
	}
	return plan
}

func TestATotalOutlivesItsBranchAndItsProcess(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startProcess(t, dated(runningSum(0)), nil)
		p.deliver(amounts(0, 0, 1, 2)...)
		time.Sleep(900 * time.Millisecond)
		require.Empty(t, p.published())
		time.Sleep(time.Hour)
		p.deliver(amounts(0, 1, 2, 4)...)
		require.Equal(t, []string{sumText("a", 3)}, p.published())
		p.crash()
		require.Equal(t, []string{sumText("a", 7), sumText("a", 3)}, p.published(), "the change was saved, and not emitted")
		p.deliver(amounts(0, 2, 4, 8)...)
		p.restart(time.Hour)
		require.Contains(t, p.earlier, sumText("a", 15), "a drain emits")
		time.Sleep(time.Hour)
		require.Len(t, p.published(), 3)
		require.Equal(t, 1, p.inspect().Retained)
	})
}

func TestASinkThatIsDownGetsTwoVersions(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := dated(runningSum(0))
		r.Nodes[1].Plan.(*revision.Emitter).Delivery.Retry = revision.Retry{Backoff: int64(time.Second), Max: int64(time.Second)}
		p := startProcess(t, r, nil)
		p.sink.fail(errBroken)
		for offset := range int64(30) {
			p.deliver(amounts(0, offset, 1)...)
			time.Sleep(2 * time.Second)
		}
		p.sink.fail(nil)
		time.Sleep(10 * time.Second)
		require.Equal(t, []string{sumText("a", 1), sumText("a", 30)}, p.published())
	})
}

func TestVersionsGrowWhenTheClockIsSetBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		plan := runningSum(0)
		plan.Accumulators[0].Aggregate = revision.AggregateWindowVersion
		r := dated(plan)
		p, versions := startProcess(t, r, nil), []int64{}
		for offset := range int64(3) {
			p.deliver(logRecord{tenant: "a", offset: offset, at: bubbleStart - int64(time.Hour)})
			time.Sleep(2 * time.Second)
			var last result
			require.NoError(t, json.Unmarshal([]byte(p.published()[0]), &last))
			versions = append(versions, last.Amount)
			r.Clock = &revision.Clock{Period: int64(time.Second), Skew: int64(24 * time.Hour), Wall: time.Now().UnixNano(), Logical: bubbleStart - int64(time.Hour), Rate: 1}
			p.crash()
		}
		require.InDelta(t, bubbleStart+int64(time.Second), versions[0], float64(100*time.Millisecond))
		require.Equal(t, []int64{versions[0] + 1, versions[0] + 2}, versions[1:])
	})
}

func TestATotalGoesOnBesideANewAggregate(t *testing.T) {
	named := func(aggregates ...revision.Aggregate) *revision.ExecutionRevision {
		plan, text := runningSum(0), "WINDOW PROCESSOR\nargument 0 I64 (column INPUT 1)\n"
		plan.Accumulators = nil
		for _, aggregate := range aggregates {
			plan.Accumulators = append(plan.Accumulators, revision.Accumulator{Aggregate: aggregate, Type: typed(datatype.KindI64)})
			text += "(aggregate " + aggregate.String() + " (column INPUT 1)) over argument 0\n"
		}
		r := dated(plan)
		r.Nodes[2].State = &revision.StateMeaning{Text: text + statename.KeepsAggregates + "\nFROM (tenant STRING, amount I64)\nUNBRANCHED"}
		return r
	}
	for _, onDisk := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			p := startProcess(t, named(revision.AggregateMax, revision.AggregateApproxCountDistinct, revision.AggregateSum), nil)
			p.deliver(amounts(0, 0, 1, 2)...)
			if p.graph = named(revision.AggregateSum, revision.AggregateMin, revision.AggregateApproxCountDistinct); onDisk {
				p.restart(0)
			} else {
				p.move(1, p.graph, &revision.EntitySwap{Changed: []revision.Identity{p.graph.Nodes[2].Identity}, GateRelays: []string{"in"}})
			}
			p.deliver(amounts(0, 2, 4)...)
			time.Sleep(2 * time.Second)
			require.ElementsMatch(t, []string{sumText("a", 2), sumText("a", 7)}, p.published())
		})
	}
}

// The window behind the total counts its versions, which are dated at their emissions.
func TestATotalNeitherHoldsNorMovesTheWatermark(t *testing.T) {
	for _, age := range []time.Duration{0, 24 * time.Hour} {
		synctest.Test(t, func(t *testing.T) {
			behind := tumbling(time.Minute)
			behind.Alignment = &revision.Alignment{}
			p := startProcess(t, before(dated(behind), runningSum(0), sumRoute()), nil)
			for offset := range int64(2) {
				row := logRecord{tenant: "a", offset: offset, amount: 1, at: time.Now().Add(-age).UnixNano()}
				p.deliver(row)
				p.commit(row)
				time.Sleep(2 * time.Second)
			}
			p.crash()
			time.Sleep(2 * time.Minute)
			p.survey()
			time.Sleep(time.Minute)
			latest, _ := p.progress.Latest()
			require.InDelta(t, bubbleStart-int64(age), latest, float64(3*time.Second))
			require.Equal(t, age == 0, slices.Equal([]string{sumText("a", 3)}, p.published()))
		})
	}
}
