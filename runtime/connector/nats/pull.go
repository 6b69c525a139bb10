package nats

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"strconv"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"nervix/generated/failure"
	"nervix/runtime/ack"
	"nervix/runtime/connector/pushed"
)

const (
	// pullTime is how long a pull waits for messages. One that the server has not ended after twice that is dead.
	pullTime = 5 * time.Second
	// pullBytes bounds a pull, unless the server takes larger messages.
	pullBytes = 16 << 20
)

// loan is a message that waits for its acknowledgement.
type loan struct {
	reply string
	// sequence and stored identify it, also in a stream that was made again.
	sequence uint64
	stored   int64
}

// request is the body of a pull.
type request struct {
	Batch    int           `json:"batch"`
	Expires  time.Duration `json:"expires"`
	MaxBytes int           `json:"max_bytes"`
}

// puller reads for one instance over one connection. It makes its own pulls, one at a time: those of the client library
// fetch without regard to what is open, and hide a consumer that was deleted.
type puller struct {
	*durable
	conn  *connection
	info  *jetstream.ConsumerInfo
	loans *pushed.Loans[loan]
	inbox *pushed.Inbox

	prefix string
	pulls  int
	// reply is where the present pull is answered, asked how many of its batch it still brings, and late fires if it is dead.
	reply        string
	asked, batch int
	late         *time.Timer
	// known has the open loans while repeated messages arrive; otherwise it is nil.
	known map[loan]bool
	// latest is the sequence of the consumer in the last message.
	latest uint64
	// log is that of the present pull, and checked tells that the consumer was looked up during it.
	log     *ack.Log
	checked bool
}

func newPuller(d *durable, conn *connection, info *jetstream.ConsumerInfo, loans *pushed.Loans[loan], inbox *pushed.Inbox) *puller {
	return &puller{durable: d, conn: conn, info: info, loans: loans, inbox: inbox, prefix: conn.NewInbox() + ".", late: time.NewTimer(2 * pullTime)}
}

func (p *puller) run(ctx context.Context, denied <-chan error, subscribed func()) error {
	defer p.late.Stop()
	// A pull brings no more than there is room for, and a status.
	arrivals := make(chan *nats.Msg, pushed.MostLoans(p.config.Delivery)+16)
	subscription, err := p.conn.ChanSubscribe(p.prefix+"*", arrivals)
	if err == nil {
		err = p.advance()
	}
	if err != nil {
		return err
	}
	subscribed()
	wait := p.info.Config.AckWait
	progress := time.NewTicker(max(wait/3, time.Millisecond))
	defer progress.Stop()
	for err == nil {
		select {
		case message := <-arrivals:
			if err = p.take(ctx, message); err == nil && p.asked == 0 {
				err = p.advance()
			}
		case <-p.loans.Settled:
			p.known = nil // also where the receipts are void
			err = p.advance()
		case <-progress.C:
			err = p.answer(p.loans.Open(), "+WPI")
		case <-p.late.C:
			if p.late.Reset(pullTime); p.asked > 0 && len(arrivals) == 0 {
				err = errors.New("JetStream does not answer; the consumer may be gone, or have no leader")
			}
		case err = <-denied:
		case <-p.conn.closed:
			err = cmp.Or(p.conn.LastError(), nats.ErrConnectionClosed)
		case <-ctx.Done():
			p.leave(subscription, arrivals)
			err = context.Cause(ctx)
		}
	}
	return err
}

// advance acknowledges what has succeeded, and pulls if there is room and no pull.
func (p *puller) advance() error {
	err := p.loans.Collect(func(done []loan) error {
		p.known = nil
		return p.answer(done, "+ACK")
	})
	room, config := p.loans.Room(), &p.info.Config
	if err != nil || p.asked > 0 || room <= 0 {
		return err
	}
	p.pulls++
	p.reply, p.asked = p.prefix+strconv.Itoa(p.pulls), min(room, cmp.Or(config.MaxRequestBatch, room))
	bytes := max(pullBytes, 2*int(p.conn.MaxPayload()))
	body, _ := json.Marshal(request{ // numbers always have a form
		Batch: p.asked, Expires: min(pullTime, cmp.Or(config.MaxRequestExpires, pullTime)), MaxBytes: min(bytes, cmp.Or(config.MaxRequestMaxBytes, bytes)),
	})
	p.log, _ = p.stream.Log()
	p.batch, p.checked = p.asked, false
	p.late.Reset(2 * pullTime)
	return p.conn.PublishRequest(jetstream.DefaultAPIPrefix+"CONSUMER.MSG.NEXT."+p.plan.Stream+"."+p.plan.Consumer, p.reply, body)
}

