package pulsar

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/apache/pulsar-client-go/pulsar"
	"github.com/apache/pulsar-client-go/pulsar/crypto"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/columnar/header"
	"nervix/runtime/connector"
	"nervix/runtime/connector/pushed"
)

// mostPrefetched bounds the messages of each partition that wait in the library.
const mostPrefetched = 256

// chunkLife is how long the library keeps the chunks of an incomplete message. Then it acknowledges them. The time cannot
// be endless, because each chunked message has a goroutine for that long. So an instance that has had no room for
// longestStall connects again, since its permits may have ended within such a message. Tests shorten both.
var chunkLife, longestStall = time.Hour, 30 * time.Minute

var errStalled = errors.New("the graph has taken no message for a long time, so the broker gets the open ones back")

// subscription is what a successor must agree on to take the consumers over.
type subscription struct {
	topic, name string
	instances   uint64
	room        int
	headers     bool
}

type consumers struct {
	*broker
	config connector.SourceConfig
	plan   *revision.PulsarSource
	// loans are those of each instance. The id of a message is good on any connection.
	loans []*pushed.Loans[loan]
}

// OpenSource opens the source of FROM PULSAR.
func OpenSource(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	plan, is := config.Source.(*revision.PulsarSource)
	if !is {
		return nil, &failure.Internal{Detail: "a Pulsar source has another plan"}
	}
	b, err := newBroker(config.Client, config.Notices)
	if err != nil {
		return nil, err
	}
	c := &consumers{broker: b, config: config, plan: plan}
	for range plan.Instances {
		c.loans = append(c.loans, pushed.NewLoans[loan](config.Delivery))
	}
	return pushed.NewSource(config, pushed.Subscription{
		Instances: len(c.loans), Keeps: true, Throttles: true, Retry: connector.DefaultRetry, Startup: 2 * time.Second,
		Key: subscription{plan.Topic, plan.Subscription, plan.Instances, pushed.MostLoans(config.Delivery), config.Headers}, Receive: c.receive,
	}), nil
}

// receive implements pushed.Subscription. The broker gives what a consumer leaves open to the others, or to the next.
func (c *consumers) receive(ctx context.Context, instance int, inbox *pushed.Inbox, subscribed func()) error {
	l, err := c.connect(ctx, c.config.Notices)
	if err != nil {
		return err
	}
	defer l.close()
	var consumer pulsar.Consumer
	err = l.call(ctx, "the subscription", func() (err error) {
		consumer, err = l.Subscribe(pulsar.ConsumerOptions{
			Topic: c.fullName(c.plan.Topic), SubscriptionName: c.plan.Subscription, Name: fmt.Sprintf("%s~%s-%d", c.config.Domain, c.config.Ingestor, instance),
			Type: pulsar.Shared, SubscriptionInitialPosition: pulsar.SubscriptionPositionEarliest,
			ReceiverQueueSize: min(pushed.MostLoans(c.config.Delivery), mostPrefetched), AckWithResponse: true, EnableBatchIndexAcknowledgment: true,
			AckGroupingOptions: &pulsar.AckGroupingOptions{MaxSize: 1}, MaxReconnectToBroker: new(uint), BackOffPolicyFunc: l.lost,
			// An encrypted message that the library skips would keep its permit.
			ExpireTimeOfIncompleteChunk: chunkLife, Decryption: &pulsar.MessageDecryptionInfo{ConsumerCryptoFailureAction: crypto.ConsumerCryptoFailureActionConsume},
		})
		return err
	})
	if err != nil {
		return err
	}
	subscribed()
	acknowledge := func(ids []pulsar.MessageID) error {
		for some := range slices.Chunk(ids, connector.GroupRecords) { // all of a commit may exceed the broker's largest frame
			if err := l.call(ctx, "an acknowledgement", func() error { return firstOf(consumer.AckIDList(some)) }); err != nil {
				return err
			}
		}
		return nil
	}
	loans := c.loans[instance]
	expected := repetitionsOf(loans.Open())
	confirm := func(done []loan) error { return acknowledge(expected.settle(done)) }
	for {
		if err := loans.Collect(confirm); err != nil {
			return err
		}
		var arrivals <-chan pulsar.ConsumerMessage
		var stalled <-chan time.Time
		if loans.Room() > 0 {
			arrivals = consumer.Chan()
		} else {
			stalled = time.After(longestStall)
		}
		select {
		case <-stalled:
			return errStalled
		case arrival := <-arrivals:
			if arrival.GetEncryptionContext() != nil {
				c.config.Notices.Warn("encrypted", "the topic has encrypted messages, which stay unacknowledged; many of them stop the subscription")
				continue
			}
			lent := loanOf(arrival)
			if again := expected[lent.mark]; again == nil {
				inbox.Put(ctx, loans.Lend(lent, c.message(arrival)))
			} else if !again.settled {
				again.id = lent.id
			} else if err := acknowledge([]pulsar.MessageID{lent.id}); err != nil {
				return err
			}
		case <-loans.Settled:
		case <-l.alive.Done():
			return context.Cause(l.alive)
		case <-ctx.Done():
			_ = loans.Collect(confirm) // what is not acknowledged comes again
			return context.Cause(ctx)
		}
	}
}

// firstOf returns the failure of one id where the library lists that of each.
func firstOf(err error) error {
	if each, is := errors.AsType[pulsar.AckError](err); is {
		for _, err := range each {
			return err
		}
	}
	return err
}

func (c *consumers) message(arrival pulsar.Message) pushed.Message {
	message := pushed.Message{Payload: arrival.Payload()}
	if c.config.Headers {
		message.Headers = []connector.Header{}
		for _, name := range slices.Sorted(maps.Keys(arrival.Properties())) {
			message.Headers = header.Text(message.Headers, name, arrival.Properties()[name])
		}
	}
	return message
}
