package emit

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/node"
	"nervix/runtime/node/nodetest"
)

func TestABarrierWaitsForRowsThatAreStagedAgain(t *testing.T) {
	env := nodetest.Mounting(t, connector.System{OpenSink: func(context.Context, connector.SinkConfig) (connector.Sink, error) { return nodetest.NullSink{}, nil }})
	made, err := New(t.Context(), env, &revision.Node{}, &revision.Emitter{
		Inputs: []revision.Input{{Relay: 0}}, Sink: &revision.NatsSink{}, Construction: nodetest.Inherit(2),
	})
	require.NoError(t, err)
	e, rows := made.work, nodetest.Orders(env, 1)[0]
	e.stage = stage{used: true, policy: revision.Commit{Interval: int64(time.Hour), MaxBytes: node.MostStaged}}
	rows.Acks = ack.Uniform(ack.NewRoot(1, env.Tracker), rows.Rows)
	e.Consume(t.Context(), 0, rows, nil)
	e.publishAll(t.Context())

	passed := e.Fence()
	require.False(t, passed())
	for _, diverted := range []bool{true, false} {
		made.Divert(diverted)
		e.Tick(t.Context(), e.host.Clock().Now())
		require.Equal(t, diverted, e.stage.rows == 0)
		require.False(t, passed(), "diverted: %t", diverted)
	}
	e.commit(t.Context())
	require.True(t, passed())
}
