package kafka

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
)

// reader starts the sources of one ingestor, one after the other.
type reader struct {
	connectortest.Heard
	t       *testing.T
	config  connector.SourceConfig
	cluster *kfake.Cluster
	foreign *kgo.Client
	options []kgo.Opt
}

// newReader returns one that has read the records 0 and 1. Without reset the client has no auto.offset.reset.
func newReader(t *testing.T, group *string, reset string) *reader {
	cluster := broker(t, topic(1))
	at := address(cluster)
	r := &reader{t: t, cluster: cluster, foreign: admin(t, at), config: connector.SourceConfig{
		Client: client(at), Delivery: acknowledged(revision.AckModeSequential, 1), Offsets: &saved{}, Clock: clock.Wall{},
		Source: &revision.KafkaSource{Topic: "t", ConsumerGroup: group}, Sessions: &connector.Sessions{},
	}}
	if r.config.Client.Settings[1].Value = reset; reset == "" {
		r.config.Client.Settings = slices.Delete(r.config.Client.Settings, 1, 2)
	}
	graph, stop := r.start()
	produce(t, r.foreign, 0, "0", "1")
	delivers(t, graph, "0", "1")
	stop()
	return r
}

func (r *reader) start() (graph *connectortest.Graph, stop func()) {
	graph, r.config.Notices = &connectortest.Graph{Acknowledged: true}, r.Notices()
	source, err := System(r.options...).OpenSource(r.t.Context(), r.config)
	require.NoError(r.t, err)
	ctx, cancel := context.WithCancel(r.t.Context())
	done := make(chan error, 1)
	go func() { done <- source.Run(ctx, graph) }()
	<-source.Ready()
	stop = sync.OnceFunc(func() {
		cancel()
		require.NoError(r.t, <-done)
	})
	r.t.Cleanup(stop)
	return graph, stop
}

func (r *reader) deleteBefore(offset int64) {
	_, err := kadm.NewClient(r.foreign).DeleteRecords(r.t.Context(), kadm.Offsets{"t": {0: {Topic: "t", At: offset}}})
	require.NoError(r.t, err)
}

func TestAnOffsetThatRetentionHasPassed(t *testing.T) {
	for name, c := range map[string]struct {
		group *string
		reset string
		first int
	}{"group": {new("g"), "", 4}, "earliest": {new("g"), "earliest", 4}, "latest": {new("g"), "latest", 10}, "domain": {nil, "", 4}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newReader(t, c.group, c.reset)
			produce(t, r.foreign, 0, numbers(2, 10)...)
			r.deleteBefore(4)
			graph, _ := r.start()
			produce(t, r.foreign, 0, "10")
			delivers(t, graph, numbers(c.first, 11)...)
			require.Len(t, r.Gaps(), 1)
			require.EqualValues(t, c.first-2, r.Gaps()[0].Records)
			require.Contains(t, r.Gaps()[0].Text, "topic 't' partition 0 no longer has offset 2; reading goes on at offset "+numbers(c.first, 11)[0])
		})
	}
}

// A commit that seems to fail may have been stored, and then nothing shows the gap again.
func TestAGapIsToldBeforeItsEndIsCommittedAndOnlyOnce(t *testing.T) {
	t.Parallel()
	r := newReader(t, new("g"), "")
	produce(t, r.foreign, 0, numbers(2, 10)...)
	r.deleteBefore(4)
	var told atomic.Int64
	r.cluster.ControlKey(int16(kmsg.OffsetCommit), func(request kmsg.Request) (kmsg.Response, error, bool) {
		told.Store(int64(len(r.Gaps())))
		response := request.ResponseKind().(*kmsg.OffsetCommitResponse)
		response.Topics = []kmsg.OffsetCommitResponseTopic{{
			Topic: "t", TopicID: request.(*kmsg.OffsetCommitRequest).Topics[0].TopicID,
			Partitions: []kmsg.OffsetCommitResponseTopicPartition{{ErrorCode: kerr.UnknownServerError.Code}},
		}}
		return response, nil, true
	})
	graph, _ := r.start()
	delivers(t, graph, numbers(4, 10)...)
	require.EqualValues(t, 1, told.Load())
	require.Len(t, r.Gaps(), 1)
}

