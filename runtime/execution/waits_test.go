package execution

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/pause"
)

// aSecond is a context that ends before any timeout of a bench.
func aSecond(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	t.Cleanup(cancel)
	return ctx
}

// A change that waits keeps neither the next one nor Close beyond their time, and is not told that it failed.
func TestRunningChangeHoldsNobodyBeyondTheirTime(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		b.run(b.passing("pass"))
		b.jam()
		ctx, cancel := context.WithCancel(t.Context())
		paused := make(chan error, 1)
		go func() {
			_, err := b.engage(ctx, []string{"out"}, false)
			paused <- err
		}()
		synctest.Wait()
		began := time.Now()
		require.ErrorIs(t, b.host.Activate(aSecond(t), "shop"), context.DeadlineExceeded)
		b.host.Close(aSecond(t))
		require.Equal(t, 2*time.Second, time.Since(began))
		cancel()
		require.Equal(t, context.Canceled, <-paused)
	})
}

func TestSourceThatNeverStartsCanBeStopped(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		b.host.config.Connectors["ENDPOINT"] = connector.System{
			OpenSource: func(context.Context, connector.SourceConfig) (connector.Source, error) { return &slow{}, nil },
		}
		r := b.passing("pass")
		_, err := b.host.Prepare(t.Context(), pause.Alone, r, &revision.ExecutionDelta{Change: &revision.Install{}})
		require.NoError(t, err)
		activated := make(chan error, 1)
		go func() { activated <- b.host.Activate(t.Context(), "shop") }()
		synctest.Wait()
		b.inPlace(passive(r), &revision.Lifecycle{Mode: revision.BuildModePassive})
		require.NoError(t, <-activated)
	})
}

func TestSinkThatNeverOpensFailsTheBuild(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		b.host.config.Connectors["NATS"] = connector.System{OpenSink: func(ctx context.Context, _ connector.SinkConfig) (connector.Sink, error) {
			<-ctx.Done()
			return nil, ctx.Err()
		}}
		_, err := b.host.Prepare(t.Context(), pause.Alone, b.passing("pass"), &revision.ExecutionDelta{Change: &revision.Install{}})
		require.ErrorIs(t, err, failure.CodeBuildFailed)
	})
}

func TestSourceThatEndsSlowlyIsExchangedInPlace(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		b.endSlowly()
		b.host.config.GateTimeout = time.Second
		r := b.passing("pass")
		b.run(r)
		require.NoError(t, b.move(1, r.Clone(), exchange(r.Nodes[0], "in", "out")).Cause)
	})
}

// A change that gives saved state another meaning does not wait for a window that is held back.
func TestCheckpointerOfABusyNodeIsReplaced(t *testing.T) {
	b := newDisk(t).start()
	one := revision.WindowBound{Messages: 1}
	r := b.with(base(), "sums", countAndSum(one, one), sumRoute())
	b.run(r)
	b.pause("out")
	b.feed(`{"tenant":"a","amount":1}`)
	sums := b.host.Domain("shop").Snapshot().byID[r.Nodes[2].Identity].task
	require.Eventually(t, func() bool { return sums.Moves() == 2 }, 30*time.Second, time.Millisecond)
	next := r.Clone()
	next.Nodes[2].State = &revision.StateMeaning{Text: "another"}
	require.NoError(t, b.move(1, next, &revision.Dynamic{}).Cause)
}
