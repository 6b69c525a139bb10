package node

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/function"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/columnar"
	"nervix/runtime/node/nodetest"
	"nervix/runtime/node/operator"
	"nervix/runtime/relay"
)

// benchTake measures what a task does with batches from its inputs in turn, collection and states
// included, on the goroutine of the benchmark.
func benchTake(b *testing.B, env *operator.Environment, clock *nodetest.Clock, plan *revision.Processor, keys int) {
	b.Helper()
	task, err := newProcessor(env, &revision.Node{Branch: revision.BranchContract{Branched: true}}, plan)
	require.NoError(b, err)
	defer task.work.Stop(ack.ErrStopped)
	batches := nodetest.Orders(env, keys)
	next := 0
	take := func() {
		for input := range plan.Inputs {
			one := *batches[next%nodetest.Batches]
			one.Acks = ack.Uniform(ack.NewRoot(1, env.Tracker), one.Rows)
			clock.Time++
			task.take(b.Context(), input, &one)
			task.wake(b.Context())
		}
		next++
	}
	for range nodetest.Batches {
		take()
	}
	b.ReportAllocs()
	b.ResetTimer()
	for range b.N {
		take()
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*nodetest.Rows*len(plan.Inputs)), "ns/record")
}

func benchEachKeys(b *testing.B, run func(b *testing.B, keys int)) {
	for _, keys := range []int{1, nodetest.Keys} {
		b.Run(fmt.Sprintf("keys=%d", keys), func(b *testing.B) { run(b, keys) })
	}
}

// BenchmarkReorderer sorts sixteen batches at a time.
func BenchmarkReorderer(b *testing.B) {
	benchEachKeys(b, func(b *testing.B, keys int) {
		env, clock := nodetest.Environment(b)
		benchTake(b, env, clock, reordering(1<<40, revision.Flush{Interval: 16, MaxBytes: 1 << 40}), keys)
	})
}

// BenchmarkCollect joins sixteen batches at a time before a junction.
func BenchmarkCollect(b *testing.B) {
	benchEachKeys(b, func(b *testing.B, keys int) {
		env, clock := nodetest.Environment(b)
		benchTake(b, env, clock, collecting(&revision.Collect{For: 16}), keys)
	})
}

func BenchmarkReingestor(b *testing.B) {
	benchEachKeys(b, func(b *testing.B, keys int) {
		env, clock := nodetest.Environment(b)
		route := benchForward
		route.Keys = nodetest.ByTenant()
		benchTake(b, env, clock, &revision.Processor{
			Inputs: []revision.Input{{Relay: 0}}, Operation: &revision.Reingest{}, Routes: []revision.Route{route},
		}, keys)
	})
}

// benchState adds the materialized relay 3 with a row of every key.
func benchState(b *testing.B, keys int) (*operator.Environment, *nodetest.Clock) {
	env, clock := nodetest.Environment(b)
	env.Revision.Relays = append(env.Revision.Relays, revision.Relay{Name: "state", Branch: revision.BranchContract{Branched: true}, Materialized: true})
	made := relay.New("state", columnar.ArrowSchema(&env.Revision.Schemas[0]), 1)
	made.Materialize(relay.NewState())
	env.Relays = append(env.Relays, made)
	for _, orders := range nodetest.Orders(env, keys) {
		orders.Acks = ack.Uniform(ack.NewRoot(1, env.Tracker), orders.Rows)
		require.NoError(b, made.Publish(b.Context(), orders))
	}
	return env, clock
}

// BenchmarkDependency binds the state of its tenant to every row.
func BenchmarkDependency(b *testing.B) {
	for name, policy := range map[string]revision.StateAbsence{"skip": revision.StateAbsenceSkip, "wait": revision.StateAbsenceWait, "default": revision.StateAbsenceDefault} {
		b.Run(name, func(b *testing.B) {
			benchEachKeys(b, func(b *testing.B, keys int) {
				env, clock := benchState(b, keys)
				benchTake(b, env, clock, statefulPlan(policy), keys)
			})
		})
	}
}

