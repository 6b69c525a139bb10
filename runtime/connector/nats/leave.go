package nats

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"

	"nervix/runtime/connector"
)

// leaveTimeout bounds the wait for messages that the server sent before it learned that a source ends.
const leaveTimeout = time.Second

// cutAfter cuts the connection leaveTimeout after the end of a context, whichever call waits for a server that
// does not answer. spare prevents that, and is false when it comes too late.
func (c *connection) cutAfter(ctx context.Context) (spare func() bool) {
	var decided atomic.Bool
	unwatch := context.AfterFunc(ctx, func() {
		time.AfterFunc(leaveTimeout, func() {
			if !decided.Swap(true) {
				c.cut()
			}
		})
	})
	return func() bool {
		unwatch()
		return !decided.Swap(true)
	}
}

// leave follows the end of the instances. The server delivers nothing twice, so everything that they received goes
// to the backlog, and from there into the graph as far as that takes it without a wait. A sound link stays open
// for a successor.
func (s *source) leave(ctx context.Context, l *link, instances []*instance, spare func() bool) {
	s.retire(instances)
	stays := ctx.Err() != nil && len(l.subscriptions) > 0 && s.backlog.Continued.Load() && l.sound()
	if spare() && stays {
		open := slices.Clone(l.subscriptions)
		l.uncount = s.holding.Watch(func() int64 { return holds(open) })
		defer s.backlog.Leave(l)
	} else {
		l.Close()
	}
	ended, end := context.WithCancel(ctx)
	end()
	_ = s.backlog.Admit(ended, s.admission) // the rest stays for the successor
}

// retire keeps what the instances have received in the backlog, and forgets them.
func (s *source) retire(instances []*instance) {
	for _, i := range instances {
		if i != nil {
			s.bequeath(slices.Concat(i.queue.Rest(), s.pending(i.subscription)))
		}
	}
	clear(instances)
}

// bequeath keeps messages in the backlog.
func (s *source) bequeath(messages []*nats.Msg) {
	// One source holds no more than this, and a row of them that admit nothing must not add up.
	room := int64(s.quiesce.MaxBytes) + int64(max(s.plan.Instances, 1))*2*pendingBytes
	for group := range slices.Chunk(messages, connector.GroupRecords) {
		s.backlog.Keep(bequest(group), room)
	}
}

// pending takes the messages that wait in the client library.
func (s *source) pending(subscription *nats.Subscription) (messages []*nats.Msg) {
	for waiting, _, _ := subscription.Pending(); len(messages) < waiting; {
		switch message, err := subscription.NextMsg(0); {
		case err == nil:
			messages = append(messages, message)
		case errors.Is(err, nats.ErrSlowConsumer):
			s.overrun(subscription)
		default:
			return messages
		}
	}
	return messages
}

// bequest returns messages in memory of their own, with the subjects and headers that a successor may read.
func bequest(messages []*nats.Msg) connector.Payloads {
	group := connector.Payloads{Arrived: time.Now().UnixNano()}
	for _, message := range messages {
		group.Records, group.Headers = append(group.Records, message.Data), append(group.Headers, headers(message))
		group.Topics = append(group.Topics, message.Subject)
	}
	return group
}
