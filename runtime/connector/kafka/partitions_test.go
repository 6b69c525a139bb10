package kafka

import (
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/runtime/clock"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/watermark"
)

func TestAPartitionIsBehindWhileATransactionIsOpen(t *testing.T) {
	for name, group := range map[string]*string{"group": new("g"), "domain": nil} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newReader(t, group, "earliest")
			upstream, err := kgo.NewClient(kgo.SeedBrokers(address(r.cluster)), kgo.TransactionalID("upstream"), kgo.TransactionTimeout(longestTransaction))
			require.NoError(t, err)
			defer upstream.Close()
			require.NoError(t, upstream.BeginTransaction())
			produce(t, upstream, 0, "2")
			produce(t, r.foreign, 0, "3")

			progress := watermark.New(clock.Wall{}, false)
			progress.Open()
			progress.Await(true)
			r.config.Progress = progress
			graph, _ := r.start()
			reason := func() string { return connectortest.Standing(r.config.Notices, "open transaction") }
			caughtUp := func() bool { return progress.Tell("i", "node").Lag != watermark.NoLag }
			eventually(t, func() bool { return caughtUp() || progress.Started() && reason() != "" })
			require.False(t, caughtUp())
			require.Contains(t, reason(), "offset 2 of topic 't' partition 0")

			require.NoError(t, upstream.EndTransaction(t.Context(), kgo.TryAbort))
			eventually(t, func() bool { return caughtUp() && reason() == "" })
			require.Equal(t, []string{"3"}, graph.Records())
		})
	}
}
