package emit

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/codec"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/node"
	"nervix/runtime/node/flush"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
	"nervix/runtime/report"
)

// emitter constructs records, encodes them and publishes them until each is settled. While
// confirmations or retries are pending it does not consume its relays, unless its sink takes batches.
type emitter struct {
	host      *node.Host
	notices   *connector.Notices
	plan      *revision.Emitter
	construct *program.Construction
	schema    *arrow.Schema
	width     int // columns of the codec's schema
	// keepsInput tells that buffered rows carry their input and state columns for the error route.
	keepsInput bool
	inputs     int // columns of the input
	encoder    codec.Encoder
	format     string // of the encoder, as failures name it
	sink       connector.ConnectingSink
	connects   bool   // the sink has an external system
	trial      *trial // nil unless it may be running
	buffer     *flush.Buffer
	failed     *node.ErrorRoute
	status     atomic.Pointer[operator.Readiness]
	// blocked tells that rows have met the failure of status.
	blocked bool
	sent    *operator.Edge
	link    *operator.Connection
	// messages, their headers, outcomes and open (the rows of the messages) are reused for every batch.
	messages []connector.Message
	headers  []connector.Header
	outcomes []error
	open     []int32
	times    []int64 // of the records of a try that were confirmed; reused too
	// positions are those of the messages of EXACTLY ONCE; reused too.
	positions []ack.Position
	idSeed    uint64
	// publishing are the bytes that left the buffer and are not settled.
	publishing int64
	origin     origin
	diversion  diversion
	refusals   refusals
	table      *tableRows // nil unless the sink takes rows
	offers     offers
	stage      stage
}

// recordWidth returns the number of buffered columns that are published: fields, headers and attributes.
func (e *emitter) recordWidth() int {
	return e.width + 2*len(e.plan.Construction.Headers) + len(e.plan.Construction.Attributes)
}

func (e *emitter) Consume(ctx context.Context, input int, b *batch.Batch, state []arrow.Array) {
	if e.diversion.active() {
		for _, older := range e.buffer.TakeAll() {
			e.diversion.add(e.origin.restore(older)...)
		}
		e.diversion.add(inputBatch{input, b})
		return
	}
	e.add(ctx, input, b, state)
	if e.diversion.replaying && slices.ContainsFunc(b.Keys.Table, (*branch.Key).Evicted) {
		e.publishAll(ctx) // in the buffer the rows would be dropped with their branch
	}
	e.publishDue(ctx)
}

func (e *emitter) Buffer() *flush.Buffer            { return e.buffer }
func (e *emitter) Connection() *operator.Connection { return e.link }
func (e *emitter) Pace() operator.Pace              { return operator.ByBatch }
func (*emitter) Shortcuts() operator.Shortcuts      { return operator.Shortcuts{} }

// add puts the records of a batch into the buffer.
func (e *emitter) add(ctx context.Context, input int, b *batch.Batch, state []arrow.Array) {
	r := e.host.Begin(b, state)
	defer e.host.End()
	if e.plan.Identifies {
		r.Frame.IDs = rowIDs(e.idSeed, r.Acks, b.Rows)
	}
	if e.host.Where(input, r) {
		e.build(ctx, input, r)
	}
}

// build constructs the records of the selected rows.
func (e *emitter) build(ctx context.Context, input int, r *operator.Rows) {
	result, err := e.run(&r.Frame)
	if err != nil {
		for _, part := range e.host.Halves(r, err) {
			e.build(ctx, input, part)
			if e.buffer.Policy().MaxBytes == 0 {
				e.publishAll(ctx)
			}
			e.publishDue(ctx)
		}
		return
	}
	e.failed.Handle(ctx, r, &result)
	columns := result.Columns
	for _, header := range result.Headers {
		columns = append(columns, header.Name, header.Value)
	}
	columns = append(columns, result.Attributes...)
	if e.keepsInput {
		inputs := r.Frame.Input
		if result.Selected != nil {
			inputs = columnar.TakeAll(inputs, result.Selected)
		}
		columns = append(columns, inputs...)
		columns = append(columns, operator.EveryRow(r.Frame.State, r.Frame.Rows, result.Selected, result.Rows(&r.Frame))...)
	}
	columns = e.origin.carry(columns, input, &r.Frame, result.Selected)
	e.buffer.Add(r.Gather(e.schema, columns, result.Selected), e.host.Clock().Now())
}

