package ack

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// A group stays open until its last row is settled, also when it was joined with rows that nobody tracks.
func TestCounterCoversUntrackedRows(t *testing.T) {
	tracker := &Tracker{}
	joined := Concat([]Set{Uniform(NewRoot(1, tracker), 10), {}}, []int{10, 5})
	untracked, tracked := []int32{10, 11, 12, 13, 14}, []int32{0, 1, 2, 3, 4, 5, 6, 7, 8, 9}
	first, second := joined.Copy(untracked), joined.Copy(tracked)
	first.Resolve(nil)
	second.Copy([]int32{0, 1, 2, 3, 4}).Resolve(nil)
	require.Equal(t, 1, tracker.Outstanding(), "5 of the 10 rows are open")
	second.Copy([]int32{5, 6, 7, 8, 9}).Resolve(nil)
	require.Zero(t, tracker.Outstanding())
}

// chain intercepts outcomes and passes them on at once.
func chain(parent Set, rows int, settled func(row int, err error)) Set {
	return Intercept(parent, rows, func(row int, err error, share Share) {
		settled(row, err)
		share.Resolve(err)
	})
}
