package node

import (
	"testing"

	"nervix/generated/failure"
	"nervix/runtime/ack"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

// A failed row of a source without acknowledgement leaves the counter of its group once.
func TestRestrictSettlesUnobservedRowsOnce(t *testing.T) {
	root := ack.NewRoot(1, nil)
	r := &operator.Rows{Acks: ack.Uniform(root, 4)}
	r.Frame.Rows = 4
	result := program.Result{Selected: []int32{1, 3}, Errors: []program.RowError{{Row: 0, Failure: &failure.Overflow{}}}}
	var failed ack.Share
	r.Restrict(&result, func(_ *program.RowError, share ack.Share) { failed = share })
	failed.Resolve(nil)
	r.Acks.Row(1).Resolve(nil)
	select {
	case <-root.Done():
		t.Fatal("settled while a row is on its way")
	default:
	}
	r.Acks.Row(3).Resolve(nil)
	<-root.Done()
}
