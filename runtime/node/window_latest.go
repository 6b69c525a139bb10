package node

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	"nervix/runtime/batch"
	"nervix/runtime/clock"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/table"
	"nervix/runtime/node/window"
	"nervix/runtime/program"
)

// latestBy is what a window processor has for LATEST BY. All times are those of the domain.
type latestBy struct {
	deletes *program.Filter // nil without DELETE WHEN
	// Deletions are kept from their arrival, or from when the task has started. The next look at them is at forgetting.
	started, forgetting int64
	// No emission begins before rested.
	rested int64
}

// restFactor is how many times as long as an emission took the next one waits, so that most of the time is left for rows.
const restFactor = 4

var errNullKey = &failure.NullKey{}

// update stores the rows of a batch, and settles them.
func (w *windowProcessor) update(ctx context.Context, r *operator.Rows) {
	host, now := w.task.host, r.Frame.Now
	deleted, failed, err := w.screen(r.Frame)
	if err != nil {
		for _, part := range host.Halves(r, err) {
			w.update(ctx, part)
		}
		return
	}
	if len(failed) > 0 {
		slices.SortFunc(failed, func(a, b program.RowError) int { return cmp.Compare(a.Row, b.Row) })
		host.FailRoutes(ctx, r, &program.Result{Errors: failed, Selected: otherRows(&r.Frame, failed, nil)})
	}
	if r.Count() > 0 {
		w.readClock(now, w.task.upstream.Load())
		w.windows.ExpireRows(now)
		var keyless []program.RowError
		for _, row := range w.windows.Update(window.Updates{
			Columns: r.Frame.Input, Selection: r.Frame.Selection, Branches: r.Keys, Times: r.Low, Positions: r.Positions, Deleted: deleted,
			Dated: w.task.upstream.Load().dated(),
		}, now) {
			keyless = append(keyless, program.RowError{Row: row, Index: -1, Operation: program.OperationWindow, Failure: errNullKey})
		}
		host.FailRoutes(ctx, r, &program.Result{Errors: keyless})
		w.forgetDeletions(now)
	}
	r.Acks.Resolve(nil)
}

// screen tells for each row of a frame whether it deletes its key, and lists those that fail. The arguments of the others are
// computed only to find those: a row that is stored would fail every result of its group.
func (w *windowProcessor) screen(frame program.Frame) (deleted []bool, failed []program.RowError, _ error) {
	machine := w.task.host.Machine()
	if w.latest.deletes != nil {
		result, err := w.latest.deletes.Run(machine, &frame)
		if err != nil {
			return nil, nil, err
		}
		deleted, failed = make([]bool, frame.Rows), slices.Clone(result.Errors)
		for i := range result.Rows(&frame) {
			deleted[batch.RowAt(result.Selected, i)] = true
		}
		frame.Selection = otherRows(&frame, failed, deleted)
		if len(frame.Selection) == 0 {
			return deleted, failed, nil
		}
	}
	result, err := w.arguments.Run(machine, &frame)
	if err != nil {
		return nil, nil, err
	}
	for _, f := range w.windows.Unfit(&result) {
		failed = append(failed, program.RowError{Row: f.Row, Index: f.Argument, Operation: program.OperationWindow, Failure: f.Cause, Fields: w.plan.Arguments.Fields, Text: f.Text})
	}
	return deleted, append(failed, result.Errors...), nil
}

// otherRows lists the selected rows of a frame that have not failed and are not flagged.
func otherRows(frame *program.Frame, failed []program.RowError, flagged []bool) []int32 {
	rows := slices.Clone(frame.Selection)
	if rows == nil {
		rows = ascending(frame.Rows)
	}
	others := rows[:0]
	for _, row := range rows {
		if len(failed) > 0 && failed[0].Row == row {
			failed = failed[1:]
		} else if flagged == nil || !flagged[row] {
			others = append(others, row)
		}
	}
	return others
}

// forgetDeletions does nothing in a replay, where hours pass between the rows that a server reads in a moment.
func (w *windowProcessor) forgetDeletions(now int64) {
	l, host := w.latest, w.task.host
	l.forgetting = math.MaxInt64
	if w.task.env.Replayed {
		return
	}
	memory := host.DomainTime(table.DeletionMemory)
	arrived := clock.Sub(now, memory)
	if arrived < l.started {
		arrived = math.MinInt64
	}
	switch waits, first, left := w.windows.ForgetDeletions(arrived); {
	case waits:
		l.forgetting = clock.Add(now, host.DomainTime(table.CommitPause))
	case left:
		l.forgetting = clock.Add(max(first, l.started), memory)
	}
}

// emitRows computes the changed groups from their rows. A replay does not rest, because its results must not depend on its speed.
func (w *windowProcessor) emitRows(now int64, plain, whole bool, take func(whole bool)) {
	began, host := time.Now(), w.task.host
	w.windows.EmitRows(now, func(columns []arrow.Array, rows int) (program.Result, error) {
		frame := program.Frame{Rows: rows, Now: now}
		frame.Input = columns
		return w.arguments.Run(host.Machine(), &frame)
	}, plain, whole, mostEmissions, take)
	if !w.task.env.Replayed {
		w.latest.rested = clock.Add(w.task.clock.Now(), host.DomainTime(restFactor*time.Since(began)))
	}
}
