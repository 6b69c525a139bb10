package pulsar

import (
	"bytes"
	"context"
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/apache/pulsar-client-go/pulsar"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

const (
	// mostPending bounds the window, and is that of NO_ACK. mostPendingBytes bounds its payloads.
	mostPending, mostPendingBytes = 1024, 64 << 20
	// silence is how long a sink without ACK TIMEOUT waits for room in its window.
	silence = 30 * time.Second
	// glance is how long a flush of NO_ACK waits for its receipts, so that it does not write into a connection that has ended.
	glance = time.Second
)

type sink struct {
	*broker
	config  connector.SinkConfig
	topic   string
	window  connector.Window
	unwatch func()
	// held counts the bytes that the library has, and lost the messages of NO_ACK that no broker has confirmed.
	held atomic.Int64
	lost atomic.Uint64

	mu       sync.Mutex // Publish and Close exclude each other
	producer *producer  // nil without a connection
	// careful is how many of the next messages go alone, because the broker has refused one of them without saying which.
	careful int
}

// producer is a link with the one producer that it has.
type producer struct {
	*link
	sender pulsar.Producer
	// open counts the messages of NO_ACK that were called a success and are not confirmed.
	open atomic.Int64
}

// flight is one message on its way. Whoever first sets given decides on its outcome: the library, or NO_ACK without it.
type flight struct {
	given  atomic.Bool
	result chan error
}

// OpenSink opens the sink of TO PULSAR.
func OpenSink(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	plan, is := config.Sink.(*revision.PulsarSink)
	if !is {
		return nil, &failure.Internal{Detail: "a Pulsar sink has another plan"}
	}
	b, err := newBroker(config.Client, config.Notices)
	if err != nil {
		return nil, err
	}
	s := &sink{broker: b, config: config, topic: b.fullName(plan.Topic), window: connector.NewWindow(config.Delivery, silence)}
	if s.unwatch = config.Holding.Watch(s.held.Load); s.window.Size > mostPending || !s.confirms() {
		s.window.Size = mostPending
	}
	return s, nil
}

// Connect implements connector.ConnectingSink. A broker knows no connection without a producer, and may make the topic for that.
func (s *sink) Connect(ctx context.Context) error { return s.open(ctx, 0) }

// Publish sends the messages, each as an entry of its own. In a batch of the library one refusal would fail all.
func (s *sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for len(messages) > 0 {
		count := len(messages)
		if s.careful > 0 {
			count, s.careful = 1, s.careful-1
		}
		err := s.open(ctx, farewell)
		if err != nil {
			count, err = 0, s.unavailable(err)
		} else {
			err = s.send(ctx, messages[:count], outcomes[:count])
		}
		if messages, outcomes = messages[count:], outcomes[count:]; err != nil {
			connector.Fill(outcomes, err)
			return
		}
	}
}

// open makes a producer, unless there is one that works. patience is that of its link until it has had a message.
func (s *sink) open(ctx context.Context, patience time.Duration) error {
	if s.producer != nil && s.producer.alive.Err() == nil {
		return nil
	}
	s.disconnect()
	l, err := s.connect(ctx, s.config.Notices)
	if err != nil {
		return err
	}
	l.patience = patience
	p := &producer{link: l}
	err = l.call(ctx, "the producer", func() (err error) {
		p.sender, err = l.CreateProducer(pulsar.ProducerOptions{
			Topic: s.topic, Properties: map[string]string{"emitter": s.config.Domain + "." + s.config.Emitter}, DisableBatching: true,
			SendTimeout: -1, MaxPendingMessages: mostPending, MaxReconnectToBroker: new(uint), BackOffPolicyFunc: l.lost,
		})
		return err
	})
	if err != nil {
		l.close()
		return err
	}
	s.producer = p
	return nil
}

// send sets the outcomes of some messages, and returns the failure that is not that of a record.
func (s *sink) send(ctx context.Context, messages []connector.Message, outcomes []error) error {
	p := s.producer
	p.patience = farewell
	defer context.AfterFunc(ctx, func() { p.end(context.Cause(ctx)) })()
	late := time.AfterFunc(s.window.Timeout, func() { p.end(&failure.Unconfirmed{Waited: s.window.Timeout}) })
	defer late.Stop()
	var enough <-chan struct{}
	if !s.confirms() {
		wait := glance
		if p.open.Load() > 0 { // the broker is known to be slow
			wait = 0
		}
		glancing, cancel := context.WithTimeout(context.Background(), wait)
		defer cancel()
		enough = glancing.Done()
	}
	flights := make([]flight, len(messages))
	s.window.Futures(outcomes, func(i int) error {
		if flights[i].result = make(chan error, 1); p.alive.Err() == nil {
			s.start(p, &messages[i], &flights[i])
		}
		return nil
	}, func(i int) error {
		defer late.Reset(s.window.Timeout)
		return p.await(&flights[i], enough)
	})
	first, count := -1, 0
	for i, outcome := range outcomes {
		if outcome != nil && !connector.IsRecordError(outcome) {
			if count++; first < 0 {
				first = i
			}
		}
	}
	if count == 0 {
		return nil
	}
	p.end(outcomes[first])
	cause := context.Cause(p.alive)
	s.disconnect()
	if refusal, is := errors.AsType[*failure.BrokerRefusal](cause); is && refusal.Reason == "NotAllowedError" && p.open.Load() == 0 {
		if count == 1 {
			outcomes[first] = &connector.RecordError{Cause: &failure.MessageDeclined{Reason: "NotAllowedError; it may exceed the size that the topic allows"}}
			return nil
		}
		s.careful = min(count, s.window.Size)
	}
	cause = s.unavailable(cause)
	for i, outcome := range outcomes {
		if outcome != nil && !connector.IsRecordError(outcome) {
			outcomes[i] = cause
		}
	}
	return cause
}

func (s *sink) confirms() bool { return s.config.Delivery.Mode != revision.AckModeNoAck }

// start gives the library a copy of a message, which it may keep after Publish. It waits for room while the link is alive.
func (s *sink) start(p *producer, message *connector.Message, f *flight) {
	sent, size := &pulsar.ProducerMessage{Payload: bytes.Clone(message.Payload)}, int64(len(message.Payload))
	if len(message.Headers) > 0 {
		sent.Properties = make(map[string]string, len(message.Headers))
	}
	for _, field := range message.Headers {
		sent.Properties[strings.Clone(field.Name)] = strings.Clone(field.Value)
	}
	s.held.Add(size)
	p.sender.SendAsync(p.alive, sent, func(_ pulsar.MessageID, _ *pulsar.ProducerMessage, err error) {
		if s.held.Add(-size); !f.given.Swap(true) {
			f.result <- err
		} else if err == nil {
			p.open.Add(-1)
		}
	})
}

// await returns the outcome of a message. Once it has waited enough, one that a living link carries is a success.
func (p *producer) await(f *flight, enough <-chan struct{}) (err error) {
	select {
	case err = <-f.result:
	case <-p.alive.Done():
		if !f.given.Load() {
			return context.Cause(p.alive)
		}
		err = <-f.result
	case <-enough:
		if p.alive.Err() != nil {
			return p.await(f, nil)
		}
		if !f.given.Swap(true) {
			p.open.Add(1)
			return nil
		}
		err = <-f.result
	}
	if err != nil && strings.Contains(err.Error(), "exceeds MaxMessageSize") { // one of these errors has no name outside the library
		return &connector.RecordError{Cause: &failure.MessageTooLarge{}}
	}
	return p.explain("the message", err)
}

// disconnect also counts what NO_ACK has lost with the connection.
func (s *sink) disconnect() {
	p := s.producer
	if p == nil {
		return
	}
	s.producer = nil
	p.close()
	if lost := p.open.Load(); lost > 0 {
		s.lost.Add(uint64(lost))
		s.config.Notices.Gap(lost, "messages of NO_ACK were not confirmed: "+context.Cause(p.alive).Error())
	}
}

func (s *sink) unavailable(err error) error {
	return (&failure.SinkUnavailable{Emitter: s.config.Emitter}).WithCause(err)
}

// Undelivered implements connector.LossySink.
func (s *sink) Undelivered() uint64 { return s.lost.Load() }

// Close waits within the context for the confirmations that NO_ACK has not awaited.
func (s *sink) Close(ctx context.Context) (err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if p := s.producer; p != nil && p.open.Load() > 0 {
		defer context.AfterFunc(ctx, func() { p.end(context.Cause(ctx)) })()
		if p.sender.FlushWithCtx(p.alive) != nil {
			err = ctx.Err()
		}
	}
	s.disconnect()
	s.unwatch()
	return err
}
