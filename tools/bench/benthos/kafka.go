package main

import (
	"context"
	"errors"

	"github.com/redpanda-data/benthos/v4/public/service"
	"github.com/twmb/franz-go/pkg/kgo"
)

// The core of Benthos has no Kafka. This input and output do the least that the row needs, with the library that Nervix
// uses. They copy no keys or headers, and commit a batch without waiting for earlier ones.
func init() {
	spec := service.NewConfigSpec().Fields(service.NewStringField("address"), service.NewStringField("topic"))
	service.MustRegisterBatchInput("kafka", spec, func(config *service.ParsedConfig, _ *service.Resources) (service.BatchInput, error) {
		return newKafkaEnd(config, func(topic string) []kgo.Opt {
			return []kgo.Opt{kgo.ConsumeTopics(topic), kgo.ConsumerGroup(topic), kgo.AutoCommitMarks()}
		})
	})
	service.MustRegisterBatchOutput("kafka", spec,
		func(config *service.ParsedConfig, _ *service.Resources) (service.BatchOutput, service.BatchPolicy, int, error) {
			end, err := newKafkaEnd(config, func(topic string) []kgo.Opt {
				return []kgo.Opt{kgo.DefaultProduceTopic(topic), kgo.ProducerBatchCompression(kgo.NoCompression())}
			})
			return end, service.BatchPolicy{}, 1, err
		})
}

const kafkaBatch = 1000

type kafkaEnd struct{ client *kgo.Client }

func newKafkaEnd(config *service.ParsedConfig, options func(topic string) []kgo.Opt) (kafkaEnd, error) {
	address, noAddress := config.FieldString("address")
	topic, noTopic := config.FieldString("topic")
	client, err := kgo.NewClient(append(options(topic), kgo.SeedBrokers(address))...)
	return kafkaEnd{client}, errors.Join(noAddress, noTopic, err)
}

func (e kafkaEnd) Connect(ctx context.Context) error { return e.client.Ping(ctx) }

func (e kafkaEnd) ReadBatch(ctx context.Context) (service.MessageBatch, service.AckFunc, error) {
	fetches := e.client.PollRecords(ctx, kafkaBatch)
	batch, last := make(service.MessageBatch, 0, fetches.NumRecords()), []*kgo.Record(nil)
	fetches.EachPartition(func(p kgo.FetchTopicPartition) {
		for _, record := range p.Records {
			batch = append(batch, service.NewMessage(record.Value))
		}
		last = append(last, p.Records[max(len(p.Records)-1, 0):]...)
	})
	return batch, func(_ context.Context, err error) error {
		if err == nil {
			e.client.MarkCommitRecords(last...)
		}
		return err
	}, fetches.Err()
}

func (e kafkaEnd) WriteBatch(ctx context.Context, batch service.MessageBatch) error {
	records := make([]*kgo.Record, len(batch))
	for i, message := range batch {
		payload, err := message.AsBytes()
		if err != nil {
			return err
		}
		records[i] = kgo.SliceRecord(payload)
	}
	return e.client.ProduceSync(ctx, records...).FirstErr()
}

func (e kafkaEnd) Close(context.Context) error {
	e.client.Close()
	return nil
}
