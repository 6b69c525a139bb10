package pushed

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
)

// instance brings the messages of one inbox into the graph. It implements connector.Subscriber.
type instance struct {
	config    *connector.SourceConfig
	admission connector.Admission
	inbox     *Inbox
	queue     *connector.Holdback[Message]
	note      func(fault)
	inFlight  *connector.InFlight
	backoff   connector.Backoff
	// room and wait bound the records of the next admission, and the wait for them.
	room int
	wait time.Duration
	// open are the messages that have left the queue and are not acknowledged, and bytes their size. The first sent are in inFlight or done.
	open  []Message
	bytes atomic.Int64
	sent  int
	// If the system throttles, confirmed is when it last got an acknowledgement, and before how many messages were open then.
	throttles bool
	confirmed int64
	before    int

	arrived  int64
	last     Message            // the newest one that was taken and needs an acknowledgement
	overrun  uint64             // messages that the inbox had dropped at the last report
	impaired bool               // a fault was noted and not cleared yet
	offered  connector.Payloads // its memory is used again
}

func newInstance(s *source, l *link, n int, admission connector.Admission) *instance {
	i := &instance{config: &s.config, admission: admission, inbox: l.inboxes[n]}
	i.note = func(f fault) {
		i.impaired = f.err != nil
		l.note(len(l.inboxes)+n, f)
	}
	i.queue = connector.NewHoldback[Message](i, s.config.Quiesce, s.subscription.Instances, s.config.Backlog)
	i.inFlight, i.backoff = connector.NewInFlight(s.config.Delivery, s.config.Limit), connector.NewBackoff(s.config.Delivery.Retry)
	i.inFlight.Most, i.inFlight.Longest = OpenLimit, s.subscription.LongestOpen
	i.throttles, i.confirmed = s.subscription.Throttles, time.Now().UnixNano()
	_, i.wait = connector.GroupBounds(s.config.Delivery)
	return i
}

func (i *instance) run(ctx context.Context) error {
	defer i.config.Holding.Watch(func() int64 { return i.queue.Bytes() + i.bytes.Load() })()
	ctx, cancel := context.WithCancel(ctx)
	defer func() {
		cancel()
		_ = i.collect(true) // what has failed stays open, and a successor gets all from there on
		for n := range i.open {
			i.open[n].done = false
		}
		i.inbox.restore(append(i.open, i.queue.Rest()...))
	}()
	for {
		if err := i.settle(ctx, false); err != nil {
			return err
		}
		if len(i.open) == 0 {
			acknowledge(i.last) // it may be one that a hold has dropped
			i.last = Message{}
		}
		if i.await(i.inFlight.Until(ctx)) != nil {
			continue
		}
		if err := i.gather(ctx); err != nil {
			return err
		}
		if err := i.queue.Admit(ctx); err != nil {
			return err
		}
	}
}

// await waits for a message. It hurries the open ones if the system seems to wait for them: it has sent them all at once
// after the last acknowledgement, and has been silent far longer since. A source that is merely slow does not look like
// that. One that stops at the same number again leaves no doubt.
func (i *instance) await(ctx context.Context) error {
	if count := len(i.open); i.throttles && count > 0 && (count >= 10 || count == i.before) {
		least := 250 * time.Millisecond
		if count == i.before {
			least = connector.GroupTime
		}
		if err := i.inbox.await(ctx, 1, time.After(max(least, 4*time.Duration(i.arrived-i.confirmed)))); err != nil {
			return err
		}
		if bytes, _ := i.inbox.state(); bytes == 0 {
			i.config.Limit.Hurry()
			i.config.Limit.Await(true)
			defer i.config.Limit.Await(false)
		}
	}
	return i.inbox.await(ctx, 1, nil)
}

// gather queues a group: the message that waits, and what follows it in time.
func (i *instance) gather(ctx context.Context) error {
	i.arrived = time.Now().UnixNano()
	if i.room > 1 && i.wait > 0 {
		if err := i.inbox.await(ctx, i.room, time.After(i.wait)); err != nil {
			return err
		}
	}
	i.queue.Extend(func(queue []Message) []Message { return i.take(queue, i.room) }, func(m *Message) int { return len(m.Payload) })
	return nil
}

// take appends waiting messages to a list.
func (i *instance) take(list []Message, most int) []Message {
	longer := i.inbox.take(list, most)
	if last := newest(longer[len(list):]); last.From != nil {
		i.last = last
	}
	return longer
}

func (i *instance) Next(ctx context.Context) (Message, int, error) {
	if err := i.inbox.await(ctx, 1, nil); err != nil {
		return Message{}, 0, err
	}
	message := i.take(make([]Message, 0, 1), 1)[0]
	return message, len(message.Payload), nil
}

func (i *instance) Dropped(total uint64) {
	i.note(fault{err: &failure.HoldOverflow{Ingestor: i.config.Ingestor, Dropped: total}})
}

