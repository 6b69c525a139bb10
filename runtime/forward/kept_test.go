package forward

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/operation"
	"nervix/runtime/batch"
)

func awaitedRow(id int64) *batch.Batch {
	b, _ := awaitedRows(nil, id)
	return b
}

// busyChannel returns the ends of a channel whose stream is kept.
func busyChannel(w *world, a, b *process) (*Sender, *end) {
	s, e := a.sender("r"), b.receiver("r", plain)
	for range 3 {
		require.NoError(w, send(w.Context(), s, awaitedRow(0)).wait())
		e.Take()
	}
	require.Equal(w, 2*operation.KeptBody, b.hub.Stats().Memory[operation.BudgetRelay])
	return s, e
}

func TestAStopInOrderLeavesNoBatchOfAKeptStreamInDoubt(t *testing.T) {
	for _, pause := range []time.Duration{0, time.Millisecond, operation.KeptIdle - 1, operation.KeptIdle} {
		calm(t, func(w *world, a, b *process) {
			s, e := busyChannel(w, a, b)
			later := make(chan *sending, 1)
			time.AfterFunc(pause, func() { later <- send(w.Context(), s, awaitedRow(1)) })
			began := time.Now()
			e.Finish(w.Context())
			require.Less(w, time.Since(began), 2*operation.KeptIdle)
			w.stop("b")
			require.Nil(w, e.Take())
			elapse(time.Second)
			e = w.start("b").receiver("r", plain)
			require.NoError(w, (<-later).wait(), pause)
			require.Equal(w, []int64{1}, idsOf(e.Take()))
		})
	}
}

// A node that stops drops what its transport has not written yet.
func TestFinishWaitsUntilTheSenderHasItsAnswer(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		s, e := busyChannel(w, a, b)
		ctx, cancel := context.WithCancel(w.Context())
		refused := send(ctx, s, awaitedRow(1))
		e.Finish(w.Context())
		reason := s.reason.Load()
		cancel()
		require.Error(w, refused.wait())
		require.Equal(w, &waitsForRoom, reason)
	})
}

func TestABatchWaitsForItsDomainWithoutDoubt(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		s, _ := busyChannel(w, a, b)
		b.Withdraw("d")
		waiting := send(w.Context(), s, awaitedRow(1))
		elapse(10 * time.Millisecond)
		w.stop("b")
		e := w.start("b").receiver("r", plain)
		require.NoError(w, waiting.wait())
		require.Equal(w, []int64{1}, idsOf(e.Take()))
	})
}

func TestRowsThatNoSourceAwaitsAreNeverSentUnasked(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		s, _ := busyChannel(w, a, b)
		w.Cut("a", "b")
		ctx, cancel := context.WithTimeout(w.Context(), 3*time.Second)
		defer cancel()
		lost, err := s.Send(ctx, rowsOf(1), false)
		require.Error(w, err)
		require.Zero(w, lost)
		require.Equal(w, []int64{1}, idsOf(s.Unsent()[0]), "the row stays for the next owner")
	})
}
