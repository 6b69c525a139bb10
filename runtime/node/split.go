package node

import (
	"context"
	"errors"

	"nervix/generated/failure"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

// Halves takes over rows for which a program gave an error. If they were too large together, it returns the parts that
// the caller processes in their place. Otherwise it settles them.
func (h *Host) Halves(r *operator.Rows, err error) (parts []*operator.Rows) {
	shared := r.ScriptFailure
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
		h.FailAll(r, err)
		return nil
	}
	before := 0
	for _, selected := range r.Frame.Halves() {
		part := r.Part(selected, before)
		part.ScriptFailure = shared
		parts, before = append(parts, part), before+len(selected)
	}
	return parts
}

// FailAll settles rows for which a program gave no result, because the task ends, by a failed function or by a defect.
func (h *Host) FailAll(r *operator.Rows, err error) {
	if errors.Is(err, failure.CodeExecutionStopped) {
		h.GiveUpRows(r.Acks, r.Count(), err)
		return
	}
	h.Internal(err, r.Count())
	if !h.staging || !h.persisting { // otherwise Internal has counted them
		h.CountDropped(r.Acks.Unawaited(r.Count()))
	}
	r.Acks.Resolve(err)
}

// maximumPersisted bounds the results of a change whose rows had to be split. They are stored in one write with the state,
// so no consumer can take a part before the next is made.
const maximumPersisted = 256 << 20

var errTooLargeToPersist = &failure.InvalidArgument{Operation: "batch", Reason: "its results are larger than the 256 MiB that are saved at once"}

// postponed are rows of a route that wait for the end of a change, when their parts can be published one by one.
type postponed struct {
	out  *output
	rows *operator.Rows
}

// runHalves constructs the output of rows for which the route gave an error; see Halves.
func (o *output) runHalves(ctx context.Context, r *operator.Rows, err error) {
	t := o.task
	for _, part := range t.host.Halves(r, err) {
		switch {
		case !t.staging:
			o.Run(ctx, part)
			o.makeRoom(ctx)
		case !t.persisting:
			t.postponed = append(t.postponed, postponed{o, part})
		case t.persistBytes < maximumPersisted:
			o.Run(ctx, part)
		default:
			failed := make([]operator.FailedRow, part.Frame.Rows)
			for row := range failed {
				failed[row] = operator.FailedRow{
					Row: int32(row), Code: "evaluation", Operation: program.OperationSet.String(), Index: -1, Cause: errTooLargeToPersist, Share: part.Acks.Remove(row),
				}
			}
			o.failed.Apply(ctx, part, failed, nil)
		}
	}
}

// runPostponed constructs what a change has left.
func (t *Task) runPostponed(ctx context.Context) {
	list := t.postponed
	t.postponed = nil
	for _, p := range list {
		p.out.Run(ctx, p.rows)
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
