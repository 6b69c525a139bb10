package node

import (
	"context"
	"fmt"
	"math"

	"github.com/zeebo/xxh3"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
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
	order *columnar.RowOrder
	tuple []datatype.Type
	// ranking is nil unless the route of a window has ORDER BY.
	ranking *ranking
	failed  *errorRoute
	sent    *edge
	// activated is when the cadence of a generator began; nil elsewhere, and before.
	activated *int64
	// partial is the shape of PARTIAL_OUTPUT when this is the send side of an error route.
	partial *revision.Schema
}

// namePaths names routes by their relays, so that the names outlast the addition of others.
func (t *Task) namePaths() {
	routes := map[*relay.Relay]int{}
	for out := range t.buffered() {
		out.name = fmt.Sprintf("%s %d", out.target.Name, routes[out.target])
		out.path = uint32(xxh3.HashString(ownerOf(t.identity) + " " + out.name))
		routes[out.target]++
	}
}

// run constructs the output of the selected rows and takes over their shares.
func (o *output) run(ctx context.Context, r *rows) {
	// No row overtakes those that are postponed, unless it must be in the write that acknowledges its source.
	if len(o.task.postponed) > 0 && (!o.task.staging || !o.task.persisting) {
		o.task.postponed = append(o.task.postponed, postponed{o, r.fork()})
		return
	}
	result, err := o.construct.Run(&o.task.machine, &r.frame)
	if err != nil {
		o.runHalves(ctx, r, err)
		return
	}
	if o.order != nil && o.failOversized(ctx, r, result.Columns) {
		return
	}
	o.failed.handle(ctx, r, &result)
	columns := result.Columns
	if o.order != nil {
		columns = append(columns, r.orderOf(result.Selected)...)
	}
	chunk := r.gather(o.target.Schema, columns, result.Selected)
	switch {
	case o.keys != nil && chunk.Rows > 0:
		o.addKeyed(ctx, chunk, r.beside(chunk, result.Selected))
		return
	case o.unbranched:
		chunk.Keys = batch.Keys{}
	}
	o.add(ctx, chunk)
}

// beside returns the output of the selected rows together with what it was made from.
func (r *rows) beside(chunk *batch.Batch, selected []int32) *rows {
	both := &rows{low: chunk.Low, high: chunk.High, marks: chunk.Marks, keys: chunk.Keys, acks: chunk.Acks}
	both.frame.Rows, both.frame.Now = chunk.Rows, r.frame.Now
	both.frame.Input = columnar.TakeAll(r.frame.Input, selected)
	both.frame.State = spread(r.frame.State, r.frame.Rows, selected)
	both.frame.Output = chunk.Columns
	return both
}

// addKeyed gives every row of a chunk its new concrete branch and adds it. Rows without one fail in the branch that
// they came from.
func (o *output) addKeyed(ctx context.Context, chunk *batch.Batch, keyed *rows) {
	result, err := o.keys.Run(&o.task.machine, &keyed.frame)
	if err != nil {
		for _, part := range o.task.halves(keyed, err) {
			o.addKeyed(ctx, part.gather(chunk.Schema, part.frame.Output, nil), part)
		}
		return
	}
	if o.failOversized(ctx, keyed, result.Columns) {
		return
	}
	if len(result.Errors) > 0 {
		failed := failedRows(keyed, &result)
		o.failed.apply(ctx, keyed, failed, columnar.TakeAll(chunk.Columns, rowsOf(failed)))
	}
	chunk.Acks = keyed.acks
	if result.Selected != nil {
		chunk = chunk.Take(result.Selected)
	}
	var evictions []branch.Eviction
	chunk.Keys.Table, chunk.Keys.Row, evictions = o.registry.Assign(result.Columns, chunk.Rows, o.task.env.Clock.Now())
	if len(evictions) > 0 {
		o.task.env.Evicted(evictions)
	}
	o.add(ctx, chunk)
}

// add buffers finished rows, or publishes them when the route has no buffer.
func (o *output) add(ctx context.Context, chunk *batch.Batch) {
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

// mergedRows is the size up to which batches that leave together are joined into one: beyond it a copy
// costs more than a batch more.
const mergedRows = 1024

func (o *output) publishPending(ctx context.Context, parts []*batch.Batch) {
	most := mergedRows
	if o.order != nil {
		most = math.MaxInt // rows of one flush are sorted together
	}
	defer clear(parts)
	merged, err := batch.Merge(parts, most)
	if err != nil {
		o.task.internal(err, 0)
		return
	}
	for _, pending := range merged {
		if o.order != nil {
			if pending = o.task.withoutAbandoned(pending); pending.Rows == 0 {
				continue
			}
			pending = o.sorted(pending)
		}
		o.publish(ctx, pending)
	}
}

// publish hands rows to the relay. An error means that the step or a consumer is ending; the relay has settled the rows.
func (o *output) publish(ctx context.Context, b *batch.Batch) {
	o.sent.count(b)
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
		o.task.loseUndelivered(ctx, acks.Unawaited(rows), err)
	}
}
