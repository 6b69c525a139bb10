package web

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"nervix/generated/failure"
	"nervix/runtime/connector"
)

const (
	// mostPayload bounds the answer to a poll and a message of a socket.
	mostPayload = 16 << 20
	// startupTimeout is how long a start waits for the first attempt: the server may be silent.
	startupTimeout = 2 * time.Second
)

// record is one payload as it arrived.
type record struct {
	payload []byte
	headers []connector.Header
}

// supply is where the records of an inflow come from.
type supply interface {
	// next waits for a record. It fails when the context ends.
	next(ctx context.Context) (record, error)
	// waiting returns a record that has arrived already.
	waiting() (record, bool)
	// bytes is the size of those. It is safe for concurrent use.
	bytes() int64
}

// inflow brings the records of a source into the graph, through holds and over the change of its ingestor.
// It implements connector.Subscriber.
type inflow struct {
	*connector.Status
	config    connector.SourceConfig
	from      supply
	admission connector.Admission
	queue     *connector.Holdback[record]
	group     connector.Payloads // its memory is used again

	mu    sync.Mutex // held during a report, so that reports keep their order
	known bool       // the connection was reported
	down  error
	delay time.Duration
	loss  error // of a hold, until records are admitted again
}

func newInflow(config connector.SourceConfig, from supply) *inflow {
	config.Backlog = cmp.Or(config.Backlog, &connector.Backlog{})
	f := &inflow{Status: connector.NewStatus(config.Ingestor), config: config, from: from}
	f.queue = connector.NewHoldback[record](f, config.Quiesce, 1)
	return f
}

// begin comes first in Run, and end last. What was not admitted by then passes to the successor.
func (f *inflow) begin(admission connector.Admission) (end func()) {
	f.admission = admission
	f.ReportTo(admission)
	startup := time.AfterFunc(startupTimeout, f.MarkReady)
	unwatch := f.config.Holding.Watch(func() int64 { return f.queue.Bytes() + f.from.bytes() })
	return func() {
		startup.Stop()
		f.MarkReady()
		for r, more := f.from.waiting(); more; r, more = f.from.waiting() {
			f.queue.Add(r, len(r.payload))
		}
		for records := range slices.Chunk(f.queue.Rest(), connector.GroupRecords) {
			f.config.Backlog.Keep(f.payloads(connector.Payloads{}, records), int64(f.config.Quiesce.MaxBytes)+4*mostPayload)
		}
		unwatch()
	}
}

// admit runs until the context ends. What the predecessor left is older than everything that arrives.
func (f *inflow) admit(ctx context.Context) error {
	err := f.config.Backlog.Admit(ctx, f.admission)
	for err == nil {
		if err = f.gather(ctx); err == nil {
			err = f.queue.Admit(ctx)
		}
	}
	if ctx.Err() != nil {
		return nil
	}
	return err
}

// gather queues a record and those that wait behind it.
func (f *inflow) gather(ctx context.Context) error {
	r, err := f.from.next(ctx)
	for more := err == nil; more; r, more = f.from.waiting() {
		if f.queue.Add(r, len(r.payload)); len(f.queue.Rest()) == connector.GroupRecords || f.queue.Bytes() >= mostPayload {
			break
		}
	}
	return cmp.Or(err, ctx.Err())
}

// payloads appends records to a group.
func (f *inflow) payloads(group connector.Payloads, records []record) connector.Payloads {
	for _, r := range records {
		if group.Records = append(group.Records, r.payload); f.config.Headers {
			group.Headers = append(group.Headers, r.headers)
		}
	}
	group.Arrived = time.Now().UnixNano()
	return group
}

func (f *inflow) Next(ctx context.Context) (record, int, error) {
	r, err := f.from.next(ctx)
	return r, len(r.payload), err
}

func (f *inflow) Offer(ctx context.Context, records []record) error {
	f.group = f.payloads(connector.Payloads{Records: f.group.Records[:0], Headers: f.group.Headers[:0]}, records)
	_, err := f.admission.Admit(ctx, f.group)
	clear(f.group.Records)
	clear(f.group.Headers)
	f.mu.Lock()
	defer f.mu.Unlock()
	if err == nil && f.loss != nil {
		f.loss = nil
		f.Report(f.down, f.delay)
	}
	return err
}

func (f *inflow) Dropped(total uint64) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.loss = &failure.HoldOverflow{Ingestor: f.config.Ingestor, Dropped: total}
	f.Report(f.loss, 0)
}

// connected reports the end of an attempt: nil for a success, or its failure with the delay until the next one.
func (f *inflow) connected(err error, delay time.Duration) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if err != nil {
		err = f.Unavailable(err)
	}
	if err != nil || f.down != nil || !f.known {
		f.known, f.down, f.delay = true, err, delay
		f.Report(err, delay)
	}
	f.MarkReady()
}
