package node

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"nervix/generated/datatype"
	"nervix/generated/function"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/kinds"
	"nervix/runtime/node/nodetest"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
	"nervix/runtime/relay"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/store/statename"
)

// predicate builds conditions over a pair of orders.
type predicate struct{ instructions []revision.Instruction }

func (p *predicate) add(kind datatype.Kind, step revision.Step) uint32 {
	register := uint32(len(p.instructions))
	p.instructions = append(p.instructions, revision.Instruction{Register: register, Type: datatype.Type{Kind: kind}, Step: step})
	return register
}

func (p *predicate) load(side revision.ColumnSource, column uint32) uint32 {
	return p.add([]datatype.Kind{datatype.KindString, datatype.KindI64}[column], &revision.Load{Source: side, Column: column})
}

func (p *predicate) combine(operation revision.BinaryOperation, l, r uint32) uint32 {
	kind := datatype.KindBool
	if operation < revision.BinaryOperationEqual {
		kind = datatype.KindI64
	}
	return p.add(kind, &revision.BinaryStep{Operation: operation, Left: l, Right: r})
}

// filter ends with the condition that was added last.
func (p *predicate) filter() revision.Filter {
	count := uint32(len(p.instructions))
	return revision.Filter{Registers: count, Predicate: revision.Predicate{Block: revision.Block{Instructions: p.instructions, Result: count - 1}}}
}

// withoutKeys ends with a condition that means what the last one does, and in which no keys are found.
func (p *predicate) withoutKeys() revision.Filter {
	last := uint32(len(p.instructions) - 1)
	either := predicate{slices.Clone(p.instructions)}
	either.combine(revision.BinaryOperationOr, last, last)
	return either.filter()
}

// sameAmount is left.amount = right.amount, the sides of the comparison either way.
func (p *predicate) sameAmount(swapped bool) uint32 {
	l, r := p.load(revision.ColumnSourceLeft, 1), p.load(revision.ColumnSourceRight, 1)
	if swapped {
		l, r = r, l
	}
	return p.combine(revision.BinaryOperationEqual, l, r)
}

// sameTenant is lower(left.tenant) = lower(right.tenant).
func (p *predicate) sameTenant() uint32 {
	var lowered [2]uint32
	for i, side := range []revision.ColumnSource{revision.ColumnSourceLeft, revision.ColumnSourceRight} {
		lowered[i] = p.add(datatype.KindString, &revision.CallStep{Function: uint32(function.Lower), Arguments: []uint32{p.load(side, 0)}})
	}
	return p.combine(revision.BinaryOperationEqual, lowered[0], lowered[1])
}

// Keys come from the conjuncts that compare the sides, and from predicates that cannot fail only.
func TestEqualityKeys(t *testing.T) {
	keys := func(build func(p *predicate)) int {
		var p predicate
		build(&p)
		filter := p.filter()
		l, r := program.EqualityKeys(&filter)
		if l == nil {
			return 0
		}
		require.Equal(t, len(l.Blocks), len(r.Blocks))
		return len(l.Blocks)
	}
	require.Equal(t, 1, keys(func(p *predicate) { p.sameAmount(false) }))
	require.Equal(t, 2, keys(func(p *predicate) { p.combine(revision.BinaryOperationAnd, p.sameAmount(true), p.sameTenant()) }))
	require.Equal(t, 1, keys(func(p *predicate) {
		p.combine(revision.BinaryOperationAnd, p.sameTenant(),
			p.combine(revision.BinaryOperationLess, p.load(revision.ColumnSourceLeft, 1), p.load(revision.ColumnSourceRight, 1)))
	}))
	require.Zero(t, keys(func(p *predicate) { p.combine(revision.BinaryOperationOr, p.sameAmount(false), p.sameTenant()) }), "either may hold")
	require.Zero(t, keys(func(p *predicate) {
		p.combine(revision.BinaryOperationEqual, p.load(revision.ColumnSourceLeft, 1), p.load(revision.ColumnSourceLeft, 1))
	}), "of one side")
	require.Zero(t, keys(func(p *predicate) {
		p.combine(revision.BinaryOperationEqual, p.load(revision.ColumnSourceLeft, 1), p.add(datatype.KindI64, &revision.ConstantInteger{Bits: 1}))
	}), "a constant")
	require.Zero(t, keys(func(p *predicate) {
		sum := p.combine(revision.BinaryOperationAdd, p.load(revision.ColumnSourceLeft, 1), p.load(revision.ColumnSourceLeft, 1))
		over := p.combine(revision.BinaryOperationLess, sum, p.load(revision.ColumnSourceRight, 1))
		p.combine(revision.BinaryOperationAnd, p.sameAmount(false), over)
	}), "a pair with other keys may overflow")
	require.Zero(t, keys(func(p *predicate) {
		now := p.add(datatype.KindDatetime, &revision.CallStep{Function: uint32(function.Now)})
		p.combine(revision.BinaryOperationEqual, now, p.load(revision.ColumnSourceRight, 1))
	}), "time goes on while rows wait")
}

