package node

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/prometheus/client_golang/prometheus"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/flush"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
	"nervix/runtime/program"
	"nervix/runtime/relay"
)

// dependencies are the materialized states that the rows of a node need.
// Every batch is bound to one snapshot of them before anything else happens to it. Rows of
// branches that must wait are kept, in order, until their branch gets a state; each counts as queued, so that
// its branch gets no more of them than the capacity of its relay.
type dependencies struct {
	task *Task
	list []dependency
	// parked are the batches that wait, tagged with where they come from and what they lack.
	parked    flush.Backlog[parking]
	accounted int64 // bytes of parked
	// watches are those of the states that rows may wait for.
	watches []*relay.Watch
	// doubted tells that rows may have been abandoned.
	doubted atomic.Bool
	// uncounted tells that what waits does not count as queued.
	uncounted bool
	// awaited tells that rows were parked outside a drain, so that sources may wait for them.
	awaited bool
}

// dependency is one USING MATERIALIZED STATE.
type dependency struct {
	relay  *relay.Relay
	absent revision.StateAbsence
	// constant is the row that stands for missing state; DEFAULT only.
	constant []arrow.Array
	// waiting counts the parked rows for which this is the first state that is missing.
	waiting *atomic.Int64
	// skipped counts the rows that it has dropped; SKIP only.
	skipped prometheus.Counter
}

// parking is the input of a batch that waits, and the dependency that it waits for.
type parking struct{ input, lacks int }

// parked is a batch that waited for state.
type parked = flush.Part[parking]

// binding is what a batch found of the dependencies.
type binding struct {
	columns [][]arrow.Array // per dependency; nil when no branch has state
	rows    [][]int32       // per dependency and branch of the batch: the row of the columns, or -1
}

// start watches the states.
func (d *dependencies) start() {
	for i := range d.list {
		for _, part := range d.list[i].relay.Partitions() {
			if state := part.State(); state != nil && d.list[i].absent == revision.StateAbsenceWait {
				d.watches = append(d.watches, state.Watch(d.task.notify))
			}
		}
	}
}

// stop settles what waits.
func (d *dependencies) stop(err error) {
	for _, watch := range d.watches {
		watch.End()
	}
	d.reject(err)
}

// read takes a snapshot for the branches of a batch. They come from one input, and so lie in one partition.
func (d *dependencies) read(keys batch.Keys) (*binding, error) {
	bound := &binding{columns: make([][]arrow.Array, len(d.list)), rows: make([][]int32, len(d.list))}
	for i := range d.list {
		dependency := &d.list[i]
		rows := make([]int32, max(len(keys.Table), 1))
		for n := range rows {
			rows[n] = -1
		}
		if state := dependency.relay.Of(operator.KeyAt(keys, 0)).State(); state != nil {
			var err error
			if bound.columns[i], rows, err = state.Read(keys); err != nil {
				return nil, err
			}
		}
		bound.rows[i] = rows
	}
	return bound, nil
}

// verdict is what happens to the rows of a branch.
type verdict int

const (
	bind verdict = iota
	skip
	wait // for the first dependency; wait+1 is for the second, and so on
)

// judge decides about a branch of the batch: the first dependency without state decides.
func (d *dependencies) judge(bound *binding, ordinal int) verdict {
	for i := range d.list {
		if bound.rows[i][ordinal] >= 0 {
			continue
		}
		switch d.list[i].absent {
		case revision.StateAbsenceWait:
			return wait + verdict(i)
		case revision.StateAbsenceSkip:
			return skip
		case revision.StateAbsenceDefault:
		}
	}
	return bind
}

