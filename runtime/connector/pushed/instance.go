package pushed

import (
	"context"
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
	// group and wait bound the records of one admission, and the wait for them.
	group int
	wait  time.Duration

	arrived  int64
	last     Message // the newest one that was taken and needs an acknowledgement
	settled  int     // messages at the front of the queue that have succeeded
	overrun  uint64  // messages that the inbox had dropped at the last report
	impaired bool    // a fault was noted and not cleared yet
	taken    []Message
	offered  connector.Payloads // its memory is used again
}

func newInstance(s *source, l *link, n int, admission connector.Admission) *instance {
	i := &instance{config: &s.config, admission: admission, inbox: l.inboxes[n]}
	i.note = func(f fault) {
		i.impaired = f.err != nil
		l.note(len(l.inboxes)+n, f)
	}
	i.queue = connector.NewHoldback[Message](i, s.config.Quiesce, s.subscription.Instances, s.config.Backlog)
	i.group, i.wait = connector.GroupBounds(s.config.Delivery)
	return i
}

func (i *instance) run(ctx context.Context) error {
	defer i.config.Holding.Watch(i.queue.Bytes)()
	defer func() { i.inbox.restore(i.queue.Rest()[i.settled:]) }()
	for {
		if err := i.gather(ctx); err != nil {
			return err
		}
		if err := i.queue.Admit(ctx); err != nil {
			return err
		}
		acknowledge(i.last) // it may be one that a hold has dropped
		i.last = Message{}
	}
}

// gather queues a group: one message, and what follows it in time.
func (i *instance) gather(ctx context.Context) error {
	if err := i.inbox.await(ctx, 1, nil); err != nil {
		return err
	}
	i.arrived = time.Now().UnixNano()
	most := min(i.group, connector.GroupRecords)
	if most > 1 && i.wait > 0 {
		if err := i.inbox.await(ctx, most, time.After(i.wait)); err != nil {
			return err
		}
	}
	for _, message := range i.take(most) {
		i.queue.Add(message, len(message.Payload))
	}
	clear(i.taken)
	return nil
}

// take returns waiting messages in memory that is used again.
func (i *instance) take(most int) []Message {
	i.taken = i.inbox.take(i.taken[:0], most)
	if last := newest(i.taken); last.From != nil {
		i.last = last
	}
	return i.taken
}

func (i *instance) Next(ctx context.Context) (Message, int, error) {
	if err := i.inbox.await(ctx, 1, nil); err != nil {
		return Message{}, 0, err
	}
	message := i.take(1)[0]
	return message, len(message.Payload), nil
}

func (i *instance) Dropped(total uint64) {
	i.note(fault{err: &failure.HoldOverflow{Ingestor: i.config.Ingestor, Dropped: total}})
}

func (i *instance) Offer(ctx context.Context, messages []Message) (err error) {
	if i.config.Delivery.Mode != revision.AckModeNoAck {
		err = i.settle(ctx, messages)
	} else if _, err = i.admission.Admit(ctx, i.payloads(messages)); err == nil {
		acknowledge(newest(messages))
	}
	clear(i.offered.Records)
	if err != nil {
		return err
	}
	if _, dropped := i.inbox.state(); dropped > i.overrun {
		i.overrun = dropped
		i.note(fault{err: &failure.SlowConsumer{Ingestor: i.config.Ingestor, Dropped: dropped}})
	} else if i.impaired {
		i.note(fault{})
	}
	return nil
}

// settle admits messages until all have succeeded. Acknowledgements keep the order of arrival, so a failure repeats
// the group from the first failed record. Only a hold that meets the first admission is returned: what has been
// in the graph is not dropped.
func (i *instance) settle(ctx context.Context, messages []Message) error {
	backoff := connector.NewBackoff(i.config.Delivery.Retry)
	for admit := i.admission.Admit; i.settled < len(messages); admit = i.admitSuspended {
		group := messages[i.settled:min(i.settled+i.group, len(messages))]
		attempt, err := admit(ctx, i.payloads(group))
		if err == nil {
			err = connector.Settle(ctx, attempt, time.Duration(i.config.Delivery.AckTimeout))
		}
		if err != nil {
			return err
		}
		good := 0
		for good < len(group) && attempt.Err(good) == nil {
			good++
		}
		acknowledge(newest(group[:good]))
		if i.settled += good; good > 0 {
			backoff.Reset()
		}
		if good == len(group) {
			continue
		}
		delay := backoff.Next()
		if ctx.Err() == nil {
			i.note(fault{attempt.Err(good), delay})
		}
		if !clock.Sleep(ctx, delay) {
			return context.Cause(ctx)
		}
	}
	i.settled = 0
	return nil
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
