package kafka

import (
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/generated/message"
	"nervix/runtime/connector/connectortest"
)

func TestEndedTransactionsLeaveNoLag(t *testing.T) {
	for name, group := range map[string]*string{"group": new("g"), "domain": nil} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newReader(t, group, "earliest")
			upstream, err := kgo.NewClient(kgo.SeedBrokers(address(r.cluster)), kgo.TransactionalID("upstream"), kgo.TransactionTimeout(longestTransaction))
			require.NoError(t, err)
			defer upstream.Close()
			r.start()
			for _, end := range []kgo.TransactionEndTry{kgo.TryCommit, kgo.TryAbort} {
				require.NoError(t, upstream.BeginTransaction())
				produce(t, upstream, 0, "a", "b")
				connectortest.AwaitLag(t, r.config.Notices, 2, message.LagUnitRecords)
				require.NoError(t, upstream.EndTransaction(t.Context(), end))
				connectortest.AwaitLag(t, r.config.Notices, 0, message.LagUnitRecords)
			}
		})
	}
}