func (p *puller) answer(loans []loan, word string) error {
	body := []byte(word)
	for i := range loans {
		if err := p.conn.Publish(loans[i].reply, body); err != nil {
			return err
		}
	}
	return nil
}

// take handles a message, or a status that ends a pull.
func (p *puller) take(ctx context.Context, message *nats.Msg) error {
	if message.Reply == "" {
		return p.ended(message)
	}
	p.asked = max(p.asked-1, 0)
	facts, err := message.Metadata()
	if err != nil {
		return &failure.BrokerProtocol{Protocol: "JetStream", Reason: "a message has no position"}
	}
	// Only a pull that waits is told of a deletion. Between two pulls the consumer may have been made again.
	offset := int64(facts.Sequence.Stream)
	if facts.Sequence.Consumer <= p.latest || !p.checked && offset < p.log.Committed.Load() {
		if _, err := p.attach(ctx, p.conn); err != nil {
			return err
		}
		p.log, _ = p.stream.Log()
		p.checked = true
	}
	p.latest = facts.Sequence.Consumer
	identity := loan{sequence: facts.Sequence.Stream, stored: facts.Timestamp.UnixNano()}
	if facts.NumDelivered == 1 {
		p.delivered(jetstream.SequencePair(facts.Sequence))
	} else if p.isOpen(identity) {
		return nil
	}
	if p.known != nil {
		p.known[identity] = true
	}
	taken := pushed.Message{Payload: message.Data, Topic: []byte(message.Subject), Log: p.log, Offset: offset, Written: identity.stored}
	if p.config.Headers {
		taken.Headers = headers(message.Header)
	}
	identity.reply = message.Reply
	p.inbox.Put(ctx, p.stream.Lend(p.loans, identity, taken))
	return nil
}

// isOpen reports whether a repeated message is still in the graph. Its first receipt stays good.
func (p *puller) isOpen(identity loan) bool {
	if p.known == nil {
		p.known = map[loan]bool{}
		for _, open := range p.loans.Open() {
			open.reply = ""
			p.known[open] = true
		}
	}
	return p.known[identity]
}

// ended judges a status. One for an earlier pull, which had all its messages, says nothing.
func (p *puller) ended(status *nats.Msg) error {
	if status.Subject != p.reply {
		return nil
	}
	code, text := status.Header.Get("Status"), status.Header.Get("Description")
	full := strings.Contains(text, "Exceeds MaxBytes") && p.asked < p.batch || strings.Contains(text, "Batch Completed")
	switch {
	case code == "503":
		return explainRequest(nats.ErrNoResponders)
	case code != "404" && code != "408" && !full:
		return &failure.BrokerRefusal{Request: "a pull", Reason: code + " " + text}
	}
	p.asked = 0
	return nil
}

// leave gives back what has not succeeded, so that a successor gets it at once. After a failure it comes after AckWait.
func (p *puller) leave(subscription *nats.Subscription, arrivals chan *nats.Msg) {
	_ = p.loans.Collect(func(done []loan) error { return p.answer(done, "+ACK") })
	// A drain still takes what is on its way.
	drained := subscription.StatusChanged(nats.SubscriptionClosed)
	if subscription.Drain() == nil {
		select {
		case <-drained:
		case <-p.conn.closed:
		}
	}
	open := p.loans.Open()
	for len(arrivals) > 0 {
		if message := <-arrivals; message.Reply != "" {
			open = append(open, loan{reply: message.Reply})
		}
	}
	// A question makes the server forget the pull that has just ended. Version 2.9 would give that a returned message, and
	// then send its latest one twice.
	if len(open) > 0 {
		_, _ = p.conn.Request(jetstream.DefaultAPIPrefix+"CONSUMER.INFO."+p.plan.Stream+"."+p.plan.Consumer, nil, time.Second)
	}
	if len(open) > 0 && p.answer(open[:len(open)-1], "-NAK") == nil {
		// The consumer takes its answers in order, and confirms a request.
		_, _ = p.conn.Request(open[len(open)-1].reply, []byte("-NAK"), time.Second)
	}
	_ = p.conn.FlushTimeout(time.Second)
}
