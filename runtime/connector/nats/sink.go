package nats

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

const (
	// flushTimeout bounds a flush where the delivery declares no timeout.
	flushTimeout = 10 * time.Second
	// writeBytes lets a usual batch leave with one system call.
	writeBytes = 256 << 10
)

type sink struct {
	dialer   *dialer
	subject  string
	emitter  string
	delivery revision.Delivery
	window   connector.Window
	notices  *connector.Notices
	strays   *connector.Strays
	// skipped counts the messages that JetStream has confirmed and not stored, because it knew their Nats-Msg-Id.
	skipped atomic.Int64

	mu      sync.Mutex // Publish and Close exclude each other
	conn    *connection
	js      jetstream.JetStream
	denials *denials
	used    bool // Publish has been called
	// looked is when the stream was asked how it keeps messages. secretive tells that it has not answered.
	looked    time.Time
	secretive bool
}

func openSink(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	plan, ok := config.Sink.(*revision.NatsSink)
	if !ok {
		return nil, &failure.Internal{Detail: "a NATS sink has another plan"}
	}
	dialer, err := newDialer(config.Client, config.Domain+"."+config.Emitter, config.Delivery.Retry, config.Notices)
	if err != nil {
		return nil, err
	}
	// A message is reported as unconfirmed instead of being held back while nobody is connected.
	dialer.options = append(dialer.options, nats.ReconnectBufSize(-1), nats.WriteBufferSize(writeBytes))
	window := connector.NewWindow(config.Delivery, flushTimeout)
	return &sink{
		dialer: dialer, subject: plan.Subject, emitter: config.Emitter, delivery: config.Delivery,
		window: window, notices: config.Notices, strays: connector.NewStrays(plan.Subject, window.Timeout),
	}, nil
}

// Connect implements connector.ConnectingSink. A user without the right to ask for streams gets no answer.
func (s *sink) Connect(ctx context.Context) error {
	if err := s.connect(ctx); err != nil || s.delivery.Mode == revision.AckModeNoAck {
		return err
	}
	limit, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	_, err := s.js.StreamNameBySubject(limit, s.subject)
	if errors.Is(err, jetstream.ErrStreamNotFound) || errors.Is(err, nats.ErrNoResponders) || errors.Is(err, jetstream.ErrJetStreamNotEnabled) {
		return &failure.NoStream{Subject: s.subject}
	}
	if s.forbidden() != nil {
		s.disconnect(ctx) // it keeps its last error, which would be taken for that of a record
	}
	return nil
}

// Publish sends the messages; a closed sink connects again.
func (s *sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.used = true
	defer func() {
		if s.conn == nil {
			return
		}
		if _, denied := s.denials.of(""); ctx.Err() != nil || denied != nil || s.forbidden() != nil {
			s.disconnect(ctx) // the connection may be cut, or keeps its refusals
		}
	}()
	if s.conn != nil {
		defer context.AfterFunc(ctx, s.conn.cut)()
	}
	if err := s.connect(ctx); err != nil {
		connector.Fill(outcomes, s.unavailable(err))
		return
	}
	defer context.AfterFunc(ctx, s.conn.cut)() // it may be a new one
	var asked *streams
	if s.delivery.Mode == revision.AckModeNoAck {
		s.publishCore(ctx, messages, outcomes)
	} else {
		asked = &streams{js: s.js, timeout: min(s.window.Timeout, dialTimeout)}
		s.publishConfirmed(ctx, messages, outcomes, asked)
	}
	s.strays.Judge(len(messages), func(i int) (string, *error) { return messages[i].Topic(s.subject), &outcomes[i] },
		func(subject string) bool { return s.writable(ctx, subject, asked) })
}

