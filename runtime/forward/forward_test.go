package forward

import (
	"bytes"
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/metric"
	"nervix/generated/operation"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/tools/harness/effort"
)

var plain = Shape{Schema: rowSchema}

func TestBatchArrivesWithTimesBranchesAndPositions(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		here, there := Shape{Schema: rowSchema, Branches: branches()}, Shape{Schema: rowSchema, Branches: branches()}
		e := b.receiver("r", there)
		rows, root := awaitedRows(nil, 1, 2, 3)
		rows.High, rows.Marks = []int64{4, 5, 6}, []int64{7, 8, 9}
		rows.Keys.Table, rows.Keys.Row, _ = here.Branches.Assign([]arrow.Array{integers(10, 20, 10)}, 3, 77)
		log := &ack.Log{ID: 5}
		log.Committed.Store(100)
		root.Locate(func(record int) (*ack.Log, int64) { return log, int64(100 + record) })
		rows.Acks.Pass(42)
		require.NoError(w, send(w.Context(), a.NewSender(channel("r", "b"), here, nil), rows).wait())

		got := e.Take()
		require.Equal(w, [][]int64{{1, 2, 3}, {1, 2, 3}, {4, 5, 6}, {7, 8, 9}}, [][]int64{idsOf(got), got.Low, got.High, got.Marks})
		for row, text := range []string{`{"k":10}`, `{"k":20}`, `{"k":10}`} {
			require.Same(w, there.Branches.Find(text), got.Keys.Key(row))
			at := got.Acks.Row(row).Position()
			require.Equal(w, []int64{5, 100, int64(100 + row), 42}, []int64{int64(at.Log.ID), at.Log.Committed.Load(), at.Offset, int64(at.Path)})
		}
		gone, _ := there.Branches.Expire(77 + int64(time.Hour))
		require.Len(w, gone, 2, "a branch is idle since its ingestion, not since its arrival")

		got.Acks.Row(1).Resolve(ack.ErrEvicted)
		elapse(time.Second)
		require.ErrorIs(w, root.Err(1), failure.CodeBranchEvicted)
		require.Equal(w, 2, root.Open(), "admission is no acknowledgement")
		got.Acks.Row(0).Resolve(nil)
		got.Acks.Row(2).Resolve(nil)
		elapse(10 * time.Millisecond)
		require.True(w, ended(root.Done()), "the last outcome does not wait for the cadence")
		require.Equal(w, 1, root.Failures())
		require.False(w, e.Reporting())
	})
}

func TestFullQueueHoldsTheSenderBack(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		e, s := b.receiver("r", plain), a.sender("r")
		require.NoError(w, send(w.Context(), s, rowsOf(1)).wait())
		second := send(w.Context(), s, rowsOf(2))
		elapse(10 * time.Minute)
		waited, reason := s.Waiting()
		require.Equal(w, []any{10 * time.Minute, "there is no room in the relay"}, []any{waited, reason})
		require.Zero(w, b.hub.Stats().Memory[operation.Quotas[operation.QuotaRelay].Budget]>>10, "a batch that waits holds nothing of the transport")
		require.Equal(w, []int64{1}, idsOf(e.Take()))
		require.NoError(w, second.wait())
		require.Equal(w, []int64{2}, idsOf(e.Take()))
		require.Nil(w, e.Take())
	})
}

func TestCancelledBatchIsNeverAdmitted(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		e, s := b.receiver("r", plain), a.sender("r")
		require.NoError(w, e.Shut(w.Context()))
		ctx, cancel := context.WithTimeout(w.Context(), 3*time.Second)
		defer cancel()
		on := send(ctx, s, rowsOf(1, 2))
		require.ErrorIs(w, on.wait(), failure.CodeExecutionStopped)
		require.Equal(w, []any{0, []int64{1, 2}}, []any{on.lost, idsOf(s.Unsent()[0])})
		require.Zero(w, e.tracker.Outstanding())
		e.Open()
		require.NoError(w, send(w.Context(), s, rowsOf(3)).wait())
		require.Equal(w, []int64{3}, idsOf(e.Take()))
	})
}

