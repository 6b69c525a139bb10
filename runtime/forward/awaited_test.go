package forward

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/ack"
	"nervix/runtime/interconnect"
)

// admitted has b admit one awaited row of a, and returns its root there and its share here.
func admitted(w *world, a, b *process) (*ack.Root, ack.Share) {
	e := b.receiver("r", plain)
	rows, root := awaitedRows(nil, 1)
	require.NoError(w, send(w.Context(), a.sender("r"), rows).wait())
	elapse(0)
	return root, e.Take().Acks.Row(0)
}

// vouch reports a success by hand, for the only batch of a.
func (p *process) vouch(w *world, a *process, registration uint64) *message.ReportAnswer {
	answer, err := interconnect.Call(w.Context(), p.hub, "a", operation.RelayReport, &message.Report{
		Epoch: a.hub.Epoch(), Outcomes: []message.Outcomes{{Registration: registration, Succeeded: []byte{1}}}, Held: []uint64{registration},
	})
	require.NoError(w, err)
	return answer
}

func TestHeldRowsAreReportedTenTimesASecondAndSweptMeanwhile(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		inASecond := func() []int64 {
			elapse(time.Second + cadence/2)
			reports, looks := b.reports.Load(), a.looks.Load()
			elapse(time.Second)
			return []int64{b.reports.Load() - reports, a.looks.Load() - looks - int64(time.Second/announceInterval)}
		}
		require.Equal(w, []int64{0, 0}, inASecond())
		require.Zero(w, a.awaited.oldest())
		_, share := admitted(w, a, b)
		require.Equal(w, []int64{10, 10}, inASecond())
		require.InDelta(w, 2*time.Second, a.awaited.oldest(), float64(cadence))
		share.Resolve(nil)
		require.Equal(w, []int64{0, 0}, inASecond())
		require.Zero(w, a.awaited.oldest())
	})
}

func TestOutcomesTravelOnTheConnectionsOfTheReceiver(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		b.hub.Leave("a")
		root, share := admitted(w, a, b)
		share.Resolve(nil)
		elapse(5 * time.Second)
		require.Equal(w, 1, root.Open())
		require.NoError(w, b.hub.Join(interconnect.Target{Node: "a", Endpoint: "a:1"}))
		<-root.Done()
		require.NoError(w, root.Err(0))
	})
}

func TestOnlyTheNodeThatHasTheRowsSettlesThem(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		root, _ := admitted(w, a, b)
		defer w.stop("c")
		w.start("c").vouch(w, a, a.numbers.Load())
		require.Equal(w, 1, root.Open())
		b.vouch(w, a, a.numbers.Load())
		require.Zero(w, root.Open())
	})
}

func TestTheFirstOutcomeStands(t *testing.T) {
	t.Run("a failure", func(t *testing.T) {
		calm(t, func(w *world, a, b *process) {
			root, _ := admitted(w, a, b)
			w.Cut("a", "b")
			<-root.Done()
			w.Heal("a", "b")
			number := a.numbers.Load()
			abandoned := b.vouch(w, a, number).Abandoned
			require.Len(w, abandoned, 1)
			require.Equal(w, number, abandoned[0].Registration)
			require.ErrorIs(w, root.Err(0), failure.CodeOutcomeLost)
			require.Equal(w, 1, root.Failures())
		})
	})
	t.Run("a success", func(t *testing.T) {
		calm(t, func(w *world, a, b *process) {
			root, share := admitted(w, a, b)
			share.Resolve(nil)
			<-root.Done()
			w.Cut("a", "b")
			elapse(time.Minute)
			require.False(w, root.Failed())
		})
	})
}

func TestAFrozenSenderFailsNothingWhenItWakes(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		root, _ := admitted(w, a, b)
		frozen := make(chan struct{})
		a.frozen.Store(&frozen)
		w.Cut("a", "b")
		elapse(time.Minute)
		close(frozen)
		woken := time.Now()
		<-root.Done()
		require.InDelta(w, 15*time.Second, time.Since(woken), float64(2*cadence))
	})
}

func TestBothEndsGiveUpSoonerOnALostNode(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		root, share := admitted(w, a, b)
		w.Cut("a", "b")
		w.lose("a")
		w.lose("b")
		elapse(ack.Lease + cadence)
		require.ErrorIs(w, root.Err(0), failure.CodeOutcomeLost)
		elapse(operation.RelayReport.Deadline)
		require.True(w, share.Abandoned())
	})
}

func TestABatchThatIsNotAdmittedEndsOnlyWithItsSender(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		e := b.receiver("r", plain)
		require.NoError(w, e.Shut(w.Context()))
		ctx, cancel := context.WithCancel(w.Context())
		rows, root := awaitedRows(nil, 1)
		on := send(ctx, a.sender("r"), rows)
		elapse(6 * time.Minute)
		require.Equal(w, 1, root.Open())
		cancel()
		require.Error(w, on.wait())
		require.ErrorIs(w, root.Err(0), failure.CodeExecutionStopped)
		require.Zero(w, a.awaited.count())
		require.Zero(w, e.tracker.Outstanding())
		require.Zero(w, b.hub.Stats().Memory[operation.BudgetRelay])
	})
}

func TestAStopFailsEveryAwaitedBatch(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		registered, _ := admitted(w, a, b)
		s := a.sender("r")
		for s.place <- struct{}{}; len(a.awaited.slots) < mostAwaited; {
			a.awaited.slots <- struct{}{}
		}
		ctx, cancel := context.WithCancel(w.Context())
		rows, waiting := awaitedRows(nil, 2)
		on := send(ctx, s, rows)
		elapse(time.Second)
		cancel()
		require.Error(w, on.wait())
		a.Close()
		require.ErrorIs(w, registered.Err(0), failure.CodeOutcomeLost)
		require.ErrorIs(w, waiting.Err(0), failure.CodeExecutionStopped)
	})
}