// Offer returns a hold only once nothing is open: what has been in the graph is not dropped.
func (i *instance) Offer(ctx context.Context, messages []Message) error {
	if i.config.Delivery.Mode == revision.AckModeNoAck {
		_, err := i.admission.Admit(ctx, i.payloads(messages))
		if clear(i.offered.Records); err == nil {
			acknowledge(newest(messages))
			i.succeed()
		}
		return err
	}
	for all := false; ; all = true {
		if err := i.settle(ctx, all); err != nil {
			return err
		}
		group := messages[:min(i.room, len(messages))]
		err := i.launch(ctx, group, i.admission.Admit)
		if err == nil {
			i.sent += len(group)
			i.open = append(i.open, messages...)
			i.bytes.Add(weigh(messages))
		}
		if _, held := errors.AsType[*connector.Held](err); !held || len(i.open) == 0 {
			return err
		}
	}
}

func (i *instance) succeed() {
	if _, dropped := i.inbox.state(); dropped > i.overrun {
		i.overrun = dropped
		i.note(fault{err: &failure.SlowConsumer{Ingestor: i.config.Ingestor, Dropped: dropped}})
	} else if i.impaired {
		i.note(fault{})
	}
}

func (i *instance) launch(ctx context.Context, group []Message, admit func(context.Context, connector.Payloads) (connector.Attempt, error)) error {
	attempt, err := admit(ctx, i.payloads(group))
	if clear(i.offered.Records); err != nil {
		return err
	}
	i.inFlight.Add(ctx, attempt)
	last := newest(group)
	if loans, is := last.From.(interface{ pass(uint64) }); is && i.config.Limit.Elastic() {
		loans.pass(last.Number)
	}
	return nil
}

// settle returns when every open message is on its way and there is room for more; with all, when none is open.
func (i *instance) settle(ctx context.Context, all bool) error {
	for ctx.Err() == nil {
		if failed := i.collect(all && i.sent == len(i.open)); failed != nil && ctx.Err() == nil {
			delay := i.backoff.Next()
			i.note(fault{failed, delay})
			clock.Sleep(ctx, delay)
		}
		i.room = min(i.inFlight.Room(), connector.GroupRecords)
		switch {
		case i.room == 0 || ctx.Err() != nil:
		case i.sent < len(i.open):
			if err := i.resend(ctx); err != nil {
				return err
			}
		case !all || len(i.open) == 0:
			return nil
		}
	}
	return context.Cause(ctx)
}

// resend admits as many of the open messages that are neither done nor on their way as there is room for.
func (i *instance) resend(ctx context.Context) error {
	var group []Message
	end := i.sent
	for ; end < len(i.open) && len(group) < i.room; end++ {
		if !i.open[end].done {
			group = append(group, i.open[end])
		}
	}
	if len(group) > 0 {
		if err := i.launch(ctx, group, i.admitSuspended); err != nil {
			return err
		}
	}
	i.sent = end
	return nil
}

// collect takes outcomes as InFlight.Collect finds them. Acknowledgements keep the order of arrival, so they end before the first
// failed record. Only the failed records are sent again.
func (i *instance) collect(all bool) (failed error) {
	next := 0
	i.inFlight.Collect(all, func(err error) {
		for i.open[next].done {
			next++
		}
		i.open[next].done, failed = err == nil, cmp.Or(failed, err)
		next++
	})
	good := 0
	for good < len(i.open) && i.open[good].done {
		good++
	}
	i.sent = max(i.sent-good, 0)
	if failed != nil {
		i.sent = 0
	}
	if good == 0 {
		return failed
	}
	acknowledge(newest(i.open[:good]))
	if now := time.Now().UnixNano(); i.arrived >= i.confirmed {
		i.confirmed, i.before = now, len(i.open)
	}
	i.bytes.Add(-weigh(i.open[:good]))
	i.open = slices.Delete(i.open, 0, good)
	if i.backoff.Reset(); failed == nil {
		i.succeed()
	}
	return failed
}

func weigh(messages []Message) (bytes int64) {
	for n := range messages {
		bytes += int64(len(messages[n].Payload))
	}
	return bytes
}

func (i *instance) admitSuspended(ctx context.Context, group connector.Payloads) (connector.Attempt, error) {
	return connector.AdmitSuspended(ctx, i.admission, group)
}

func (i *instance) payloads(messages []Message) connector.Payloads {
	i.offered = payloads(i.offered, messages, i.arrived)
	return i.offered
}

// newest returns the receipt of the last message that needs an acknowledgement. Connections before its own are lost.
func newest(messages []Message) Message {
	for n := len(messages) - 1; n >= 0; n-- {
		if m := &messages[n]; m.From != nil {
			return Message{From: m.From, Number: m.Number}
		}
	}
	return Message{}
}

func acknowledge(message Message) {
	if message.From != nil {
		message.From.Acknowledge(message.Number)
	}
}