func TestOfferWaitsForTheRevisionOfItsSender(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		second := message.Stamp{Source: []byte{2}, Revision: 2}
		e := b.receiver("r", plain)
		a.Install("d", second)
		on := send(w.Context(), a.sender("r"), rowsOf(1))
		elapse(time.Minute)
		require.Nil(w, e.Take())
		b.Install("d", message.Stamp{Source: second.Source, Revision: 3})
		require.NoError(w, on.wait())

		a.Install("d", first)
		require.NotNil(w, e.Take())
		require.NoError(w, send(w.Context(), a.sender("r"), rowsOf(2)).wait(), "an older sender need not wait")
		require.ErrorIs(w, send(w.Context(), a.sender("gone"), rowsOf(3)).wait(), failure.CodeDeliveryRefused)
	})
}

func TestRowsOfAnotherShapeAreRefused(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		e := b.receiver("r", Shape{Schema: arrow.NewSchema([]arrow.Field{{Name: "other", Type: arrow.PrimitiveTypes.Int64}}, nil)})
		rows, root := awaitedRows(nil, 1)
		require.ErrorContains(w, send(w.Context(), a.sender("r"), rows).wait(), "its columns are not those of the relay")
		require.ErrorIs(w, root.Err(0), failure.CodeDeliveryRefused)
		require.Nil(w, e.Take())
	})
}

func TestRestartedReceiverGetsOnlyWhatItsPredecessorCannotHaveHad(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		b.receiver("r", plain)
		b.receiver("idle", plain)
		s, idle := a.sender("r"), a.sender("idle")
		admitted, root := awaitedRows(nil, 1)
		require.NoError(w, send(w.Context(), s, admitted).wait())
		require.NoError(w, send(w.Context(), idle, rowsOf(1)).wait())
		received := send(w.Context(), s, rowsOf(2))
		elapse(time.Second)
		w.stop("b")
		unsent := send(w.Context(), idle, rowsOf(3))
		elapse(time.Second)
		b = w.start("b")
		e, other := b.receiver("r", plain), b.receiver("idle", plain)

		require.ErrorIs(w, received.wait(), failure.CodeDeliveryIndeterminate)
		require.ErrorIs(w, root.Err(0), failure.CodeOutcomeLost)
		require.NoError(w, unsent.wait())
		require.Nil(w, e.Take())
		require.Equal(w, []int64{3}, idsOf(other.Take()))
	})
}

func TestFinishedReceiverLeavesNoBatchInDoubt(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		e, s := b.receiver("r", plain), a.sender("r")
		require.NoError(w, send(w.Context(), s, rowsOf(1)).wait())
		received := send(w.Context(), s, rowsOf(2))
		elapse(time.Second)
		time.AfterFunc(5*time.Second, func() { e.Take() })
		e.Finish(w.Context())
		require.NoError(w, received.wait())
		require.Equal(w, []int64{2}, idsOf(e.Take()))

		later := send(w.Context(), s, rowsOf(3))
		elapse(time.Second)
		require.Nil(w, e.Take())
		w.stop("b")
		e = w.start("b").receiver("r", plain)
		require.NoError(w, later.wait())
		require.Equal(w, []int64{3}, idsOf(e.Take()))
	})
}

func TestProgressComesFromTheNodeThatHoldsTheRows(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		tracker, e := &ack.Tracker{}, b.receiver("r", plain)
		rows, root := awaitedRows(tracker, 1)
		require.NoError(w, send(w.Context(), a.sender("r"), rows).wait())
		silence := func(after time.Duration) time.Duration {
			before := root.Silence()
			elapse(after)
			tracker.Alive()
			return root.Silence() - min(before, root.Silence())
		}
		require.Zero(w, silence(time.Duration(effort.Times(5, 60))*time.Minute))
		w.Cut("a", "b")
		require.Equal(w, 14*time.Second, silence(14*time.Second))
		require.False(w, ended(root.Done()))
		elapse(2 * time.Second)
		require.ErrorIs(w, root.Err(0), failure.CodeOutcomeLost)
		w.Heal("a", "b")
		elapse(time.Minute)
		require.True(w, e.Take().Acks.Row(0).Abandoned(), "its source brings it again")
	})
}

