package kafka

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/node/position"
)

// exact is a broker with the topics t and positions, and the log that the rows of its emitters come from.
type exact struct {
	t       *testing.T
	cluster *kfake.Cluster
	log     *ack.Log
	target  string
}

func newExact(t *testing.T) *exact {
	x := &exact{t, broker(t, topic(1), kfake.SeedTopics(3, "positions")), &ack.Log{ID: 7}, "t"}
	x.log.Open(0)
	return x
}

// open returns the sink of a new process. Without an owner it is that of a name.
func (x *exact) open(emitter string, o connector.Ownership, settings ...string) connector.Sink {
	sink, err := System().OpenSink(x.t.Context(), connector.SinkConfig{
		Domain: "d", Emitter: emitter, Client: client(address(x.cluster), settings...), Sink: &revision.KafkaSink{Topic: x.target, Positions: "positions"},
		Delivery: acknowledged(revision.AckModeParallel, 10), Written: &position.Set{}, Ownership: o, OfPeer: position.OfPeer,
	})
	require.NoError(x.t, err)
	x.t.Cleanup(func() { require.NoError(x.t, sink.Close(context.Background())) })
	return sink
}

// rows returns messages whose payloads are their offsets.
func (x *exact) rows(from, to int) []connector.Message {
	list := messages(numbers(from, to)...)
	for i := range list {
		list[i].Position = &ack.Position{Log: x.log, Offset: int64(from + i)}
	}
	return list
}

func (x *exact) write(sink connector.Sink, rows []connector.Message) {
	x.t.Helper()
	require.NoError(x.t, errors.Join(send(sink, rows)...))
}

// read returns what a consumer with read_committed gets of a topic. It waits for open transactions.
func (x *exact) read(topic string) (records []*kgo.Record) {
	reader, err := kgo.NewClient(kgo.SeedBrokers(address(x.cluster)), kgo.FetchIsolationLevel(kgo.ReadCommitted()), kgo.KeepControlRecords(),
		kgo.FetchMaxWait(10*time.Millisecond), kgo.ConsumePartitions(map[string]map[int32]kgo.Offset{topic: {0: kgo.NewOffset().AtStart()}}))
	require.NoError(x.t, err)
	defer reader.Close()
	ctx, cancel := context.WithTimeout(x.t.Context(), patience)
	defer cancel()
	for next, end := int64(0), x.cluster.PartitionInfo(topic, 0).HighWatermark; next < end; {
		fetches := reader.PollFetches(ctx)
		require.NoError(x.t, fetches.Err())
		for record := range fetches.RecordsAll() {
			if next = record.Offset + 1; !record.Attrs.IsControl() {
				records = append(records, record)
			}
		}
	}
	return records
}

func (x *exact) holds(want ...[]string) {
	x.t.Helper()
	var got []string
	for _, record := range x.read("t") {
		got = append(got, string(record.Value))
	}
	require.Equal(x.t, slices.Concat(want...), got)
}

// stall holds the next request of a kind back until release is called.
func (x *exact) stall(key kmsg.Key) (reached <-chan struct{}, release func()) {
	arrived, released := make(chan struct{}), make(chan struct{})
	x.cluster.ControlKey(key.Int16(), func(kmsg.Request) (kmsg.Response, error, bool) {
		x.cluster.DropControl()
		select {
		case <-arrived: // the control is only dropped when it returns
		default:
			close(arrived)
			x.cluster.SleepControl(func() { <-released })
		}
		return nil, nil, false
	})
	release = sync.OnceFunc(func() { close(released) })
	x.t.Cleanup(release)
	return arrived, release
}

// abandon publishes until a request has been stalled, and gives up.
func (x *exact) abandon(sink connector.Sink, rows []connector.Message, key kmsg.Key) (release func()) {
	reached, release := x.stall(key)
	ctx, cancel := context.WithCancel(x.t.Context())
	go func() {
		defer cancel()
		select {
		case <-reached:
		case <-ctx.Done():
		}
	}()
	outcomes := make([]error, len(rows))
	sink.Publish(ctx, rows, outcomes)
	require.NotContains(x.t, outcomes, nil)
	require.False(x.t, slices.ContainsFunc(outcomes, connector.IsRecordError))
	return release
}

// An emitter gives up at a request whose outcome it never learns. The broker takes that before the rows come again, or only
// afterwards. They come to the same emitter, or to its successor.
func TestRowsAreWrittenOnceWhateverBecameOfTheirTransaction(t *testing.T) {
	for _, key := range []kmsg.Key{kmsg.Produce, kmsg.EndTxn} {
		for _, taken := range []bool{false, true} {
			for _, crashed := range []bool{false, true} {
				t.Run(fmt.Sprint(key.Name(), " taken ", taken, " crashed ", crashed), func(t *testing.T) {
					t.Parallel()
					x := newExact(t)
					sink := x.open("e", nil)
					x.write(sink, x.rows(0, 5))
					end := x.cluster.PartitionInfo("t", 0).HighWatermark
					release := x.abandon(sink, x.rows(5, 10), key)
					switch {
					case taken && key == kmsg.EndTxn:
						release()
						x.holds(numbers(0, 10))
					case taken:
						release()
						eventually(t, func() bool {
							return x.cluster.PartitionInfo("t", 0).HighWatermark > end || x.cluster.PartitionInfo("positions", 0).HighWatermark > 4
						})
					}
					if crashed {
						sink = x.open("e", nil)
					}
					x.write(sink, x.rows(3, 12))
					release()
					x.write(sink, x.rows(11, 13))
					x.holds(numbers(0, 13))
				})
			}
		}
	}
}