// state returns the columns of the STATE source for the selected rows of a batch; nil selects all.
// They have one row when all rows belong to one branch.
func (d *dependencies) state(bound *binding, keys batch.Keys, selected []int32) ([]arrow.Array, error) {
	var state []arrow.Array
	for i := range d.list {
		columns, constant := bound.columns[i], d.list[i].constant
		width := d.list[i].relay.Schema.NumFields()
		missing := int32(-1)
		switch {
		case columns == nil && constant == nil:
			columns = nullRow(d.list[i].relay.Schema)
			missing = 0
		case columns == nil:
			columns, missing = constant, 0
		case constant != nil:
			joined := make([]arrow.Array, width)
			for c := range joined {
				whole, err := columnar.Concat([]arrow.Array{columns[c], constant[c]})
				if err != nil {
					return nil, err
				}
				joined[c] = whole
			}
			missing = int32(columns[0].Len())
			columns = joined
		}
		state = append(state, columnar.TakeAll(columns, stateRows(bound.rows[i], missing, keys, selected))...)
	}
	return state, nil
}

// stateRows returns for every selected row that of its branch in the columns of a state.
func stateRows(rows []int32, missing int32, keys batch.Keys, selected []int32) []int32 {
	of := func(ordinal uint32) int32 {
		if rows[ordinal] < 0 {
			return missing
		}
		return rows[ordinal]
	}
	switch {
	case keys.Row == nil:
		return []int32{of(0)}
	case selected == nil:
		list := make([]int32, len(keys.Row))
		for i, ordinal := range keys.Row {
			list[i] = of(ordinal)
		}
		return list
	}
	list := make([]int32, len(selected))
	for i, row := range selected {
		list[i] = of(keys.Row[row])
	}
	return list
}

// nullRow stands for state that is gone while its branch still has rows.
func nullRow(schema *arrow.Schema) []arrow.Array {
	columns := make([]arrow.Array, schema.NumFields())
	for i, field := range schema.Fields() {
		columns[i] = columnar.Nulls(field.Type, 1)
	}
	return columns
}

// resolve binds a batch: rows with their states go on, others are dropped or wait.
func (d *dependencies) resolve(ctx context.Context, input int, b *batch.Batch) {
	for i := range d.list {
		if state := d.list[i].relay.Of(operator.KeyAt(b.Keys, 0)).State(); state != nil && state.Await(ctx) != nil {
			d.task.host.GiveUp(b, ack.ErrStopped)
			return
		}
	}
	bound, err := d.read(b.Keys)
	if err != nil {
		d.fail(b, err)
		return
	}
	verdicts := make([]verdict, max(len(b.Keys.Table), 1))
	binds := true
	for ordinal := range verdicts {
		verdicts[ordinal] = d.judge(bound, ordinal)
		if earlier, waits := d.parked.Last(operator.KeyAt(b.Keys, ordinal)); waits {
			verdicts[ordinal] = wait + verdict(earlier.lacks) // behind those that came earlier
		}
		binds = binds && verdicts[ordinal] == bind
	}
	if binds {
		d.pass(ctx, input, b, bound, b.Keys, nil)
		return
	}
	keys := b.Keys
	selections := divide(b, verdicts)
	parts := b.Split(selections...)
	d.countSkipped(bound, keys, selections[skip])
	parts[skip].Acks.Resolve(nil)
	for lacks, part := range parts[wait:] {
		d.park(parking{input, lacks}, d.task.host.withoutAbandoned(part))
	}
	d.pass(ctx, input, parts[bind], bound, keys, selections[bind])
}

// countSkipped counts the selected rows, each for the first dependency with REQUIRED SKIP that has no state for its branch.
func (d *dependencies) countSkipped(bound *binding, keys batch.Keys, selected []int32) {
	rows := make([]int, len(d.list))
	for _, row := range selected {
		ordinal := uint32(0)
		if keys.Row != nil {
			ordinal = keys.Row[row]
		}
		for i := range d.list {
			if bound.rows[i][ordinal] < 0 && d.list[i].absent == revision.StateAbsenceSkip {
				rows[i]++
				break
			}
		}
	}
	for i, count := range rows {
		if count > 0 {
			d.list[i].skipped.Add(float64(count))
			d.task.skipped.Add(uint64(count))
		}
	}
}

