package nats

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/nats-io/nats.go"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/columnar/header"
	"nervix/runtime/connector"
	"nervix/runtime/connector/pushed"
)

const (
	// leaveTimeout bounds the wait for messages that the server sent before it learned that a source ends.
	leaveTimeout = time.Second
	// stopTimeout bounds the closing of a connection.
	stopTimeout = 5 * time.Second
)

// reconnect keeps the delays short: the server keeps nothing for a source that is away.
var reconnect = revision.Retry{Backoff: connector.DefaultRetry.Backoff, Max: int64(time.Second)}

// subscriber makes the members of a queue group.
type subscriber struct {
	*dialer
	subject, group string
	headers        bool
	backlog        *connector.Backlog
}

func openSource(config connector.SourceConfig, options []nats.Option) (connector.Source, error) {
	plan, ok := config.Source.(*revision.NatsSource)
	if !ok {
		return nil, &failure.Internal{Detail: "a NATS source has another plan"}
	}
	dialer, err := newDialer(config.Client, config.Domain+"."+config.Ingestor, reconnect, config.Notices)
	if err != nil {
		return nil, err
	}
	dialer.options = append(dialer.options, options...)
	config.Backlog = cmp.Or(config.Backlog, &connector.Backlog{})
	s := &subscriber{dialer, plan.Subject, plan.QueueGroup, config.Headers, config.Backlog}
	return pushed.NewSource(config, pushed.Subscription{
		Instances: int(max(plan.Instances, 1)), Lossy: true, Retry: reconnect, Key: [2]string{plan.Subject, plan.QueueGroup}, Receive: s.receive,
	}), nil
}

// member is the connection of one instance. Its methods run on the goroutine of receive.
type member struct {
	*connection
	inbox        *pushed.Inbox
	subscribed   func()
	subscription *nats.Subscription
	// events brings what the client library reports from its own goroutines, until over is closed.
	events chan func() error
	over   chan struct{}
	delay  time.Duration // before the next try to connect
	// recount ticks once the client library has dropped messages, because it tells only of the first in a row.
	recount <-chan time.Time
	counted int
}

// receive implements pushed.Subscription. It leaves a lost connection to the client library, which has learnt the other
// servers of the cluster.
func (s *subscriber) receive(ctx context.Context, _ int, inbox *pushed.Inbox, subscribed func()) (err error) {
	m := &member{inbox: inbox, subscribed: subscribed, events: make(chan func() error), over: make(chan struct{}), delay: s.delay(1)}
	take := func(subject []byte, header nats.Header, payload []byte) {
		taken := pushed.Message{Payload: payload, Topic: subject}
		if s.headers || len(header) > 0 { // a successor may read them
			taken.Headers = headers(header)
		}
		inbox.Put(ctx, taken)
	}
	m.connection, err = s.dial(ctx, take, m.handlers(s.dialer)...)
	if err != nil {
		close(m.over)
		return err
	}
	defer m.leave()
	// A call to a server that does not answer ends only with the socket.
	defer context.AfterFunc(ctx, func() { time.AfterFunc(leaveTimeout, m.cut) })()
	var subject []byte
	m.subscription, err = m.QueueSubscribe(s.subject, s.group, func(message *nats.Msg) {
		subject = append(subject[:0], message.Subject...)
		take(subject, message.Header, message.Data)
	})
	if err == nil {
		err = m.confirm()
	}
	for err == nil {
		select {
		case event := <-m.events:
			err = event()
		case <-m.recount:
			m.count()
		case <-m.closed:
			err = cmp.Or(m.LastError(), nats.ErrConnectionClosed)
		case <-ctx.Done():
			err = ctx.Err()
		}
	}
	if errors.Is(err, nats.ErrPermissionViolation) {
		s.backlog.Denied()
	}
	return err
}

// handlers turn the reports of the client library into events. One that fails ends the connection.
func (m *member) handlers(d *dialer) []nats.Option {
	tell := func(event func() error) {
		select {
		case m.events <- event:
		case <-m.over:
		}
	}
	lost := func(_ *nats.Conn, err error) { tell(func() error { return m.interrupted(err) }) }
	return []nats.Option{
		nats.DisconnectErrHandler(lost), nats.ReconnectErrHandler(lost), nats.ReconnectHandler(func(*nats.Conn) { tell(m.confirm) }),
		// A server that is reached and refuses, as one whose certificate is not trusted, shows only before a pause.
		nats.CustomReconnectDelay(func(attempts int) time.Duration {
			tell(func() error {
				m.delay = d.delay(attempts)
				return m.interrupted(m.LastError())
			})
			return d.delay(attempts)
		}),
		nats.ErrorHandler(func(_ *nats.Conn, _ *nats.Subscription, err error) {
			tell(func() error {
				if !errors.Is(err, nats.ErrSlowConsumer) {
					return err
				}
				m.recount = cmp.Or(m.recount, time.Tick(time.Second))
				return nil
			})
		}),
	}
}

func (m *member) interrupted(err error) error {
	if err != nil {
		m.inbox.Interrupted(err, m.delay)
	}
	return nil
}

// confirm waits until the server knows the subscription. A denial comes before the answer to a flush.
func (m *member) confirm() error {
	err := m.FlushTimeout(dialTimeout)
	if last := m.LastError(); errors.Is(last, nats.ErrPermissionViolation) {
		return last
	}
	if err == nil {
		m.subscribed()
	}
	return err
}

func (m *member) count() {
	dropped, _ := m.subscription.Dropped() // an ended one gives -1
	m.inbox.Missed(dropped - m.counted)
	m.counted = max(m.counted, dropped)
}

// leave brings what the server has sent into the inbox, and closes the connection.
func (m *member) leave() {
	close(m.over)
	m.count()
	defer time.AfterFunc(leaveTimeout, m.cut).Stop()
	if m.IsConnected() && m.subscription.Drain() == nil {
		_ = m.FlushTimeout(leaveTimeout) // with an error the connection is lost, and nothing more arrives either
	}
	taken := make(chan struct{})
	if m.Barrier(func() { close(taken) }) == nil {
		<-taken
	}
	limit, cancel := context.WithTimeout(context.Background(), stopTimeout)
	defer cancel()
	m.close(limit)
}

// headers returns the headers of a message; the values of one name are in order.
func headers(fields nats.Header) []connector.Header {
	list := make([]connector.Header, 0, len(fields))
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		for _, value := range fields[name] {
			list = header.Text(list, name, value)
		}
	}
	return list
}