// BenchmarkGenerator makes a row of the state of every key in each round.
func BenchmarkGenerator(b *testing.B) {
	benchEachKeys(b, func(b *testing.B, keys int) {
		env, clock := benchState(b, keys)
		plan := statefulPlan(revision.StateAbsenceSkip)
		plan.Inputs, plan.Operation = nil, &revision.Generator{Interval: 1}
		plan.Routes[0].Construction = revision.Construction{Registers: 2, Operations: []revision.ConstructionOperation{
			&revision.AssignColumn{Output: 0, Value: revision.Block{Instructions: nodetest.Load(0, revision.ColumnSourceBranch, 0, datatype.KindString)}},
			&revision.AssignColumn{Output: 1, Value: revision.Block{Instructions: nodetest.Load(1, revision.ColumnSourceState, 1, datatype.KindI64), Result: 1}},
		}}
		task, err := newProcessor(env, &revision.Node{Branch: revision.BranchContract{Branched: true}}, plan)
		require.NoError(b, err)
		defer task.work.Stop(ack.ErrStopped)
		b.ReportAllocs()
		for b.Loop() {
			clock.Time++
			task.wake(b.Context())
		}
		b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*keys), "ns/record")
	})
}

// benchAggregates has an accumulator of every aggregate.
var benchAggregates = map[function.ID]revision.Accumulator{
	function.Count:         {Aggregate: revision.AggregateCount, Type: datatype.Type{Kind: datatype.KindI64}},
	function.Sum:           {Aggregate: revision.AggregateSum, Type: datatype.Type{Kind: datatype.KindI64}},
	function.Min:           {Aggregate: revision.AggregateMin, Type: datatype.Type{Kind: datatype.KindI64}},
	function.Max:           {Aggregate: revision.AggregateMax, Type: datatype.Type{Kind: datatype.KindI64}},
	function.First:         {Aggregate: revision.AggregateFirst, Type: datatype.Type{Kind: datatype.KindI64}},
	function.Last:          {Aggregate: revision.AggregateLast, Type: datatype.Type{Kind: datatype.KindI64}},
	function.Avg:           {Aggregate: revision.AggregateAvg, Type: datatype.Type{Kind: datatype.KindF64}},
	function.Stddev:        {Aggregate: revision.AggregateStddev, Type: datatype.Type{Kind: datatype.KindF64}},
	function.CountDistinct: {Aggregate: revision.AggregateCountDistinct, Type: datatype.Type{Kind: datatype.KindI64}},
	function.WindowStart:   {Aggregate: revision.AggregateWindowStart, Type: datatype.Type{Kind: datatype.KindDatetime}},
	function.WindowEnd:     {Aggregate: revision.AggregateWindowEnd, Type: datatype.Type{Kind: datatype.KindDatetime}},
	function.CountIf:       {Aggregate: revision.AggregateCountIf, Type: datatype.Type{Kind: datatype.KindI64}},
	function.BoolAnd:       {Aggregate: revision.AggregateMin, Type: datatype.Type{Kind: datatype.KindBool}},
	function.BoolOr:        {Aggregate: revision.AggregateMax, Type: datatype.Type{Kind: datatype.KindBool}},
	function.ArgMin:        {Aggregate: revision.AggregateArgMin, Type: datatype.Type{Kind: datatype.KindI64}},
	function.ArgMax:        {Aggregate: revision.AggregateArgMax, Type: datatype.Type{Kind: datatype.KindI64}},
	function.VarPop:        {Aggregate: revision.AggregateVarPop, Type: datatype.Type{Kind: datatype.KindF64}},
	function.VarSamp:       {Aggregate: revision.AggregateVarSamp, Type: datatype.Type{Kind: datatype.KindF64}},
	function.StddevPop:     {Aggregate: revision.AggregateStddevPop, Type: datatype.Type{Kind: datatype.KindF64}},
	function.StddevSamp:    {Aggregate: revision.AggregateStddevSamp, Type: datatype.Type{Kind: datatype.KindF64}},
	function.Median:        {Aggregate: revision.AggregateQuantile, Type: datatype.Type{Kind: datatype.KindF64}, Percent: 50},
	function.Percentile:    {Aggregate: revision.AggregateQuantile, Type: datatype.Type{Kind: datatype.KindF64}, Percent: 95},
	function.Collect:       {Aggregate: revision.AggregateCollect, Type: datatype.Type{Kind: datatype.KindVec, Element: &datatype.Type{Kind: datatype.KindI64}}},
	function.PercentileLinearHistogram: {
		Aggregate: revision.AggregatePercentile, Type: datatype.Type{Kind: datatype.KindF64},
		Histogram: &revision.Histogram{Percent: 95, Buckets: 100, Maximum: 1e5},
	},
	function.ApproxCountDistinct: {Aggregate: revision.AggregateApproxCountDistinct, Type: datatype.Type{Kind: datatype.KindI64}},
	function.ApproxPercentile:    {Aggregate: revision.AggregateApproxPercentile, Type: datatype.Type{Kind: datatype.KindF64}, Percent: 95},
	function.Corr:                {Aggregate: revision.AggregateCorr, Type: datatype.Type{Kind: datatype.KindF64}},
	function.CovarSamp:           {Aggregate: revision.AggregateCovarSamp, Type: datatype.Type{Kind: datatype.KindF64}},
	function.WindowVersion:       {Aggregate: revision.AggregateWindowVersion, Type: datatype.Type{Kind: datatype.KindI64}},
	function.WindowClosed:        {Aggregate: revision.AggregateWindowClosed, Type: datatype.Type{Kind: datatype.KindBool}},
}

