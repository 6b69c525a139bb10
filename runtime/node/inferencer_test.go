package node

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/node/nodetest"
	"nervix/runtime/relay"
)

// smallModels gives every resource the models of tools/models/scenarios.py.
type smallModels struct{}

func (smallModels) Directory(string, revision.ResourceVersion) (string, error) {
	return "../onnx/testdata/scenarios", nil
}

// naming writes the word for an amount from 0 to 2 in the place of the tenant. It has a route to "out" for each policy.
func naming(policies ...revision.Flush) *revision.Processor {
	plan := &revision.Processor{
		Inputs: []revision.Input{{Relay: 0}},
		Operation: &revision.Inference{
			Path:    "words.onnx",
			Values:  revision.Values{Registers: 1, Blocks: []revision.Block{{Instructions: nodetest.Load(0, revision.ColumnSourceInput, 1, datatype.KindI64)}}},
			Inputs:  []revision.Tensor{{Name: "x", Element: datatype.KindI64, Batch: new(uint32)}},
			Outputs: []revision.Tensor{{Name: "y", Element: datatype.KindString, Batch: new(uint32)}},
		},
	}
	zero := []revision.Instruction{{Register: 1, Type: datatype.Type{Kind: datatype.KindI64}, Step: &revision.ConstantInteger{}}}
	for i := range policies {
		route := benchForward
		route.Flush, route.OnError = &policies[i], revision.ErrorPolicy{Action: revision.ErrorActionLog}
		route.Construction = revision.Construction{Registers: 2, Operations: []revision.ConstructionOperation{
			&revision.AssignColumn{Output: 0, Value: revision.Block{Instructions: nodetest.Load(0, revision.ColumnSourceGenerated, 0, datatype.KindString)}},
			&revision.AssignColumn{Output: 1, Value: revision.Block{Instructions: zero, Result: 1}},
		}}
		plan.Routes = append(plan.Routes, route)
	}
	return plan
}

func driveNaming(t *testing.T, policies ...revision.Flush) *driven {
	env, clock := nodetest.Environment(t)
	env.Content = smallModels{}
	return driveIn(t, env, clock, naming(policies...))
}

var neverFlushed = revision.Flush{Interval: 1 << 40, MaxBytes: 1 << 40}

// The earliest time and the least size of the routes count for all of them, and for each branch by itself.
func TestInferencerFlushesWithItsEarliestRoute(t *testing.T) {
	d := driveNaming(t, revision.Flush{Interval: 1 << 40, MaxBytes: 24}, revision.Flush{Interval: 100, MaxBytes: 1 << 40})
	first := d.feed(0, order{"a", 2})
	d.at(50)
	d.feed(0, order{"b", 0}, order{"a", 1})
	d.at(100)
	require.Empty(t, d.published(1))
	require.Equal(t, 3, d.task.Pending())
	d.at(101)
	require.Equal(t, "open", nodetest.Outcomes(first), "until the consumers of both routes have the row")
	require.Equal(t, []string{"two 0, one 0", "two 0, one 0"}, d.published(1))
	require.Equal(t, "<nil>", nodetest.Outcomes(first))
	d.feed(0, order{"b", 1}, order{"b", 2})
	require.Equal(t, []string{"zero 0, one 0, two 0", "zero 0, one 0, two 0"}, d.published(1))
	require.True(t, d.task.Idle())
}

// The rows of a failed run are errors of every route. They would fail again, so their source is not held back.
func TestInferencerSettlesAFailedRun(t *testing.T) {
	d := driveNaming(t, neverFlushed, neverFlushed)
	mixed := d.feed(0, order{"a", 1}, order{"b", 2}, order{"a", 3})
	d.task.work.Flush(t.Context())
	require.Equal(t, []string{"two 0", "two 0"}, d.published(1))
	require.Equal(t, "<nil>, <nil>, <nil>", nodetest.Outcomes(mixed))
	require.EqualValues(t, 4, d.task.messageErrors.Load())

	alone := d.feed(0, order{"a", 3})
	d.task.work.Flush(t.Context())
	require.Empty(t, d.published(1))
	require.Equal(t, "<nil>", nodetest.Outcomes(alone))
	require.EqualValues(t, 6, d.task.messageErrors.Load())
}

// Rows that wait stay through a change in place, and leave with a drain. An eviction and a stop fail them.
func TestInferencerHoldsUntilTheEnd(t *testing.T) {
	d := driveNaming(t, neverFlushed)
	gone := d.feed(0, order{"a", 2})
	d.evict("a")
	require.ErrorIs(t, gone.Err(0), ack.ErrEvicted)

	kept := d.feed(0, order{"b", 1})
	other := naming(neverFlushed)
	other.Operation.(*revision.Inference).Content.Version++
	require.False(t, d.task.Adopt(d.prepare(other)), "another model needs another task")
	require.True(t, d.task.Adopt(d.prepare(naming(revision.Flush{Interval: 10, MaxBytes: 1 << 40}))))
	d.at(11)
	require.Equal(t, []string{"one 0"}, d.published(1))
	require.Equal(t, "<nil>", nodetest.Outcomes(kept))

	drained := d.feed(0, order{"b", 0})
	d.task.Attach()
	d.task.Start()
	require.NoError(t, d.task.Flush(t.Context()))
	require.Equal(t, []string{"zero 0"}, d.published(1))
	require.Equal(t, "<nil>", nodetest.Outcomes(drained))

	var left *ack.Root
	require.NoError(t, d.task.Call(t.Context(), func(context.Context) { left = d.feed(0, order{"b", 2}) }))
	d.task.Stop(ack.ErrStopped)
	require.ErrorIs(t, left.Err(0), ack.ErrStopped)
}

// A watermark that overtook them would make the rows late for the windows behind.
func TestBarrierWaitsForTheRowsOfAnInferencer(t *testing.T) {
	d := driveNaming(t, revision.Flush{Interval: 100, MaxBytes: 1 << 40})
	d.feed(0, order{"a", 1})
	b := &barrier{hops: []hop{{task: d.task, relays: []*relay.Relay{d.env.Relays[1]}}}}
	b.send()
	d.at(100)
	require.False(t, b.Arrived)
	d.at(101)
	require.True(t, b.Arrived)
	require.Equal(t, []string{"one 0"}, d.published(1))
}
