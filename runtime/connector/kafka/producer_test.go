package kafka

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

func inBothModes(t *testing.T, test func(*testing.T, revision.Delivery)) {
	t.Run("ACK", func(t *testing.T) { test(t, acknowledged(revision.AckModeParallel, 1000)) })
	t.Run("NO_ACK", func(t *testing.T) { test(t, revision.Delivery{Mode: revision.AckModeNoAck}) })
}

func TestOnlyARecordThatIsTooLargeAloneFails(t *testing.T) {
	inBothModes(t, func(t *testing.T, delivery revision.Delivery) {
		at := address(broker(t))
		_, err := kadm.NewClient(admin(t, at)).CreateTopic(t.Context(), 1, 1, map[string]*string{"max.message.bytes": new("20000")}, "t")
		require.NoError(t, err)
		var want, got []string
		for i := range 200 {
			want = append(want, fmt.Sprintf("%1000d", i))
		}
		sink := openSinkTo(t, at, delivery, "compression.type", "none")
		outcomes := send(sink, messages(slices.Insert(slices.Clone(want), 77, strings.Repeat("x", 30000))...))
		require.NoError(t, sink.Close(t.Context()))
		if lossy, is := sink.(connector.LossySink); is {
			require.EqualValues(t, 1, lossy.Undelivered())
		} else {
			require.ErrorIs(t, outcomes[77], failure.CodeMessageTooLarge)
			require.True(t, connector.IsRecordError(outcomes[77]))
		}
		require.Equal(t, make([]error, 200), slices.Delete(outcomes, 77, 78))
		for _, record := range stored(t, at, 200) {
			got = append(got, string(record.Value))
		}
		require.True(t, slices.Equal(want, got), "each once and in order")
	})
}

// refusals is a hook that tells of the first record that failed.
type refusals struct{ tell context.CancelFunc }

func (r refusals) OnProduceRecordUnbuffered(_ *kgo.Record, err error) {
	if err != nil {
		r.tell()
	}
}

// The test holds the queueing of a round up in its middle, and lets the first half go to the broker meanwhile.
func TestTheRestOfARoundDoesNotOvertakeARefusedBatch(t *testing.T) {
	at := address(broker(t))
	_, err := kadm.NewClient(admin(t, at)).CreateTopic(t.Context(), 1, 1, map[string]*string{"max.message.bytes": new("20000")}, "t")
	require.NoError(t, err)
	s := openSinkTo(t, at, acknowledged(revision.AckModeParallel, 1000), "compression.type", "none").(*sink)
	held, release := context.WithTimeout(t.Context(), 300*time.Millisecond)
	defer release()
	p := s.producer
	p.close()
	p.options = append(p.options, kgo.WithHooks(refusals{release}), kgo.RecordPartitioner(kgo.BasicConsistentPartitioner(func(string) func(*kgo.Record, int) int {
		return func(record *kgo.Record, _ int) int {
			if string(record.Value) == "c" && held.Err() == nil {
				_ = p.client.Flush(held)
			}
			return 0
		}
	})))
	send(s, messages("a", strings.Repeat("x", 30000), "b", "c"))
	var got []string
	for _, record := range stored(t, at, 3) {
		got = append(got, string(record.Value))
	}
	require.Equal(t, []string{"a", "b", "c"}, got)
}

func TestARecordThatOvertookItsKeyIsSentAgain(t *testing.T) {
	record := func(key string, outcome error) *outgoing {
		return &outgoing{Record: kgo.Record{Key: []byte(key)}, outcome: outcome}
	}
	round := []*outgoing{record("a", nil), record("a", kerr.NotEnoughReplicas), record("b", nil), record("a", nil)}
	require.Equal(t, []*outgoing{round[1], round[3]}, unsettled(round))
}

func TestKeysTimestampsAndTombstonesAreWritten(t *testing.T) {
	inBothModes(t, func(t *testing.T, delivery revision.Delivery) {
		at := address(broker(t, topic(1)))
		sent := messages("old", "gone", "", "too old")
		sent[0].Attributes = &connector.Attributes{HasKey: true, HasTimestamp: true, Timestamp: 1234e6}
		sent[1].Attributes = &connector.Attributes{HasKey: true, Key: "k", Tombstone: true}
		sent[3].Attributes = &connector.Attributes{HasTimestamp: true, Timestamp: -1e6}
		outcomes := send(openSinkTo(t, at, delivery), sent)
		require.Equal(t, make([]error, 3), outcomes[:3])
		require.True(t, connector.IsRecordError(outcomes[3]))
		got := stored(t, at, 3)
		require.EqualValues(t, 1234, got[0].Timestamp.UnixMilli())
		require.Equal(t, [][]byte{{}, []byte("k"), nil}, [][]byte{got[0].Key, got[1].Key, got[2].Key})
		require.Equal(t, [][]byte{[]byte("old"), nil, {}}, [][]byte{got[0].Value, got[1].Value, got[2].Value})
	})
}

