package mqtt

import (
	"context"
	"encoding/binary"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/runtime/connector/pushed"
)

const (
	// filtersPerPacket is few, because some brokers limit it.
	filtersPerPacket = 8
	// receiptBytes is the length of a PUBACK or a PUBREC.
	receiptBytes = 4
	// sweepPause lies between two searches for a subscription that nobody remembers.
	sweepPause = time.Second
	// tellingDelay is how long discarded messages are counted for one report.
	tellingDelay = time.Second
)

// The values of Retain Handling among the options of a subscription.
const (
	retainedIfNew = 0x10
	noRetained    = 0x20
)

// receiver reads the messages of one connection, and acknowledges them in order.
type receiver struct {
	*connection
	source *subscriber
	inbox  *pushed.Inbox
	filter string // empty without a subscription
	kept   bool   // the session outlasts the connection
	// reads tells that retained messages are wanted, and fresh that the subscription has yet to get them.
	reads, fresh bool
	// retained has the topics of those that came; nil unless two subscriptions may bring them.
	retained map[string]bool
	// sift is the filter that topics must fit; empty where no others can arrive.
	sift string
	// proven tells that a message has arrived, so a shared subscription works.
	proven bool

	requests []byte // not written yet
	open     int    // requests without an answer
	lastID   uint16
	pongs    atomic.Uint64
	// ending has the filters of each UNSUBSCRIBE, unless it is nil. ended are those that the session had; only MQTT 5 tells.
	ending map[uint16][]string
	ended  []string

	// mark is the subscription identifier of this connection; 0 without one. A broker sends a copy of a message for each
	// subscription that it fits. A copy without the mark is the only one if it waited from before the subscription,
	// and such copies come first. Behind a marked message it is a second one. Messages of QoS 0 do not wait in that line.
	mark                 uint64
	marked, markedInLine bool
	unmarked             bool // such a copy was admitted, and no search has followed
	swept                time.Time

	mu       sync.Mutex
	receipts []byte // the PUBACKs and PUBRECs that are due, in order
	received uint64 // messages that need one
	queued   uint64 // the number of the last one that went to the inbox
	answered uint64
	// discarded counts the messages outside of sift that are not reported yet. telling does that; nil before the first.
	discarded int64
	telling   *time.Timer
}

func (s *subscriber) newReceiver(c *connection, inbox *pushed.Inbox) *receiver {
	r := &receiver{connection: c, source: s, inbox: inbox, kept: s.plan.Persistent || c.resumed}
	// A filter with $ may mean more to a broker than its levels say.
	if plain := unshared(s.plan.Topic); c.resumed && !strings.HasPrefix(plain, "$") {
		r.sift = plain
	}
	return r
}

// request returns the head of a SUBSCRIBE or an UNSUBSCRIBE.
func (r *receiver) request(properties []byte) []byte {
	r.open, r.lastID = r.open+1, r.lastID%math.MaxUint16+1
	return r.version.appendProperties(binary.BigEndian.AppendUint16(nil, r.lastID), properties)
}

func (r *receiver) subscribe(filter string) {
	var properties []byte
	options := r.source.plan.QoS
	if r.version == version5 {
		if !r.reads {
			options |= noRetained
		} else if !r.fresh {
			options |= retainedIfNew
		}
		if filter == r.filter && r.resumed && !r.lacks(subscriptionIDsAvailable) {
			r.mark = rand.Uint64N(largestBody) + 1
			properties = binary.AppendUvarint([]byte{subscriptionID}, r.mark)
		}
	}
	r.requests = appendPacket(r.requests, subscribe, append(appendText(r.request(properties), filter), options))
}

// unsubscribe ends subscriptions, but never that of the receiver. It overwrites the list.
func (r *receiver) unsubscribe(filters []string) {
	filters = slices.DeleteFunc(filters, func(filter string) bool { return filter == r.filter || textFault(filter) != "" })
	slices.Sort(filters)
	for some := range slices.Chunk(slices.Compact(filters), filtersPerPacket) {
		body := r.request(nil)
		if r.ending != nil {
			r.ending[r.lastID] = some
		}
		for _, filter := range some {
			body = appendText(body, filter)
		}
		r.requests = appendPacket(r.requests, unsubscribe, body)
	}
}

// sweep ends the unknown subscription that has brought a topic. MQTT cannot list those of a session.
func (r *receiver) sweep(topic []byte) {
	if r.filter == "" || r.open > 0 || time.Since(r.swept) < sweepPause || topicFault(string(topic)) != "" {
		return
	}
	filters := covering(string(topic))
	if group := strings.TrimSuffix(r.filter, unshared(r.filter)); group != "" {
		for _, filter := range slices.Clone(filters) {
			filters = append(filters, group+filter)
		}
	}
	r.unsubscribe(filters)
	r.swept, r.unmarked = time.Now(), false
}

// discard counts a message that the session has kept for an earlier filter.
func (r *receiver) discard() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.discarded++; r.discarded == 1 {
		r.telling = time.AfterFunc(tellingDelay, r.tellDiscarded)
	}
}

