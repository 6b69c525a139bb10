package application

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	wire "nervix/generated/session"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/handle"
)

// ingestor is a connector.Admission. It notes the first value of each batch.
type ingestor struct {
	journal[int64]
	t     *testing.T
	table *Table
	held  atomic.Pointer[connector.Held]
	roots [10]*ack.Root
	last  connector.Payloads
	stop  func()
}

func withIngestor(t *testing.T, window uint64, test func(*testing.T, *ingestor)) {
	synctest.Test(t, func(t *testing.T) {
		n := &ingestor{t: t, table: NewTable()}
		n.table.Follow(graph("a", window), here)
		n.start()
		test(t, n)
		n.stop()
		for _, root := range n.roots {
			if root != nil {
				root.Abandon(ack.ErrStopped)
			}
		}
	})
}

func (n *ingestor) start() {
	source, err := n.table.OpenSource(n.t.Context(), connector.SourceConfig{Domain: "d", Ingestor: "in"})
	require.NoError(n.t, err)
	ctx, cancel := context.WithCancel(n.t.Context())
	ended := make(chan error)
	go func() { ended <- source.Run(ctx, n) }()
	<-source.Ready()
	n.stop = func() {
		cancel()
		require.NoError(n.t, <-ended)
	}
}

func (n *ingestor) Unready(error, time.Duration) {}

func (n *ingestor) Admit(_ context.Context, payloads connector.Payloads) (connector.Attempt, error) {
	if held := n.held.Load(); held != nil {
		return nil, held
	}
	first := payloads.Record.Column(0).(*array.Int64).Value(0)
	n.roots[first] = ack.NewRoot(int(payloads.Record.NumRows()), nil)
	n.last = payloads
	n.add(first)
	return n.roots[first], nil
}

func (n *ingestor) hold() (release func()) {
	released := make(chan struct{})
	n.held.Store(&connector.Held{Released: released})
	return func() {
		n.held.Store(nil)
		close(released)
		synctest.Wait()
	}
}

func (n *ingestor) complete(batch int) { ack.Records(n.roots[batch]).Resolve(nil) }

// submit sends a batch of three rows, and notes its outcome.
func (p *peer) submit(t *testing.T, batch int, resumes bool) {
	p.submitAs(t, batch, handle.Batch{Resumes: resumes})
}

func (p *peer) submitAs(t *testing.T, batch int, as handle.Batch) {
	as.Stream = streamOf(t, fmt.Sprintf(`[{"n":%d},{"n":0},{"n":0}]`, batch), arrow.Field{Name: "n", Type: arrow.PrimitiveTypes.Int64})
	p.handle.(handle.Producer).Submit(as, func(outcome handle.Outcome) { p.add(fmt.Sprint(batch, " ", outcomeText(outcome))) })
}

func outcomeText(outcome handle.Outcome) string {
	text := outcome.Kind.String()
	if outcome.Err != nil {
		text += " " + string(failure.Project(outcome.Err)[0].Code)
	}
	if outcome.Failed != nil {
		text += fmt.Sprintf(" %b", outcome.Failed)
	}
	return text
}

func TestEachOutcome(t *testing.T) {
	withIngestor(t, 8, func(t *testing.T, n *ingestor) {
		p := attach(t, n.table, in, 8)
		for batch := range 3 {
			p.submit(t, batch+1, false)
		}
		p.handle.(handle.Producer).Submit(handle.Batch{Stream: []byte("no stream")}, func(outcome handle.Outcome) { p.add(outcomeText(outcome)) })
		require.Equal(t, []string{"NotAdmitted malformed_payload"}, p.news())
		require.Equal(t, []int64{1, 2, 3}, n.news())

		n.complete(1)
		require.Equal(t, []string{"1 Completed"}, p.news())
		for row, err := range []error{nil, ack.ErrStopped, nil} {
			n.roots[2].Share(row).Resolve(err)
		}
		require.Equal(t, []string{"2 Failed execution_stopped [10]"}, p.news())
		n.roots[3].Share(0).Resolve(nil)
		<-time.After(timeout)
		require.Equal(t, []string{"3 Failed ack_timeout [110]"}, p.news())

		p.submit(t, 4, false)
		require.Equal(t, []int64{4}, n.news())
		p.handle.Cut(wire.HandleEndRightLost, nil)
		n.complete(4)
		p.submit(t, 5, false)
		require.Equal(t, []string{"4 Unknown batch_unknown", "RightLost", "5 NotAdmitted handle_ended"}, p.news())
		require.Empty(t, n.news())
	})
}

func TestProducersShareTheWindowAndTakeTurns(t *testing.T) {
	withIngestor(t, 1, func(t *testing.T, n *ingestor) {
		eager, late := attach(t, n.table, in, 8), attach(t, n.table, in, 8)
		for batch := range 3 {
			eager.submit(t, batch+1, false)
		}
		require.Equal(t, []int64{1}, n.news())
		late.submit(t, 7, false)
		late.submit(t, 8, false)
		eager.handle.End(wire.HandleEndClosed, nil)
		for i, order := 1, []int64{1, 7, 2, 8, 3}; i < len(order); i++ {
			require.Empty(t, n.news())
			n.complete(int(order[i-1]))
			require.Equal(t, order[i:i+1], n.news())
		}
		n.complete(3)
		require.Equal(t, []string{"1 Completed", "2 Completed", "3 Completed", "Closed"}, eager.news())
	})
}

func TestNoBatchOvertakesOneThatAPauseHasRefused(t *testing.T) {
	withIngestor(t, 8, func(t *testing.T, n *ingestor) {
		p, idle := attach(t, n.table, in, 8), attach(t, n.table, in, 8)
		release := n.hold()
		p.submit(t, 1, false)
		require.Equal(t, []string{"suspended", "1 NotAdmitted admission_suspended"}, p.news())
		p.submit(t, 1, true)
		release()
		p.submit(t, 2, false) // it was on its way
		require.Equal(t, []string{"1 NotAdmitted admission_suspended", "open", "2 NotAdmitted admission_suspended"}, p.news())
		require.Empty(t, n.news())
		p.submit(t, 1, true)
		p.submit(t, 2, false)
		require.Equal(t, []int64{1, 2}, n.news())
		idle.submit(t, 3, false)
		require.Equal(t, []int64{3}, n.news())
	})
}

func TestAdmittedBatchesOutliveTheirSource(t *testing.T) {
	withIngestor(t, 1, func(t *testing.T, n *ingestor) {
		p := attach(t, n.table, in, 8)
		p.submit(t, 1, false)
		p.submit(t, 2, false)
		require.Equal(t, []int64{1}, n.news())
		n.stop()
		n.table.Follow(graph("a", 1), here)
		n.start()
		p.submit(t, 2, true)
		require.Equal(t, []string{"suspended", "2 NotAdmitted admission_suspended", "open"}, p.news())
		require.Empty(t, n.news(), "the window is still full")
		n.complete(1)
		require.Equal(t, []int64{2}, n.news())

		n.stop()
		n.table.Follow(graph("b", 1), here)
		n.start()
		n.complete(2)
		events := p.news()
		require.Equal(t, []string{"2 Completed", "ContractChanged"}, events[len(events)-2:])
	})
}