// connect dials on first use; a connection that was made comes back by itself,
// unless the server refused it for good.
func (s *sink) connect(ctx context.Context) error {
	switch {
	case s.conn != nil && s.conn.IsConnected():
		return nil
	case s.conn != nil && !s.conn.IsClosed():
		return nats.ErrDisconnected
	}
	s.denials = &denials{changed: make(chan struct{}, 1), subjects: map[string]error{}}
	conn, err := s.dialer.dial(ctx, nil, nats.ErrorHandler(s.denials.note))
	if err != nil {
		return err
	}
	js, err := jetstream.New(conn.Conn, jetstream.WithPublishAsyncTimeout(s.window.Timeout))
	if err != nil {
		conn.close(ctx)
		return err
	}
	s.conn, s.js = conn, js
	return nil
}

func (s *sink) unavailable(err error) error {
	return (&failure.SinkUnavailable{Emitter: s.emitter}).WithCause(err)
}

// publishCore writes all messages and flushes once: the flush is what success means.
func (s *sink) publishCore(ctx context.Context, messages []connector.Message, outcomes []error) {
	var out nats.Msg
	for i := range messages {
		err := s.message(&out, &messages[i])
		if err == nil {
			err = classify(s.conn.PublishMsg(&out))
		}
		outcomes[i] = err
		if err != nil && !connector.IsRecordError(err) {
			connector.Fill(outcomes[i:], s.unavailable(err))
			break
		}
	}
	err := s.flush(ctx)
	if _, denied := s.denials.of(""); err == nil && denied == nil {
		return
	}
	for i := range outcomes {
		if outcomes[i] == nil && err != nil {
			outcomes[i] = s.unavailable(err)
		} else if outcomes[i] == nil {
			outcomes[i] = s.denied(messages[i].Topic(s.subject))
		}
	}
}

// forbidden returns the server's last refusal of a subject.
func (s *sink) forbidden() error {
	if s.conn != nil && errors.Is(s.conn.LastError(), nats.ErrPermissionViolation) {
		return s.conn.LastError()
	}
	return nil
}

// publishConfirmed publishes through JetStream: a PubAck is what success means.
func (s *sink) publishConfirmed(ctx context.Context, messages []connector.Message, outcomes []error, asked *streams) {
	futures := make([]jetstream.PubAckFuture, len(messages))
	send := func(record int) error {
		out := new(nats.Msg)
		err := s.message(out, &messages[record])
		if err != nil {
			return err
		}
		futures[record], err = s.js.PublishMsgAsync(out, jetstream.WithRetryAttempts(0))
		if err = classify(err); err != nil && !connector.IsRecordError(err) {
			return s.unavailable(err)
		}
		return err
	}
	// The refusal of a computed subject must not end the sending, so it passes for that of a record meanwhile.
	strays := map[int]error{}
	s.window.Futures(outcomes, send, func(record int) error {
		outcome := s.await(ctx, futures[record], asked)
		if errors.Is(outcome, failure.CodeInvalidTopic) {
			strays[record], outcome = outcome, &connector.RecordError{Cause: outcome}
		}
		return outcome
	})
	for record, outcome := range strays {
		outcomes[record] = outcome
	}
	if stored := slices.Index(outcomes, nil); stored >= 0 && !s.secretive && time.Since(s.looked) >= time.Minute {
		s.warnOfLosses(ctx, messages[stored].Topic(s.subject))
	}
}

// warnOfLosses tells of a stream that confirms what it does not keep. A user without the right to ask gets no answer, and waits once.
func (s *sink) warnOfLosses(ctx context.Context, subject string) {
	info, warning := (&streams{js: s.js, timeout: time.Second}).of(ctx, subject), ""
	switch s.looked, s.secretive = time.Now(), info == nil && s.looked.IsZero(); {
	case info == nil:
		return
	case info.Config.Retention == jetstream.InterestPolicy && info.State.Consumers == 0:
		warning = "stream '" + info.Config.Name + "' keeps messages only for its consumers and has no consumer, so it confirms records and stores none"
	case info.Config.Storage == jetstream.MemoryStorage && info.Config.Replicas <= 1:
		warning = "stream '" + info.Config.Name + "' is in memory, so a restart of the server loses its acknowledged records"
	}
	s.notices.Warn("durability", warning)
}

