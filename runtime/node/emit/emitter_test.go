package emit

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/driver"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/node/nodetest"
	"nervix/runtime/node/operator"
)

// countingSink notes the size of each Publish, and gives all records the same outcome.
type countingSink struct {
	nodetest.NullSink
	outcome error
	sizes   []int
}

func (s *countingSink) Publish(_ context.Context, messages []connector.Message, outcomes []error) {
	s.sizes = append(s.sizes, len(messages))
	connector.Fill(outcomes, s.outcome)
}

// flushOnce gives some batches to an emitter with EXACTLY ONCE, flushes it, and returns the root of the last batch.
func flushOnce(t *testing.T, env *operator.Environment, sink connector.Sink, batches int, staged bool) (root *ack.Root) {
	env.Connectors[driver.Kafka] = connector.System{OpenSink: func(context.Context, connector.SinkConfig) (connector.Sink, error) { return sink, nil }}
	e, err := New(t.Context(), env, &revision.Node{}, &revision.Emitter{
		Inputs: []revision.Input{{Relay: 0}}, Sink: &revision.KafkaSink{Topic: "t", Positions: "p"}, Construction: nodetest.Inherit(2),
		Flush: revision.Flush{Interval: int64(time.Hour)}, Delivery: revision.Delivery{Retry: connector.DefaultRetry},
	})
	require.NoError(t, err)
	e.work.stage.used = staged
	ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
	defer cancel()
	orders := nodetest.Orders(env, 1)
	for _, b := range orders[:batches] {
		root = ack.NewRoot(b.Rows, env.Tracker)
		b.Acks = ack.Records(root)
		e.work.Consume(ctx, 0, b, nil)
	}
	e.work.Flush(ctx)
	require.Zero(t, e.work.Held())
	return root
}

func TestADeposedEmitterGivesItsRowsUpAtOnce(t *testing.T) {
	for name, c := range map[string]struct {
		thawed, staged bool
		writes         int
	}{"fenced": {writes: 1}, "thawed": {thawed: true}, "thawed before a commit": {thawed: true, staged: true}} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				env, _ := nodetest.Environment(t)
				env.Permit = func(_ context.Context, _ string, _ revision.Identity, fenced bool) error {
					if fenced || c.thawed {
						return ack.ErrStopped
					}
					return nil
				}
				sink := &countingSink{outcome: (&failure.SinkUnavailable{}).WithCause(&failure.EmitterFenced{})}
				began := time.Now()
				root := flushOnce(t, env, sink, 1, c.staged)
				require.Zero(t, time.Since(began))
				require.Len(t, sink.sizes, c.writes)
				require.ErrorIs(t, root.Err(0), ack.ErrStopped)
			})
		})
	}
}

func TestAFlushIsOneTransaction(t *testing.T) {
	env, _ := nodetest.Environment(t)
	sink := &countingSink{}
	flushOnce(t, env, sink, 30, false)
	require.Equal(t, []int{30 * nodetest.Rows}, sink.sizes)
}
