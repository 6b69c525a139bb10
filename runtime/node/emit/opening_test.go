package emit

import (
	"context"
	"io"
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/node"
	"nervix/runtime/node/nodetest"
)

// Content that is bound and not here fails the build, as that of other models does.
func TestMissingContentFailsTheBuild(t *testing.T) {
	env := nodetest.Mounting(t, connector.System{})
	env.Content = nodetest.Place("")
	_, err := New(t.Context(), env, &revision.Node{Identity: revision.Identity{Name: "out"}}, &revision.Emitter{
		Inputs: []revision.Input{{Relay: 0}}, Sink: &revision.NatsSink{}, Construction: nodetest.Inherit(2),
	})
	require.ErrorIs(t, err, failure.CodeResourceMissing)
	var step *failure.BuildStep
	require.ErrorAs(t, err, &step)
	require.Equal(t, "resource", step.Step)
}

// An emitter shows from its start on why its sink cannot be used, and opens it with a delivery.
func TestSinksAreOpenedLater(t *testing.T) {
	broken := true
	env := nodetest.Mounting(t, connector.System{OpenSink: func(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
		require.Equal(t, "/content/ca.pem", config.Client.Settings[0].Value)
		if broken {
			return nil, &failure.ConnectorSetting{Client: "c", Setting: "file", Reason: "is missing"}
		}
		return nodetest.NullSink{}, nil
	}})
	made, err := New(t.Context(), env, &revision.Node{Identity: revision.Identity{Name: "out"}}, &revision.Emitter{
		Inputs: []revision.Input{{Relay: 0}}, Sink: &revision.NatsSink{}, Construction: nodetest.Inherit(2),
	})
	require.NoError(t, err)
	require.EqualError(t, made.Readiness().Err, "failed to initialize emitter 'out': client 'c': setting 'file' is missing")
	outcomes := make([]error, 2)
	made.work.sink.Publish(t.Context(), make([]connector.Message, 2), outcomes)
	require.ErrorIs(t, outcomes[0], failure.CodeSinkNotStarted)
	require.ErrorIs(t, outcomes[1], failure.CodeConnectorSetting)
	require.NoError(t, made.CloseSink(t.Context()))
	broken = false
	clear(outcomes)
	made.work.sink.Publish(t.Context(), make([]connector.Message, 2), outcomes)
	require.Equal(t, make([]error, 2), outcomes)
	require.NoError(t, made.CloseSink(t.Context()))
}

func TestNoPartitionHidesTheFailedConnectionOfAnother(t *testing.T) {
	env, _ := nodetest.Environment(t)
	var tasks []*node.Task
	var parts []*emitter
	for _, name := range []string{"out#0/2", "out#1/2"} {
		made, err := New(t.Context(), env, &revision.Node{Identity: revision.Identity{Kind: revision.NodeKindEmitter, Name: name}}, &revision.Emitter{
			Inputs: []revision.Input{{Relay: 0}}, Sink: &revision.NatsSink{}, Construction: nodetest.Inherit(2),
		})
		require.NoError(t, err)
		tasks, parts = append(tasks, made.Task), append(parts, made.work)
	}
	shown := env.Metrics.ConnectionReady.With(metric.TargetLabels{Domain: env.Revision.Domain, TargetKind: revision.NodeKindEmitter.String(), Target: "out"})
	node.Link(tasks)
	parts[0].link.Report(io.EOF)
	parts[1].ready()
	require.Zero(t, testutil.ToFloat64(shown))
	node.Link(tasks[1:]) // the other has moved away
	require.Equal(t, 1.0, testutil.ToFloat64(shown))
}
