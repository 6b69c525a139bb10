package kafka

import (
	"cmp"
	"context"
	"encoding/base64"
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// queueBytes bounds what a producer queues, unless queue.buffering.max.kbytes does.
const queueBytes = 64 << 20

// produceTimeout bounds a confirmation where the delivery declares no timeout.
const produceTimeout = 30 * time.Second

// sink publishes with acknowledgement.
type sink struct {
	mu       sync.Mutex // Publish and Close exclude each other
	producer *producer
	spare    copies
}

// copies is the memory of the records of a batch.
type copies struct {
	arena   []byte
	records []outgoing
}

// keptBytes and keptRecords bound the copies that a sink uses again.
const keptBytes, keptRecords = 1 << 20, 4096

func openSink(config connector.SinkConfig, further []kgo.Opt) (connector.Sink, error) {
	plan, ok := config.Sink.(*revision.KafkaSink)
	if !ok {
		return nil, &failure.Internal{Detail: "a Kafka sink has another plan"}
	}
	use := producing
	if plan.Positions != "" {
		use = transacting
	}
	options, err := clientOptions(config.Client, config.Host, use)
	if err != nil {
		return nil, err
	}
	linger, timeout := waitsOf(config.Client)
	p := &producer{config: config, topic: plan.Topic, options: append(options, further...)}
	if config.Delivery.Mode == revision.AckModeNoAck {
		p.window, p.size, p.timeout = math.MaxInt32, math.MaxInt32, cmp.Or(timeout, produceTimeout)
		p.strays = connector.NewStrays(p.topic, p.timeout)
		return openQueue(p, linger)
	}
	window := connector.NewWindow(config.Delivery, produceTimeout)
	p.window, p.size, p.timeout = window.Size, window.Size, min(window.Timeout, cmp.Or(timeout, forever))
	p.strays = connector.NewStrays(p.topic, p.timeout)
	if use == transacting {
		if err := p.transact(plan.Positions, further); err != nil {
			return nil, err
		}
	}
	return &sink{producer: p}, p.open()
}

// Connect implements connector.ConnectingSink.
func (s *sink) Connect(ctx context.Context) error {
	err := s.producer.look(ctx)
	if s.producer.once != nil && err == nil {
		return s.producer.once.join(ctx) // consumers wait until the open transaction of a predecessor has ended
	}
	return err
}

// Publish produces the messages.
func (s *sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	client, records := s.producer.client, s.producer.toRecords(messages, &s.spare)
	open := make([]*outgoing, 0, len(records))
	for i := range records {
		if records[i].outcome == nil {
			open = append(open, &records[i])
		}
	}
	s.producer.deliver(ctx, open)
	for i := range records {
		outcomes[i] = records[i].outcome
	}
	// A client that was dropped may still touch its records.
	if client == nil || client != s.producer.client || cap(s.spare.arena) > keptBytes || cap(records) > keptRecords {
		s.spare = copies{}
	} else {
		clear(records)
	}
}

// Close disconnects.
func (s *sink) Close(context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.producer.close()
	return nil
}

// toRecords copies the messages: the client may hold a record longer than Publish runs. A record that Kafka cannot
// store has its outcome already.
func (p *producer) toRecords(messages []connector.Message, into *copies) []outgoing {
	size, emitter, topic := 0, p.config.Emitter, p.topic
	for i := range messages {
		message := &messages[i]
		if size += len(message.Payload); message.Attributes != nil {
			size += len(message.Attributes.Key)
		}
	}
	into.arena, into.records = slices.Grow(into.arena, size+1), slices.Grow(into.records, len(messages))
	arena, records := into.arena, into.records[:len(messages)]
	now := time.Now() // the client would ask for each record
	for i := range messages {
		message := &messages[i]
		record, attributes := &records[i], message.Attributes
		record.Topic, record.Value, record.Timestamp = p.topic, keep(&arena, message.Payload), now
		record.position = message.Position
		for _, header := range message.Headers {
			record.Headers = append(record.Headers, kgo.RecordHeader{Key: header.Name, Value: []byte(header.Value)})
		}
		if attributes == nil {
			continue
		}
		if attributes.HasTopic && attributes.Topic != topic {
			if reason := connector.KafkaTopicFault(attributes.Topic); reason != "" {
				record.outcome = &connector.RecordError{Cause: connector.InvalidTopic(connector.KafkaTopic, attributes.Topic, reason)}
				continue
			}
			topic = strings.Clone(attributes.Topic)
		}
		if attributes.HasTopic {
			record.Topic = topic
		}
		if attributes.HasKey && attributes.Base64 {
			var err error
			if record.Key, err = base64.StdEncoding.DecodeString(attributes.Key); err != nil {
				record.outcome = &connector.RecordError{Cause: &failure.SinkRejected{Emitter: emitter, Reason: "its key is no Base64"}}
			}
		} else if attributes.HasKey {
			record.Key = keep(&arena, attributes.Key)
		}
		if attributes.Tombstone {
			record.Value = nil
		}
		if attributes.HasTimestamp {
			if record.Timestamp = time.Unix(0, attributes.Timestamp); attributes.Timestamp < 0 {
				record.outcome = &connector.RecordError{Cause: &failure.SinkRejected{Emitter: emitter, Reason: "Kafka has no timestamps before 1970"}}
			}
		}
	}
	return records
}

// keep returns a copy within an arena. It is never nil, which Kafka tells from empty.
func keep[T string | []byte](arena *[]byte, content T) []byte {
	start := len(*arena)
	*arena = append(*arena, content...)
	return (*arena)[start:len(*arena):len(*arena)]
}
