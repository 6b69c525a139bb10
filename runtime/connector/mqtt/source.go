package mqtt

import (
	"context"
	"encoding/binary"
	"slices"
	"strconv"
	"strings"
	"sync"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/pushed"
)

const (
	// formerCounts is the largest INSTANCES whose subscription a resumed session is rid of.
	formerCounts = 64
	// filtersPerPacket is few, because some brokers limit it.
	filtersPerPacket = 8
)

// subscriber is what the instances of a source share.
type subscriber struct {
	*dialer
	plan     revision.MQTTSource
	clientID string // with the template of the instance
	group    string
}

func openSource(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	plan, ok := config.Source.(*revision.MQTTSource)
	if !ok {
		return nil, &failure.Internal{Detail: "an MQTT source has another plan"}
	}
	d, err := newDialer(config.Client)
	if err != nil {
		return nil, err
	}
	if err := checkFilter(plan.Topic); err != nil {
		return nil, err
	}
	s := &subscriber{dialer: d, plan: *plan, clientID: d.clientID, group: identity(config.Domain, config.Ingestor, "group "+d.clientID)}
	s.plan.Client, s.plan.Instances = 0, max(plan.Instances, 1) // the index of the client is no part of the subscription
	if s.clientID == "" {
		// Another filter gets another session, because a session keeps its subscriptions.
		s.clientID = identity(config.Domain, config.Ingestor, "filter "+plan.Topic) + "-" + connector.InstanceTemplate
	}
	if plan.Instances > 1 && !strings.Contains(s.clientID, connector.InstanceTemplate) {
		return nil, connector.SettingsOf(config.Client).Invalid("client_id", "must contain {{instance}} for INSTANCES above 1")
	}
	return pushed.NewSource(config, pushed.Subscription{
		Instances: int(s.plan.Instances), Lossy: plan.QoS == 0, Key: s.plan, Receive: s.receive,
	}), nil
}

// filter returns what each of a number of instances subscribes to. Each number has a group of its own: the
// persistent session of an instance that is gone would go on taking its share of the messages.
func (s *subscriber) filter(instances uint64) string {
	if instances == 1 || strings.HasPrefix(s.plan.Topic, sharePrefix) {
		return s.plan.Topic
	}
	return sharePrefix + s.group + "-" + strconv.FormatUint(instances, 10) + "/" + s.plan.Topic
}

// requests returns the SUBSCRIBE of a connection. For a resumed session it also ends the subscriptions that other
// values of INSTANCES have made, which would bring messages twice.
func (s *subscriber) requests(c *connection) (packets []byte, count int) {
	const noRetained = 0x20
	current, options := s.filter(s.plan.Instances), s.plan.QoS
	if c.version == version5 {
		options |= noRetained
	}
	id := uint16(1)
	head := func() []byte { return c.version.appendProperties(binary.BigEndian.AppendUint16(nil, id), nil) }
	packets = appendPacket(nil, subscribe, append(appendText(head(), current), options))
	if !c.resumed || !strings.Contains(s.clientID, connector.InstanceTemplate) {
		return packets, 1
	}
	var former []string
	for n := range uint64(formerCounts) {
		if filter := s.filter(n + 1); filter != current {
			former = append(former, filter)
		}
	}
	for filters := range slices.Chunk(former, filtersPerPacket) {
		id++
		body := head()
		for _, filter := range filters {
			body = appendText(body, filter)
		}
		packets = appendPacket(packets, unsubscribe, body)
	}
	return packets, int(id)
}

