package execution

import (
	"encoding/json"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/store/statename"
	"nervix/runtime/watermark"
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

func TestAStartOfTheDomainEmitsAllGroupsOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startProcess(t, dated(runningSum(0)), nil)
		p.deliver(amounts(0, 0, 1, 2)...)
		for _, starts := range []uint64{0, 1, 0} {
			time.Sleep(time.Minute)
			p.graph = p.graph.Clone()
			p.graph.StartVersion += starts
			p.restart(0)
		}
		time.Sleep(time.Minute)
		require.Equal(t, []string{sumText("a", 3), sumText("a", 3)}, p.published())
	})
}

func TestASinkThatIsDownGetsTwoVersions(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := dated(runningSum(0))
		r.Nodes[1].Plan.(*revision.Emitter).Delivery.Retry = revision.Retry{Backoff: int64(time.Second), Max: int64(time.Second)}
		p := startProcess(t, r, nil)
		p.sink.fail(errBroken)
		for offset := range int64(40) {
			p.deliver(amounts(0, offset, 1)...)
			time.Sleep(2 * time.Second)
		}
		require.Contains(t, p.inspect().Notices[0].Text, "more than a minute late")
		p.sink.fail(nil)
		time.Sleep(10 * time.Second)
		require.Empty(t, p.inspect().Notices)
		require.Equal(t, []string{sumText("a", 1), sumText("a", 40)}, p.published())
	})
}

func TestATotalThatWaitsLongForASnapshotWarns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startProcess(t, dated(runningSum(0)), nil)
		snapshot := func(complete bool) {
			for _, task := range p.host.Domain("shop").Snapshot().Tasks {
				task.Progress().Snapshot(0, complete)
			}
		}
		snapshot(false)
		p.deliver(amounts(0, 0, 1, 2)...)
		time.Sleep(30 * time.Second)
		require.Empty(t, p.host.Troubles("shop"))
		time.Sleep(time.Minute)
		require.Len(t, p.host.Troubles("shop"), 1)
		require.Contains(t, p.host.Troubles("shop")[0].Text, "snapshot")
		require.Empty(t, p.published())
		snapshot(true)
		time.Sleep(10 * time.Second)
		require.Empty(t, p.host.Troubles("shop"))
		require.Equal(t, []string{sumText("a", 3)}, p.published())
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
func TestATotalGivesDomainTimeAndMovesNoSource(t *testing.T) {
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
			time.Sleep(55 * time.Second)
			require.Empty(t, p.published())
			time.Sleep(2 * time.Second)
			require.Equal(t, []string{sumText("a", 3)}, p.published())
			latest, _ := p.progress.Latest()
			require.Less(t, latest, bubbleStart-int64(age)+int64(3*time.Second))
		})
	}
}

func TestAnOutageEndsNoGroup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		plan := runningSum(0)
		p := startProcess(t, dated(plan), nil)
		time.Sleep(2 * time.Minute)
		p.deliver(amounts(0, 0, 1)...)
		time.Sleep(2 * time.Second)
		plan = runningSum(0)
		plan.Emit.TTL, p.graph = int64(time.Minute), dated(plan)
		p.move(1, p.graph, &revision.EntitySwap{Changed: []revision.Identity{p.graph.Nodes[2].Identity}, GateRelays: []string{"in"}})
		p.deliver(amounts(0, 1, 2)...)
		p.restart(2 * time.Minute)
		p.deliver(amounts(0, 2, 4)...)
		p.progress.Stall(watermark.Disconnected, true)
		time.Sleep(2 * time.Minute)
		p.progress.Stall(watermark.Disconnected, false)
		p.deliver(amounts(0, 3, 8)...)
		time.Sleep(40 * time.Second)
		require.ElementsMatch(t, []string{sumText("a", 1), sumText("a", 3), sumText("a", 7), sumText("a", 15)}, p.published())
		p.save()
		p.crash()
		time.Sleep(19 * time.Second)
		require.Equal(t, 1, p.inspect().Retained)
		time.Sleep(10 * time.Second)
		require.Zero(t, p.inspect().Retained, "the silence before the crash counts")
	})
}

func TestASlowFlushDelaysNoOtherSink(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := dated(runningSum(0))
		slow := *r.Nodes[1].Plan.(*revision.Emitter)
		slow.Flush = revision.Flush{Interval: int64(5 * time.Minute), MaxBytes: 1 << 20}
		r.Nodes = append(r.Nodes, revision.Node{Identity: revision.Identity{Kind: revision.NodeKindEmitter, Name: "slow"}, Branch: r.Nodes[1].Branch, Plan: &slow})
		p := startProcess(t, r, nil)
		for offset := range int64(5) {
			p.deliver(amounts(0, offset, 1)...)
			time.Sleep(time.Second)
			require.Len(t, p.published(), int(offset)+1)
		}
	})
}