// A new aggregate cannot be forgotten.
func TestEveryAggregateIsMeasured(t *testing.T) {
	for _, f := range function.All() {
		if f.Aggregate && f.Supported {
			require.Contains(t, benchAggregates, f.ID, f.Name)
		}
	}
}

// BenchmarkAggregate closes tumbling windows of 100 rows, and sliding ones that keep 90 of them.
func BenchmarkAggregate(b *testing.B) {
	for id, accumulator := range benchAggregates {
		for _, step := range []uint64{100, 10} {
			b.Run(fmt.Sprintf("%s/step=%d", id, step), func(b *testing.B) {
				env, clock := nodetest.Environment(b)
				env.Revision.Schemas[2].Fields = []revision.Field{{Name: "result", Type: accumulator.Type}}
				env.Relays[2] = relay.New("sums", columnar.ArrowSchema(&env.Revision.Schemas[2]), 1)
				argument := nodetest.Load(0, revision.ColumnSourceInput, 1, datatype.KindI64)
				if accumulator.Histogram != nil || accumulator.Type.Kind == datatype.KindBool {
					argument = append(argument, revision.Instruction{Register: 1, Type: accumulator.Type, Step: &revision.CastStep{}})
				}
				result := revision.Construction{Registers: 1, Operations: []revision.ConstructionOperation{&revision.AssignColumn{
					Output: 0, Value: revision.Block{Instructions: []revision.Instruction{{Type: accumulator.Type, Step: &revision.Load{Source: revision.ColumnSourceAggregate}}}},
				}}}
				benchTake(b, env, clock, &revision.Processor{
					Inputs: []revision.Input{{Relay: 0}}, Routes: []revision.Route{{Relay: 2, Construction: result}},
					Operation: &revision.WindowProcessor{
						Width: revision.WindowBound{Messages: 100}, Step: revision.WindowBound{Messages: step},
						Arguments:     revision.Values{Registers: 2, Blocks: []revision.Block{{Instructions: argument, Result: uint32(len(argument) - 1)}}},
						ArgumentTypes: []datatype.Type{argument[len(argument)-1].Type}, Accumulators: []revision.Accumulator{accumulator},
					},
				}, 10)
			})
		}
	}
}
