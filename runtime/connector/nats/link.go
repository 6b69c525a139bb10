package nats

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"
)

// link is the connection of a source with its subscriptions. The server keeps nothing for a queue group without
// members, so a link passes from a source to its successor.
type link struct {
	*connection
	subscriptions []*nats.Subscription
	inherited     bool
	// owner is the latest source; it hears what the client library reports.
	owner atomic.Pointer[source]
	// lost is the connection once it was lost, or not made at first.
	lost atomic.Pointer[nats.Conn]
	// denials holds one of the refusals of a subscription. overcome is the last one, once the server has taken them again.
	denials  chan error
	overcome error
	// uncount ends the accounting of a link between two sources; nil while a source runs.
	uncount func()
}

// link takes over the link of a predecessor that listened to the same, or makes one.
func (s *source) link(ctx context.Context) (*link, error) {
	left := s.backlog.Claim()
	if l, is := left.(*link); is {
		before := l.owner.Load()
		if before.client.Equal(s.client) && before.plan.Subject == s.plan.Subject && before.plan.QueueGroup == s.plan.QueueGroup {
			l.uncount()
			l.uncount, l.inherited = nil, true
			s.overruns = before.overruns
			s.notices.Inherit(before.notices)
			l.owner.Store(s)
			return l, nil
		}
	}
	if left != nil {
		left.Close() // it may be that of another system
	}
	l := &link{denials: make(chan error, 1)}
	l.owner.Store(s)
	return l, l.connect(ctx, s.dialer)
}

// connect keeps trying in the background when the first attempt fails; only settings that can
// never work are an error.
func (l *link) connect(ctx context.Context, d *dialer) (err error) {
	connected := func(*nats.Conn) {
		s := l.owner.Load()
		s.backlog.Back(s.notices)
		s.Report(nil, 0)
	}
	l.connection, err = d.dial(ctx,
		nats.RetryOnFailedConnect(true), nats.CustomReconnectDelay(l.pause),
		nats.ConnectHandler(connected), nats.ReconnectHandler(connected),
		nats.DisconnectErrHandler(func(conn *nats.Conn, err error) {
			s := l.owner.Load()
			if l.lost.Store(conn); err != nil { // a close has none
				s.backlog.Away()
			}
			if err != nil && s.stopping.Err() == nil {
				s.Report(err, d.delay(1))
			}
		}),
		nats.ReconnectErrHandler(func(conn *nats.Conn, err error) {
			l.lost.Store(conn)
			l.owner.Load().Report(err, d.delay(int(conn.Reconnects)+1))
		}),
		nats.ErrorHandler(func(_ *nats.Conn, subscription *nats.Subscription, err error) {
			switch {
			case errors.Is(err, nats.ErrSlowConsumer):
				l.owner.Load().overrun(subscription)
			case errors.Is(err, nats.ErrPermissionViolation):
				select {
				case l.denials <- err:
				default:
				}
			default:
				l.owner.Load().Report(err, 0)
			}
		}),
	)
	return err
}

// pause is the delay before the next try to connect. A server that is reached and refuses, as one whose
// certificate is not trusted, is reported here and nowhere else.
func (l *link) pause(attempts int) time.Duration {
	s := l.owner.Load()
	delay := s.dialer.delay(attempts)
	if conn := l.lost.Load(); conn != nil {
		if err := conn.LastError(); err != nil {
			s.Report(err, delay)
		}
	}
	return delay
}

// subscription returns that of the numbered instance. Instances ask in their order.
func (l *link) subscription(n int) (*nats.Subscription, error) {
	if n < len(l.subscriptions) {
		return l.subscriptions[n], nil
	}
	plan := l.owner.Load().plan
	l.Opts.SubChanLen = int(min(pendingRecords, sourceRecords/max(plan.Instances, 1))) // read by the next call alone
	subscription, err := l.QueueSubscribeSync(plan.Subject, plan.QueueGroup)
	if err != nil {
		return nil, err
	}
	l.subscriptions = append(l.subscriptions, subscription)
	return subscription, subscription.SetPendingLimits(pendingRecords, pendingBytes)
}

// shrink ends the subscriptions beyond a count. What they received goes to the backlog.
func (l *link) shrink(count int) {
	if len(l.subscriptions) <= count {
		return
	}
	s, surplus := l.owner.Load(), l.subscriptions[count:]
	for _, subscription := range surplus {
		s.overruns.count(subscription, s.backlog)
	}
	if l.IsConnected() {
		// With an error the connection is lost, and nothing more arrives either.
		for _, subscription := range surplus {
			_ = subscription.Drain()
		}
		_ = l.FlushTimeout(leaveTimeout)
	}
	for _, subscription := range surplus {
		s.bequeath(s.pending(subscription))
		if count > 0 {
			_ = subscription.Unsubscribe() // the link stays, and a reconnect must not renew it
		}
	}
	l.subscriptions = slices.Delete(l.subscriptions, count, len(l.subscriptions))
}

// unsubscribe ends all subscriptions of a link that stays.
func (l *link) unsubscribe() {
	ended := slices.Clone(l.subscriptions)
	l.shrink(0)
	for _, subscription := range ended {
		_ = subscription.Unsubscribe() // a reconnect must not renew it
	}
}

// sound reports whether the link receives. A successor makes another one afresh, which may cure it.
func (l *link) sound() bool {
	if !l.IsConnected() {
		return false
	}
	err := l.LastError()
	return err == nil || errors.Is(err, l.overcome) || errors.Is(err, nats.ErrSlowConsumer)
}

// holds returns the bytes that wait in the client library for the given subscriptions.
func holds(subscriptions []*nats.Subscription) (bytes int64) {
	for _, subscription := range subscriptions {
		if _, pending, err := subscription.Pending(); err == nil {
			bytes += int64(pending)
		}
	}
	return bytes
}

// Close implements connector.Link.
func (l *link) Close() {
	if l.uncount != nil {
		l.uncount()
	}
	defer time.AfterFunc(leaveTimeout, l.cut).Stop()
	subscribed := len(l.subscriptions) > 0 && l.IsConnected()
	if l.shrink(0); subscribed {
		l.owner.Load().backlog.Unsubscribed()
	}
	limit, cancel := context.WithTimeout(context.Background(), stopTimeout)
	defer cancel()
	l.close(limit)
}
