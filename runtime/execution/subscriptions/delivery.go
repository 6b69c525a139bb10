package subscriptions

import (
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/runtime/batch"
	"nervix/runtime/budget"
	"nervix/runtime/clock"
	"nervix/runtime/columnar"
	"nervix/runtime/program"
	"nervix/runtime/relay"
)

const (
	// HoldLimit is how long a subscriber may take for one batch before publishers stop waiting for it.
	HoldLimit = 10 * time.Second
	// stallGrace is how long a subscriber of a stopping domain may take for one batch.
	stallGrace = 2 * time.Second
	// stallCheck is how often a delivery is compared with both limits.
	stallCheck = 250 * time.Millisecond
)

// delivery carries the rows of one run of a relay to a subscriber.
type delivery struct {
	of       *Subscription
	relay    *relay.Relay
	clock    clock.Clock
	consumer *relay.Consumer
	where    *program.Filter
	mask     columnar.Mask
	notify   chan struct{}
	// skipWait ends the waiting for the subscriber, which loses from then on what it cannot take at once.
	skipWait context.CancelFunc
	// finish leaves the relay. The delivery ends when its queue is empty, and closes ended.
	finish func()
	ended  chan struct{}
	// steps counts the beginnings and ends of batches: it is odd while one is on its way.
	steps atomic.Uint64
	// skipping tells that the predicate was interrupted. It gets no more work until the queue is empty.
	skipping bool
}

// attach starts the delivery of a running relay. The former one has ended.
func (s *Subscription) attach(run *Run, source *relay.Relay, where *program.Filter) {
	ctx, skipWait := context.WithCancel(context.Background())
	d := &delivery{
		of: s, relay: source, clock: run.Clock, where: where, mask: columnar.NewMask(s.shape),
		notify: make(chan struct{}, 1), skipWait: skipWait, ended: make(chan struct{}),
	}
	d.consumer = &relay.Consumer{Inbox: relay.NewInbox(source.Capacity, d.notify), Subscribed: true, Dropping: s.request.Dropping}
	d.consumer.Inbox.Account = run.Budget.Open(metric.HoldingSessions, s.request.Domain, "subscription of "+source.Name)
	d.consumer.Dropped.Store(s.Dropped())
	last := make(chan struct{})
	d.finish = sync.OnceFunc(func() {
		source.Detach(d.consumer)
		close(last)
	})
	if s.Overrun() {
		skipWait()
	}
	s.delivery.Store(d)
	source.Attach(d.consumer)
	go d.run(ctx, last)
}

// detach ends the delivery without waiting for the subscriber.
func (s *Subscription) detach() {
	if d := s.delivery.Load(); d != nil {
		d.skipWait()
		d.finish()
		<-d.ended
	}
}

func (d *delivery) run(ctx context.Context, last <-chan struct{}) {
	var watching sync.WaitGroup
	watching.Go(func() { d.watch(ctx) })
	failed := d.deliverAll(ctx, last)
	d.skipWait()
	d.finish()
	watching.Wait()
	d.consumer.Inbox.Close()
	d.consumer.Inbox.Account.Close()
	close(d.ended)
	if failed != nil {
		d.of.list.remove(d.of, failed)
	}
}

// watch ends the wait for a subscriber that holds publishers or a stop back. The time counts from when the subscriber
// stood still, so that several stalled ones hold a relay no longer than one.
func (d *delivery) watch(ctx context.Context) {
	ticker := time.NewTicker(stallCheck)
	defer ticker.Stop()
	seen, since := uint64(0), time.Now()
	for ctx.Err() == nil {
		switch steps := d.steps.Load(); {
		case steps != seen || steps%2 == 0:
			seen, since = steps, time.Now()
		case time.Since(since) >= HoldLimit && d.consumer.Inbox.Awaited():
			d.of.overrun.Store(true)
			if tell := d.of.request.Overrun; tell != nil {
				tell()
			}
			d.skipWait()
		case time.Since(since) >= stallGrace && d.of.list.stopping.Load():
			d.skipWait()
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
		}
	}
}

// deliverAll delivers until the delivery fails or the last rows are out.
func (d *delivery) deliverAll(ctx context.Context, last <-chan struct{}) error {
	var machine program.Machine
	for {
		if b := d.consumer.Inbox.Take(); b != nil {
			d.steps.Add(1)
			if err := d.deliver(ctx, &machine, b); err != nil {
				return err
			}
			d.steps.Add(1)
			continue
		}
		select {
		case <-d.notify:
		case <-last:
			if d.consumer.Inbox.Len() == 0 {
				return nil
			}
		}
	}
}

func (d *delivery) deliver(ctx context.Context, machine *program.Machine, b *batch.Batch) error {
	columns, keys := b.Columns, b.Keys
	count := b.Rows
	if d.where != nil {
		frame := program.Frame{Rows: b.Rows, Now: d.clock.Now()}
		frame.Input = b.Columns
		if !d.skipping {
			machine.Work = budget.Work{Done: ctx.Done(), Account: d.consumer.Inbox.Account}
		}
		result, err := d.where.Run(machine, &frame)
		if errors.Is(err, failure.CodeExecutionStopped) {
			d.skipping = d.consumer.Inbox.Len() > 0
			d.consumer.Dropped.Add(uint64(b.Rows)) // a subscriber that is not waited for loses what takes long
			return nil
		}
		if err != nil {
			return err
		}
		if result.Selected != nil {
			columns, keys = columnar.TakeAll(columns, result.Selected), keys.Take(result.Selected)
			count = len(result.Selected)
		}
	}
	if count == 0 || d.of.request.SampleRate != nil && rand.Float64() >= *d.of.request.SampleRate {
		return nil
	}
	record := d.mask.Record(columns, count)
	if err := d.of.to.Deliver(ctx, Rows{Record: record, Keys: keys}); !errors.Is(err, ctx.Err()) {
		return err
	}
	return nil
}