// The rows of the other channel may be those that all the awaited ones wait for.
func TestChannelGoesOnWhileOthersHoldAllPlaces(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		for range mostAwaited {
			a.awaited.slots <- struct{}{}
		}
		e, s := b.receiver("r", plain), a.sender("r")
		for id := range int64(2) {
			rows, root := awaitedRows(nil, id)
			ctx, cancel := context.WithTimeout(w.Context(), time.Minute)
			require.NoError(w, send(ctx, s, rows).wait())
			next, _ := awaitedRows(nil, -1)
			require.ErrorIs(w, send(ctx, s, next).wait(), failure.CodeExecutionStopped, "a further batch waits")
			cancel()
			e.Take().Acks.Resolve(nil)
			elapse(time.Second)
			require.True(w, ended(root.Done()) && !root.Failed())
		}
	})
}

func TestAwaitedRowsCountAgainstTheBudget(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		e, s := b.receiver("r", plain), a.sender("r")
		reserved := func() []int64 { return []int64{a.config.Budget.Reserved(), b.config.Budget.Reserved()} }
		require.NoError(w, send(w.Context(), s, rowsOf(1)).wait())
		require.Equal(w, []int64{0, 0}, reserved(), "nobody awaits the row")
		e.Take()
		rows, _ := awaitedRows(nil, make([]int64, 1000)...)
		require.NoError(w, send(w.Context(), s, rows).wait())
		require.Equal(w, []int64{49_024, 49_024}, reserved())
		held := e.Take()

		rows, _ = awaitedRows(nil, 2)
		require.NoError(w, send(w.Context(), s, rows).wait())
		rows, _ = awaitedRows(nil, 3)
		ctx, cancel := context.WithTimeout(w.Context(), time.Second)
		defer cancel()
		require.Error(w, send(ctx, s, rows).wait(), "the queue is full")
		e.Take().Acks.Resolve(errUntyped)
		held.Acks.Resolve(nil)
		elapse(time.Second)
		require.Equal(w, []int64{0, 0}, reserved(), "after a success, a failure and a withdrawal")
	})
}

func TestFullBudgetHoldsAwaitedRowsBack(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		e, s, others := b.receiver("r", plain), a.sender("r"), b.config.Budget.Open(metric.HoldingState, "d", "others")
		others.Set(memoryLimit)
		rows, _ := awaitedRows(nil, 1)
		require.NoError(w, send(w.Context(), s, rows).wait(), "the channel holds nothing else")
		e.Take()

		rows, root := awaitedRows(nil, 2)
		ctx, cancel := context.WithTimeout(w.Context(), time.Minute)
		defer cancel()
		require.Error(w, send(ctx, s, rows).wait())
		require.True(w, root.Failed())
		require.NotErrorIs(w, root.Err(0), failure.CodeDeliveryIndeterminate)

		rows, _ = awaitedRows(nil, 3)
		waiting := send(w.Context(), s, rows)
		elapse(time.Minute)
		require.False(w, ended(waiting.done))
		require.Nil(w, e.Take())
		require.Equal(w, memoryLimit+charge(1), b.config.Budget.Reserved(), "its body is not taken")
		others.Set(0)
		elapse(2 * roomPause)
		require.True(w, ended(waiting.done))
		require.Equal(w, []int64{3}, idsOf(e.Take()))
	})
}

func TestRowIsAbandonedWithItsAttempt(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		e, given, waiting := b.receiver("r", plain), ack.NewRoot(1, nil), ack.NewRoot(1, nil)
		rows := rowsOf(1, 2)
		rows.Acks = ack.Shares([]ack.Share{given.Share(0), waiting.Share(0)})
		require.NoError(w, send(w.Context(), a.sender("r"), rows).wait())
		given.Abandon(&failure.AckTimeout{})
		elapse(time.Second)
		got := e.Take()
		require.Equal(w, []bool{true, false}, []bool{got.Acks.Row(0).Abandoned(), got.Acks.Row(1).Abandoned()})
		require.NotZero(w, e.tracker.Failures())
	})
}

func TestReportForAnEarlierProcessSettlesNothing(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		e := b.receiver("r", plain)
		rows, _ := awaitedRows(nil, 1)
		require.NoError(w, send(w.Context(), a.sender("r"), rows).wait())
		old := e.Take()
		w.stop("a")
		rows, root := awaitedRows(nil, 2) // the new process registers it under the same number
		require.NoError(w, send(w.Context(), w.start("a").sender("r"), rows).wait())
		old.Acks.Resolve(nil)
		elapse(time.Minute)
		require.Equal(w, 1, root.Open())
	})
}