func TestAFormerOwnerWritesNothingUntilItIsConfirmed(t *testing.T) {
	x, former := newExact(t), &owner{}
	frozen, successor := x.open("e", former), x.open("e", &owner{})
	x.write(frozen, x.rows(0, 3))
	reached, thaw := x.stall(kmsg.EndTxn)
	outcomes := make(chan []error)
	go func() { outcomes <- send(frozen, x.rows(3, 6)) }()
	<-reached
	x.write(successor, x.rows(0, 8))
	thaw()
	require.ErrorIs(t, (<-outcomes)[0], failure.CodeEmitterFenced)
	require.ErrorIs(t, send(frozen, x.rows(3, 9))[0], failure.CodeEmitterFenced)
	require.EqualValues(t, 1, former.asked.Load())
	x.write(successor, x.rows(8, 9))

	former.holds.Store(true)
	x.write(frozen, x.rows(3, 10))
	require.ErrorIs(t, send(successor, x.rows(9, 11))[0], failure.CodeEmitterFenced)
	x.holds(numbers(0, 10))
}

func TestARefusedRecordTakesNoOtherWithItAndDoublesNone(t *testing.T) {
	for name, settings := range map[string][]string{"by the broker": nil, "by the client": {"message.max.bytes", "20000"}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			x := &exact{t, broker(t, kfake.SeedTopics(1, "positions")), &ack.Log{ID: 7}, "t"}
			_, err := kadm.NewClient(admin(t, address(x.cluster))).CreateTopic(t.Context(), 1, 1, map[string]*string{"max.message.bytes": new("20000")}, "t")
			require.NoError(t, err)
			rows := x.rows(0, 12)
			rows[7].Payload = []byte(strings.Repeat("x", 30000))
			outcomes := send(x.open("e", nil, settings...), rows)
			require.ErrorIs(t, outcomes[7], failure.CodeMessageTooLarge)
			require.True(t, connector.IsRecordError(outcomes[7]))
			require.Equal(t, make([]error, 11), slices.Delete(outcomes, 7, 8))
			x.write(x.open("e", nil), x.rows(0, 12))
			x.holds(numbers(0, 7), numbers(8, 12), numbers(7, 8))
		})
	}
}

func TestOnlyARepetitionIsLeftOut(t *testing.T) {
	x := newExact(t)
	sink, other := x.open("e", nil), x.rows(0, 4)
	other[0].Position.Path, other[1].Position.Item, other[2].Position.Log, other[3].Position.Log = 1, 1, &ack.Log{ID: 8}, nil
	x.write(sink, slices.Concat(x.rows(0, 4), x.rows(0, 4), other))
	x.write(x.open("e", nil), other)
	x.write(x.open("another", nil), x.rows(0, 2))
	x.holds(numbers(0, 4), numbers(0, 4), numbers(3, 4), numbers(0, 2))
}

func TestASourceThatWasSetBackIsWrittenAgain(t *testing.T) {
	x := newExact(t)
	sink := x.open("e", nil)
	x.write(sink, x.rows(0, 4))
	x.log.Committed.Store(4)
	x.write(sink, x.rows(4, 6))
	x.log.Open(2)
	x.write(x.open("e", nil), x.rows(2, 7))
	x.write(x.open("e", nil), x.rows(2, 8))
	x.holds(numbers(0, 6), numbers(2, 8))
}

func TestAnotherTargetGetsEveryRow(t *testing.T) {
	x := &exact{t, broker(t, kfake.SeedTopics(1, "t", "former", "positions")), &ack.Log{ID: 7}, "former"}
	x.write(x.open("e", nil), x.rows(0, 4))
	x.target = "t"
	x.write(x.open("e", nil), x.rows(0, 4))
	x.holds(numbers(0, 4))
}

// The source commits nothing, and each row takes a word, as those of a Redis stream do.
func TestManyPositionsAreFoundBehindTheRecordsOfOthers(t *testing.T) {
	x := newExact(t)
	rows, sink := x.rows(0, 600), x.open("e", nil, "message.max.bytes", "1000")
	for _, row := range rows {
		row.Position.Offset <<= 22
	}
	for part := range slices.Chunk(rows, 10) {
		x.write(sink, part)
	}
	written := 0
	for _, record := range x.read("positions") {
		written += len(record.Value)
	}
	require.Less(t, written, 600*20*4, "a transaction stores what has changed")

	foreign, err := kgo.NewClient(kgo.SeedBrokers(address(x.cluster)), kgo.RecordPartitioner(kgo.ManualPartitioner()))
	require.NoError(t, err)
	defer foreign.Close()
	var others []*kgo.Record
	for range firstSpan - 3 {
		others = append(others, &kgo.Record{Topic: "positions", Key: []byte("nervix-other/0")})
	}
	require.NoError(t, foreign.ProduceSync(t.Context(), others...).FirstErr())
	x.write(x.open("e", nil), rows)
	x.holds(numbers(0, 600))

	key := x.read("positions")[0].Key
	require.NoError(t, foreign.ProduceSync(t.Context(), &kgo.Record{Topic: "positions", Key: key, Value: []byte{0, 2}}).FirstErr())
	require.ErrorContains(t, send(x.open("e", nil), rows[:1])[0], "'positions' has incomplete or unreadable positions")
}

