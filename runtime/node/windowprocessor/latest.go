package windowprocessor

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/clock"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/table"
	"nervix/runtime/node/window"
	"nervix/runtime/program"
)

// latest keeps the newest row of each key, and emits the totals of those rows. All times are those of the domain.
type latest struct {
	processor
	table   *window.Table
	deletes *program.Filter // nil without DELETE WHEN
	// Deletions are kept from their arrival, or from when the task has started. The next look at them is at forgetting.
	started, forgetting int64
}

func newLatest(shared processor, input *revision.Schema, deletes *program.Filter) *latest {
	w := &latest{processor: shared, table: window.NewTable(shared.plan, input), deletes: deletes, forgetting: math.MaxInt64}
	w.groups, w.totals, w.running.total = w.table, w, &w.table.Running
	return w
}

func (w *latest) Start() {
	w.started = w.host.Clock().Now()
	w.start(w.started)
	w.forgetDeletions(w.started)
}

func (w *latest) Stop(error) {
	w.readClock(w.host.Clock().Now(), w.upstream())
	w.table.Stop()
}

// Earliest holds no watermark back, because a result is dated at its emission.
func (*latest) Earliest() int64     { return math.MaxInt64 }
func (*latest) StoresResults() bool { return true }

func (w *latest) Deadline() (int64, bool) {
	at := w.forgetting
	due, expires := w.table.NextExpiry()
	if expires {
		at = min(at, w.nextReading(due))
	}
	return w.orEmission(at, expires || at != math.MaxInt64)
}

func (w *latest) Tick(ctx context.Context, now int64) bool {
	w.expire(now)
	w.emitDue(ctx, now)
	return false
}

func (w *latest) expire(now int64) {
	w.readClock(now, w.upstream())
	w.table.Expire(now)
	w.forgetDeletions(now)
}

// restFactor is how many times as long as an emission took the next one waits, so that most of the time is left for rows.
const restFactor = 4

var errNullKey = &failure.NullKey{}

// Process stores the rows of a batch, and settles them.
func (w *latest) Process(ctx context.Context, r *operator.Rows) {
	host, now := w.host, r.Frame.Now
	deleted, failed, err := w.screen(r.Frame)
	if err != nil {
		for _, part := range host.Halves(r, err) {
			w.Process(ctx, part)
		}
		return
	}
	if len(failed) > 0 {
		slices.SortFunc(failed, func(a, b program.RowError) int { return cmp.Compare(a.Row, b.Row) })
		host.FailRoutes(ctx, r, &program.Result{Errors: failed, Selected: otherRows(&r.Frame, failed, nil)})
	}
	if r.Count() > 0 {
		w.readClock(now, w.upstream())
		w.table.Expire(now)
		var keyless []program.RowError
		for _, row := range w.table.Update(window.Updates{
			Columns: r.Frame.Input, Selection: r.Frame.Selection, Branches: r.Keys, Times: r.Low, Positions: r.Positions, Deleted: deleted,
			Dated: w.upstream().Dated(),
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
func (w *latest) screen(frame program.Frame) (deleted []bool, failed []program.RowError, _ error) {
	machine := w.host.Machine()
	if w.deletes != nil {
		result, err := w.deletes.Run(machine, &frame)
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
	for _, f := range w.table.Unfit(&result) {
		failed = append(failed, program.RowError{Row: f.Row, Index: f.Argument, Operation: program.OperationWindow, Failure: f.Cause, Fields: w.plan.Arguments.Fields, Text: f.Text})
	}
	return deleted, append(failed, result.Errors...), nil
}

// otherRows lists the selected rows of a frame that have not failed and are not flagged.
func otherRows(frame *program.Frame, failed []program.RowError, flagged []bool) []int32 {
	rows := slices.Clone(frame.Selection)
	if rows == nil {
		rows = operator.Ascending(frame.Rows)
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
func (w *latest) forgetDeletions(now int64) {
	host := w.host
	w.forgetting = math.MaxInt64
	if w.host.Env().Replayed {
		return
	}
	memory := host.DomainTime(table.DeletionMemory)
	arrived := clock.Sub(now, memory)
	if arrived < w.started {
		arrived = math.MinInt64
	}
	switch waits, first, left := w.table.ForgetDeletions(arrived); {
	case waits:
		w.forgetting = clock.Add(now, host.DomainTime(table.CommitPause))
	case left:
		w.forgetting = clock.Add(max(first, w.started), memory)
	}
}

// finishChanges computes the changed groups from their rows. A replay does not rest, because its results must not depend on its speed.
func (w *latest) finishChanges(now int64, plain, whole bool, take func(whole bool)) {
	began, host := time.Now(), w.host
	w.table.EmitChanges(now, func(columns []arrow.Array, rows int) (program.Result, error) {
		frame := program.Frame{Rows: rows, Now: now}
		frame.Input = columns
		return w.arguments.Run(host.Machine(), &frame)
	}, plain, whole, mostEmissions, take)
	if !w.host.Env().Replayed {
		w.rested = clock.Add(w.host.Clock().Now(), host.DomainTime(restFactor*time.Since(began)))
	}
}
