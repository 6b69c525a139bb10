package kafka

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
)

// owner is one node that runs the ingestor.
type owner struct {
	graph connectortest.Graph
	holds atomic.Bool
	asked atomic.Int32
	end   func()
}

func (*owner) ID() string { return "cluster 1, domain 1, ingestor i" }

func (o *owner) Confirmed(context.Context) bool {
	o.asked.Add(1)
	return o.holds.Load()
}

// own starts an owner whose session outlasts the test, so that no timeout can free its partitions.
func own(t *testing.T, address string) *owner {
	o := &owner{graph: connectortest.Graph{Acknowledged: true}}
	source, err := System().OpenSource(t.Context(), connector.SourceConfig{
		Domain: "d", Ingestor: "i", Client: client(address, "session.timeout.ms", "240000"), Delivery: acknowledged(revision.AckModeParallel, 10),
		Source: &revision.KafkaSource{Topic: "t", ConsumerGroup: new("g"), Instances: 2}, Ownership: o,
	})
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- source.Run(ctx, &o.graph) }()
	o.end = sync.OnceFunc(func() {
		cancel()
		require.NoError(t, <-done)
	})
	t.Cleanup(o.end)
	return o
}

func TestANewOwnerTakesThePlaceOfTheFormerInItsGroup(t *testing.T) {
	at := address(broker(t, topic(2)))
	foreign := admin(t, at)
	members := func() (ids []string) {
		groups, err := kadm.NewClient(foreign).DescribeGroups(t.Context(), "g")
		require.NoError(t, err)
		for _, m := range groups["g"].Members {
			ids = append(ids, m.MemberID)
		}
		return ids
	}
	written := int64(0)
	reads := func(o *owner, record string) {
		t.Helper()
		before := len(o.graph.Records())
		produce(t, foreign, 0, record)
		produce(t, foreign, 1, record)
		written++
		eventually(t, func() bool { return committed(t, foreign, 0) == written && committed(t, foreign, 1) == written })
		require.Equal(t, []string{record, record}, o.graph.Records()[before:])
	}
	former := own(t, at)
	eventually(t, func() bool { return len(members()) == 2 })
	reads(former, "first")

	next := own(t, at)
	eventually(t, func() bool { return former.asked.Load() >= 2 })
	reads(next, "second")
	require.Len(t, members(), 2)

	// The cluster has the last word, also against a node that joined later.
	former.holds.Store(true)
	eventually(t, func() bool { return next.asked.Load() >= 2 })
	reads(former, "third")

	rightful := members()
	next.end()
	require.ElementsMatch(t, rightful, members())
	former.end()
	require.Empty(t, members())
}
