package emit

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/node"
	"nervix/runtime/pause"
)

// diversion holds the rows that an emitter sets aside instead of publishing them, as they came from its relays.
// While any row is aside, every later row goes behind it, so that the order holds.
type diversion struct {
	on atomic.Bool

	mu        sync.Mutex
	sending   context.Context // of the sink's calls
	interrupt context.CancelFunc

	// The rest belongs to the goroutine of the task. The counts include rows that are being replayed.
	aside     []inputBatch
	rows      int
	bytes     int64
	replaying bool
	replays   uint64
	// unconfirmed rows were sent before they were set aside; from and to bound their watermarks.
	unconfirmed int
	from, to    int64
}

// inputBatch is a batch with the number of its input.
type inputBatch struct {
	input int
	batch *batch.Batch
}

// Divert interrupts the emitter's publication and makes it set all rows aside, so that a drain does not wait
// for its sink. When it is switched off, the emitter publishes what no successor has taken. It does not wait.
func (e *Emitter) Divert(on bool) {
	d := &e.work.diversion
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.on.Store(on); on && d.interrupt != nil {
		d.interrupt()
	}
	e.work.host.WakeUp()
}

// Unsent returns how many of the rows that a diverted emitter has set aside no source or state would deliver again.
func (e *Emitter) Unsent(ctx context.Context) (int, error) {
	d, rows := &e.work.diversion, 0
	if !d.on.Load() {
		return 0, nil
	}
	err := e.Call(ctx, func(context.Context) {
		for _, each := range d.aside {
			rows += each.batch.Acks.Unawaited(each.batch.Rows)
		}
	})
	if err != nil {
		return 0, err
	}
	return rows, nil
}

// HandOver moves the rows of a diverted and halted emitter to successors that have not started, with their
// acknowledgements. Rows of relays that none of them reads fail.
func (e *Emitter) HandOver(successors []*node.Task) pause.Handover {
	d := &e.work.diversion
	h := pause.Handover{Emitter: e.work.host.Identity().Name}
	if d.unconfirmed > 0 {
		h.Unconfirmed, h.From, h.To = min(d.unconfirmed, d.rows), time.Unix(0, d.from), time.Unix(0, d.to)
	}
	d.take(func(from int, b *batch.Batch) {
		if e.work.host.PassAside(successors, from, b) {
			h.Rows += b.Rows
			return
		}
		h.Dropped += b.Rows
		e.work.host.GiveUp(b, ack.ErrStopped)
	})
	return h
}

func (e *emitter) SetAside(input int, b *batch.Batch)            { e.diversion.add(inputBatch{input, b}) }
func (e *emitter) TakeAside(use func(input int, b *batch.Batch)) { e.diversion.take(use) }

// active reports whether rows go aside.
func (d *diversion) active() bool { return len(d.aside) > 0 || d.on.Load() }

// due reports whether rows are aside that may be published.
func (d *diversion) due() bool { return len(d.aside) > 0 && !d.on.Load() }

// begin returns the context for a publication, which Divert ends. It returns false when rows go aside.
func (d *diversion) begin(task context.Context) (context.Context, bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.active() {
		return nil, false
	}
	if d.sending == nil || d.sending.Err() != nil {
		d.sending, d.interrupt = context.WithCancel(task)
	}
	return d.sending, true
}

func (d *diversion) add(list ...inputBatch) {
	for _, each := range list {
		d.rows, d.bytes = d.rows+each.batch.Rows, d.bytes+columnar.Bytes(each.batch.Columns)
	}
	d.aside = append(d.aside, list...)
}

// take passes the rows to a function in order, which may set them aside again.
func (d *diversion) take(use func(input int, b *batch.Batch)) {
	list := d.aside
	d.aside = nil
	for i, each := range list {
		list[i] = inputBatch{}
		d.rows, d.bytes = d.rows-each.batch.Rows, d.bytes-columnar.Bytes(each.batch.Columns)
		use(each.input, each.batch)
	}
}

// interrupted sets the rows aside whose publication Divert has ended. After an earlier interruption they
// begin with the same rows, so the counts do not add up.
func (e *emitter) interrupted(b *batch.Batch) {
	d := &e.diversion
	from, to := slices.Min(b.Low), slices.Max(b.High)
	if d.unconfirmed > 0 {
		from, to = min(from, d.from), max(to, d.to)
	}
	d.unconfirmed, d.from, d.to = max(d.unconfirmed, b.Rows), from, to
	d.add(e.origin.restore(b)...)
}

// replay publishes the rows that are aside, unless the emitter is diverted.
func (e *emitter) replay(ctx context.Context) {
	for d := &e.diversion; d.due(); {
		e.publishAll(ctx) // buffered rows are younger, and go behind the others
		e.host.Measure()
		d.replaying, d.replays = true, d.replays+1
		d.take(func(input int, b *batch.Batch) { e.host.Resume(ctx, input, b) })
		d.replaying = false
		if e.publishAll(ctx); len(d.aside) == 0 {
			d.unconfirmed = 0
		}
	}
}

// Fence returns what reports whether all rows have left that the emitter has now.
func (e *emitter) Fence() func() bool {
	d := &e.diversion
	left, settled, committed, replays := e.buffer.Fence(), e.offers.fence(), e.stage.fence(), d.replays
	return func() bool {
		if replays != d.replays { // rows that were aside have come back behind the fences
			settled, committed, replays = e.offers.fence(), e.stage.fence(), d.replays
		}
		return left() && len(d.aside) == 0 && settled() && committed()
	}
}