// divide lists the rows of each verdict.
func divide(b *batch.Batch, verdicts []verdict) [][]int32 {
	selections := make([][]int32, max(wait, slices.Max(verdicts)+1))
	for i := range selections {
		selections[i] = []int32{} // nil would select all
	}
	for row := range b.Rows {
		ordinal := uint32(0)
		if b.Keys.Row != nil {
			ordinal = b.Keys.Row[row]
		}
		selections[verdicts[ordinal]] = append(selections[verdicts[ordinal]], int32(row))
	}
	return selections
}

// pass lets bound rows go on: the selected ones of a batch that had the keys.
func (d *dependencies) pass(ctx context.Context, input int, b *batch.Batch, bound *binding, keys batch.Keys, selected []int32) {
	if b.Rows == 0 {
		return
	}
	if keys.Row != nil && operator.TooMany(b.Rows, d.widest(bound)) {
		halves := (&program.Frame{Rows: b.Rows, Selection: selected}).Halves()
		first, rest := b.Cut(len(halves[0]))
		d.pass(ctx, input, first, bound, keys, halves[0])
		d.pass(ctx, input, rest, bound, keys, halves[1])
		return
	}
	state, err := d.state(bound, keys, selected)
	if err != nil {
		d.fail(b, err)
		return
	}
	d.task.work.Consume(ctx, input, b, state)
}

// widest returns an upper bound of the bytes that the states add to a row.
func (d *dependencies) widest(bound *binding) (bytes int) {
	for i := range d.list {
		bytes += max(columnar.Widest(bound.columns[i]), columnar.Widest(d.list[i].constant))
	}
	return bytes
}

func (d *dependencies) fail(b *batch.Batch, err error) {
	d.task.host.Internal(err, b.Rows)
	b.Acks.Resolve(err)
}

// same reports whether two nodes need the same states in the same way.
func (d *dependencies) same(other *dependencies) bool {
	if d == nil || other == nil {
		return d == other
	}
	return slices.EqualFunc(d.list, other.list, func(a, b dependency) bool {
		return a.relay == b.relay && a.absent == b.absent && slices.EqualFunc(a.constant, b.constant, array.Equal)
	})
}

func (t *Task) wakeUp() {
	select {
	case t.notify <- struct{}{}:
	default:
	}
}

// Dependencies prepares the materialized states of a node and their schema.
func (b *Builder) Dependencies(plans []revision.StateDependency) {
	if len(plans) == 0 {
		return
	}
	b.State = &revision.Schema{}
	d := &dependencies{task: b.task}
	for i := range plans {
		plan := &plans[i]
		shape := b.env.Schema(b.env.Revision.Relays[plan.Relay].Schema)
		b.State.Fields = append(b.State.Fields, shape.Fields...)
		made := dependency{relay: b.env.Relays[plan.Relay], absent: plan.Absent, waiting: new(atomic.Int64)}
		if plan.Absent == revision.StateAbsenceSkip {
			step := partition.Step(b.task.identity)
			made.skipped = b.env.Metrics.RowsSkippedTotal.With(metric.StateLabels{
				Domain: b.env.Revision.Domain, TargetKind: step.Kind.String(), Target: step.Name, Relay: partition.Declared(made.relay.Name),
			})
		}
		if plan.Default != nil {
			made.constant = b.constant(plan.Default, shape)
		}
		d.list = append(d.list, made)
	}
	b.task.states = d
}

// constant computes the only row of a construction that reads nothing.
// Fields that the step never reads may stay null, also required ones.
func (b *Builder) constant(plan *revision.Construction, shape *revision.Schema) []arrow.Array {
	optional := &revision.Schema{Fields: slices.Clone(shape.Fields)}
	for i := range optional.Fields {
		optional.Fields[i].Nullable = true
	}
	made := b.Construction(plan, program.Schemas{}, program.Output(optional))
	if made == nil {
		return nil
	}
	result, err := made.Run(&b.task.machine, &program.Frame{Rows: 1, Now: b.env.Clock.Now()})
	if err == nil && len(result.Errors) > 0 {
		err = fmt.Errorf("DEFAULT of a materialized state: %w", result.Errors[0].Failure)
	}
	if err != nil {
		b.Fault(err)
		return nil
	}
	return result.Columns
}
