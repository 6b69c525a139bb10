package rabbitmq

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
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
	// latest has the tags of the last connection of each instance.
	latest []*tags
}

// subscription is what a successor must agree on to take the connections over. A queue may end with its last consumer.
type subscription struct {
	queue             string
	instances         uint64
	prefetch          int
	headers, metadata bool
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
	c := &consumer{dialer: d, config: config, queue: plan.Queue, latest: make([]*tags, plan.Instances)}
	return pushed.NewSource(config, pushed.Subscription{
		Instances: int(plan.Instances), Keeps: true, Throttles: config.Delivery.Mode == revision.AckModeParallel, Retry: connector.DefaultRetry, Startup: 2 * time.Second,
		Key: subscription{plan.Queue, plan.Instances, c.prefetch(false), config.Headers, config.Metadata}, Receive: c.receive,
		LongestOpen: 10 * time.Minute, // The broker's consumer_timeout is 30 minutes by default.
	}), nil
}

func (c *consumer) prefetch(elastic bool) int {
	switch {
	case c.config.Delivery.Mode != revision.AckModeParallel:
		return 1
	case elastic:
		return pushed.OpenLimit
	}
	return pushed.MostLoans(c.config.Delivery)
}

// feed is the consumer of one channel.
type feed struct {
	prefetch   int
	deliveries <-chan amqp.Delivery
	// former are the last deliveries of the consumer that this one has replaced.
	former []amqp.Delivery
}

// subscribe starts a consumer, and then cancels the one before: a consumer keeps its prefetch, and a queue may end with its last one.
func (f *feed) subscribe(l *line, queue string, prefetch int) error {
	before := *f
	f.prefetch = prefetch
	err := l.Qos(prefetch, 0, false)
	if err == nil {
		f.deliveries, err = l.Consume(queue, consumerTag(prefetch), false, false, false, false, nil)
	}
	if err != nil || before.deliveries == nil {
		return err
	}
	if err := l.Cancel(consumerTag(before.prefetch), false); err != nil {
		return err
	}
	for delivery := range before.deliveries {
		f.former = append(f.former, delivery)
	}
	return nil
}

func consumerTag(prefetch int) string { return "nervix-prefetch-" + strconv.Itoa(prefetch) }

// tags are those of the deliveries of one channel. It implements pushed.Acknowledger.
type tags struct {
	channel   *amqp.Channel
	delivered uint64 // belongs to the receiver
	settled   atomic.Uint64
	moved     chan struct{}
}

// Acknowledge skips a tag that it has seen, which would close the channel.
func (t *tags) Acknowledge(tag uint64) {
	if tag <= t.settled.Load() {
		return
	}
	_ = t.channel.Ack(tag, true) // on a lost channel the messages come again, and the deliveries end
	t.settled.Store(tag)
	select {
	case t.moved <- struct{}{}:
	default:
	}
}

// receive implements pushed.Subscription. It does not connect again until the messages of the last connection have
// succeeded: a quorum queue counts each delivery, and drops a message after the twentieth.
func (c *consumer) receive(ctx context.Context, instance int, inbox *pushed.Inbox, subscribed func()) error {
	for t := c.latest[instance]; t != nil && t.settled.Load() < t.delivered; {
		select {
		case <-t.moved:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	var f feed
	l, err := c.dial(ctx, fmt.Sprintf("nervix %s.%s %d", c.config.Domain, c.config.Ingestor, instance), func(l *line) (err error) {
		err = f.subscribe(l, c.queue, c.prefetch(inbox.Elastic()))
		if refusal, is := errors.AsType[*amqp.Error](err); is && refusal.Code == amqp.NotFound {
			c.missQueue()
		}
		return explain("the subscription", err)
	})
	if err != nil {
		return err
	}
	defer l.close()
	t := &tags{channel: l.Channel, moved: make(chan struct{}, 1)}
	c.latest[instance] = t
	c.consumed.Store(true)
	subscribed()
	for {
		var delivery amqp.Delivery
		open := len(f.former) > 0 && f.former[0].DeliveryTag == t.delivered+1
		if open {
			delivery, f.former = f.former[0], f.former[1:]
		} else {
			select {
			case delivery, open = <-f.deliveries:
			case <-ctx.Done():
				return context.Cause(ctx)
			}
		}
		if !open {
			return c.ended(l)
		}
		if delivery.DeliveryTag != t.delivered+1 { // the next acknowledgement would cover what the library has dropped
			return &failure.BrokerProtocol{Protocol: "AMQP", Reason: "a delivery has come for a consumer that was cancelled"}
		}
		t.delivered = delivery.DeliveryTag
		l.wire.gate.Lock()
		inbox.Put(ctx, c.message(&delivery, t))
		l.wire.gate.Unlock()
		if wanted := c.prefetch(inbox.Elastic()); wanted != f.prefetch && len(f.former) == 0 {
			stop := context.AfterFunc(ctx, l.cut)
			err := f.subscribe(l, c.queue, wanted)
			if stop(); err != nil {
				return explain("the subscription", err)
			}
		}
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

func (c *consumer) message(delivery *amqp.Delivery, t *tags) pushed.Message {
	if _, is := delivery.Headers["x-stream-offset"]; is {
		c.config.Notices.Warn("stream", "the queue is a stream, which keeps no position: what is published while the ingestor is away is skipped, "+
			"and each instance gets every message")
	}
	message := pushed.Message{Payload: delivery.Body, From: t, Number: delivery.DeliveryTag, Kept: true}
	if c.config.Metadata {
		message.Metadata = metadataOf(delivery)
	}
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

// metadataOf leaves out the properties that are empty: AMQP's libraries do not tell them from missing ones.
func metadataOf(d *amqp.Delivery) *connector.Position {
	return &connector.Position{Partition: connector.NoPartition, Time: d.Timestamp, Properties: slices.DeleteFunc([]connector.Header{
		{Name: "exchange", Value: d.Exchange},
		{Name: "routing_key", Value: d.RoutingKey},
		{Name: "redelivered", Value: strconv.FormatBool(d.Redelivered)},
		{Name: "priority", Value: strconv.Itoa(int(d.Priority))},
		{Name: "message_id", Value: d.MessageId},
		{Name: "correlation_id", Value: d.CorrelationId},
		{Name: "reply_to", Value: d.ReplyTo},
		{Name: "type", Value: d.Type},
		{Name: "content_type", Value: d.ContentType},
		{Name: "content_encoding", Value: d.ContentEncoding},
		{Name: "expiration", Value: d.Expiration},
		{Name: "user_id", Value: d.UserId},
		{Name: "app_id", Value: d.AppId},
	}, func(p connector.Header) bool { return p.Value == "" })}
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
