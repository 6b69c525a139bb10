package node

import (
	"context"
	"fmt"
	"math"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/zeebo/xxh3"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
	"nervix/runtime/relay"
)

// output is one route: it constructs output rows, buffers them per concrete branch and publishes
// what is due. It belongs to its node's goroutine.
type output struct {
	task   *Task
	target *relay.Relay
	// name tells the route from the others of its node, and path from all others. Both are stored.
	name      string
	path      uint32
	construct *program.Construction
	// keys constructs the branch key of rows that enter another branch; nil elsewhere.
	keys *program.Construction
	// unbranched takes the rows out of their branch.
	unbranched bool
	registry   *branch.Registry
	timedBuffer
	// order sorts what leaves the buffer, whose rows carry their tuples behind the columns of the
	// target; nil keeps the order of arrival.
	order  *columnar.RowOrder
	tuple  []datatype.Type
	failed *ErrorRoute
	sent   *operator.Edge
	// activated is when the cadence of a generator began; nil elsewhere, and before.
	activated *int64
	// partial is the shape of PARTIAL_OUTPUT when this is the send side of an error route.
	partial *revision.Schema
	// gathered waits for the end of Interleave, by the input whose rows have caused it.
	gathered [2][]*batch.Batch
}

// namePaths names routes by their relays, so that the names outlast the addition of others.
func (t *Task) namePaths() {
	routes := map[*relay.Relay]int{}
	for out := range t.buffered() {
		out.name = fmt.Sprintf("%s %d", out.target.Name, routes[out.target])
		out.path = uint32(xxh3.HashString(operator.OwnerOf(t.identity) + " " + out.name))
		routes[out.target]++
	}
}

// Run constructs the output of the selected rows and takes over their shares.
func (o *output) Run(ctx context.Context, r *operator.Rows) {
	// No row overtakes those that are postponed, unless it must be in the write that acknowledges its source.
	if len(o.task.postponed) > 0 && (!o.task.staging || !o.task.persisting) {
		o.task.postponed = append(o.task.postponed, postponed{o, r.Fork()})
		return
	}
	result, err := o.Construct(&r.Frame)
	if err != nil {
		o.runHalves(ctx, r, err)
		return
	}
	if o.order != nil && o.failOversized(ctx, r, result.Columns) {
		return
	}
	o.failed.Handle(ctx, r, &result)
	columns := result.Columns
	if o.order != nil {
		columns = append(columns, operator.OrderOf(r, result.Selected)...)
	}
	chunk := r.Gather(o.target.Schema, columns, result.Selected)
	switch {
	case o.keys != nil && chunk.Rows > 0:
		o.addKeyed(ctx, chunk, beside(r, chunk, result.Selected))
		return
	case o.unbranched:
		chunk.Keys = batch.Keys{}
	}
	o.Add(ctx, chunk)
}

// beside returns the output of the selected rows together with what it was made from.
func beside(r *operator.Rows, chunk *batch.Batch, selected []int32) *operator.Rows {
	both := &operator.Rows{Low: chunk.Low, High: chunk.High, Marks: chunk.Marks, Origins: chunk.Origins, Keys: chunk.Keys, Acks: chunk.Acks}
	both.Frame.Rows, both.Frame.Now = chunk.Rows, r.Frame.Now
	both.Frame.Input = columnar.TakeAll(r.Frame.Input, selected)
	both.Frame.State = operator.Spread(r.Frame.State, r.Frame.Rows, selected)
	both.Frame.Output = chunk.Columns
	return both
}

// addKeyed gives every row of a chunk its new concrete branch and adds it. Rows without one fail in the branch that
// they came from.
func (o *output) addKeyed(ctx context.Context, chunk *batch.Batch, keyed *operator.Rows) {
	result, err := o.keys.Run(&o.task.machine, &keyed.Frame)
	if err != nil {
		for _, part := range o.task.host.Halves(keyed, err) {
			o.addKeyed(ctx, part.Gather(chunk.Schema, part.Frame.Output, nil), part)
		}
		return
	}
	if o.failOversized(ctx, keyed, result.Columns) {
		return
	}
	if len(result.Errors) > 0 {
		failed := operator.FailedRows(keyed, &result)
		o.failed.Apply(ctx, keyed, failed, columnar.TakeAll(chunk.Columns, operator.RowsOf(failed)))
	}
	chunk.Acks = keyed.Acks
	if result.Selected != nil {
		chunk = chunk.Take(result.Selected)
	}
	var evictions []branch.Eviction
	chunk.Keys.Table, chunk.Keys.Row, evictions = o.registry.Assign(result.Columns, chunk.Rows, o.task.env.Clock.Now())
	if o.task.datesBranches && chunk.Origins.Turns != nil {
		o.registry.Redate(lastTurns(chunk))
	}
	if len(evictions) > 0 {
		o.task.env.Evicted(evictions)
	}
	o.Add(ctx, chunk)
}