// run runs the construction. Rows that keep their input also keep a copy of their state each.
func (e *emitter) run(frame *program.Frame) (program.Result, error) {
	if e.keepsInput && operator.TooMany(frame.Rows, columnar.Widest(frame.State)) {
		return program.Result{}, program.ErrSplit
	}
	return e.construct.Run(e.host.Machine(), frame)
}

func (e *emitter) publishDue(ctx context.Context) {
	for {
		deadline, pending := e.buffer.Deadline()
		now := e.host.Clock().Now()
		if !pending || deadline > now {
			return
		}
		e.publishParts(ctx, e.buffer.TakeDue(now))
	}
}

func (e *emitter) publishParts(ctx context.Context, parts []*batch.Batch) {
	defer clear(parts)
	merged, err := batch.Merge(parts, e.mergedRows(parts))
	if err != nil {
		e.host.Internal(err, 0)
		return
	}
	for _, pending := range merged {
		e.publish(ctx, pending)
	}
}

// These bound the copy that joins a flush into one transaction.
const (
	transactionRows  = 1 << 17
	transactionBytes = 64 << 20
)

// mergedRows returns the size up to which the parts of a flush are joined. With EXACTLY ONCE each further batch costs a transaction.
func (e *emitter) mergedRows(parts []*batch.Batch) int {
	if !operator.WritesOnce(e.plan.Sink) {
		return operator.MergedRows
	}
	var total, widest int64
	for _, part := range parts {
		size := columnar.Bytes(part.Columns)
		total += size
		widest = max(widest, size/int64(max(part.Rows, 1))+1)
	}
	if total <= transactionBytes {
		return transactionRows
	}
	return int(min(max(transactionBytes/widest, operator.MergedRows), transactionRows))
}

// publish encodes a batch and brings every record to an end. What a program makes leaves in parts.
func (e *emitter) publish(ctx context.Context, b *batch.Batch) {
	e.awaitConsumers(ctx, e.offers.full)
	for b != nil {
		sending, allowed := e.diversion.begin(ctx)
		if !allowed {
			e.diversion.add(e.origin.restore(b)...)
			return
		}
		if e.offers.sink != nil {
			e.offerAll(ctx, sending, b)
			return
		}
		if e.stage.used {
			e.putOnStage(ctx, b)
			return
		}
		if e.table != nil {
			e.insert(ctx, sending, b)
			return
		}
		text, ends, broken := e.encode(b)
		if len(ends) == 0 && b.Rows > 0 {
			e.host.GiveUp(b, ack.ErrStopped)
			return
		}
		first, rest := b.Cut(len(ends))
		e.send(ctx, sending, first, text, ends, broken)
		b = rest
	}
}

// encode returns the records of the first rows of a batch; none if the task ends meanwhile.
func (e *emitter) encode(b *batch.Batch) (text []byte, ends []int32, broken []codec.RowError) {
	if parts, is := e.encoder.(codec.PartEncoder); is {
		return parts.EncodePart(&e.host.Machine().Work, b.Columns[:e.width], b.Rows)
	}
	return e.encoder.Encode(b.Columns[:e.width], b.Rows, nil)
}

