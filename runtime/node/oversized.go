package node

import (
	"context"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	"nervix/runtime/columnar"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

// Values are oversized when they take more than oversizedRow bytes a row, and oversizedFactor times their input on top.
// Memory pressure pauses sources, which is too late for those: the records that are already in can fill the machine.
const (
	oversizedRow    = 1 << 10
	oversizedFactor = 4
)

var errOversized = &failure.InvalidArgument{Operation: "row", Reason: "the values to keep are far larger than the row, and the memory for such values is used up"}

// RefuseOversized returns nil when the node has room to keep computed values. Otherwise it returns a result in which
// every row fails. The shares of the memory are small because saving state copies it several times.
func (h *Host) RefuseOversized(r *operator.Rows, kept []arrow.Array, operation program.Operation) *program.Result {
	bytes, memory := columnar.Bytes(kept), h.env.Budget
	if usual := int64(r.Count()) * oversizedRow; bytes <= usual || memory == nil || bytes <= usual+oversizedFactor*columnar.Bytes(r.Frame.Input) {
		return nil
	}
	more := h.accounts.oversized + bytes
	if more+h.accounts.state.Bytes()+h.accounts.routes.Bytes() <= memory.Limit()/8 && more+memory.Reserved() <= memory.Limit()/2 {
		h.accounts.oversized = more
		return nil
	}
	refused := &program.Result{Selected: []int32{}}
	for _, column := range kept {
		refused.Columns = append(refused.Columns, columnar.Slice(column, 0, 0))
	}
	for _, half := range r.Frame.Halves() {
		for _, row := range half {
			refused.Errors = append(refused.Errors, program.RowError{Row: row, Index: -1, Operation: operation, Failure: errOversized})
		}
	}
	return refused
}

// KeepValues computes the values that a transform keeps of its rows, and leaves the failed rows out. It reports false
// when it has settled the rows, or passed them to process in parts.
func (h *Host) KeepValues(ctx context.Context, r *operator.Rows, values *program.Values, operation program.Operation, to operator.Transform) (program.Result, bool) {
	result, err := values.Run(&h.machine, &r.Frame)
	if err != nil {
		for _, part := range h.Halves(r, err) {
			to.Process(ctx, part)
		}
		return result, false
	}
	if refused := h.RefuseOversized(r, result.Columns, operation); refused != nil {
		result = *refused
	}
	h.FailRoutes(ctx, r, &result)
	return result, true
}

// failOversized fails the rows of a route that has no room to keep their values, and reports whether it did.
func (o *output) failOversized(ctx context.Context, r *operator.Rows, kept []arrow.Array) bool {
	refused := o.task.host.RefuseOversized(r, kept, program.OperationSet)
	if refused != nil {
		o.failed.Apply(ctx, r, operator.FailedRows(r, refused), nil)
	}
	return refused != nil
}
