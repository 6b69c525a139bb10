package emit

import (
	"container/list"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/columnar/arrowipc"
	"nervix/runtime/connector"
	"nervix/runtime/handle"
	"nervix/runtime/node/operator"
)

// offers are the batches that an emitter has given to a connector.BatchSink, with their shares. Those of other emitters are empty.
type offers struct {
	sink   connector.BatchSink
	plan   *revision.ClientSink
	schema *arrow.Schema

	// These belong to the task. open holds each *offer that is not collected, oldest first.
	encoder arrowipc.Encoder
	open    list.List
	made    uint64
	rows    int
	bytes   int64

	mu      sync.Mutex
	settled []*offer
	wake    chan struct{}
}

type offer struct {
	batch  *batch.Batch
	number uint64
	place  *list.Element
	// size is that of the stream, and held that of all that waits.
	size      int
	held      int64
	rejection error
}

// offerOverhead is about what a batch takes beside its columns and its stream.
const offerOverhead = 1 << 10

// bind prepares for a sink that takes batches. That of a replay does not, so there the rows go through the derived codec.
func (o *offers) bind(sink connector.Sink, plan revision.Sink, output *revision.Schema) {
	if batches, is := sink.(connector.BatchSink); is {
		o.sink, o.plan, o.schema, o.wake = batches, plan.(*revision.ClientSink), handle.ArrowSchema(output), make(chan struct{}, 1)
	}
}

func (o *offers) full() bool { return o.sink.Full() }

// fence returns what reports whether all batches are settled that were offered before its first call.
func (o *offers) fence() func() bool {
	last := sync.OnceValue(func() uint64 { return o.made })
	return func() bool { return o.open.Len() == 0 || o.open.Front().Value.(*offer).number > last() }
}

func (o *offers) takeSettled() (settled []*offer) {
	o.mu.Lock()
	defer o.mu.Unlock()
	settled, o.settled = o.settled, nil
	return settled
}

func (o *offers) remove(one *offer) {
	o.open.Remove(one.place)
	o.rows, o.bytes = o.rows-one.batch.Rows, o.bytes-one.held
}

// Unattended reports whether the emitter is one for clients, and has no consumer.
func (e *Emitter) Unattended() bool { return e.work.offers.unattended() }

func (o *offers) unattended() bool { return o.sink != nil && !o.sink.Attended() }

func (e *emitter) Describe(a *message.Activity) { a.Unattended = e.offers.unattended() }
func (e *emitter) Awaiting() bool               { return e.offers.open.Len() > 0 }

func (e *emitter) Start() {
	if e.offers.sink != nil {
		e.offers.sink.Start()
		e.ready()
	} else if e.connects {
		e.startTrial()
	}
}

// offerAll cuts rows into batches of one relay and branch, and offers them.
func (e *emitter) offerAll(ctx, sending context.Context, b *batch.Batch) {
	var disowned []bool
	if e.host.Env().Tracker.HasForwarded() && !b.Acks.InForce(time.Now()) {
		if !awaitSenders(sending, b) {
			e.leave(ctx, b)
			return
		}
		disowned = make([]bool, b.Rows)
		for row, now := 0, time.Now(); row < b.Rows; row++ {
			if disowned[row] = b.Acks.Row(row).Standing(now) == ack.Disowned; disowned[row] {
				b.Acks.Remove(row).Resolve(ack.ErrStopped)
			}
		}
	}
	most, inputs := int(e.offers.plan.MaxMessages), e.origin.numbers(b)
	if b.Keys.Single() && inputs == nil && disowned == nil {
		for from := 0; from < b.Rows; from += most {
			e.offer(ctx, b.Range(from, min(from+most, b.Rows)))
		}
		return
	}
	branches := max(len(b.Keys.Table), 1)
	lanes := make([][]int32, branches*len(e.origin.inputs))
	for row := range b.Rows {
		lane := 0
		if b.Keys.Row != nil {
			lane = int(b.Keys.Row[row])
		}
		if inputs != nil {
			lane += branches * int(inputs[row])
		}
		if disowned == nil || !disowned[row] {
			lanes[lane] = append(lanes[lane], int32(row))
		}
	}
	var selections [][]int32
	for _, rows := range lanes {
		selections = slices.AppendSeq(selections, slices.Chunk(rows, most))
	}
	for _, part := range b.Split(selections...) {
		e.offer(ctx, part)
	}
}

