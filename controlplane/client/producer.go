package client

import (
	"context"
	"errors"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/bitutil"

	"nervix/generated/failure"
	"nervix/generated/protocol"
	wire "nervix/generated/session"
	"nervix/runtime/columnar/arrowipc"
)

// ProducerOptions are those of Client.Producer.
type ProducerOptions = HandleOptions

// Producer submits batches to an ingestor FROM CLIENT. Its methods may be called concurrently; batches enter the graph
// in the order in which Submit took them. What a pause, a move or a stop has refused is sent again.
//
// With a log, a batch that is Failed or Unknown is sent again too, until it is Completed or the producer ends.
type Producer struct {
	handle
	// queue holds the batches without an outcome in order, and bytes is the size of their streams.
	queue []*Pending
	bytes uint64
	// admitting is the last word of the server. refused tells that the next batch that is sent resumes.
	admitting, refused bool
	// log is nil without one.
	log *producerLog
}

// Pending is a batch on its way.
type Pending struct {
	stream []byte
	// request is 0 while the server does not have the batch.
	request uint64
	// offset is that of its first row in a log. doubts counts the tries after which rows may have entered the graph.
	offset uint64
	doubts int
	err    error
	done   chan struct{}
}

// BatchError is an outcome other than Completed.
type BatchError struct {
	Outcome wire.BatchOutcome
	// Rows are those that failed, if the outcome is Failed. The others are done.
	Rows  []int
	Cause error
}

func (e *BatchError) Error() string { return "batch " + e.Outcome.String() + ": " + e.Cause.Error() }

// Unwrap returns the cause.
func (e *BatchError) Unwrap() error { return e.Cause }

// Producer opens a producer. It needs a running domain, and the right to change it or a place in the REQUIRE USER of the ingestor.
func (c *Client) Producer(ctx context.Context, ingestor string, options ProducerOptions) (*Producer, error) {
	o, err := options.complete(c)
	if err != nil {
		return nil, err
	}
	p := &Producer{}
	if o.Log != "" {
		p.log = &producerLog{next: o.Offset, onRepeat: o.OnRepeat}
	}
	if err := p.start(ctx, c, p, func(contract []byte) wire.Action {
		open := &wire.OpenProducer{
			Domain: o.Domain, Ingestor: ingestor, Fields: o.Fields, Contract: contract, Batches: uint32(min(o.Batches, protocol.CreditBatches)), Bytes: uint64(o.Bytes),
			Log: o.Log,
		}
		if contract != nil {
			open.Epoch = p.Terms().Epoch
		}
		return open
	}); err != nil {
		return nil, err
	}
	return p, nil
}

// Send is Submit and Wait.
func (p *Producer) Send(ctx context.Context, record arrow.RecordBatch) error {
	pending, err := p.Submit(ctx, record)
	if err != nil {
		return err
	}
	return pending.Wait(ctx)
}

// Submit waits for credit, and sends a batch. The record is free after the return. An error is a *BatchError with
// NotAdmitted; its cause is failure.BatchTooLarge for a record that must be cut.
func (p *Producer) Submit(ctx context.Context, record arrow.RecordBatch) (*Pending, error) {
	stream, err := arrowipc.Encode(record)
	if err != nil {
		return nil, notAdmitted(err)
	}
	size, rows := uint64(len(stream)), uint64(record.NumRows())
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case rows > uint64(p.terms.LargestRows):
		err = &failure.BatchTooLarge{Size: rows, Limit: uint64(p.terms.LargestRows), Unit: "rows"}
	case size > p.terms.LargestBytes:
		err = &failure.BatchTooLarge{Size: size, Limit: p.terms.LargestBytes, Unit: "bytes"}
	default:
		err = p.await(ctx, func() bool { return len(p.queue) < int(p.terms.Batches) && p.bytes+size <= p.terms.Bytes })
	}
	pending := &Pending{stream: stream, done: make(chan struct{})}
	if err == nil && p.log != nil {
		pending.offset, err = p.log.extend(rows)
	}
	if err != nil {
		return nil, notAdmitted(err)
	}
	p.queue, p.bytes = append(p.queue, pending), p.bytes+size
	p.transmit()
	return pending, nil
}

// Wait returns nil once the graph has acknowledged every row, and a *BatchError for any other outcome. When the
// context ends first, that is Unknown; the batch goes on, and Wait may be called again.
func (p *Pending) Wait(ctx context.Context) error {
	select {
	case <-p.done:
		return p.err
	case <-ctx.Done():
		return unknown(ctx.Err())
	}
}

