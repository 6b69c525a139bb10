package connectortest

import (
	"context"
	"net/netip"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/kafka"
)

func (fixtures) KafkaSource() SourceFixture {
	return func(t *testing.T, _ string) SourcePeer {
		b := newKafkaBroker(t)
		return SourcePeer{
			Server: b, Send: b.send, Forget: b.forget,
			Open: func(config connector.SourceConfig, instances uint64) (connector.Source, error) {
				config.Client, config.Source = b.client(), &revision.KafkaSource{Topic: "t", ConsumerGroup: new("g"), Instances: instances}
				return kafka.System().OpenSource(t.Context(), config)
			},
		}
	}
}

func (fixtures) KafkaSink() SinkFixture {
	return func(t *testing.T, _ string) SinkPeer {
		b, topic := newKafkaBroker(t), "t"
		return SinkPeer{
			Server: b, Received: b.received, Refused: connector.Message{Payload: make([]byte, 5000)}, Refusal: failure.CodeMessageTooLarge,
			Obstruct: func() func() {
				return b.cluster.Fault(kfake.Fault{Keys: []kmsg.Key{kmsg.Produce}, Topic: "t", Err: kerr.TopicAuthorizationFailed, Count: -1}).Remove
			},
			Divert: func() string {
				topic = "other"
				return "t"
			},
			Misname: func() string {
				topic = "none"
				return "topic 'none' does not exist"
			},
			Open: func(config connector.SinkConfig) (connector.Sink, error) {
				config.Client, config.Sink = b.client(), &revision.KafkaSink{Topic: topic}
				return kafka.System().OpenSink(t.Context(), config)
			},
		}
	}
}

// kafkaBroker has the topic t with one partition.
type kafkaBroker struct {
	t       *testing.T
	store   string
	address netip.AddrPort
	cluster *kfake.Cluster
}

func newKafkaBroker(t *testing.T) *kafkaBroker {
	b := &kafkaBroker{t: t, store: t.TempDir()}
	b.Start()
	t.Cleanup(b.Stop)
	return b
}

func (b *kafkaBroker) Start() {
	cluster, err := kfake.NewCluster(kfake.Ports(int(b.address.Port())), kfake.DataDir(b.store), kfake.SeedTopics(1, "t"), kfake.AllowAutoTopicCreation())
	require.NoError(b.t, err)
	b.cluster, b.address = cluster, netip.MustParseAddrPort(cluster.ListenAddrs()[0])
}

func (b *kafkaBroker) Stop() { b.cluster.Close() }

func (b *kafkaBroker) client() *revision.Client {
	return &revision.Client{Name: "c", System: kafka.Name, Settings: []revision.Setting{
		{Key: "bootstrap.servers", Value: b.address.String()},
		{Key: "auto.offset.reset", Value: "earliest"},
		{Key: "fetch.wait.max.ms", Value: "50"},
		{Key: "heartbeat.interval.ms", Value: "100"},
		{Key: "message.max.bytes", Value: "4096"},
	}}
}

func (b *kafkaBroker) send(list []connector.Message) error {
	producer, err := kgo.NewClient(kgo.SeedBrokers(b.address.String()), kgo.ProducerLinger(0))
	if err != nil {
		return err
	}
	defer producer.Close()
	records := make([]*kgo.Record, len(list))
	for i, message := range list {
		records[i] = &kgo.Record{Topic: "t", Value: message.Payload}
		for _, header := range message.Headers {
			records[i].Headers = append(records[i].Headers, kgo.RecordHeader{Key: header.Name, Value: []byte(header.Value)})
		}
	}
	return producer.ProduceSync(b.t.Context(), records...).FirstErr()
}

func (b *kafkaBroker) forget() bool {
	client, err := kgo.NewClient(kgo.SeedBrokers(b.address.String()))
	require.NoError(b.t, err)
	defer client.Close()
	ends, err := kadm.NewClient(client).ListEndOffsets(b.t.Context(), "t")
	require.NoError(b.t, err)
	_, err = kadm.NewClient(client).DeleteRecords(b.t.Context(), ends.Offsets())
	require.NoError(b.t, err)
	return true
}

func (b *kafkaBroker) received() (list []connector.Message) {
	ctx, cancel := context.WithTimeout(b.t.Context(), Patience)
	defer cancel()
	reader, err := kgo.NewClient(kgo.SeedBrokers(b.address.String()), kgo.ConsumeTopics("t"), kgo.FetchMaxWait(50*time.Millisecond))
	require.NoError(b.t, err)
	defer reader.Close()
	ends, err := kadm.NewClient(reader).ListEndOffsets(ctx, "t")
	require.NoError(b.t, err)
	for int64(len(list)) < ends["t"][0].Offset {
		fetches := reader.PollFetches(ctx)
		require.NoError(b.t, fetches.Err())
		for _, record := range fetches.Records() {
			message := connector.Message{Payload: record.Value}
			for _, header := range record.Headers {
				message.Headers = append(message.Headers, connector.Header{Name: header.Key, Value: string(header.Value)})
			}
			list = append(list, message)
		}
	}
	return list
}
