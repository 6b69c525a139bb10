package kafka

import (
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
)

func TestTombstonesAreSkipped(t *testing.T) {
	at := address(broker(t, topic(1)))
	foreign, graph := admin(t, at), &connectortest.Graph{}
	produce(t, foreign, 0, "1")
	require.NoError(t, foreign.ProduceSync(t.Context(), &kgo.Record{Topic: "t", Key: []byte("k")}).FirstErr())
	produce(t, foreign, 0, "2", "", "3")
	run(t, at, acknowledged(revision.AckModeParallel, 100), 1, graph)
	eventually(t, func() bool { return committed(t, foreign, 0) == 5 })
	require.Equal(t, []string{"1", "2", "", "3"}, graph.Records())
}

func TestFirstRecordOfANewGroupComesAgain(t *testing.T) {
	at := address(broker(t, topic(2)))
	foreign, never := admin(t, at), make(chan struct{})
	produce(t, foreign, 0, "old")
	first := &connectortest.Graph{Outcome: func(string, int) (<-chan struct{}, error) { return never, nil }}
	end := run(t, at, acknowledged(revision.AckModeSequential, 1), 1, first, "auto.offset.reset", "latest")
	produce(t, foreign, 0, "new")
	delivers(t, first, "new")
	end()
	produce(t, foreign, 1, "meanwhile")
	second := &connectortest.Graph{}
	run(t, at, acknowledged(revision.AckModeSequential, 1), 1, second, "auto.offset.reset", "latest")
	eventually(t, func() bool { return len(second.Records()) == 2 })
	require.ElementsMatch(t, []string{"new", "meanwhile"}, second.Records())
}

func TestAddedPartitionIsReadFromItsStart(t *testing.T) {
	at := address(broker(t, topic(1)))
	o, graph := owningOf(at), &connectortest.Graph{}
	o.settings = []string{"auto.offset.reset", "latest"}
	_, end := o.run(t, graph)
	end()
	_, err := kadm.NewClient(admin(t, at)).CreatePartitions(t.Context(), 1, "t")
	require.NoError(t, err)
	produce(t, admin(t, at), 1, "a", "b")
	o.run(t, graph)
	delivers(t, graph, "a", "b")
}

func TestAbortedTransactionsAreNotDelivered(t *testing.T) {
	at := address(broker(t, topic(1)))
	writer, err := kgo.NewClient(kgo.SeedBrokers(at), kgo.TransactionalID("w"))
	require.NoError(t, err)
	defer writer.Close()
	for i, end := range []kgo.TransactionEndTry{kgo.TryAbort, kgo.TryCommit, kgo.TryAbort} {
		require.NoError(t, writer.BeginTransaction())
		produce(t, writer, 0, numbers(i, i+1)...)
		require.NoError(t, writer.EndTransaction(t.Context(), end))
	}
	graph := &connectortest.Graph{}
	run(t, at, acknowledged(revision.AckModeParallel, 100), 1, graph)
	eventually(t, func() bool { return committed(t, writer, 0) == 6 })
	require.Equal(t, []string{"1"}, graph.Records())
}

// The member loses its partition while its commits are refused, and gets it back.
func TestRebalanceRepeatsTheCommitAndNotTheRecords(t *testing.T) {
	cluster := broker(t, topic(1))
	foreign, graph := admin(t, address(cluster)), &connectortest.Graph{}
	var tenures, refusals atomic.Int32
	cluster.Control(func(request kmsg.Request) (kmsg.Response, error, bool) {
		cluster.KeepControl()
		switch response := request.ResponseKind().(type) {
		case *kmsg.SyncGroupResponse:
			tenures.Add(1)
		case *kmsg.OffsetCommitResponse:
			refusals.Add(1)
			asked := request.(*kmsg.OffsetCommitRequest).Topics[0]
			response.Topics = []kmsg.OffsetCommitResponseTopic{{
				Topic: asked.Topic, TopicID: asked.TopicID, Partitions: []kmsg.OffsetCommitResponseTopicPartition{{ErrorCode: kerr.RebalanceInProgress.Code}},
			}}
			return response, nil, tenures.Load() < 2
		case *kmsg.HeartbeatResponse:
			response.ErrorCode = kerr.RebalanceInProgress.Code
			return response, nil, tenures.Load() < 2 && refusals.Load() > 0
		}
		return nil, nil, false
	})
	produce(t, foreign, 0, numbers(0, 3)...)
	run(t, address(cluster), acknowledged(revision.AckModeParallel, 3), 1, graph, "partition.assignment.strategy", "range")
	eventually(t, func() bool { return committed(t, foreign, 0) == 3 })
	require.Equal(t, numbers(0, 3), graph.Records())
}

func TestNoAckCommitsOnRevocation(t *testing.T) {
	at := address(broker(t, topic(2)))
	foreign, first, second := admin(t, at), &connectortest.Graph{}, &connectortest.Graph{}
	produce(t, foreign, 0, "old")
	produce(t, foreign, 1, "old")
	run(t, at, revision.Delivery{}, 1, first)
	delivers(t, first, "old", "old")
	run(t, at, revision.Delivery{}, 1, second)
	eventually(t, func() bool {
		produce(t, foreign, 0, "new")
		produce(t, foreign, 1, "new")
		return len(second.Records()) > 0
	})
	require.NotContains(t, second.Records(), "old")
}

func TestGroupWithoutOffsetSaysSo(t *testing.T) {
	graph := &connectortest.Graph{}
	run(t, address(broker(t, topic(1))), acknowledged(revision.AckModeSequential, 1), 1, graph, "auto.offset.reset", "error")
	eventually(t, func() bool { return errors.Is(graph.State(), failure.CodeNoOffset) })
}

// The broker answers no join while it waits for a member that was killed.
func TestMemberLeavesDuringAJoin(t *testing.T) {
	cluster := broker(t, topic(1))
	var asked atomic.Bool
	cluster.ControlKey(kmsg.JoinGroup.Int16(), func(kmsg.Request) (kmsg.Response, error, bool) {
		cluster.KeepControl()
		asked.Store(true)
		return nil, nil, true
	})
	end := run(t, address(cluster), revision.Delivery{}, 1, &connectortest.Graph{})
	eventually(t, asked.Load)
	began := time.Now()
	end()
	require.Less(t, time.Since(began), leaveTimeout)
}

func TestPartitionOfAKilledMemberHoldsTheWatermark(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, ends := newPartitions(connector.SourceConfig{Client: client("")}, &revision.KafkaSource{}, "t"), map[int32]int64{0: 10, 1: 10, 2: 10}
		p.assign(&member{}, []int32{0})
		p.begin(0, 10)
		behind, _ := p.behind(nil, ends, map[int32]int64{1: 3, 2: 3})
		require.ElementsMatch(t, []int32{1, 2}, behind)
		time.Sleep(time.Hour)
		behind, _ = p.behind(nil, ends, map[int32]int64{1: 3, 2: 4})
		require.Equal(t, []int32{1}, behind, "somebody else reads the other one")
	})
}
