package execution

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector"
	"nervix/runtime/report"
)

// slowReporter holds the decoding of a group up at its broken line.
type slowReporter struct{}

func (slowReporter) Report(report.Event) { time.Sleep(100 * time.Millisecond) }

// A group that is being decoded when a pause begins leaves before the gates close.
func TestPauseWaitsForDecoding(t *testing.T) {
	for _, whole := range []bool{false, true} {
		inBubble(t, func(t *testing.T, b *bench) {
			b.host.config.Reporter = slowReporter{}
			b.run(b.passing("pass"))
			const rows = 2000 // so many are decoded outside the lock of the ingestor
			go b.feed(strings.Repeat(`{"tenant":"a","amount":1}`+"\n", rows) + "broken")
			synctest.Wait()
			resume, err := b.host.Pause(t.Context(), "shop", []string{"in", "out"}, whole)
			require.NoError(t, err)
			defer resume()
			require.Len(t, b.await("nothing", count(0)), rows)
		})
	}
}

// feeder is a source that always has a large group. It tells when it begins to admit one.
type feeder struct{ ready, admitting chan struct{} }

func (f feeder) Ready() <-chan struct{} { return f.ready }

func (f feeder) Run(ctx context.Context, admission connector.Admission) error {
	lines := []byte(strings.Repeat(`{"tenant":"a","amount":1}`+"\n", 2000))
	close(f.ready)
	for ctx.Err() == nil {
		select {
		case f.admitting <- struct{}{}:
		default:
		}
		if attempt, err := connector.AdmitSuspended(ctx, admission, connector.Payloads{Lines: lines}); err == nil {
			_, _ = attempt.Wait(ctx, 0)
		}
	}
	return nil
}

// Every node of a busy graph is exchanged in place, again and again.
func TestExchangesUnderLoad(t *testing.T) {
	b := newBench(t)
	b.host.config.GateTimeout = time.Minute
	admitting := make(chan struct{})
	b.host.config.Connectors["ENDPOINT"] = connector.System{OpenSource: func(context.Context, connector.SourceConfig) (connector.Source, error) {
		return feeder{make(chan struct{}), admitting}, nil
	}}
	b.run(b.passing("pass"))
	for i := range byte(60) {
		<-admitting
		b.pause("in", "out")
		require.Zero(t, b.host.Domain("shop").Outstanding())
		next := b.passing("pass")
		require.NoError(t, b.move(i+1, next, exchange(next.Nodes[i%3], "in", "out")).Cause)
	}
}