// send brings the encoded records of a batch to an end.
func (e *emitter) send(ctx, sending context.Context, b *batch.Batch, text []byte, ends []int32, broken []codec.RowError) {
	e.messages, e.headers, e.open = e.messages[:0], e.headers[:0], e.open[:0]
	var failed []operator.FailedRow
	start, attributes := int32(0), e.attributes(b)
	for row := range b.Rows {
		record := connector.Message{Payload: text[start:ends[row]:ends[row]], Headers: e.written(b, row)}
		if attributes != nil {
			record.Attributes = &attributes[row]
		}
		start = ends[row]
		if len(broken) > 0 && broken[0].Row == row { // in row order
			cause := (&failure.EncodeFailed{Format: e.format, Emitter: e.host.Identity().Name}).WithCause(broken[0].Err)
			if broken = broken[1:]; attributes == nil || !attributes[row].Tombstone { // a tombstone needs no payload
				failed = append(failed, e.fail(b, int32(row), "encode", cause))
				continue
			}
		}
		e.messages = append(e.messages, record)
		e.open = append(e.open, int32(row))
	}
	if operator.WritesOnce(e.plan.Sink) {
		e.locate(b)
	}
	e.settle(ctx, sending, b, len(text), failed)
}

// settle delivers the messages of a batch, whose payloads take some bytes. Rows that have failed or fail now go to the policy.
func (e *emitter) settle(ctx, sending context.Context, b *batch.Batch, bytes int, failed []operator.FailedRow) {
	e.outcomes = slices.Grow(e.outcomes[:0], len(e.messages))[:len(e.messages)]
	e.publishing = columnar.Bytes(b.Columns) + int64(bytes)
	e.host.Account()
	failed = append(failed, e.deliver(ctx, sending, b)...)
	e.publishing = 0
	if len(failed) > 0 {
		e.failed.Apply(ctx, e.inputRows(b), failed, e.partial(b, failed))
	}
}

// deliver publishes the open rows, retrying those that were not confirmed, and returns the rows
// that no retry can cure. When sending ends before ctx, the unconfirmed rows are set aside.
func (e *emitter) deliver(ctx, sending context.Context, b *batch.Batch) []operator.FailedRow {
	var failed []operator.FailedRow
	backoff := e.plan.Delivery.Retry.Backoff
	open, messages := e.open, e.messages
	for len(open) > 0 {
		if e.host.Env().Tracker.HasForwarded() && !b.Acks.InForce(time.Now()) {
			if !awaitSenders(sending, b) {
				e.leave(ctx, b.Split(open)[0])
				return failed
			}
			if open, messages = withoutDisowned(b, open, messages); len(open) == 0 {
				return failed
			}
		}
		outcomes := e.outcomes[:len(messages)]
		clear(outcomes)
		e.transmit(sending, messages, outcomes)
		if len(open) == b.Rows && !slices.ContainsFunc(outcomes, isFailure) {
			// Common case: everything was confirmed at once.
			b.Acks.Resolve(nil)
			e.refusals.end(e.notices)
			e.sent.Pass(b.High, payloadBytes(messages))
			e.ready()
			return nil
		}
		var transient error
		kept, bytes := 0, 0
		e.times = e.times[:0]
		for i, outcome := range outcomes {
			if outcome == nil {
				b.Acks.Remove(int(open[i])).Resolve(nil)
				e.times = append(e.times, b.High[open[i]])
				bytes += messages[i].Size()
				e.refusals.end(e.notices)
				continue
			}
			var record *connector.RecordError
			if errors.As(outcome, &record) {
				refused := e.fail(b, open[i], "publish", record.Cause)
				refused.Final = record.Final()
				failed = append(failed, refused)
				e.refusals.add(e.notices, record.Cause)
				continue
			}
			transient = outcome
			open[kept], messages[kept] = open[i], messages[i]
			kept++
		}
		e.sent.Pass(e.times, bytes)
		open, messages = open[:kept], messages[:kept]
		if kept == 0 {
			e.ready()
			return failed
		}
		if e.deposed(sending, transient) {
			e.host.GiveUp(b.Split(open)[0], ack.ErrStopped)
			return failed
		}
		if len(e.times) > 0 {
			backoff = e.plan.Delivery.Retry.Backoff // the delay grows only while nothing gets through
		}
		if sending.Err() != nil || !e.await(sending, transient, backoff, kept) {
			e.leave(ctx, b.Split(open)[0])
			return failed
		}
		backoff = min(backoff*2, e.plan.Delivery.Retry.Max)
	}
	return failed
}

