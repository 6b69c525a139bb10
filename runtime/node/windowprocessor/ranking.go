package windowprocessor

import (
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

// ranking sorts the rows that a route makes of each window, cuts the list and numbers it.
type ranking struct {
	plan  *revision.Ranking
	keys  *program.Values
	order columnar.RowOrder
}

func newRanking(env *operator.Environment, b operator.Builder, route *revision.Route) *ranking {
	if route.Ranking == nil {
		return nil
	}
	finished := program.Schemas{Output: env.Schema(env.Revision.Relays[route.Relay].Schema)}
	return &ranking{
		plan: route.Ranking, keys: b.Values(&route.Ranking.Keys, finished, program.OperationWindow),
		order: operator.OrderOfRanking(route.Ranking, 1), // the window comes first
	}
}

// rank runs a route with a ranking. The rows are whole windows. Their order holds the number of the window, and
// then the grouped values.
func (w *processor) rank(ctx context.Context, o route, r *operator.Rows) {
	parts := w.candidates(ctx, o, r, nil)
	if len(parts) == 0 {
		return
	}
	all, err := batch.Concat(parts)
	if err != nil {
		w.host.Internal(err, r.Count())
		return
	}
	plan, width := o.ranking.plan, o.Relay().Schema.NumFields()
	windows := all.Columns[width].(*array.Int32).Int32Values()
	kept := o.ranking.order.First(all.Columns[width:], windows, int(min(cmp.Or(plan.Limit, math.MaxInt32), math.MaxInt32)))
	ranks, rank, window := make([]int64, all.Rows), int64(0), int32(-1)
	for _, row := range kept {
		if windows[row] != window {
			rank, window = 0, windows[row]
		}
		rank++
		ranks[row] = rank
	}
	if all.Columns = all.Columns[:width]; plan.Column != nil {
		all.Columns[*plan.Column] = columnar.Fixed(arrow.PrimitiveTypes.Int64, all.Rows, nil, arrow.GetBytes(ranks))
	}
	for _, chunk := range all.Split(slices.Collect(slices.Chunk(kept, mostEmissions))...) {
		o.Add(ctx, chunk)
	}
}

// candidates appends the finished rows that pass WHERE. Behind their columns stands what they are sorted by.
func (w *processor) candidates(ctx context.Context, o route, r *operator.Rows, parts []*batch.Batch) []*batch.Batch {
	result, err := o.Construct(&r.Frame)
	var keys program.Result
	finished := r
	if err == nil && result.Rows(&r.Frame) > 0 {
		if result.Selected != nil {
			finished = &operator.Rows{Frame: r.Frame.Take(result.Selected), Keys: r.Keys.Take(result.Selected), Order: operator.OrderOf(r, result.Selected)}
			finished.Low, finished.High = batch.TakeTimes(r.Low, r.High, result.Selected)
		}
		frame := program.Frame{Rows: finished.Frame.Rows, Now: r.Frame.Now}
		frame.Output = result.Columns
		keys, err = o.ranking.keys.Run(w.host.Machine(), &frame)
	}
	if err != nil {
		for _, part := range w.host.Halves(r, err) {
			parts = w.candidates(ctx, o, part, parts)
		}
		return parts
	}
	if len(result.Errors) > 0 {
		o.Fail(ctx, r, operator.FailedRows(r, &result), result.Partial)
	}
	if len(keys.Errors) > 0 {
		failed := operator.FailedRows(finished, &keys)
		o.Fail(ctx, finished, failed, columnar.TakeAll(result.Columns, operator.RowsOf(failed)))
	}
	if result.Rows(&r.Frame) == len(keys.Errors) {
		return parts
	}
	order := columnar.TakeAll(finished.Order, keys.Selected)
	columns := slices.Concat(columnar.TakeAll(result.Columns, keys.Selected), order[:1], keys.Columns, order[1:])
	return append(parts, finished.Gather(o.Relay().Schema, columns, keys.Selected))
}
