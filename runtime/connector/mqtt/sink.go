package mqtt

import (
	"cmp"
	"context"
	"errors"
	"net"
	"sync"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

const (
	// flushTimeout bounds the wait for the answer to a ping, where the delivery declares no timeout.
	flushTimeout = 10 * time.Second
	// exactlyOnceWindow bounds QoS 2 in MQTT 3.1.1, where a broker cannot tell its limit. It is Mosquitto's, which
	// confirms and drops what exceeds it.
	exactlyOnceWindow = 20
)

type sink struct {
	dialer   *dialer
	plan     *revision.MQTTSink
	notices  *connector.Notices
	emitter  string
	clientID string
	window   connector.Window

	mu        sync.Mutex // Publish and Close exclude each other
	publisher *publisher // nil without a connection
}

func openSink(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	plan, ok := config.Sink.(*revision.MQTTSink)
	if !ok {
		return nil, &failure.Internal{Detail: "an MQTT sink has another plan"}
	}
	d, err := newDialer(config.Client, config.Notices)
	if err != nil {
		return nil, err
	}
	_, id := d.givenEmitterID(config.Emitter)
	return &sink{
		dialer: d, plan: plan, notices: config.Notices, emitter: config.Emitter,
		clientID: cmp.Or(id, identity(config.Domain, config.Emitter, "emitter")), window: connector.NewWindow(config.Delivery, flushTimeout),
	}, nil
}

// givenEmitterID returns the client id that the settings give to an emitter, and which of them does; empty for none.
func (d *dialer) givenEmitterID(emitter string) (setting, id string) {
	if d.emitterID == "" && d.clientID != "" {
		// A broker ends a connection when another has the same id, and one client may serve several nodes.
		return "client_id", numbered(d.clientID, 0) + "-" + emitter
	}
	return "emitter_client_id", d.emitterID
}

// Publish sends the messages; a closed sink connects again.
func (s *sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.open(messages, outcomes) {
		return
	}
	err := s.Connect(ctx)
	if err == nil {
		p := s.publisher
		defer context.AfterFunc(ctx, func() { _ = p.cut(context.Cause(ctx)) })()
		if err = p.publish(messages, outcomes); err != nil {
			err = s.disconnect(err)
		} else if err = p.refused; err == nil {
			return
		}
	}
	err = (&failure.SinkUnavailable{Emitter: s.emitter}).WithCause(err)
	for i := range outcomes {
		if errors.Is(outcomes[i], errOpen) {
			outcomes[i] = err
		}
	}
}

// open fails the records whose topics MQTT does not allow; those that have only the emitter's are not to blame, and wait.
// It marks the others as open, and reports whether there are any.
func (s *sink) open(messages []connector.Message, outcomes []error) (some bool) {
	var fault error
	last := ""
	for i := range messages {
		if topic, _ := target(s.plan.Topic, &messages[i]); i == 0 || topic != last {
			last, fault = topic, checkTopic(topic, topic != s.plan.Topic)
		}
		switch a := messages[i].Attributes; {
		case fault == nil:
			outcomes[i], some = errOpen, true
		case a != nil && a.HasTopic:
			outcomes[i] = &connector.RecordError{Cause: fault}
		default:
			outcomes[i] = (&failure.SinkUnavailable{Emitter: s.emitter}).WithCause(fault)
		}
	}
	return some
}

// target returns the topic of a message, and whether the broker is to retain it.
func target(topic string, message *connector.Message) (_ string, retain bool) {
	return message.Topic(topic), message.Attributes != nil && message.Attributes.Retain
}

// Connect makes sure of a connection. Its session is clean: the emitter sends an unconfirmed record as a new
// message, which a broker that remembered the packet identifier would take for the old one and drop.
func (s *sink) Connect(ctx context.Context) error {
	if s.publisher != nil {
		if s.publisher.life.Err() == nil {
			return nil
		}
		_ = s.disconnect(net.ErrClosed) // it ended while it was idle
	}
	c, err := s.dialer.dial(ctx, session{clientID: s.clientID})
	if err != nil {
		return err
	}
	if s.plan.QoS > c.maxQoS {
		return c.close(refusal("the publication", qosUnsupported))
	}
	window := connector.Window{Size: min(s.window.Size, c.window), Timeout: s.window.Timeout}
	if s.plan.QoS == 2 && c.version == version311 {
		window.Size = min(window.Size, exactlyOnceWindow)
	}
	s.publisher = newPublisher(c, s.plan, window, s.notices)
	return nil
}

// disconnect drops the connection and returns its first failure.
func (s *sink) disconnect(cause error) error {
	p := s.publisher
	s.publisher = nil
	defer p.reader.Wait()
	return p.close(cause)
}

// Close disconnects. Nothing is left to flush after Publish.
func (s *sink) Close(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if p := s.publisher; p != nil {
		defer context.AfterFunc(ctx, func() { _ = p.cut(context.Cause(ctx)) })()
		p.leave()
		_ = s.disconnect(net.ErrClosed) // the end was wanted
	}
	return nil
}
