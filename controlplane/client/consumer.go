package client

import (
	"context"
	"errors"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	"nervix/generated/protocol"
	wire "nervix/generated/session"
	"nervix/runtime/columnar/arrowipc"
)

// ConsumerOptions are those of Client.Consumer.
type ConsumerOptions = HandleOptions

// Consumer takes batches of an emitter TO CLIENT. Its methods may be called concurrently. Receiving is not
// acknowledging: a batch that is not settled within the ACK TIMEOUT comes again, here or at another consumer.
type Consumer struct {
	handle
	// arrived holds the attempts of the present opening that nobody has read.
	arrived []unread
}

type unread struct {
	*wire.Output
	at time.Time
}

// A batch that has lain unread for longer than ACK TIMEOUT / waitedParts gets the verdict Working before it is handed out.
const waitedParts = 8

// Batch is one attempt to deliver rows of one relay and branch.
type Batch struct {
	// Record holds the rows; its memory is ordinary, so releasing it is never needed.
	Record arrow.RecordBatch
	// ID stays the same when the emitter offers the batch again. Tries counts those offers from 1.
	ID    uint64
	Tries int
	Relay string
	// Branch is the digest of the key; empty for an unbranched relay.
	Branch []byte
	// Time is the domain time at which the batch was made.
	Time time.Time

	over            *connection
	handle, attempt uint64
}

// Consumer opens a consumer. It needs a running domain, and the right to change it.
func (c *Client) Consumer(ctx context.Context, emitter string, options ConsumerOptions) (*Consumer, error) {
	o, err := options.complete(c)
	if err != nil {
		return nil, err
	}
	consumer := &Consumer{}
	if err := consumer.start(ctx, c, consumer, func(contract []byte) wire.Action {
		return &wire.OpenConsumer{
			Domain: o.Domain, Emitter: emitter, Fields: o.Fields, Contract: contract, Batches: uint32(min(o.Batches, protocol.CreditBatches)), Bytes: uint64(o.Bytes),
		}
	}); err != nil {
		return nil, err
	}
	return consumer, nil
}

// Next waits for a batch. It fails with the error of the context, or with why the consumer has ended for good.
//
// The ACK TIMEOUT starts again for a batch that has lain unread. A slow consumer would else get only batches whose time
// is nearly over, and none of its work would count.
func (c *Consumer) Next(ctx context.Context) (*Batch, error) {
	for {
		batch, aged, err := c.oldest(ctx)
		if !aged || !errors.Is(batch.Working(ctx), failure.CodeStaleAttempt) {
			return batch, err
		}
	}
}

func (c *Consumer) oldest(ctx context.Context) (_ *Batch, aged bool, _ error) {
	c.mu.Lock()
	if err := c.await(ctx, func() bool { return len(c.arrived) > 0 }); err != nil {
		c.mu.Unlock()
		return nil, false, err
	}
	output, over := c.arrived[0], c.over
	c.arrived, aged = slices.Delete(c.arrived, 0, 1), time.Since(output.at) > time.Duration(c.terms.AckTimeoutNanos/waitedParts)
	c.mu.Unlock()
	record, err := arrowipc.Decode(output.Arrow)
	if err != nil {
		return nil, false, (&failure.MalformedFrame{Reason: "the rows of an output"}).WithCause(err)
	}
	return &Batch{
		Record: record, ID: output.Batch, Tries: int(output.Tries), Relay: output.Relay, Branch: output.Branch, Time: time.Unix(0, output.UnixNanos).UTC(),
		over: over, handle: output.Handle, attempt: output.Attempt,
	}, aged, nil
}

// Batches iterates until the consumer or the context ends; the last pair holds the error that Next gave.
func (c *Consumer) Batches(ctx context.Context) iter.Seq2[*Batch, error] {
	return func(yield func(*Batch, error) bool) {
		for {
			batch, err := c.Next(ctx)
			if !yield(batch, err) || err != nil {
				return
			}
		}
	}
}

// Close ends the consumer. What it has not settled goes to others.
func (c *Consumer) Close(ctx context.Context) { c.close(ctx) }

func (c *Consumer) event(_ uint64, report wire.Report) {
	output, is := report.(*wire.Output)
	if !is {
		return
	}
	// An earlier attempt of the same batch is revoked. So is the oldest one when more have come than the credit allows.
	c.arrived = append(slices.DeleteFunc(c.arrived, func(other unread) bool { return other.Batch == output.Batch }), unread{output, time.Now()})
	bytes := uint64(0)
	for _, waiting := range c.arrived {
		bytes += uint64(len(waiting.Arrow))
	}
	for len(c.arrived) > 1 && (len(c.arrived) > int(c.terms.Batches) || bytes > c.terms.Bytes) {
		bytes -= uint64(len(c.arrived[0].Arrow))
		c.arrived = slices.Delete(c.arrived, 0, 1)
	}
}

func (c *Consumer) detached(error) { c.arrived = nil }
func (c *Consumer) finished(error) {}

// Ack tells that the rows are done. Like the other verdicts it fails with failure.StaleAttempt if the batch was
// taken away meanwhile, or the session is lost; the consumer itself goes on.
func (b *Batch) Ack(ctx context.Context) error { return b.settle(ctx, wire.VerdictAck, "") }

// Retry has the batch offered again after the backoff of the emitter.
func (b *Batch) Retry(ctx context.Context) error { return b.settle(ctx, wire.VerdictRetry, "") }

// Working starts the ACK TIMEOUT again.
func (b *Batch) Working(ctx context.Context) error { return b.settle(ctx, wire.VerdictWorking, "") }

// longestReason is the limit of wire.Settle.Reason.
const longestReason = 1 << 10

// Reject gives the rows to ON MESSAGE ERROR of the emitter. The first KiB of the reason appears in error records and logs.
func (b *Batch) Reject(ctx context.Context, reason string) error {
	return b.settle(ctx, wire.VerdictReject, strings.ToValidUTF8(reason[:min(len(reason), longestReason)], ""))
}

func (b *Batch) settle(ctx context.Context, verdict wire.Verdict, reason string) error {
	// The connection carries no commands, so their lane bounds the verdicts under way.
	report, _, err := b.over.ask(ctx, b.over.commands, &wire.Settle{Handle: b.handle, Attempt: b.attempt, Verdict: verdict, Reason: reason})
	if settled, is := report.(*wire.Settled); is && settled.Settlement == wire.SettlementConfirmed {
		return nil
	}
	if err != nil && ctx.Err() != nil {
		return err
	}
	return (&failure.StaleAttempt{}).WithCause(err)
}
