package node

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/columnar"
	"nervix/runtime/node/outbox"
)

func TestSavedResultHoldsAWideKeyOnce(t *testing.T) {
	d := correlating(t, revision.MatchOrderEarliest)
	wide, _ := d.batch(order{strings.Repeat("x", 1<<20), 1})
	b := unpaired(d.task.env, 200)
	b.Keys = wide.Keys
	r := &outbox.Result{Count: b.Rows, Route: d.task.outputs[0], Rows: b}
	require.Less(t, columnar.Bytes(r.Saved().Columns), int64(8<<20))
}
