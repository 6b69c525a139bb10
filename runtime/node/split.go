package node

import (
	"context"
	"errors"

	"nervix/generated/failure"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/program"
)

// halves takes over rows for which a program gave an error. If they were too large together, it returns the parts that
// the caller processes in their place. Otherwise it settles them.
func (t *Task) halves(r *rows, err error) (parts []*rows) {
	shared := r.scriptFailure
	if shared == nil {
		shared = new(error)
	}
	switch {
	case errors.Is(err, failure.CodeScriptFailed):
		*shared = err
	case errors.Is(err, program.ErrSplit) && *shared != nil:
		err = *shared // an endless loop would else fill the memory once for each row
	}
	if !errors.Is(err, program.ErrSplit) {
		t.failAll(r, err)
		return nil
	}
	before := 0
	for _, selected := range r.frame.Halves() {
		part := r.part(selected, before)
		part.scriptFailure = shared
		parts, before = append(parts, part), before+len(selected)
	}
	return parts
}

// part returns neighbours among the selected rows, with their shares. before counts the selected rows in front of them.
func (r *rows) part(selected []int32, before int) *rows {
	part := &rows{frame: r.frame.Take(selected), marks: batch.TakeMarks(r.marks, selected), keys: r.keys.Take(selected), acks: r.acks.Copy(selected)}
	part.low, part.high = batch.TakeTimes(r.low, r.high, selected)
	for _, column := range r.order {
		part.order = append(part.order, columnar.Slice(column, before, before+len(selected)))
	}
	return part
}

// tooMany reports whether rows must be split before each gets its own copy of so many bytes.
func tooMany(rows, bytes int) bool { return rows > 1 && rows*bytes > program.MaximumBatch }

// widestKey returns the text of the largest branch key in bytes.
func widestKey(keys batch.Keys) (widest int) {
	for _, key := range keys.Table {
		bytes := 0
		for _, value := range key.Values {
			text, _ := value.(string)
			bytes += len(text)
		}
		widest = max(widest, bytes)
	}
	return widest
}

// failAll settles rows for which a program gave no result, because the task ends, by a failed function or by a defect.
func (t *Task) failAll(r *rows, err error) {
	if errors.Is(err, failure.CodeExecutionStopped) {
		t.giveUpRows(r.acks, r.count(), err)
		return
	}
	t.internal(err, r.count())
	r.acks.Resolve(err)
}

// maximumPersisted bounds the results of a change whose rows had to be split. They are stored in one write with the state,
// so no consumer can take a part before the next is made.
const maximumPersisted = 256 << 20

var errTooLargeToPersist = &failure.InvalidArgument{Operation: "batch", Reason: "its results are larger than the 256 MiB that are saved at once"}

// postponed are rows of a route that wait for the end of a change, when their parts can be published one by one.
type postponed struct {
	out  *output
	rows *rows
}

// runHalves constructs the output of rows for which the route gave an error; see halves.
func (o *output) runHalves(ctx context.Context, r *rows, err error) {
	t := o.task
	for _, part := range t.halves(r, err) {
		switch {
		case !t.staging:
			o.run(ctx, part)
			o.makeRoom(ctx)
		case !t.persisting:
			t.postponed = append(t.postponed, postponed{o, part})
		case t.persistBytes < maximumPersisted:
			o.run(ctx, part)
		default:
			failed := make([]failedRow, part.frame.Rows)
			for row := range failed {
				failed[row] = failedRow{
					row: int32(row), code: "evaluation", operation: program.OperationSet.String(), index: -1, cause: errTooLargeToPersist, share: part.acks.Remove(row),
				}
			}
			o.failed.apply(ctx, part, failed, nil)
		}
	}
}

// runPostponed constructs what a change has left.
func (t *Task) runPostponed(ctx context.Context) {
	list := t.postponed
	t.postponed = nil
	for _, p := range list {
		p.out.run(ctx, p.rows)
		p.out.makeRoom(ctx)
	}
}

// makeRoom publishes a part before the next one is made, as far as the flush policy allows, and accounts for the rest.
func (o *output) makeRoom(ctx context.Context) {
	if o.buffer != nil && o.order == nil && o.buffer.Policy().MaxBytes == 0 {
		o.flushAll(ctx)
	}
	o.task.measure()
}