// pairing makes a correlator of "in" (left) and "other" (right) whose pairs go to "out".
func pairing(t testing.TB, where revision.Filter, match revision.MatchOrder) (*operator.Environment, *nodetest.Clock, *revision.Processor) {
	env, clock := nodetest.Environment(t)
	env.Revision.Relays = append(env.Revision.Relays, revision.Relay{Name: "other", Branch: revision.BranchContract{Branched: true}})
	env.Relays = append(env.Relays, relay.New("other", columnar.ArrowSchema(&env.Revision.Schemas[0]), 1000))
	return env, clock, &revision.Processor{
		Inputs:    []revision.Input{{Relay: 0}, {Relay: 3}},
		Operation: &revision.Correlator{Right: 1, Match: match, MaxTime: 100, Where: where},
		Routes: []revision.Route{{Relay: 1, Construction: revision.Construction{Registers: 2, Operations: []revision.ConstructionOperation{
			&revision.AssignColumn{Output: 0, Value: revision.Block{Instructions: nodetest.Load(0, revision.ColumnSourceLeft, 0, datatype.KindString)}},
			&revision.AssignColumn{Output: 1, Value: revision.Block{Instructions: nodetest.Load(1, revision.ColumnSourceRight, 1, datatype.KindI64), Result: 1}},
		}}}},
	}
}

// With keys and without them the same pairs leave, and the same records are settled.
func TestKeysChangeNoPair(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		var p predicate
		p.sameAmount(rapid.Bool().Draw(rt, "swapped"))
		if rapid.Bool().Draw(rt, "ordered") {
			same := uint32(len(p.instructions) - 1)
			p.combine(revision.BinaryOperationAnd, same, p.combine(revision.BinaryOperationLessOrEqual, p.load(revision.ColumnSourceLeft, 0), p.load(revision.ColumnSourceRight, 0)))
		}
		match := rapid.SampledFrom([]revision.MatchOrder{revision.MatchOrderEarliest, revision.MatchOrderLatest}).Draw(rt, "match")
		var both [2]*driven
		for i, where := range []revision.Filter{p.filter(), p.withoutKeys()} {
			keys, _ := program.EqualityKeys(&where)
			require.Equal(rt, i == 0, keys != nil)
			env, clock, plan := pairing(t, where, match)
			both[i] = driveIn(t, env, clock, plan)
		}
		var roots [2][]*ack.Root
		now := int64(1)
		for range rapid.IntRange(1, 12).Draw(rt, "batches") {
			now += rapid.Int64Range(0, 60).Draw(rt, "pause")
			side := rapid.IntRange(0, 1).Draw(rt, "side")
			var orders []order
			for range rapid.IntRange(1, 6).Draw(rt, "rows") {
				orders = append(orders, order{rapid.SampledFrom([]string{"a", "b"}).Draw(rt, "tenant"), rapid.Int64Range(1, 4).Draw(rt, "amount")})
			}
			evicts := rapid.IntRange(0, 9).Draw(rt, "evicts") == 9
			for i, d := range both {
				d.at(now)
				roots[i] = append(roots[i], d.feed(side, orders...))
				if evicts {
					d.task.drop(tenantsOf(d))
				}
			}
			require.Equal(rt, both[1].published(1), both[0].published(1))
		}
		for i := range roots[0] {
			require.Equal(rt, nodetest.Outcomes(roots[1][i]), nodetest.Outcomes(roots[0][i]))
		}
	})
}

func tenantsOf(d *driven) []*branch.Key {
	find := d.env.Branches[0].Find
	return slices.DeleteFunc([]*branch.Key{find(`{"tenant":"a"}`), find(`{"tenant":"b"}`)}, func(key *branch.Key) bool { return key == nil })
}

