package pulsar

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/pulsar/pulsartest"
)

func TestASuccessorWithAWiderWindowFillsIt(t *testing.T) {
	client, backlog := clientOf("pulsar://"+pulsartest.Start(t, "").Address), &connector.Backlog{}
	defer backlog.Discard()
	backlog.Continued.Store(true)
	start := func(window uint64, graph *connectortest.Graph) (end func()) {
		delivery := parallel
		delivery.Window, delivery.BatchTimeout = window, int64(time.Hour)
		source, err := OpenSource(t.Context(), connector.SourceConfig{
			Domain: "d", Ingestor: "i", Client: client, Delivery: delivery, Backlog: backlog,
			Source: &revision.PulsarSource{Topic: "t", Subscription: "s", Instances: 1},
		})
		require.NoError(t, err)
		ctx, cancel := context.WithCancel(t.Context())
		ended := make(chan error, 1)
		go func() { ended <- source.Run(ctx, graph) }()
		<-source.Ready()
		return func() {
			cancel()
			require.NoError(t, <-ended)
		}
	}
	start(1, &connectortest.Graph{Acknowledged: true})()
	graph := &connectortest.Graph{Acknowledged: true}
	defer start(8, graph)()
	require.NoError(t, errors.Join(publisherOf(t, client, parallel).publish(slices.Repeat([]string{"a"}, 8)...)...))
	require.Eventually(t, func() bool { return slices.Equal(graph.Groups(), []int{8}) }, connectortest.Patience, 2*time.Millisecond)
}
