package rabbitmq

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync/atomic"
	"time"
	"unicode/utf8"

	amqp "github.com/rabbitmq/amqp091-go"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/columnar/header"
	"nervix/runtime/connector"
	"nervix/runtime/connector/pushed"
)

type consumer struct {
	*dialer
	config connector.SourceConfig
	queue  string
	// consumed tells that the queue was there, and that no gap has told of its end.
	consumed atomic.Bool
}

// subscription is what a successor must agree on to take the connections over. A queue may end with its last consumer.
type subscription struct {
	queue     string
	instances uint64
	headers   bool
}

// OpenSource opens the source of FROM RABBITMQ.
func OpenSource(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	plan, is := config.Source.(*revision.RabbitMQSource)
	if !is {
		return nil, &failure.Internal{Detail: "a RabbitMQ source has another plan"}
	}
	d, err := newDialer(config.Client, config.Notices)
	if err != nil {
		return nil, err
	}
	c := &consumer{dialer: d, config: config, queue: plan.Queue}
	return pushed.NewSource(config, pushed.Subscription{
		Instances: int(plan.Instances), Keeps: true, Retry: connector.DefaultRetry, Startup: 2 * time.Second,
		Key: subscription{plan.Queue, plan.Instances, config.Headers}, Receive: c.receive,
	}), nil
}

// settled tells the receiver that one message has succeeded. It implements pushed.Acknowledger, which may be told twice, so
// each message has its own.
type settled chan struct{}

func (s settled) Acknowledge(uint64) {
	select {
	case s <- struct{}{}:
	default:
	}
}

// receive implements pushed.Subscription. It keeps a message until that has succeeded, and does not connect again
// meanwhile: a quorum queue counts each delivery, and drops a message after the twentieth.
func (c *consumer) receive(ctx context.Context, instance int, inbox *pushed.Inbox, subscribed func()) error {
	var deliveries <-chan amqp.Delivery
	l, err := c.dial(ctx, fmt.Sprintf("nervix %s.%s %d", c.config.Domain, c.config.Ingestor, instance), func(l *line) (err error) {
		if err = l.Qos(1, 0, false); err == nil {
			deliveries, err = l.Consume(c.queue, "", false, false, false, false, nil)
		}
		if refusal, is := errors.AsType[*amqp.Error](err); is && refusal.Code == amqp.NotFound {
			c.missQueue()
		}
		return explain("the subscription", err)
	})
	if err != nil {
		return err
	}
	defer l.close()
	c.consumed.Store(true)
	subscribed()
	for {
		var delivery amqp.Delivery
		var open bool
		select {
		case delivery, open = <-deliveries:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
		if !open {
			return c.ended(l)
		}
		done := make(settled, 1)
		inbox.Put(ctx, c.message(&delivery, done))
		select {
		case <-done:
		case <-ctx.Done():
			if len(done) == 0 {
				return context.Cause(ctx)
			}
		}
		_ = delivery.Ack(false) // on a lost channel the message comes again, and the deliveries end
	}
}

// ended returns why the deliveries have ended. On an open channel the broker has cancelled the consumer.
func (c *consumer) ended(l *line) error {
	if reason := l.reason(); reason != nil {
		return explain("to go on", reason)
	}
	c.missQueue()
	return &failure.BrokerRefusal{Request: "to go on", Reason: "it has cancelled the consumer"}
}

func (c *consumer) missQueue() {
	if c.consumed.Swap(false) {
		c.config.Notices.Gap(0, queueGone)
	}
}

func (c *consumer) message(delivery *amqp.Delivery, done settled) pushed.Message {
	if _, is := delivery.Headers["x-stream-offset"]; is {
		c.config.Notices.Warn("stream", "the queue is a stream, which keeps no position: what is published while the ingestor is away is skipped, "+
			"and each instance gets every message")
	}
	message := pushed.Message{Payload: delivery.Body, From: done, Kept: true}
	if c.config.Headers {
		message.Headers = []connector.Header{}
		for _, name := range slices.Sorted(maps.Keys(delivery.Headers)) {
			if value := delivery.Headers[name]; value != nil {
				message.Headers = header.Text(message.Headers, name, textOf(value))
			}
		}
	}
	return message
}

// textOf writes the typed value of a header. Lists and tables become JSON.
func textOf(value any) string {
	switch value := value.(type) {
	case []byte:
		return string(value)
	case time.Time:
		return value.UTC().Format(time.RFC3339)
	case amqp.Decimal:
		return fmt.Sprintf("%de-%d", value.Value, value.Scale)
	case amqp.Table, []any:
		if text, err := json.Marshal(nested(value)); err == nil {
			return string(text)
		}
	}
	return fmt.Sprint(value)
}

// nested prepares a value for JSON, so that it reads there as it does alone. Bytes that are no text become base64.
func nested(value any) any {
	switch value := value.(type) {
	case amqp.Table:
		members := make(map[string]any, len(value))
		for name, member := range value {
			members[name] = nested(member)
		}
		return members
	case []any:
		elements := make([]any, len(value))
		for i, element := range value {
			elements[i] = nested(element)
		}
		return elements
	case amqp.Decimal:
		return json.Number(textOf(value))
	case time.Time:
		return textOf(value)
	case []byte:
		if utf8.Valid(value) {
			return string(value)
		}
	case float32, float64:
		if _, err := json.Marshal(value); err != nil { // JSON has no NaN and no infinity
			return textOf(value)
		}
	}
	return value
}