// leave disposes of rows whose publication ended without a confirmation.
func (e *emitter) leave(ctx context.Context, b *batch.Batch) {
	if ctx.Err() != nil {
		e.host.GiveUp(b, ack.ErrStopped)
		return
	}
	e.interrupted(b)
}

func isFailure(outcome error) bool { return outcome != nil }

func payloadBytes(messages []connector.Message) int {
	bytes := 0
	for i := range messages {
		bytes += messages[i].Size()
	}
	return bytes
}

// await reports an infrastructure failure and waits for the next try; false when the context ends.
func (e *emitter) await(ctx context.Context, err error, backoff int64, count int) bool {
	delay := e.unready(e.plan, err, time.Duration(backoff), count)
	defer e.host.Watch().Resume(e.host.Watch().Begin(message.OccupationSink))
	return clock.Sleep(ctx, delay)
}

// unready shows why the sink does not deliver, and returns the delay until the next try. It reports a failure when that is
// news, and again when the first rows have to wait for it.
func (e *emitter) unready(plan *revision.Emitter, err error, backoff time.Duration, count int) time.Duration {
	if postponed, is := errors.AsType[*connector.Postponed](err); is {
		err, backoff = postponed.Cause, max(backoff, postponed.For)
	}
	previous := e.status.Swap(&operator.Readiness{Err: err, Backoff: backoff, Since: time.Now()})
	e.link.Report(err)
	news := previous == nil || previous.Ready || count > 0 && !e.blocked
	if e.blocked = count > 0; e.blocked {
		e.host.CountGeneral()
	}
	if news && plan.GeneralError == revision.ErrorActionLog {
		e.host.General(report.GeneralError, err, count)
	}
	return backoff
}

func (e *emitter) ready() {
	if status := e.status.Load(); status == nil || !status.Ready {
		e.status.Store(&operator.Readiness{Ready: true, Since: time.Now()})
		e.link.Report(nil)
	}
}

func (e *emitter) fail(b *batch.Batch, row int32, operation string, err error) operator.FailedRow {
	return operator.FailedRow{Row: row, Code: "external", Operation: operation, Index: -1, Cause: err, Share: b.Acks.Remove(int(row))}
}

// written returns the header writes of a row in order.
func (e *emitter) written(b *batch.Batch, row int) []connector.Header {
	start := len(e.headers)
	for i := range e.plan.Construction.Headers {
		name := b.Columns[e.width+2*i].(*array.String)
		value := b.Columns[e.width+2*i+1].(*array.String)
		e.headers = append(e.headers, connector.Header{Name: name.Value(row), Value: value.Value(row)})
	}
	return e.headers[start:len(e.headers):len(e.headers)]
}

// attributes returns what is written beside the payload of each row; nil when the emitter writes none.
func (e *emitter) attributes(b *batch.Batch) []connector.Attributes {
	if sink, is := e.plan.Sink.(*revision.SQSSink); is && sink.ByBranch {
		return branchKeys(b)
	}
	writes := e.plan.Construction.Attributes
	if len(writes) == 0 {
		return nil
	}
	all := make([]connector.Attributes, b.Rows)
	for i, column := range b.Columns[e.recordWidth()-len(writes) : e.recordWidth()] {
		switch writes[i].Attribute {
		case revision.RecordAttributeKey, revision.RecordAttributeKeyBase64:
			keys := column.(*array.String)
			for row := range all {
				all[row].Key, all[row].HasKey = keys.Value(row), keys.IsValid(row)
				all[row].Base64 = writes[i].Attribute == revision.RecordAttributeKeyBase64
			}
		case revision.RecordAttributeTimestamp:
			times := column.(*array.Timestamp)
			for row := range all {
				all[row].Timestamp, all[row].HasTimestamp = int64(times.Value(row)), times.IsValid(row)
			}
		case revision.RecordAttributeMethod:
			methods := column.(*array.String)
			for row := range all {
				all[row].Method = methods.Value(row)
			}
		case revision.RecordAttributePath:
			paths := column.(*array.String)
			for row := range all {
				all[row].Path = paths.Value(row)
			}
		case revision.RecordAttributeTopic:
			topics := column.(*array.String)
			for row := range all {
				all[row].Topic, all[row].HasTopic = topics.Value(row), topics.IsValid(row)
			}
		case revision.RecordAttributeExchange:
			exchanges := column.(*array.String)
			for row := range all {
				if exchanges.IsValid(row) {
					all[row].Exchange = exchanges.Value(row)
				}
			}
		case revision.RecordAttributeRetain:
			marks := column.(*array.Boolean)
			for row := range all {
				all[row].Retain = marks.IsValid(row) && marks.Value(row)
			}
		case revision.RecordAttributeTombstone:
			marks := column.(*array.Boolean)
			for row := range all {
				all[row].Tombstone = marks.IsValid(row) && marks.Value(row)
			}
		}
	}
	return all
}