func TestAGapIsToldBeforeItsEndIsSavedAndNoRecordCountsTwice(t *testing.T) {
	t.Parallel()
	r := newReader(t, nil, "")
	produce(t, r.foreign, 0, numbers(2, 10)...)
	r.deleteBefore(4)
	store := r.config.Offsets.(*saved)
	store.fail(errors.New("no answer"))
	graph, _ := r.start()
	require.Len(t, r.Gaps(), 1)
	r.deleteBefore(7)
	require.Eventually(t, func() bool { return len(r.Gaps()) > 1 }, patience, time.Millisecond)
	store.fail(nil)
	delivers(t, graph, numbers(7, 10)...)
	require.Len(t, r.Gaps(), 2)
	require.Equal(t, []int64{2, 3}, []int64{r.Gaps()[0].Records, r.Gaps()[1].Records})
}

func TestAShorterLogIsAGapOfUnknownSize(t *testing.T) {
	r := newReader(t, new("g"), "")
	_, err := kadm.NewClient(r.foreign).CommitOffsets(t.Context(), "g", kadm.Offsets{"t": {0: {Topic: "t", At: 50, LeaderEpoch: -1}}})
	require.NoError(t, err)
	graph, _ := r.start()
	delivers(t, graph, "0", "1")
	require.Len(t, r.Gaps(), 1)
	require.Zero(t, r.Gaps()[0].Records)
	require.Contains(t, r.Gaps()[0].Text, "was cut before offset 50")
}

func TestAGroupFollowsATopicThatIsMadeAnew(t *testing.T) {
	r := newReader(t, new("g"), "")
	// The client asks several times before it gives the old topic up.
	r.options = opts(kgo.MetadataMinAge(probeAge), kgo.RetryBackoffFn(func(int) time.Duration { return probeAge }))
	graph, _ := r.start()
	produce(t, r.foreign, 0, "2")
	eventually(t, func() bool { return committed(t, r.foreign, 0) == 3 })
	at := r.config.Client.Settings[0].Value
	makeAnew(t, at)
	produce(t, admin(t, at), 0, numbers(3, 9)...)
	delivers(t, graph, numbers(2, 9)...)
	require.Len(t, r.Gaps(), 1)
	require.Contains(t, r.Gaps()[0].Text, "made anew")
}

func TestOnlyAMovedStartMakesAHoleAGap(t *testing.T) {
	var heard connectortest.Heard
	p := newPartitions(connector.SourceConfig{Client: client(""), Notices: heard.Notices()}, &revision.KafkaSource{}, "t")
	p.begin(0, -2)
	for _, fetch := range [][2]int64{{3, 3}, {3, 9}, {20, 20}} { // a first start, compaction, retention
		p.fetched([16]byte{}, fetch[0], []*kgo.Record{{Offset: fetch[1]}})
	}
	require.Len(t, heard.Gaps(), 1)
	require.EqualValues(t, 10, heard.Gaps()[0].Records)
	p.fetched([16]byte{1}, 0, []*kgo.Record{{}})
	require.Contains(t, heard.Gaps()[1].Text, "made anew")
}

func TestBatchesAreNotCompressedUnlessAskedFor(t *testing.T) {
	config := connector.SinkConfig{Client: client("127.0.0.1:1")}
	options, err := clientOptions(config.Client, nil, producing)
	require.NoError(t, err)
	p := &producer{config: config, options: options}
	require.NoError(t, p.open())
	defer p.close()
	require.Equal(t, []kgo.CompressionCodec{kgo.NoCompression()}, p.client.OptValue(kgo.ProducerBatchCompression))
	require.ErrorContains(t, p.explain(kerr.UnsupportedForMessageFormat), "'compression.type'")
}

func TestAGroupThatHasLostItsOffsetsIsNotTakenForANewOne(t *testing.T) {
	for reset, first := range map[string]int{"": 3, "latest": 9} {
		t.Run(reset, func(t *testing.T) {
			t.Parallel()
			r := newReader(t, new("g"), reset)
			at := r.config.Client.Settings[0].Value
			makeAnew(t, at)
			foreign := admin(t, at)
			_, err := kadm.NewClient(foreign).DeleteGroup(t.Context(), "g")
			require.True(t, err == nil || errors.Is(err, kerr.GroupIDNotFound), "%v", err)
			produce(t, foreign, 0, numbers(3, 9)...)
			graph, _ := r.start()
			produce(t, foreign, 0, "9")
			delivers(t, graph, numbers(first, 10)...)
			require.Len(t, r.Gaps(), 1+min(first-3, 1))
			require.Contains(t, r.Gaps()[0].Text, "made anew")
		})
	}
}
