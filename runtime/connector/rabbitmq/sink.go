package rabbitmq

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

const (
	// mostUnconfirmed bounds the window, and is that of NO_ACK.
	mostUnconfirmed = 1024
	// mostExchanges bounds those that are remembered.
	mostExchanges = 4096
	// alwaysFits is a size of a body that every broker takes.
	alwaysFits = 1 << 10
	// headerOverhead is what a header takes beside its name and value, and frameOverhead what their frame takes beside them.
	headerOverhead, frameOverhead = 6, 64
)

var (
	errNoQueue = &failure.BrokerRefusal{Request: "the publication", Reason: "there is no such queue"}
	errUnbound = &failure.BrokerRefusal{Request: "the publication", Reason: "no queue is bound to the exchange for the routing key"}
	errNack    = &failure.BrokerRefusal{Request: "the publication", Reason: "the queue is full or unavailable"}
)

type sink struct {
	*dialer
	config connector.SinkConfig
	window connector.Window
	// own is the route that no row has chosen. computed tells that each row chooses its exchange.
	own      route
	computed bool

	mu sync.Mutex // Publish and Close exclude each other
	// line is nil without a connection. returns has room for a whole window, or the library would stall, and back is the oldest of them.
	line    *line
	returns chan amqp.Return
	back    *amqp.Return
	watcher sync.WaitGroup
	blocked atomic.Bool
	// proven is the largest body that the broker has taken. No handshake tells its limit, and a body above that closes the
	// channel with all that is unconfirmed. So a larger one goes alone.
	proven int
	// exchanges have taken a message. A refusal closes the channel too, so the first for any other goes alone, as do the next wary ones.
	exchanges map[string]bool
	wary      int
	strays    *connector.Strays
	// filled tells that the queue has taken a message, and that no gap has told of its end.
	filled   bool
	confirms []*amqp.DeferredConfirmation
}

// OpenSink opens the sink of TO RABBITMQ.
func OpenSink(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	plan, is := config.Sink.(*revision.RabbitMQSink)
	if !is {
		return nil, &failure.Internal{Detail: "a RabbitMQ sink has another plan"}
	}
	d, err := newDialer(config.Client, config.Notices)
	if err != nil {
		return nil, err
	}
	s := &sink{
		dialer: d, config: config, window: connector.NewWindow(config.Delivery, silence), own: route{plan.Exchange, plan.Queue}, computed: plan.Computed,
		proven: alwaysFits, exchanges: map[string]bool{},
	}
	s.strays = connector.NewStrays(s.own.place(), s.window.Timeout)
	if s.window.Size > mostUnconfirmed || config.Delivery.Mode == revision.AckModeNoAck {
		s.window.Size = mostUnconfirmed
	}
	return s, nil
}

// Connect implements connector.ConnectingSink.
func (s *sink) Connect(ctx context.Context) error { return s.look(ctx, s.own.place()) }

// Publish sends the messages; a closed sink connects again.
func (s *sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	defer s.judge(ctx, messages, outcomes)
	for len(messages) > 0 {
		count := 0
		for count < len(messages) && s.wary == 0 && s.harmless(&messages[count]) {
			count++
		}
		count, s.wary = max(count, 1), max(s.wary-1, 0)
		if err := s.connect(ctx); err != nil {
			connector.Fill(outcomes, s.unavailable(err))
			return
		}
		if err := s.send(ctx, messages[:count], outcomes[:count]); err != nil {
			connector.Fill(outcomes[count:], err)
			return
		}
		messages, outcomes = messages[count:], outcomes[count:]
	}
}

// harmless reports whether a message is not expected to close the channel.
func (s *sink) harmless(message *connector.Message) bool {
	exchange := s.route(message).exchange
	return len(message.Payload) <= s.proven && (exchange == "" || s.exchanges[exchange])
}

// send sets the outcomes of some messages, and returns the first failure that is not that of a record.
func (s *sink) send(ctx context.Context, messages []connector.Message, outcomes []error) (broken error) {
	l := s.line
	defer context.AfterFunc(ctx, l.cut)()
	progress, expired := s.watch(l)
	s.confirms = append(s.confirms[:0], make([]*amqp.DeferredConfirmation, len(messages))...)
	s.window.Futures(outcomes, func(i int) (err error) {
		publishing, err := s.publishing(&messages[i])
		if to := s.route(&messages[i]); err == nil {
			l.wire.cork(true)
			s.confirms[i], err = l.PublishWithDeferredConfirm(to.exchange, to.key, true, false, publishing)
		}
		return err
	}, func(i int) error {
		if !s.confirms[i].Acked() {
			l.wire.cork(false)
		}
		confirmed, to := s.confirms[i].Wait(), s.route(&messages[i])
		switch progress(); {
		case s.returned(&messages[i]):
			return s.unrouted(to)
		case !confirmed:
			return errNack
		case len(s.exchanges) > mostExchanges:
			clear(s.exchanges)
		case len(messages) == 1:
			s.exchanges[to.exchange] = true
		}
		s.proven, s.filled = max(s.proven, len(messages[i].Payload)), s.filled || to == s.own
		return nil
	})
	l.wire.cork(false)
	late := expired()
	if s.back != nil || len(s.returns) > 0 {
		connector.Fill(outcomes, errUnbound) // any of them may be the one that has come back
	}
	for i, outcome := range outcomes {
		if outcome == nil || connector.IsRecordError(outcome) {
			continue
		}
		if broken == nil {
			broken = s.diagnose(outcome, late, messages)
		}
		outcomes[i] = broken
	}
	if connector.IsRecordError(broken) {
		return nil
	}
	return broken
}