func TestThePartitionerPlacesKeys(t *testing.T) {
	// Of "foobar", CRC-32 is 0x9ef61f95, murmur2 0xd0e47bbe and FNV-1a 0xbf9cf968.
	for name, want := range map[string]int32{"": 0x9ef61f95 % 17, "murmur2_random": 0x50e47bbe % 17, "fnv1a": (1<<32 - 0xbf9cf968) % 17} {
		at := address(broker(t, topic(17)))
		sink := openSinkTo(t, at, acknowledged(revision.AckModeSequential, 1), strings.Fields("partitioner "+name)...)
		require.NoError(t, send(sink, []connector.Message{{Attributes: &connector.Attributes{HasKey: true, Key: "foobar"}}})[0])
		require.Equal(t, want, stored(t, at, 1)[0].Partition, name)
	}
}

func TestTheBrokerDecidesAboutAMissingTopic(t *testing.T) {
	inBothModes(t, func(t *testing.T, delivery revision.Delivery) {
		at := address(broker(t, kfake.AllowAutoTopicCreation()))
		sink := openSinkTo(t, at, delivery)
		require.NoError(t, send(sink, messages("a"))[0])
		require.NoError(t, sink.Close(t.Context()))
		require.Len(t, stored(t, at, 1), 1)
	})
}

func TestAQueueNamesAMissingTopicAndWaitsForIt(t *testing.T) {
	at := address(broker(t, kfake.AllowAutoTopicCreation()))
	sink := openSinkTo(t, at, revision.Delivery{Mode: revision.AckModeNoAck}, "allow.auto.create.topics", "false").(*queue)
	require.NoError(t, send(sink, messages("a"))[0])
	eventually(t, func() bool { return sink.Trouble() != nil })
	require.ErrorIs(t, sink.Trouble(), failure.CodeExternalMissing)
	_, err := kadm.NewClient(admin(t, at)).CreateTopic(t.Context(), 1, 1, nil, "t")
	require.NoError(t, err)
	eventually(t, func() bool { return sink.Trouble() == nil })
	require.Len(t, stored(t, at, 1), 1)
}

// makeAnew deletes the topic and makes another of its name.
func makeAnew(t *testing.T, at string) {
	topics := kadm.NewClient(admin(t, at))
	_, err := topics.DeleteTopic(t.Context(), "t")
	require.NoError(t, err)
	_, err = topics.CreateTopic(t.Context(), 1, 1, nil, "t")
	require.NoError(t, err)
}

func TestASinkFollowsATopicThatIsMadeAnew(t *testing.T) {
	inBothModes(t, func(t *testing.T, delivery revision.Delivery) {
		t.Parallel()
		at := address(broker(t, topic(1)))
		sink := openSinkTo(t, at, delivery)
		require.NoError(t, send(sink, messages("old"))[0])
		require.Len(t, stored(t, at, 1), 1)
		if q, is := sink.(*queue); is {
			eventually(t, func() bool { return q.held() == 0 })
		}
		makeAnew(t, at)
		eventually(t, func() bool { return send(sink, messages("new"))[0] == nil })
		got := stored(t, at, 1)
		require.Len(t, got, 1)
		require.Equal(t, "new", string(got[0].Value))
	})
}

func TestTimeoutsBelowASecondAreKept(t *testing.T) {
	at, delivery := address(broker(t, topic(1))), acknowledged(revision.AckModeSequential, 1)
	delivery.AckTimeout = int64(500 * time.Millisecond)
	for value, want := range map[string]time.Duration{"300": 300, "0": 500, "300000": 500} {
		require.Equal(t, want*time.Millisecond, openSinkTo(t, at, delivery, "delivery.timeout.ms", value).(*sink).producer.timeout)
	}
}

func TestTheValuesOfLibrdkafkaAreAccepted(t *testing.T) {
	at := address(broker(t, topic(1)))
	for setting := range strings.FieldsSeq(`connections.max.idle.ms=0 connections.max.idle.ms=1 connections.max.idle.ms=2147483647
		queue.buffering.max.messages=0 queue.buffering.max.kbytes=2147483647 metadata.max.age.ms=86400000 request.timeout.ms=1
		fetch.wait.max.ms=0 fetch.max.bytes=0 fetch.max.bytes=2147483135 max.poll.interval.ms=1 linger.ms=900000 client.id=
		message.max.bytes=1000000000 compression.codec=inherit compression.type=GZIP enable.idempotence=1 ssl.ca.location=probe
		ssl.engine.id=dynamic ssl.cipher.suites= metadata.max.age.ms=1 metadata.max.age.ms=3000 isolation.level=READ_COMMITTED`) {
		for _, use := range []use{consuming, producing} {
			name, value, _ := strings.Cut(setting, "=")
			options, err := clientOptions(client(at, "security.protocol", "ssl", name, value), nil, use)
			require.NoError(t, err, setting)
			require.NoError(t, kgo.ValidateOpts(options...), setting)
		}
	}
}

func TestATopicThatTheFirstRecordWillMakeIsNotMissing(t *testing.T) {
	at := address(broker(t, kfake.AllowAutoTopicCreation(), kfake.BrokerConfigs(map[string]string{"auto.create.topics.enable": "true"})))
	require.NoError(t, openSinkTo(t, at, revision.Delivery{Mode: revision.AckModeNoAck}).(*queue).Connect(t.Context()))
	strict := openSinkTo(t, at, revision.Delivery{Mode: revision.AckModeNoAck}, "allow.auto.create.topics", "false").(*queue)
	require.ErrorIs(t, strict.Connect(t.Context()), failure.CodeExternalMissing)
	require.ErrorIs(t, strict.Trouble(), failure.CodeExternalMissing, "a record that is only queued would hide it")
}
