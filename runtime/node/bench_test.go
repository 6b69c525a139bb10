package node

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/node/nodetest"
	"nervix/runtime/relay"
)

func benchProcessor(b *testing.B, keys int, operation revision.ProcessorOperation, route revision.Route) {
	env, clock := nodetest.Environment(b)
	branched := revision.BranchContract{Branched: true}
	task, err := newProcessor(env, &revision.Node{Branch: branched}, &revision.Processor{
		Inputs: []revision.Input{{Relay: 0}}, Operation: operation, Routes: []revision.Route{route},
	})
	require.NoError(b, err)
	nodetest.Consume(b, env, clock, keys, func(one *batch.Batch) {
		task.work.Consume(b.Context(), 0, one, nil)
		task.wake(b.Context())
	})
}

var benchForward = revision.Route{Relay: 1, Construction: nodetest.Inherit(2)}

func BenchmarkJunction(b *testing.B) {
	for _, keys := range []int{1, nodetest.Keys} {
		b.Run(fmt.Sprintf("keys=%d", keys), func(b *testing.B) { benchProcessor(b, keys, &revision.Junction{}, benchForward) })
	}
}

// BenchmarkWakingJunction is the worst case for the times of a task: it sleeps before each batch, and does next to nothing with it.
func BenchmarkWakingJunction(b *testing.B) {
	env, _ := nodetest.Environment(b)
	task, err := newProcessor(env, &revision.Node{Branch: revision.BranchContract{Branched: true}}, &revision.Processor{
		Inputs: []revision.Input{{Relay: 0}}, Operation: &revision.Junction{}, Routes: []revision.Route{benchForward},
	})
	require.NoError(b, err)
	arrived := make(chan struct{}, 1)
	results := relay.NewInbox(env.Relays[1].Capacity, arrived)
	env.Relays[1].Attach(&relay.Consumer{Inbox: results})
	task.Attach()
	task.Start()
	defer task.Stop(ack.ErrStopped)
	rows := nodetest.Orders(env, 1)[0]
	b.ReportAllocs()
	for b.Loop() {
		one := *rows
		_ = env.Relays[0].Publish(b.Context(), &one)
		for results.Take() == nil {
			<-arrived
		}
	}
}

// BenchmarkDeduplicator sees every key once within MAX TIME; half of the batches expire.
func BenchmarkDeduplicator(b *testing.B) {
	for _, keys := range []int{1, nodetest.Keys} {
		b.Run(fmt.Sprintf("keys=%d", keys), func(b *testing.B) {
			benchProcessor(b, keys, &revision.Deduplicator{MaxTime: nodetest.Batches / 2, Keys: revision.Values{
				Registers: 2, Blocks: []revision.Block{
					{Instructions: nodetest.Load(0, revision.ColumnSourceInput, 1, datatype.KindI64)},
					{Instructions: nodetest.Load(1, revision.ColumnSourceInput, 0, datatype.KindString), Result: 1},
				},
			}}, benchForward)
		})
	}
}

// benchSums is the route of three aggregates to "sums".
func benchSums() revision.Route {
	var sums revision.Construction
	for i := range uint32(3) {
		sums.Operations = append(sums.Operations, &revision.AssignColumn{Output: i, Value: revision.Block{
			Instructions: nodetest.Load(i, revision.ColumnSourceAggregate, i, datatype.KindI64), Result: i,
		}})
	}
	sums.Registers = 3
	return revision.Route{Relay: 2, Construction: sums}
}

// BenchmarkWindow closes a window of a key after 50 of its rows.
func BenchmarkWindow(b *testing.B) {
	number := datatype.Type{Kind: datatype.KindI64}
	for _, keys := range []int{1, nodetest.Keys} {
		b.Run(fmt.Sprintf("keys=%d", keys), func(b *testing.B) {
			benchProcessor(b, keys, &revision.WindowProcessor{
				Width: revision.WindowBound{Messages: 50}, Step: revision.WindowBound{Messages: 50},
				Arguments: revision.Values{Registers: 1, Blocks: []revision.Block{
					{Instructions: nodetest.Load(0, revision.ColumnSourceInput, 1, datatype.KindI64)},
				}},
				ArgumentTypes: []datatype.Type{number},
				Accumulators: []revision.Accumulator{
					{Aggregate: revision.AggregateSum, Type: number},
					{Aggregate: revision.AggregateMax, Type: number},
					{Aggregate: revision.AggregateCount, Type: number},
				},
			}, benchSums())
		})
	}
}
