package node

import (
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/stretchr/testify/require"

	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/relay"
)

func TestOutletJoinsWhatHasQueuedUpToItsBound(t *testing.T) {
	inbox := relay.NewInbox(func() int { return relay.Unbounded }, make(chan struct{}, 1))
	o := &Outlet{Task: &Task{inputs: []*input{{consumer: &relay.Consumer{Inbox: inbox}}}}}
	const tenth = joinedBytes / 10
	for _, tenths := range []int{1, 2, 3, 5, 11, 4, 1} {
		rows := tenths * tenth
		require.True(t, inbox.Offer(&batch.Batch{Rows: rows, Columns: []arrow.Array{columnar.Fixed(arrow.PrimitiveTypes.Uint8, rows, nil, make([]byte, rows))}}))
	}
	var deliveries [][]int
	for b := inbox.Take(); b != nil; b = inbox.Take() {
		o.Task.worked++
		for _, parts := range o.gather(b) {
			var tenths []int
			for _, part := range parts {
				tenths = append(tenths, part.Rows/tenth)
			}
			deliveries = append(deliveries, tenths)
		}
	}
	require.Equal(t, [][]int{{1, 2, 3}, {5}, {11}, {4, 1}}, deliveries)
	require.Equal(t, 7, o.Task.worked)
}