// receive implements pushed.Subscription.
func (s *subscriber) receive(ctx context.Context, instance int, inbox *pushed.Inbox, subscribed func()) error {
	c, err := s.dial(ctx, session{clientID: numbered(s.clientID, instance), persistent: s.plan.Persistent})
	if err != nil {
		return err
	}
	left := make(chan struct{})
	unwatch := context.AfterFunc(ctx, func() {
		defer close(left)
		c.leave()
	})
	waiting, stop := context.WithCancel(ctx) // a wait for room in the inbox also ends with the connection
	defer stop()
	defer context.AfterFunc(c.life, stop)()
	r := &receiver{connection: c, plan: &s.plan, inbox: inbox}
	// Only the session of a client id that the user chose can hold the filter of an earlier ingestor. A filter with
	// $ may mean more to a broker than its levels say.
	r.sifts = c.resumed && s.dialer.clientID != "" && !strings.HasPrefix(s.plan.Topic, "$")
	requests, count := s.requests(c)
	if err = c.write(requests); err == nil {
		err = r.read(waiting, count, subscribed)
	}
	if err = c.close(err); !unwatch() {
		<-left
	}
	return err
}

// receiver reads the messages of one connection, and acknowledges them in order.
type receiver struct {
	*connection
	plan  *revision.MQTTSource
	inbox *pushed.Inbox
	sifts bool // messages of other topics may arrive

	mu       sync.Mutex
	receipts []byte // the PUBACKs that are due, in order
	received uint64 // messages of QoS 1
	queued   uint64 // the number of the last one that went to the inbox
	answered uint64
}

// receiptBytes is the length of a PUBACK.
const receiptBytes = 4

// read runs until the connection fails. It calls subscribed when the open requests are answered.
func (r *receiver) read(ctx context.Context, open int, subscribed func()) error {
	for {
		p, err := r.next()
		switch {
		case err != nil:
		case p.first&0xf0 == publish:
			err = r.message(ctx, &p)
		case p.first == suback || p.first == unsuback:
			if p.first == suback {
				err = r.granted(&p)
			}
			if open--; err == nil && open == 0 {
				subscribed()
			}
		case p.first != pingresp:
			err = breach("a subscriber got a packet that is not for it")
		}
		if err != nil {
			return err
		}
	}
}

func (r *receiver) granted(p *packet) error {
	p.number(2)
	p.properties(r.version)
	switch code := byte(p.number(1)); {
	case p.short:
		return breach("SUBACK is cut off")
	case code >= firstFailure:
		return refusal("the subscription", code)
	case code < r.plan.QoS:
		return &failure.BrokerRefusal{Request: "the subscription", Reason: "it grants only QoS 0"}
	}
	return nil
}

func (r *receiver) message(ctx context.Context, p *packet) error {
	qos, retained := p.first>>1&3, p.first&1 != 0
	topic, id := p.text(), uint16(0)
	if qos > 0 {
		id = uint16(p.number(2))
	}
	if p.properties(r.version); p.short || qos > 1 {
		return breach("a PUBLISH is cut off, or has a QoS that nobody asked for")
	}
	// A retained message is an old one, which MQTT 3.1.1 sends again with every subscription.
	wanted := !retained && (!r.sifts || matches(r.plan.Topic, topic))
	message := pushed.Message{Payload: p.body}
	if qos > 0 {
		var due bool
		message.From, message.Kept = r, r.plan.Persistent
		if message.Number, due = r.owe(id, wanted); due {
			r.Acknowledge(message.Number)
		}
	}
	if wanted {
		r.inbox.Put(ctx, message)
	}
	return nil
}

// owe notes a message of QoS 1 and returns its number. One that is not wanted is due once all before it are answered.
func (r *receiver) owe(id uint16, wanted bool) (number uint64, due bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.receipts = appendReceipt(r.receipts, puback, id)
	if r.received++; wanted {
		r.queued = r.received
	}
	return r.received, r.queued <= r.answered
}

// Acknowledge implements pushed.Acknowledger.
func (r *receiver) Acknowledge(number uint64) {
	r.writing.Lock()
	defer r.writing.Unlock()
	r.mu.Lock()
	if number >= r.queued {
		number = r.received // what follows is not wanted
	}
	count := (max(number, r.answered) - r.answered) * receiptBytes
	due := r.receipts[:count]
	r.receipts, r.answered = r.receipts[count:], max(number, r.answered)
	r.mu.Unlock()
	_ = r.writeLocked(due) // the reader tells of a lost connection
}