// The positions lie behind an open transaction, where no consumer gets them yet.
func TestAStartWaitsForTheTransactionOfAnotherEmitter(t *testing.T) {
	x := newExact(t)
	another := x.open("another", nil)
	x.write(another, x.rows(0, 1))
	first := x.open("e", nil)
	x.write(first, x.rows(1, 2))
	release := x.abandon(another, x.rows(2, 3), kmsg.EndTxn)
	x.write(first, x.rows(3, 4))
	require.Error(t, send(x.open("e", nil, "message.timeout.ms", "300"), x.rows(3, 4))[0])
	release()
	x.write(x.open("e", nil), x.rows(3, 5))
	x.holds(numbers(0, 5))
}

func TestTheTopicOfThePositionsIsNeverMade(t *testing.T) {
	x := &exact{t, broker(t, topic(1), kfake.AllowAutoTopicCreation()), &ack.Log{ID: 7}, "t"}
	sink := x.open("e", nil)
	require.ErrorContains(t, sink.(connector.ConnectingSink).Connect(t.Context()), "topic 'positions' does not exist")
	require.ErrorContains(t, send(sink, x.rows(0, 1))[0], "topic 'positions' does not exist")
	_, err := kadm.NewClient(admin(t, address(x.cluster))).CreateTopic(t.Context(), 1, 1, nil, "positions")
	require.NoError(t, err)
	x.write(sink, x.rows(0, 1))
	x.holds(numbers(0, 1))
}

func TestOnlyTheFirstOversizedRecordIsSearchedFor(t *testing.T) {
	t.Parallel()
	x := &exact{t, broker(t, kfake.SeedTopics(1, "positions")), &ack.Log{ID: 7}, "t"}
	_, err := kadm.NewClient(admin(t, address(x.cluster))).CreateTopic(t.Context(), 1, 1, map[string]*string{"max.message.bytes": new("20000")}, "t")
	require.NoError(t, err)
	rows := x.rows(0, 120)
	for i := 20; i < len(rows); i += 40 {
		rows[i].Payload = make([]byte, 30000)
	}
	sink := x.open("e", nil)
	require.ErrorIs(t, send(sink, rows[:40])[20], failure.CodeMessageTooLarge)
	var aborts atomic.Int32
	x.cluster.ControlKey(kmsg.InitProducerID.Int16(), func(kmsg.Request) (kmsg.Response, error, bool) {
		aborts.Add(1)
		return nil, nil, false
	})
	outcomes := send(sink, rows[40:])
	require.ErrorIs(t, outcomes[20], failure.CodeMessageTooLarge)
	require.ErrorIs(t, outcomes[60], failure.CodeMessageTooLarge)
	require.EqualValues(t, 2, aborts.Load())
	x.holds(numbers(0, 20), numbers(21, 60), numbers(61, 100), numbers(101, 120))
}

func TestTheFirstStartWarnsOfALoginThatCannotReadThePositions(t *testing.T) {
	allow := func(resource kmsg.ACLResourceType, operation kmsg.ACLOperation) kfake.ACL {
		return kfake.ACL{Resource: resource, Name: "*", Pattern: kmsg.ACLResourcePatternTypeLiteral, Operation: operation, Allow: true}
	}
	for right, warnings := range map[kmsg.ACLOperation]int{kmsg.ACLOperationWrite: 1, kmsg.ACLOperationAll: 0} {
		cluster := broker(t, kfake.SeedTopics(1, "t", "positions"), kfake.EnableSASL(), kfake.EnableACLs(),
			kfake.User("PLAIN", "u", "p", allow(kmsg.ACLResourceTypeTopic, right), allow(kmsg.ACLResourceTypeTransactionalId, kmsg.ACLOperationAll)))
		var heard connectortest.Heard
		sink, err := System().OpenSink(t.Context(), connector.SinkConfig{
			Client: client(address(cluster), "security.protocol", "sasl_plaintext", "sasl.mechanism", "PLAIN", "sasl.username", "u", "sasl.password", "p"),
			Sink:   &revision.KafkaSink{Topic: "t", Positions: "positions"}, Delivery: acknowledged(revision.AckModeParallel, 10),
			Written: &position.Set{}, Notices: heard.Notices(),
		})
		require.NoError(t, err)
		require.NoError(t, sink.(connector.ConnectingSink).Connect(t.Context()))
		require.NoError(t, sink.Close(t.Context()))
		require.Len(t, heard.Warnings(), warnings)
	}
}
