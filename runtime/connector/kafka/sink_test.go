package kafka

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
)

func openSinkTo(t *testing.T, address string, delivery revision.Delivery, settings ...string) connector.Sink {
	sink, err := System().OpenSink(context.Background(), connector.SinkConfig{
		Domain: "d", Emitter: "e", Client: client(address, settings...), Sink: &revision.KafkaSink{Topic: "t"}, Delivery: delivery,
	})
	require.NoError(t, err)
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		_ = sink.Close(ctx) // the cluster may be gone by then
	})
	return sink
}

func messages(payloads ...string) []connector.Message {
	var out []connector.Message
	for _, payload := range payloads {
		out = append(out, connector.Message{Payload: []byte(payload)})
	}
	return out
}

func send(sink connector.Sink, messages []connector.Message) []error {
	outcomes := make([]error, len(messages))
	sink.Publish(context.Background(), messages, outcomes)
	return outcomes
}

// stored reads what a topic holds.
func stored(t *testing.T, address string, count int) []*kgo.Record {
	reader, err := kgo.NewClient(kgo.SeedBrokers(address), kgo.ConsumeTopics("t"))
	require.NoError(t, err)
	defer reader.Close()
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	var records []*kgo.Record
	for len(records) < count && ctx.Err() == nil {
		records = append(records, reader.PollFetches(ctx).Records()...)
	}
	return records
}

func TestSinkNamesAMissingTopic(t *testing.T) {
	cluster := broker(t)
	sink := openSinkTo(t, address(cluster), acknowledged(revision.AckModeSequential, 1))
	for _, err := range send(sink, messages("a", "b")) {
		require.ErrorIs(t, err, failure.CodeExternalMissing)
		require.False(t, connector.IsRecordError(err))
	}
	foreign := admin(t, address(cluster))
	_, err := kadm.NewClient(foreign).CreateTopic(context.Background(), 1, 1, nil, "t")
	require.NoError(t, err)
	eventually(t, func() bool { return send(sink, messages("a"))[0] == nil })
}

func TestSinkCountsWhatItAcceptedAndNeverDelivered(t *testing.T) {
	cluster := broker(t, kfake.SeedTopics(1, "t"))
	opened := openSinkTo(t, address(cluster), revision.Delivery{Mode: revision.AckModeNoAck})
	var heard connectortest.Heard
	notices := heard.Notices()
	opened.(*queue).producer.config.Notices = notices
	require.Equal(t, []error{nil}, send(opened, messages("arrives")))
	eventually(t, func() bool { return opened.(*queue).held() == 0 })
	cluster.Close()
	require.Equal(t, []error{nil, nil}, send(opened, messages("a", "b")))
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	_ = opened.Close(ended) // It fails unless the client has given the records up already.
	require.EqualValues(t, 2, opened.(connector.LossySink).Undelivered())
	require.Equal(t, "2", connectortest.Standing(notices, "undelivered rows"))
	var told int64
	for _, gap := range heard.Gaps() {
		told += gap.Records
	}
	require.EqualValues(t, 2, told)
}
