package node

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/ack"
)

// The TTL first refuses further pins and then marks the branch as evicted. A row may come in between.
func TestRowOfAnExpiringBranchStaysWithItsSource(t *testing.T) {
	d := drive(t, &revision.Processor{Inputs: []revision.Input{{}}, Operation: &revision.Reorderer{}})
	b, root := d.batch(order{"a", 1}, order{"b", 2})
	b.Keys.Table[0].Unpin() // a count below zero refuses pins
	d.task.take(t.Context(), 0, b)
	require.ErrorIs(t, root.Err(0), ack.ErrEvicted)
	require.NoError(t, root.Err(1))
}

func TestOnlyPatientRowsGatherForAWrite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := drive(t, &revision.Processor{Inputs: []revision.Input{{}}, Operation: &revision.Reorderer{}})
		d.env.Saves = true
		urged := func(after time.Duration, patient ...bool) bool {
			for _, is := range patient {
				b, root := d.batch(order{"a", 1})
				root.Patient = is
				d.task.take(t.Context(), 0, b)
			}
			time.Sleep(after)
			synctest.Wait()
			select {
			case <-d.task.Saved().Urgent():
				return true
			default:
				return false
			}
		}
		require.False(t, urged(gatherTime-1, true))
		require.True(t, urged(1, true), "later rows do not put the write off")
		require.False(t, urged(0, true))
		require.True(t, urged(0, false), "a sender waits")
		require.True(t, urged(gatherTime))
	})
}
