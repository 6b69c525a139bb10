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
	"nervix/runtime/connector/servertest"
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

func TestARecordInTheGraphIsNotAdmittedAgainAfterALostConnection(t *testing.T) {
	b, safe := pulsartest.Start(t, ""), make(chan struct{})
	proxy := servertest.NewProxy(t, b.Address)
	graph := &connectortest.Graph{Acknowledged: true, Outcome: func(string, int) (<-chan struct{}, error) { return safe, nil }}
	source, err := OpenSource(t.Context(), connector.SourceConfig{
		Client: clientOf("pulsar://" + proxy.Address), Delivery: parallel, Source: &revision.PulsarSource{Topic: "t", Subscription: "s", Instances: 1},
	})
	require.NoError(t, err)
	ended := make(chan error, 1)
	go func() { ended <- source.Run(t.Context(), graph) }()
	t.Cleanup(func() { require.NoError(t, <-ended) })
	await := func(backlog, consumers int) {
		require.Eventually(t, func() bool {
			open, names := b.Subscription("t", "s")
			return len(graph.Records()) > 0 && open == backlog && len(names) == consumers
		}, connectortest.Patience, 2*time.Millisecond)
	}
	b.Put("t", connector.Message{Payload: []byte("a")})
	await(1, 1)
	proxy.Stop()
	await(1, 0)
	b.Put("t", connector.Message{Payload: []byte("a")}, connector.Message{Payload: []byte("b")})
	proxy.Start()
	await(3, 1)
	close(safe)
	await(0, 1)
	require.Equal(t, []string{"a", "a", "b"}, graph.Records())
}