func (r *receiver) tellDiscarded() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.discarded > 0 {
		r.telling.Stop()
		r.source.notices.Gap(r.discarded, fmt.Sprintf("%d message(s) of an earlier filter, which '%s' does not cover, were discarded", r.discarded, r.sift))
		r.discarded = 0
	}
}

// run reads until the connection fails or the context ends, and closes it. It calls answered when the first requests are.
func (r *receiver) run(ctx context.Context, answered func() error) error {
	defer r.tellDiscarded()
	left := make(chan struct{})
	unwatch := context.AfterFunc(ctx, func() {
		defer close(left)
		r.leave()
	})
	waiting, stop := context.WithCancel(ctx) // a wait for room in the inbox also ends with the connection
	defer stop()
	defer context.AfterFunc(r.life, stop)()
	err := r.close(r.read(waiting, answered))
	if !unwatch() {
		<-left
	}
	return err
}

func (r *receiver) read(ctx context.Context, answered func() error) (err error) {
	for err == nil {
		switch {
		case len(r.requests) > 0:
			err, r.requests = r.write(r.requests), nil
		case answered != nil && r.open == 0:
			err, answered = answered(), nil
		default:
			err = r.take(ctx)
		}
	}
	return err
}

// take handles the next packet.
func (r *receiver) take(ctx context.Context) error {
	p, err := r.next()
	switch {
	case err != nil:
		return err
	case p.first&0xf0 == publish:
		return r.message(ctx, &p)
	case p.first == pubrel:
		return r.write(appendReceipt(nil, pubcomp, uint16(p.number(2))))
	case p.first == suback:
		r.open--
		return r.granted(&p)
	case p.first == unsuback:
		r.open--
		r.unsubscribed(&p)
	case p.first == pingresp:
		r.pongs.Add(1)
	default:
		return breach("a subscriber got a packet that is not for it")
	}
	return nil
}

func (r *receiver) granted(p *packet) error {
	p.number(2)
	p.properties(r.version)
	switch code := byte(p.number(1)); {
	case p.short:
		return breach("SUBACK is cut off")
	case code >= firstFailure:
		return refusal("the subscription", code)
	case code < r.source.plan.QoS:
		return &failure.BrokerRefusal{Request: "the subscription", Reason: "it grants only QoS 0"}
	}
	return nil
}

func (r *receiver) unsubscribed(p *packet) {
	filters := r.ending[uint16(p.number(2))]
	p.properties(r.version)
	for _, filter := range filters {
		if code := p.number(1); code == 0 && !p.short {
			r.ended = append(r.ended, filter)
		}
	}
}

// message takes a PUBLISH. One of QoS 2 has waited in a session that another program made.
func (r *receiver) message(ctx context.Context, p *packet) error {
	qos := p.first >> 1 & 3
	topic, id := p.text(), uint16(0)
	if qos > 0 {
		id = uint16(p.number(2))
	}
	properties := p.properties(r.version)
	if p.short || qos > 2 {
		return breach("a PUBLISH is cut off, or has no QoS")
	}
	if !r.proven && r.version == version311 && r.filter != "" {
		r.proven = true
		r.source.notices.Warn(sharing, "")
	}
	wanted, err := r.wants(p.first, topic, properties)
	if err != nil {
		return err
	}
	message := pushed.Message{Payload: p.body, Topic: topic}
	if qos > 0 {
		var due bool
		message.From, message.Kept = r, r.kept
		if message.Number, due = r.owe(qos, id, wanted); due {
			r.Acknowledge(message.Number)
		}
	}
	if wanted {
		r.inbox.Put(ctx, message)
	}
	return nil
}

// wants reports whether a message is to be admitted.
func (r *receiver) wants(first byte, topic, properties []byte) (bool, error) {
	switch {
	case r.sift != "" && !matches(r.sift, topic):
		r.discard()
		r.sweep(topic)
		return false, nil
	case first&retainFlag != 0:
		if r.retained[string(topic)] {
			return false, nil
		} else if r.retained != nil {
			r.retained[string(topic)] = true
		}
		// MQTT 3.1.1 sends the retained messages again with every subscription.
		return r.reads && (r.fresh || r.version == version5 || first&duplicateFlag != 0), nil
	case r.mark == 0:
		return true, nil
	}
	own, inLine := false, first>>1&3 > 0
	err := eachNumber(properties, func(id byte, value uint64) { own = own || id == subscriptionID && value == r.mark })
	second := !own && (r.markedInLine || r.marked && !inLine)
	if own {
		r.marked, r.markedInLine = true, r.markedInLine || inLine
	}
	if second || own && r.unmarked {
		r.sweep(topic)
	} else if !own {
		r.unmarked = true
	}
	return !second, err
}

// owe notes a message that needs a receipt and returns its number. One that is not wanted is due once all before it are answered.
func (r *receiver) owe(qos byte, id uint16, wanted bool) (number uint64, due bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.receipts = appendReceipt(r.receipts, [...]byte{1: puback, 2: pubrec}[qos], id)
	if r.received++; wanted {
		r.queued = r.received
	}
	return r.received, r.queued <= r.answered
}

// progress returns the number of messages that need a receipt, and whether all have it.
func (r *receiver) progress() (received uint64, settled bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.received, r.answered == r.received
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
