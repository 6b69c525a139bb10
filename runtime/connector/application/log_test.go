package application

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/protocol"
	wire "nervix/generated/session"
	"nervix/runtime/ack"
	"nervix/runtime/handle"
)

func claim(table *Table, what handle.Claim) (p *peer, err error) {
	p = &peer{claim: what}
	p.handle, err = table.Open(in, p)
	return p, err
}

func holding(t *testing.T, table *Table, what handle.Claim) *peer {
	p, err := claim(table, what)
	require.NoError(t, err)
	return p
}

func TestALogIsCommittedAndNeverRewound(t *testing.T) {
	withIngestor(t, 8, func(t *testing.T, n *ingestor) {
		p := holding(t, n.table, handle.Claim{Log: "l"})
		p.submitAs(t, 1, handle.Batch{Offset: 9, Lowest: 6})
		for _, wrong := range []handle.Batch{{Offset: 5}, {Offset: 12, Lowest: 13}, {Offset: lastOffset + 1}} {
			p.submitAs(t, 2, wrong)
			require.Equal(t, []string{"2 NotAdmitted invalid_offset"}, p.news())
		}
		require.Equal(t, []int64{1}, n.news())
		first := n.last
		require.EqualValues(t, 9, first.Offset)

		holding(t, n.table, handle.Claim{Log: "l"}).submitAs(t, 3, handle.Batch{})
		require.Equal(t, []int64{3}, n.news())
		committed, opened := n.last.Log.State()
		require.Equal(t, []any{first.Log.ID, int64(6), int64(ack.NeverRewound)}, []any{n.last.Log.ID, committed, opened})

		holding(t, n.table, handle.Claim{User: "other", Log: "l"}).submitAs(t, 4, handle.Batch{})
		require.Equal(t, []int64{4}, n.news())
		require.NotEqual(t, first.Log.ID, n.last.Log.ID)
	})
}

func TestNoBatchOvertakesOneThatHasFailedInALog(t *testing.T) {
	withIngestor(t, 1, func(t *testing.T, n *ingestor) {
		p := holding(t, n.table, handle.Claim{Log: "l"})
		p.submit(t, 1, false)
		p.submit(t, 2, false)
		require.Equal(t, []int64{1}, n.news())
		n.roots[1].Abandon(ack.ErrStopped)
		require.Equal(t, []string{"1 Failed execution_stopped [111]", "2 NotAdmitted admission_suspended"}, p.news())
		p.submit(t, 3, false)
		p.submit(t, 1, true)
		require.Equal(t, []string{"3 NotAdmitted admission_suspended"}, p.news())
		require.Equal(t, []int64{1}, n.news())
	})
}

func TestTheLaterProducerKeepsALog(t *testing.T) {
	withIngestor(t, 8, func(t *testing.T, n *ingestor) {
		former := holding(t, n.table, handle.Claim{Log: "l"})
		former.submit(t, 1, false)
		require.Equal(t, []int64{1}, n.news())
		later := holding(t, n.table, handle.Claim{Log: "l"})
		require.Equal(t, []string{"1 Unknown batch_unknown", "Replaced"}, former.news())
		_, err := claim(n.table, former.claim)
		require.ErrorIs(t, err, failure.CodeHandleEnded)
		holding(t, n.table, later.claim) // the server has not noticed that its session is lost

		// The next owner knows neither of them.
		next := NewTable()
		next.Follow(graph("a", 1), here)
		former = holding(t, next, former.claim)
		holding(t, next, later.claim)
		require.Equal(t, []string{"Replaced"}, former.news())
		_, err = claim(next, former.claim)
		require.ErrorIs(t, err, failure.CodeHandleEnded)
	})
}

func TestALogWithoutAProducerGivesUpItsPlace(t *testing.T) {
	withIngestor(t, 1, func(t *testing.T, n *ingestor) {
		for i := range protocol.IngestorLogs - 1 {
			holding(t, n.table, handle.Claim{Log: fmt.Sprint(i)})
		}
		holding(t, n.table, handle.Claim{Log: "left"}).handle.End(wire.HandleEndClosed, nil)
		_, err := claim(n.table, handle.Claim{Log: "new"})
		require.ErrorIs(t, err, failure.CodeTooManyLogs)
		holding(t, n.table, handle.Claim{Log: "0"})
		<-time.After(logMemory)
		holding(t, n.table, handle.Claim{Log: "new"})
		_, err = claim(n.table, handle.Claim{Log: "left"})
		require.ErrorIs(t, err, failure.CodeTooManyLogs)
	})
}