// await returns the outcome of one message.
func (s *sink) await(ctx context.Context, future jetstream.PubAckFuture, asked *streams) error {
	subject := future.Msg().Subject
	for {
		if err := s.denied(subject); err != nil {
			return err
		}
		select {
		case <-s.denials.changed:
		case confirmed := <-future.Ok():
			if confirmed.Duplicate {
				s.notices.Show("skipped rows", strconv.FormatInt(s.skipped.Add(1), 10))
			}
			return nil
		case err := <-future.Err():
			return s.explain(ctx, err, future.Msg(), asked)
		case <-ctx.Done():
			return s.unavailable(context.Cause(ctx))
		}
	}
}

// explain returns the outcome of a message that JetStream has not confirmed. A stream without a leader answers as little as a missing one.
func (s *sink) explain(ctx context.Context, err error, message *nats.Msg, asked *streams) error {
	switch unheard := errors.Is(err, jetstream.ErrNoStreamResponse) || errors.Is(err, nats.ErrNoResponders); {
	case unheard && message.Subject != s.subject && asked.of(ctx, message.Subject) == nil && !asked.mute:
		return s.unavailable(connector.InvalidTopic(subjectKind, message.Subject, "has no stream"))
	case unheard:
		return s.unavailable(&failure.NoStream{Subject: strings.Clone(message.Subject)})
	case errors.Is(err, jetstream.ErrAsyncPublishTimeout):
		return s.unavailable(cmp.Or[error](s.forbidden(), &failure.Unconfirmed{Waited: s.window.Timeout}))
	}
	if fault := messageFault(err, message, func() *jetstream.StreamInfo { return asked.of(ctx, message.Subject) }); fault != nil {
		return &connector.RecordError{Cause: fault}
	}
	return s.unavailable(err)
}

// classify marks the errors of the client library that belong to one record.
func classify(err error) error {
	if errors.Is(err, nats.ErrMaxPayload) {
		return &connector.RecordError{Cause: (&failure.MessageTooLarge{}).WithCause(err)}
	}
	return err
}

// message fills a message; the client library copies the payload when it is sent.
func (s *sink) message(message *nats.Msg, from *connector.Message) error {
	message.Subject, message.Data, message.Header = from.Topic(s.subject), from.Payload, nil
	if message.Subject != s.subject {
		if reason := computedFault(message.Subject); reason != "" {
			return &connector.RecordError{Cause: connector.InvalidTopic(subjectKind, message.Subject, reason)}
		}
	}
	for _, header := range from.Headers {
		if reason := headerFault(header); reason != "" {
			return &connector.RecordError{Cause: &failure.InvalidHeader{Reason: reason}}
		}
		if message.Header == nil {
			message.Header = nats.Header{}
		}
		message.Header[header.Name] = append(message.Header[header.Name], header.Value)
	}
	return nil
}

func headerFault(header connector.Header) string {
	switch {
	case header.Name == "":
		return "the name is empty"
	case strings.ContainsFunc(header.Name, func(r rune) bool { return r <= ' ' || r == ':' || r >= 0x7f }):
		return "the name holds a character that is not allowed"
	case strings.ContainsAny(header.Value, "\r\n"):
		return "the value holds a line break"
	}
	return ""
}

// Close flushes within the context and disconnects.
func (s *sink) Close(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.conn == nil {
		return nil
	}
	defer context.AfterFunc(ctx, s.conn.cut)()
	var err error
	if s.used && s.conn.IsConnected() {
		limit, cancel := context.WithTimeout(ctx, s.window.Timeout)
		defer cancel()
		if err = s.conn.FlushWithContext(limit); err != nil {
			err = s.unavailable(err)
		}
	}
	s.disconnect(ctx)
	return err
}

// disconnect drops the connection, if there is one. That also ends the goroutine of the JetStream publisher, which
// CleanupPublisher would leave waiting for ever if it has not run yet.
func (s *sink) disconnect(ctx context.Context) {
	if s.conn == nil {
		return
	}
	s.conn.cut()
	s.conn.close(ctx)
	s.conn, s.js = nil, nil
}
