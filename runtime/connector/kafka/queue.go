package kafka

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/runtime/clock"
	"nervix/runtime/connector"
)

// queue is the sink without acknowledgement: success is a place in a bounded local queue. One goroutine, which Close
// ends, delivers what is queued.
type queue struct {
	producer *producer
	limits   limits
	linger   time.Duration
	filled   chan struct{} // has an element when records may be waiting
	drain    context.CancelFunc
	abort    context.CancelFunc
	done     chan struct{}

	mu             sync.Mutex
	waiting        []*outgoing
	records, bytes int64 // that wait or are being delivered
	lost           uint64
	trouble        error

	// untold are the lost records that no gap has named yet, and cause is the failure of the last. Both belong to the goroutine.
	untold int64
	cause  error
}

func openQueue(p *producer, linger time.Duration) (connector.Sink, error) {
	holding := p.config.Holding
	p.config.Holding = nil // the bytes of the queue include those of the client
	if err := p.open(); err != nil {
		return nil, err
	}
	ctx, abort := context.WithCancel(context.Background())
	open, drain := context.WithCancel(ctx)
	q := &queue{producer: p, limits: p.limits, linger: linger, filled: make(chan struct{}, 1), drain: drain, abort: abort, done: make(chan struct{})}
	released := holding.Watch(q.held)
	go func() {
		defer close(q.done)
		defer released()
		defer p.close()
		q.run(ctx, open)
	}()
	return q, nil
}

func (q *queue) held() int64 {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.bytes
}

// Connect implements connector.ConnectingSink. A failure stays the trouble until a record has arrived, because Publish knows of none.
func (q *queue) Connect(ctx context.Context) error {
	err := q.producer.look(ctx)
	q.mu.Lock()
	defer q.mu.Unlock()
	if err == nil {
		q.trouble = nil
	} else if ctx.Err() == nil {
		q.trouble = q.producer.explain(err)
	}
	return err
}

// Publish queues the messages that have room.
func (q *queue) Publish(_ context.Context, messages []connector.Message, outcomes []error) {
	records := q.producer.toRecords(messages, &copies{})
	q.mu.Lock()
	defer q.mu.Unlock()
	for i := range records {
		record := &records[i]
		if footprint(&record.Record) > min(q.limits.batch, q.limits.bytes) {
			record.outcome = q.producer.explain(kerr.MessageTooLarge)
		}
		if outcomes[i] = record.outcome; record.outcome != nil {
			continue
		}
		size := bytesOf(&record.Record)
		if q.records >= q.limits.records || q.bytes+size > q.limits.bytes {
			connector.Fill(outcomes[i:], q.producer.explain(kgo.ErrMaxBuffered))
			break
		}
		q.waiting, q.records, q.bytes = append(q.waiting, record), q.records+1, q.bytes+size
	}
	select {
	case q.filled <- struct{}{}:
	default:
	}
}

// run delivers until open has ended and nothing waits.
func (q *queue) run(ctx, open context.Context) {
	defer q.tell()
	var quiet <-chan time.Time // a broker that refuses every record makes one gap a second
	for last := false; !last; {
		select {
		case <-quiet:
			quiet = nil
		case <-q.filled:
			q.gather(open)
		case <-open.Done():
			last = true
		}
		q.mu.Lock()
		taken := q.waiting
		q.waiting = nil
		q.mu.Unlock()
		q.deliver(ctx, slices.Clone(taken))
		if q.settle(taken); q.untold > 0 && quiet == nil {
			q.tell()
			quiet = time.After(time.Second)
		}
	}
}

// tell reports the records that were lost since the last report.
func (q *queue) tell() {
	if q.untold > 0 {
		q.producer.config.Notices.Gap(q.untold, fmt.Sprintf("%d queued record(s) were not delivered: %v", q.untold, q.cause))
		q.untold = 0
	}
}

// gather waits for more records until linger.ms has passed or a batch is full.
func (q *queue) gather(open context.Context) {
	if q.linger == 0 {
		return
	}
	for late := time.After(q.linger); q.held() < q.limits.batch; {
		select {
		case <-q.filled:
		case <-late:
			return
		case <-open.Done():
			return
		}
	}
}

// deliver tries records until each is settled or the timeout of the producer has passed.
func (q *queue) deliver(ctx context.Context, records []*outgoing) {
	limit, cancel := context.WithTimeout(ctx, q.producer.timeout)
	defer cancel()
	for fails := 1; ; fails++ {
		// A client that was dropped may still touch its records, so they are not sent again.
		if records = q.producer.deliver(ctx, records); len(records) == 0 || q.producer.client == nil {
			return
		}
		q.mu.Lock()
		q.trouble = records[0].outcome
		q.mu.Unlock()
		if !clock.Sleep(limit, min(retryDelay(fails), time.Second)) {
			return
		}
	}
}

// settle frees the room of records and counts those that were lost.
func (q *queue) settle(records []*outgoing) {
	if len(records) == 0 {
		return
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	q.records, q.trouble = q.records-int64(len(records)), nil
	for _, record := range records {
		if q.bytes -= bytesOf(&record.Record); record.outcome != nil {
			q.lost, q.trouble = q.lost+1, record.outcome
			q.untold, q.cause = q.untold+1, record.outcome
		}
	}
	if q.trouble != nil {
		q.producer.config.Notices.Show("undelivered rows", strconv.FormatUint(q.lost, 10))
	}
}

// Close drains the queue within the context and disconnects.
func (q *queue) Close(ctx context.Context) error {
	before := q.Undelivered()
	defer q.abort()
	defer context.AfterFunc(ctx, q.abort)()
	q.drain()
	<-q.done
	if q.Undelivered() > before && ctx.Err() != nil {
		return q.producer.explain(ctx.Err())
	}
	return nil
}

// Undelivered implements connector.LossySink.
func (q *queue) Undelivered() uint64 {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.lost
}

// Trouble implements connector.TroubledSink.
func (q *queue) Trouble() error {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.trouble
}
