package node

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
)

func TestABarrierWaitsForRowsThatAreStagedAgain(t *testing.T) {
	env := mounting(t, connector.System{OpenSink: func(context.Context, connector.SinkConfig) (connector.Sink, error) { return nullSink{}, nil }})
	made, err := NewEmitter(t.Context(), env, &revision.Node{}, &revision.Emitter{
		Inputs: []revision.Input{{Relay: 0}}, Sink: &revision.NatsSink{}, Construction: benchInherit(2),
	})
	require.NoError(t, err)
	e, rows := made.work, benchOrders(env, 1)[0]
	e.stage = stage{used: true, policy: revision.Commit{Interval: int64(time.Hour), MaxBytes: mostStaged}}
	rows.Acks = ack.Uniform(ack.NewRoot(1, env.Tracker), rows.Rows)
	e.consume(t.Context(), 0, rows, nil)
	e.publishAll(t.Context())

	var b barrier
	b.unsent(made.Task)
	passed := b.fences[0]
	require.False(t, passed())
	for _, diverted := range []bool{true, false} {
		made.Divert(diverted)
		e.tick(t.Context(), e.task.clock.Now())
		require.Equal(t, diverted, e.stage.rows == 0)
		require.False(t, passed(), "diverted: %t", diverted)
	}
	e.commit(t.Context())
	require.True(t, passed())
}