// Close waits for the outcomes of all batches as long as the context allows, and ends the producer.
func (p *Producer) Close(ctx context.Context) {
	p.mu.Lock()
	_ = p.await(ctx, func() bool { return len(p.queue) == 0 }) // each Pending tells what became of it
	p.finishLog()
	p.mu.Unlock()
	p.close(ctx)
}

func notAdmitted(cause error) error {
	return &BatchError{Outcome: wire.BatchOutcomeNotAdmitted, Cause: cause}
}

func unknown(cause error) error {
	return &BatchError{Outcome: wire.BatchOutcomeUnknown, Cause: (&failure.BatchUnknown{}).WithCause(cause)}
}

// firstUnsent returns where the batches begin that are to be sent, once the server has answered those of them that it has.
func (p *Producer) firstUnsent() int {
	if at := slices.IndexFunc(p.queue, func(b *Pending) bool { return b.request == 0 }); at >= 0 {
		return at
	}
	return len(p.queue)
}

// transmit sends what the server does not have, once all refusals have come.
func (p *Producer) transmit() {
	unsent := p.queue[p.firstUnsent():]
	if p.over == nil || !p.admitting || p.log != nil && p.log.backoff != nil || slices.ContainsFunc(unsent, func(b *Pending) bool { return b.request != 0 }) {
		return
	}
	for _, b := range slices.Clone(unsent) {
		b.request = p.over.number()
		submit := &wire.Submit{Handle: p.terms.Handle, Arrow: b.stream, Resumes: p.refused, Offset: b.offset, Lowest: p.lowest()}
		if err := p.over.send(&wire.Request{ID: b.request, Action: submit}); err != nil {
			p.conclude(b, notAdmitted(err))
			continue
		}
		p.refused = false
	}
}

func (p *Producer) conclude(b *Pending, err error) {
	if err != nil && p.log != nil {
		err = p.log.giveUp(b, err)
	}
	p.queue, p.bytes = slices.DeleteFunc(p.queue, func(other *Pending) bool { return other == b }), p.bytes-uint64(len(b.stream))
	b.stream, b.err = nil, err
	close(b.done)
}

func (p *Producer) event(request uint64, report wire.Report) {
	switch report := report.(type) {
	case *wire.Opened:
		p.admitting = report.Admitting
	case *wire.Admission:
		p.admitting = report.Admitting
	case *wire.Outcome:
		if at := slices.IndexFunc(p.queue, func(b *Pending) bool { return b.request == request }); at >= 0 && request != 0 {
			p.take(p.queue[at], report)
		}
	}
	p.transmit()
}

// take ends a batch by its outcome, or keeps it for another try.
func (p *Producer) take(b *Pending, outcome *wire.Outcome) {
	if outcome.Outcome == wire.BatchOutcomeCompleted {
		p.conclude(b, nil)
		return
	}
	cause := &RemoteError{Disposition: wire.DispositionFailed}
	if outcome.Failure != nil {
		cause.Failure = *outcome.Failure
	}
	if ending := errors.Is(cause, failure.CodeHandleEnded); outcome.Outcome == wire.BatchOutcomeNotAdmitted && (ending || errors.Is(cause, failure.CodeAdmissionSuspended)) {
		b.request, p.refused, p.admitting = 0, true, p.admitting && !ending
		return
	}
	if p.log != nil && outcome.Outcome != wire.BatchOutcomeNotAdmitted {
		p.repeat(b, cause)
		return
	}
	err := &BatchError{Outcome: outcome.Outcome, Cause: cause}
	for row := range 8 * len(outcome.Failed) {
		if bitutil.BitIsSet(outcome.Failed, row) {
			err.Rows = append(err.Rows, row)
		}
	}
	p.conclude(b, err)
}

func (p *Producer) detached(lost error) {
	if lost != nil && p.log == nil {
		for _, b := range slices.Clone(p.queue[:p.firstUnsent()]) {
			p.conclude(b, unknown(lost))
		}
	}
	for _, b := range p.queue {
		// In a log, one behind a failed batch may have entered before that failed.
		if lost != nil && p.log != nil && b.request != 0 {
			b.doubts++
		}
		b.request = 0
	}
}

func (p *Producer) finished(err error) {
	if p.log != nil && p.log.backoff != nil {
		p.log.backoff.Stop()
	}
	for len(p.queue) > 0 {
		p.conclude(p.queue[0], notAdmitted(err))
	}
}