// watch cuts a connection on which nothing is confirmed for the timeout, until expired is called. A broker under an alarm
// reads on later, so it is awaited: each repetition would become a further copy.
func (s *sink) watch(l *line) (progress func(), expired func() bool) {
	var mu sync.Mutex
	var timer *time.Timer
	late, over := false, false
	mu.Lock()
	defer mu.Unlock()
	timer = time.AfterFunc(s.window.Timeout, func() {
		mu.Lock()
		defer mu.Unlock()
		switch {
		case over:
		case s.blocked.Load():
			timer.Reset(s.window.Timeout)
		default:
			late = true
			l.cut()
		}
	})
	return func() { timer.Reset(s.window.Timeout) }, func() bool {
		mu.Lock()
		defer mu.Unlock()
		over = true
		timer.Stop()
		return late
	}
}

// diagnose returns what a failure means, and gives up a connection that cannot go on.
func (s *sink) diagnose(first error, late bool, messages []connector.Message) error {
	reason, alone := s.line.reason(), len(messages) == 1
	if _, answered := errors.AsType[*failure.BrokerRefusal](first); reason != nil || !answered || s.back != nil || len(s.returns) > 0 {
		s.renew(reason != nil)
	}
	switch {
	case late:
		return s.unavailable(&failure.Unconfirmed{Waited: s.window.Timeout})
	case reason == nil:
		return s.unavailable(first)
	case reason.Code == amqp.NotFound || reason.Code == amqp.AccessRefused:
		if !alone {
			clear(s.exchanges)
			s.wary = len(messages)
		} else if err := s.refused(s.route(&messages[0]), reason); err != nil {
			return err
		}
	case reason.Code != amqp.PreconditionFailed || !strings.Contains(reason.Reason, "message size"):
	case alone:
		return &connector.RecordError{Cause: &failure.MessageTooLarge{}}
	default:
		s.proven = 0 // the limit was lowered
	}
	return s.unavailable(explain("the publication", reason))
}

// renew replaces a channel that the broker has closed, so that a bad record costs no connection. Otherwise it disconnects.
func (s *sink) renew(closed bool) {
	defer time.AfterFunc(farewell, s.line.cut).Stop()
	if !closed || s.line.open() != nil || s.prepare(s.line) != nil {
		s.disconnect()
	}
}

func (s *sink) prepare(l *line) error {
	s.returns, s.back = l.NotifyReturn(make(chan amqp.Return, s.window.Size)), nil
	return explain("confirmations", l.Confirm(false))
}

// publishing returns a message that outlives a restart of the broker. Of a repeated header the last value counts.
func (s *sink) publishing(message *connector.Message) (amqp.Publishing, error) {
	publishing, size := amqp.Publishing{DeliveryMode: amqp.Persistent, Body: message.Payload}, frameOverhead
	if to := s.route(message); max(len(to.exchange), len(to.key)) > longestName {
		return publishing, &connector.RecordError{Cause: &failure.MessageDeclined{Reason: "its exchange or routing key has more than 255 bytes"}}
	}
	if len(message.Headers) > 0 {
		publishing.Headers = make(amqp.Table, len(message.Headers))
	}
	for _, field := range message.Headers {
		publishing.Headers[field.Name], size = field.Value, size+len(field.Name)+len(field.Value)+headerOverhead
		reason := ""
		switch most := s.line.conn.Config.FrameSize; {
		case len(field.Name) > longestName:
			reason = "its name has more than 255 bytes"
		case field.Name == "CC" || field.Name == "BCC":
			reason = "RabbitMQ routes by CC and BCC, and takes no text for them"
		case most > 0 && size > most:
			reason = "all together exceed a frame of the broker"
		}
		if reason != "" {
			return publishing, &connector.RecordError{Cause: &failure.InvalidHeader{Reason: reason}}
		}
	}
	return publishing, nil
}

func (s *sink) connect(ctx context.Context) (err error) {
	if s.line != nil && !s.line.IsClosed() {
		return nil
	}
	s.disconnect()
	s.line, err = s.dial(ctx, "nervix "+s.config.Domain+"."+s.config.Emitter, s.prepare)
	if err != nil {
		return err
	}
	alarms := s.line.conn.NotifyBlocked(make(chan amqp.Blocking, 1))
	s.watcher.Go(func() {
		defer s.config.Notices.Warn("alarm", "")
		defer s.blocked.Store(false)
		for alarm := range alarms {
			text := ""
			if s.blocked.Store(alarm.Active); alarm.Active {
				text = "the broker reads no publication, and the records wait: " + cmp.Or(alarm.Reason, "it has an alarm")
			}
			s.config.Notices.Warn("alarm", text)
		}
	})
	return nil
}

func (s *sink) disconnect() {
	if s.line != nil {
		s.line.close()
		s.watcher.Wait()
		s.line = nil
	}
}

func (s *sink) unavailable(err error) error {
	return (&failure.SinkUnavailable{Emitter: s.config.Emitter}).WithCause(err)
}

// Close disconnects. Nothing is left to flush after Publish.
func (s *sink) Close(context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.disconnect()
	return nil
}