// offer encodes rows of one relay and branch, in halves if they are too large, and gives them to the sink.
func (e *emitter) offer(ctx context.Context, b *batch.Batch) {
	if b.Rows == 0 {
		return
	}
	o := &e.offers
	stream, err := o.encoder.Encode(array.NewRecordBatch(o.schema, b.Columns[:e.width], int64(b.Rows)))
	if err != nil {
		e.refuse(ctx, b, "encode", (&failure.EncodeFailed{Format: "Arrow", Emitter: e.host.Identity().Name}).WithCause(err))
		return
	}
	if uint64(len(stream)) > o.plan.MaxBytes {
		if b.Rows == 1 {
			e.refuse(ctx, b, "publish", &failure.MessageTooLarge{})
			return
		}
		first, rest := b.Cut(b.Rows / 2)
		e.offer(ctx, first)
		e.offer(ctx, rest)
		return
	}
	o.made++
	one := &offer{batch: b, number: o.made, size: len(stream), held: columnar.Bytes(b.Columns) + int64(cap(stream)) + offerOverhead}
	one.place, o.rows, o.bytes = o.open.PushBack(one), o.rows+b.Rows, o.bytes+one.held
	described := &connector.Batch{Relay: e.origin.inputs[0].Name, Rows: b.Rows, Time: e.host.Env().Clock.Now(), Held: one.held}
	if inputs := e.origin.numbers(b); inputs != nil {
		described.Relay = e.origin.inputs[inputs[0]].Name
	}
	if key := b.Keys.Key(0); key != nil {
		described.Branch = key.Digest[:]
	}
	described.Settled = func(rejection error) {
		o.mu.Lock()
		one.rejection, o.settled = rejection, append(o.settled, one)
		o.mu.Unlock()
		select {
		case o.wake <- struct{}{}:
		default:
		}
		e.host.WakeUp()
	}
	o.sink.Publish(ctx, []connector.Message{{Payload: stream, Batch: described}}, make([]error, 1))
}

// refuse gives all rows of a batch to the error policy.
func (e *emitter) refuse(ctx context.Context, b *batch.Batch, operation string, cause error) {
	failed := make([]operator.FailedRow, b.Rows)
	for row := range failed {
		failed[row] = e.fail(b, int32(row), operation, cause)
	}
	e.failed.Apply(ctx, e.inputRows(b), failed, e.partial(b, failed))
}

// collectable reports whether collect has work.
func (e *emitter) collectable() bool {
	o := &e.offers
	if o.open.Len() == 0 {
		return false
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	return len(o.settled) > 0 || e.diversion.on.Load()
}

// collect ends the batches that are settled. A diverted emitter sets the others aside.
func (e *emitter) collect(ctx context.Context) {
	o, d := &e.offers, &e.diversion
	if o.open.Len() == 0 {
		return
	}
	diverted := d.on.Load()
	if diverted {
		o.sink.Withdraw() // first, so that no rejection comes after the look below
	}
	for _, one := range o.takeSettled() {
		if one.rejection == nil {
			e.confirm(one)
		} else {
			o.remove(one)
			e.refuse(ctx, one.batch, "publish", one.rejection)
		}
	}
	if !diverted {
		return
	}
	younger, rows := d.aside, o.rows
	d.aside = nil
	for _, b := range e.withdraw() {
		e.interrupted(b)
	}
	d.aside, d.unconfirmed = append(d.aside, younger...), max(d.unconfirmed, rows)
}

func (e *emitter) confirm(one *offer) {
	e.offers.remove(one)
	e.sent.Pass(one.batch.High, one.size)
	one.batch.Acks.Resolve(nil)
}

// withdraw takes back, in order, all batches that no consumer has acknowledged.
func (e *emitter) withdraw() (rest []*batch.Batch) {
	o := &e.offers
	if o.open.Len() == 0 {
		return nil
	}
	o.sink.Withdraw()
	for _, one := range o.takeSettled() {
		if one.rejection == nil {
			e.confirm(one)
		}
	}
	for o.open.Len() > 0 {
		one := o.open.Front().Value.(*offer)
		o.remove(one)
		rest = append(rest, one.batch)
	}
	return rest
}

// awaitConsumers collects while a condition holds, until the emitter is diverted or ends. One without open batches never
// waits, so an emitter that nobody consumes stops no other.
func (e *emitter) awaitConsumers(ctx context.Context, while func() bool) {
	for e.collect(ctx); e.offers.open.Len() > 0 && while() && ctx.Err() == nil; e.collect(ctx) {
		sending, allowed := e.diversion.begin(ctx)
		if !allowed {
			return
		}
		e.host.Measure()
		working := e.host.Watch().Begin(message.OccupationSink)
		select {
		case <-e.offers.wake:
		case <-sending.Done():
		}
		e.host.Watch().Resume(working)
	}
}
