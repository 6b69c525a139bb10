package mqtt

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// errOpen is the outcome of a record that is not settled. It does not leave the package.
var errOpen = errors.New("the record is not settled")

// answer is a PUBACK, a PUBREC or a PUBCOMP.
type answer struct {
	first, code byte
	id          uint16
}

// flight is a message that holds a packet identifier.
type flight struct {
	record int
	awaits byte // the first byte of its next answer; 0 for a free identifier
}

// publisher is the connection of a sink. After a failure of publish it is of no further use.
type publisher struct {
	*connection
	topic   string
	qos     byte
	window  connector.Window
	notices *connector.Notices
	// refused is why the broker has not taken a message of the last publish, for a cause that can pass.
	refused error
	lowered bool // it has answered QoS 2 as QoS 1

	reader  sync.WaitGroup
	answers chan answer // has room for one of each flight
	pongs   atomic.Uint64
	ponged  chan struct{}

	flights []flight // by packet identifier
	free    []uint16
	out     []byte // packets that are not written yet
}

func newPublisher(c *connection, plan *revision.MQTTSink, window connector.Window, notices *connector.Notices) *publisher {
	p := &publisher{
		connection: c, topic: plan.Topic, qos: plan.QoS, window: window, notices: notices,
		answers: make(chan answer, window.Size), ponged: make(chan struct{}, 1), flights: make([]flight, window.Size+1),
	}
	for id := window.Size; id > 0; id-- {
		p.free = append(p.free, uint16(id))
	}
	p.reader.Go(func() { _ = p.cut(p.read()) })
	return p
}

func (p *publisher) read() error {
	for {
		got, err := p.next()
		if err != nil {
			return err
		}
		if got.first == pingresp {
			p.pongs.Add(1)
			select {
			case p.ponged <- struct{}{}:
			default:
			}
			continue
		}
		select {
		case p.answers <- answer{first: got.first, id: uint16(got.number(2)), code: got.reason()}:
		default:
			return breach("there are more answers than messages")
		}
	}
}

// publish sets the outcomes of the open records that get settled, and returns a failure of the connection. After a
// refusal it sends no more, but awaits what is in flight: the broker may have taken that, and would get it twice.
func (p *publisher) publish(messages []connector.Message, outcomes []error) error {
	defer func() {
		if cap(p.out) > 4*bufferBytes {
			p.out = nil // a large message does not keep its memory
		}
	}()
	// The timer also ends a write to a broker that does not read.
	late := time.AfterFunc(p.window.Timeout, func() { _ = p.cut(&failure.Unconfirmed{Waited: p.window.Timeout}) })
	defer late.Stop()
	if p.refused = nil; p.qos == 0 {
		return p.publishPlain(messages, outcomes, late)
	}
	for sent := 0; sent < len(messages) || len(p.free) < p.window.Size; {
		for ; sent < len(messages) && len(p.free) > 0 && len(p.out) < bufferBytes; sent++ {
			if p.takes(&messages[sent], &outcomes[sent]) {
				p.launch(sent, &messages[sent])
			}
		}
		if err := p.flush(); err != nil {
			return err
		}
		stuck := len(p.free) == 0 || sent == len(messages) && len(p.free) < p.window.Size
		if err := p.collect(outcomes, stuck); err != nil {
			return err
		}
		late.Reset(p.window.Timeout)
	}
	return nil
}

// takes reports whether an open message is to be sent now, and sets the outcome of one that never can be.
func (p *publisher) takes(message *connector.Message, outcome *error) bool {
	topic, retain := target(p.topic, message)
	switch _, size := p.version.publishSize(topic, p.qos, message.Payload); {
	case p.refused != nil || !errors.Is(*outcome, errOpen):
	case size > p.maxPacket:
		*outcome = &connector.RecordError{Cause: &failure.MessageTooLarge{}}
	case retain && p.lacks(retainAvailable):
		p.refused = refusal("the publication", retainUnsupported)
	default:
		return true
	}
	return false
}

func (p *publisher) flush() error {
	packets := p.out
	p.out = p.out[:0]
	return p.write(packets)
}

// publishPlain sends messages of QoS 0. A broker answers in order, so it has read them when it answers a ping.
func (p *publisher) publishPlain(messages []connector.Message, outcomes []error, late *time.Timer) error {
	sent := 0
	for i := range messages {
		if p.takes(&messages[i], &outcomes[i]) {
			p.append(&messages[i], 0)
			sent = i + 1
		}
		if len(p.out) >= bufferBytes {
			if err := p.flush(); err != nil {
				return err
			}
			late.Reset(p.window.Timeout)
		}
	}
	ping, err := p.ping(p.out)
	for p.out = p.out[:0]; err == nil && p.pongs.Load() < ping; {
		select {
		case <-p.ponged:
		case <-p.life.Done():
			err = context.Cause(p.life)
		}
	}
	for i := range outcomes[:sent] {
		if err == nil && errors.Is(outcomes[i], errOpen) {
			outcomes[i] = nil
		}
	}
	return err
}

func (p *publisher) launch(record int, message *connector.Message) {
	id := p.free[len(p.free)-1]
	p.free, p.flights[id] = p.free[:len(p.free)-1], flight{record, puback}
	if p.qos == 2 {
		p.flights[id].awaits = pubrec
	}
	p.append(message, id)
}

func (p *publisher) append(message *connector.Message, id uint16) {
	topic, retain := target(p.topic, message)
	p.out = p.version.appendPublish(p.out, topic, p.qos, retain, id, message.Payload)
}

// collect applies the answers that have arrived. With wait there is at least one.
func (p *publisher) collect(outcomes []error, wait bool) error {
	for ; wait || len(p.answers) > 0; wait = false {
		var a answer
		select {
		case a = <-p.answers:
		default:
			select {
			case a = <-p.answers:
			case <-p.life.Done():
				return context.Cause(p.life)
			}
		}
		if err := p.apply(a, outcomes); err != nil {
			return err
		}
	}
	return nil
}

func (p *publisher) apply(a answer, outcomes []error) error {
	if int(a.id) < len(p.flights) && a.first == puback && p.flights[a.id].awaits == pubrec {
		if p.flights[a.id].awaits = puback; !p.lowered {
			p.lowered = true
			p.notices.Warn("QoS", "the broker lowers QoS 2 to QoS 1, so its subscribers may get a message twice")
		}
	}
	if int(a.id) >= len(p.flights) || a.first == 0 || p.flights[a.id].awaits != a.first {
		return breach("an answer belongs to no message")
	}
	f, result := &p.flights[a.id], outcome(a.code)
	switch {
	case result != nil && !connector.IsRecordError(result):
		p.refused, f.awaits, p.free = cmp.Or(p.refused, result), 0, append(p.free, a.id)
	case result == nil && a.first == pubrec:
		f.awaits, p.out = pubcomp, appendReceipt(p.out, pubrel, a.id)
	default:
		outcomes[f.record], f.awaits, p.free = result, 0, append(p.free, a.id)
	}
	return nil
}