// inputRows returns the original rows of a buffered batch for the error route.
func (e *emitter) inputRows(b *batch.Batch) *operator.Rows {
	r := &operator.Rows{Low: b.Low, High: b.High, Marks: b.Marks, Origins: b.Origins, Keys: b.Keys}
	r.Frame.Rows, r.Frame.Now = b.Rows, e.host.Env().Clock.Now()
	if e.keepsInput {
		kept := b.Columns[e.recordWidth():e.buffer.Width]
		r.Frame.Input, r.Frame.State = kept[:e.inputs], kept[e.inputs:]
	}
	return r
}

// partial returns the finished output of the failed rows.
func (e *emitter) partial(b *batch.Batch, failed []operator.FailedRow) []arrow.Array {
	if !e.failed.Sends() {
		return nil
	}
	return columnar.TakeAll(b.Columns[:e.width], operator.RowsOf(failed))
}

// Deadline is given in wall time, which is the clock of the task.
func (e *emitter) Deadline() (int64, bool) {
	if e.diversion.due() || e.collectable() {
		return 0, true
	}
	deadline, pending := e.buffer.Deadline()
	if due, staged := e.commitDeadline(); staged && (!pending || due < deadline) {
		return due, true
	}
	return deadline, pending
}

func (e *emitter) Tick(ctx context.Context, now int64) bool {
	e.collect(ctx)
	e.replay(ctx)
	e.publishDue(ctx)
	if due, staged := e.commitDeadline(); staged && due <= now {
		e.commit(ctx)
	}
	return false
}

func (e *emitter) Drop(keys []*branch.Key) {
	e.host.GiveUpAll(e.buffer.Drop(keys), ack.ErrEvicted)
}

func (e *emitter) Flush(ctx context.Context) {
	e.replay(ctx)
	e.publishAll(ctx)
	e.commit(ctx)
	e.awaitConsumers(ctx, func() bool { return true })
}

func (e *emitter) publishAll(ctx context.Context) {
	e.publishParts(ctx, e.buffer.TakeAll())
}

func (e *emitter) Stop(err error) {
	e.endTrial(context.Background(), 0)
	e.host.GiveUpAll(e.withdraw(), err)
	e.host.GiveUpAll(e.stage.take(), err)
	e.refusals.end(e.notices)
	e.diversion.take(func(_ int, b *batch.Batch) { e.host.GiveUp(b, err) })
	e.host.GiveUpAll(e.buffer.TakeAll(), err)
}

// Held is the number of rows that wait to be published.
func (e *emitter) Held() int {
	if e.diversion.on.Load() {
		return e.buffer.Rows() + e.stage.rows + e.offers.rows
	}
	return e.buffer.Rows() + e.stage.rows + e.offers.rows + e.diversion.rows
}

func (e *emitter) Unpublished() int64 {
	return e.buffer.Bytes() + e.publishing + e.diversion.bytes + e.offers.bytes + e.stage.held
}

func (e *emitter) Hurry(ctx context.Context) {
	if e.buffer.Lingering.Hurried() || e.stage.lingering.Hurried() {
		e.publishAll(ctx)
	}
	if e.stage.lingering.Hurried() {
		e.commit(ctx)
	}
}