// unpaired is a batch of orders with amounts that no other order has.
func unpaired(env *operator.Environment, count int) *batch.Batch {
	tenants, amounts := array.NewStringBuilder(memory.DefaultAllocator), array.NewInt64Builder(memory.DefaultAllocator)
	for row := range count {
		tenants.Append("tenant-0")
		amounts.Append(1<<40 + int64(row))
	}
	times := make([]int64, count)
	b := &batch.Batch{Schema: env.Relays[0].Schema, Columns: []arrow.Array{tenants.NewArray(), amounts.NewArray()}, Rows: count, Low: times, High: times}
	b.Keys.Table, b.Keys.Row, _ = env.Branches[0].Assign(b.Columns[:1], count, 1)
	return b
}

// BenchmarkCorrelator pairs the rows of batches while others wait for partners that never come.
func BenchmarkCorrelator(b *testing.B) {
	for _, waiting := range []int{0, 10, 1_000, 10_000, 100_000} {
		for _, keyed := range []bool{true, false} {
			if !keyed && waiting > 10_000 {
				continue // every pair is judged
			}
			b.Run(fmt.Sprintf("waiting=%d/keys=%t", waiting, keyed), func(b *testing.B) {
				var p predicate
				p.sameAmount(false)
				where := p.filter()
				if !keyed {
					where = p.withoutKeys()
				}
				env, clock, plan := pairing(b, where, revision.MatchOrderEarliest)
				task, err := newProcessor(env, &revision.Node{Branch: revision.BranchContract{Branched: true}}, plan)
				require.NoError(b, err)
				plan.Operation.(*revision.Correlator).MaxTime = 1 << 60
				from := nodetest.Orders(env, 1)[0]
				take := func(input int, from *batch.Batch) {
					one := *from
					one.Acks = ack.Uniform(ack.NewRoot(1, env.Tracker), one.Rows)
					task.work.Consume(b.Context(), input, &one, nil)
				}
				if waiting > 0 {
					take(0, unpaired(env, waiting))
				}
				clock.Time++
				b.ReportAllocs()
				for b.Loop() {
					take(0, from)
					take(1, from)
				}
				b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*nodetest.Rows), "ns/pair")
			})
		}
	}
}

// All waiting rows are saved in one table, whose keys may be more than one execution of a program takes.
func TestCorrelatorRestoresLargeKeys(t *testing.T) {
	const count = 70
	var p predicate
	p.combine(revision.BinaryOperationAnd, p.sameAmount(false), p.sameTenant())
	env, clock, plan := pairing(t, p.filter(), revision.MatchOrderEarliest)
	d, tenant := driveIn(t, env, clock, plan), strings.Repeat("x", 1<<20)
	for amount := range int64(count) {
		d.feed(left, order{tenant, amount})
	}
	var section nodestate.Section
	for _, named := range d.task.stateful.SavedPart().Capture(true).Named {
		table, err := named()
		require.NoError(t, err)
		section.Named = append(section.Named, table)
	}
	restored, cited := kinds.Restore(env.Revision, &revision.Node{Plan: plan}), branch.NewCited(env.Branches[0], 0)
	restored.Add(section)
	cited.Add(section)
	d.task = d.prepare(plan)
	require.True(t, restored.Finish(cited).PassTo(d.task.Transform(), statename.Carry{}))
	require.Equal(t, count, d.task.unfinished())
	d.feed(right, order{tenant, 1}, order{tenant, count - 1})
	require.Equal(t, count-2, d.task.unfinished())
}

// A row that waited beside its partner would later be reported as one without partner.
func TestInterruptedRowDoesNotWait(t *testing.T) {
	d := correlating(t, revision.MatchOrderEarliest)
	feed := func(side int) {
		b, _ := d.batch(order{"a", 1})
		b.Acks = ack.Set{}
		d.task.work.Consume(t.Context(), side, b, nil)
	}
	feed(left)
	ended := make(chan struct{})
	close(ended)
	for d.task.machine.Work.Done = ended; d.task.machine.Work.Step(1 << 20); {
	}
	feed(right)
	require.Equal(t, 1, d.task.lost)
	require.Equal(t, 1, d.task.unfinished())
}