// Add buffers finished rows, or publishes them when the route has no buffer.
func (o *output) Add(ctx context.Context, chunk *batch.Batch) {
	if chunk.Rows == 0 {
		return
	}
	if o.task.staging {
		o.task.stage(o, chunk)
		return
	}
	chunk.Acks.Pass(o.path)
	if o.buffer == nil {
		o.publish(ctx, chunk)
		return
	}
	o.buffer.Add(chunk, o.arrival())
	o.flushDue(ctx)
}

// Relay implements operator.Route.
func (o *output) Relay() *relay.Relay { return o.target }

// Construct implements operator.Output.
func (o *output) Construct(frame *program.Frame) (program.Result, error) {
	return o.construct.Run(&o.task.machine, frame)
}

// Fail implements operator.Output.
func (o *output) Fail(ctx context.Context, r *operator.Rows, failed []operator.FailedRow, partial []arrow.Array) {
	o.failed.Apply(ctx, r, failed, partial)
}

// ErrorsReadInput implements operator.Output.
func (o *output) ErrorsReadInput() bool { return o.failed.readsInput() }

// TakeFlush implements operator.Output.
func (o *output) TakeFlush() revision.Flush {
	policy := o.buffer.Policy()
	o.buffer = nil
	return policy
}

// arrival is the time from which the interval of a flush runs: now, or the last beat of the cadence that
// began with the activation of a generator. A flush without a size is immediate and has no cadence.
func (o *output) arrival() int64 {
	now := o.clock.Now()
	if policy := o.buffer.Policy(); o.activated != nil && policy.MaxBytes > 0 {
		return now - (now-*o.activated)%policy.Interval
	}
	return now
}

// flushDue publishes what is due now.
func (o *output) flushDue(ctx context.Context) {
	for o.buffer != nil {
		deadline, pending := o.buffer.Deadline()
		now := o.clock.Now()
		if !pending || deadline > now {
			return
		}
		o.publishPending(ctx, o.buffer.TakeDue(now))
	}
}

// flushAll publishes everything that is pending.
func (o *output) flushAll(ctx context.Context) {
	if o.buffer != nil {
		o.publishPending(ctx, o.buffer.TakeAll())
	}
}

func (o *output) publishPending(ctx context.Context, parts []*batch.Batch) {
	most := operator.MergedRows
	if o.order != nil {
		most = math.MaxInt // rows of one flush are sorted together
	}
	defer clear(parts)
	merged, err := batch.Merge(parts, most)
	if err != nil {
		o.task.host.Internal(err, 0)
		return
	}
	for _, pending := range merged {
		if o.order != nil {
			if pending = o.task.host.withoutAbandoned(pending); pending.Rows == 0 {
				continue
			}
			pending = o.sorted(pending)
		}
		o.publish(ctx, pending)
	}
}

// publish hands rows to the relay. An error means that the step or a consumer is ending; the relay has settled the rows.
func (o *output) publish(ctx context.Context, b *batch.Batch) {
	if o.task.gathering && o.construct != nil {
		o.gathered[o.task.gatheringFor] = append(o.gathered[o.task.gatheringFor], b)
		return
	}
	o.sent.Count(b)
	o.task.moves.Add(1)
	o.task.watch.Toward(o.target.Name)
	parts := o.target.Partitions()
	if len(parts) == 1 {
		o.publishTo(ctx, o.target, b)
		return
	}
	for number, piece := range b.Partitions(len(parts)) {
		if piece != nil {
			o.publishTo(ctx, parts[number], piece)
		}
	}
}

func (o *output) publishTo(ctx context.Context, target *relay.Relay, b *batch.Batch) {
	rows, acks := b.Rows, b.Acks // the relay takes the batch over
	if err := target.Publish(ctx, b); err != nil {
		o.task.host.loseUndelivered(ctx, acks.Unawaited(rows), err)
	}
}