// The text of the failure is what the log of the step shows.
func TestFailedBatchTellsWhyItsNodeWasNotReached(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		b.receiver("r", plain)
		s := a.sender("r")
		require.NoError(w, send(w.Context(), s, rowsOf(1)).wait())
		for _, code := range []failure.Code{failure.CodeDeliveryIndeterminate, failure.CodeDeliveryRefused} {
			ctx, cancel := context.WithTimeout(w.Context(), time.Minute)
			on := send(ctx, s, rowsOf(2))
			elapse(time.Second) // the first of them is received, and waits for room
			w.Cut("a", "b")
			err := on.wait()
			cancel()
			require.ErrorIs(w, err, code)
			cause, typed := failure.Of(errors.Unwrap(err))
			require.True(w, typed, err)
			require.ErrorIs(w, cause, failure.CodeExchangeTimeout)
			require.ErrorContains(w, err, cause.Error())
		}
	})
}

func TestOnlyADrainGivesUpOnALostNode(t *testing.T) {
	calm(t, func(w *world, a, _ *process) {
		var skipsWait atomic.Bool
		w.Cut("a", "b")
		w.lose("b")
		s := a.NewSender(channel("r", "b"), plain, skipsWait.Load)
		on := send(w.Context(), s, rowsOf(1))
		elapse(time.Minute)
		require.False(w, ended(on.done))
		skipsWait.Store(true)
		require.ErrorIs(w, on.wait(), failure.CodeDeliveryRefused)
		require.Equal(w, []any{0, []int64{1}}, []any{on.lost, idsOf(s.Unsent()[0])})
	})
}

func TestLargeBatchArrivesInPieces(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		shape := Shape{Schema: arrow.NewSchema([]arrow.Field{{Name: "text", Type: arrow.BinaryTypes.String}}, nil)}
		e, texts := b.receiver("r", shape), array.NewStringBuilder(memory.DefaultAllocator)
		for range 3 {
			texts.Append(strings.Repeat("x", mostBytes*2/3))
		}
		rows, root := awaitedRows(nil, 1, 2, 3)
		rows.Schema, rows.Columns = shape.Schema, []arrow.Array{texts.NewArray()}
		on := send(w.Context(), a.NewSender(channel("r", "b"), shape, nil), rows)
		for id := range int64(3) {
			elapse(time.Minute)
			piece := e.Take()
			require.Equal(w, []int64{id + 1}, piece.Low)
			piece.Acks.Resolve(nil)
		}
		require.NoError(w, on.wait())
		elapse(time.Second)
		require.True(w, ended(root.Done()) && !root.Failed())
	})
}

func TestEveryProcessLearnsOfSubscriptions(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		watched := []Channel{{Domain: "d", Relay: "r", Role: message.RoleWatched, Peer: "a"}}
		one, other := a.Watch(w.Context(), "d", "r"), a.Watch(w.Context(), "d", "r")
		require.Equal(w, watched, b.Watchers("d"))
		w.stop("b")
		b = w.start("b")
		one()
		elapse(time.Second)
		require.Equal(w, watched, b.Watchers("d"))
		other()
		elapse(time.Second)
		require.Empty(w, b.Watchers("d"))
	})
}

func FuzzDecodeBody(f *testing.F) {
	shape := Shape{Schema: rowSchema, Branches: branches()}
	rows, root := awaitedRows(nil, 1, 2)
	root.Locate(func(record int) (*ack.Log, int64) { return &ack.Log{ID: 1}, int64(record) })
	rows.Keys.Table, rows.Keys.Row, _ = shape.Branches.Assign([]arrow.Array{integers(10, 20)}, 2, 0)
	columns := shape.tableOf(rows)
	columns.addPositions(rows)
	var body bytes.Buffer
	require.NoError(f, shape.encode(&body, columns, rows))
	f.Add(body.Bytes())
	f.Fuzz(func(t *testing.T, body []byte) {
		got, rest, err := Shape{Schema: rowSchema, Branches: branches()}.decode(bytes.Clone(body))
		if err == nil {
			_, err = rest.shares(got, nil, []*ack.Log{{}, {}})
		}
		for row := 0; err == nil && row < got.Rows; row++ {
			requireWhole(t, got, row)
		}
	})
}

func requireWhole(t *testing.T, b *batch.Batch, row int) {
	require.Len(t, b.High, b.Rows)
	require.NotPanics(t, func() { _, _ = b.Keys.Key(row), b.Acks.Row(row).Position() })
}
