package node

import (
	"cmp"
	"context"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/google/uuid"

	"nervix/generated/revision"
	"nervix/generated/shape"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
	"nervix/runtime/relay"
	"nervix/runtime/report"
	"nervix/runtime/watermark"
)

// errorSchema is the shape of the ERROR source of error routes.
var errorSchema = shape.ErrorRecord()

// ErrorRoute applies a route's ON MESSAGE ERROR policy.
type ErrorRoute struct {
	task   *Task
	policy *revision.ErrorPolicy
	target string // relay of the failing route, for reports
	count  *errorCounter
	// send builds and buffers error records; nil unless the policy is SEND.
	send *output
}

// Sends reports whether the policy builds error records.
func (e *ErrorRoute) Sends() bool { return e.send != nil }

// SetFlush gives the error records the new flush policy of their route.
func (e *ErrorRoute) SetFlush(policy revision.Flush) {
	if e.send != nil {
		e.send.buffer.SetPolicy(policy)
	}
}

// destination is the relay of the error records; nil when there are none.
func (e *ErrorRoute) destination() *relay.Relay {
	if e.send == nil {
		return nil
	}
	return e.send.target
}

// readsInput reports whether the error records need the input of a row.
func (e *ErrorRoute) readsInput() bool {
	return e.send != nil && e.send.construct.Reads(revision.ColumnSourceInput)
}

// lacksInput names the rows if they were made without one input row; it is empty otherwise.
func lacksInput(r *operator.Rows) string {
	switch {
	case r.Frame.Aggregate != nil:
		return "a finished window"
	case r.Frame.Generated != nil && r.Frame.Input == nil:
		return "a row without a source token"
	}
	return ""
}

// Handle settles the rows that failed in a program.
func (e *ErrorRoute) Handle(ctx context.Context, r *operator.Rows, result *program.Result) {
	if len(result.Errors) == 0 {
		return
	}
	e.Apply(ctx, r, operator.FailedRows(r, result), result.Partial)
}

// Apply settles failed rows by the policy. partial holds their unfinished outputs, in order; nil
// when there are none.
func (e *ErrorRoute) Apply(ctx context.Context, r *operator.Rows, failed []operator.FailedRow, partial []arrow.Array) {
	e.count.add(failed)
	e.task.messageErrors.Add(uint64(len(failed)))
	switch e.policy.Action {
	case revision.ErrorActionIgnore:
		e.task.host.CountDropped(len(failed))
		for i := range failed {
			failed[i].Share.Resolve(nil)
		}
	case revision.ErrorActionLog:
		dropped := 0
		for i := range failed {
			if staysAway(failed[i].Share, failed[i].Outcome()) {
				dropped++
			}
		}
		e.task.host.CountDropped(dropped)
		for i := range failed {
			e.log(failed[i].Event(r.Origins.At(int(failed[i].Row)), reference(), ""))
			failed[i].Share.Resolve(failed[i].Outcome())
		}
	case revision.ErrorActionSend:
		e.route(ctx, r, failed, partial)
	}
}

// log reports a failed row.
func (e *ErrorRoute) log(event report.Event) {
	event.Relay = e.target
	e.task.host.Report(report.Warning, event)
}

// route builds error records. A record that cannot be built is logged and counted; it never enters the same
// policy again.
func (e *ErrorRoute) route(ctx context.Context, r *operator.Rows, failed []operator.FailedRow, partial []arrow.Array) {
	if lacking := lacksInput(r); lacking != "" && e.readsInput() {
		for i := range failed {
			e.log(failed[i].Event(0, reference(), "; its error record reads input, which "+lacking+" does not have"))
			e.task.host.countUnbuilt(failed[i].Share, failed[i].Outcome())
			failed[i].Share.Resolve(failed[i].Outcome())
		}
		return
	}
	selected := make([]int32, len(failed))
	references := make([]string, len(failed))
	shares := make([]ack.Share, len(failed))
	for i := range failed {
		selected[i], shares[i], references[i] = failed[i].Row, failed[i].Share, reference()
	}
	records := &operator.Rows{Low: batch.Pick(r.Low, selected), High: batch.Pick(r.High, selected), Keys: r.Keys.Take(selected), Acks: ack.Shares(shares)}
	if e.task.redates {
		records.Low = slices.Repeat([]int64{r.Frame.Now}, len(failed))
		records.High = records.Low
	}
	records.Marks, records.Origins = batch.TakeMarks(r.Marks, selected), r.Origins.Take(selected)
	for i, mark := range records.Marks {
		if mark != watermark.Undated {
			records.Marks[i] = watermark.None // what has made a row late does not make its error record so
		}
	}
	records.Frame.Rows, records.Frame.Now = len(failed), r.Frame.Now
	records.Frame.Input = columnar.TakeAll(r.Frame.Input, selected)
	records.Frame.Headers = r.Frame.Headers.Take(selected)
	records.Frame.Branch = operator.Spread(r.Frame.Branch, r.Frame.Rows, selected)
	records.Frame.Left = operator.Spread(r.Frame.Left, r.Frame.Rows, selected)
	records.Frame.Right = operator.Spread(r.Frame.Right, r.Frame.Rows, selected)
	records.Frame.State = operator.Spread(r.Frame.State, r.Frame.Rows, selected)
	records.Frame.Error = errorColumns(report.Name(e.task.identity), e.task.env.Wall.Now(), failed, references)
	records.Frame.PartialOutput = partial
	if partial == nil {
		records.Frame.PartialOutput = e.noPartial(len(failed))
	}
	e.build(ctx, records, failed, references)
}

// build constructs and sends the error record of each failed row.
func (e *ErrorRoute) build(ctx context.Context, records *operator.Rows, failed []operator.FailedRow, references []string) {
	result, err := e.send.construct.Run(&e.task.machine, &records.Frame)
	if err != nil {
		for _, part := range e.task.host.Halves(records, err) {
			e.build(ctx, part, failed, references)
			failed, references = failed[part.Frame.Rows:], references[part.Frame.Rows:]
		}
		return
	}
	for i := range result.Errors {
		broken := &result.Errors[i]
		f, second := &failed[broken.Row], operator.NewFailedRow(broken, records.Acks.Remove(int(broken.Row)))
		e.log(f.Event(records.Origins.At(int(broken.Row)), references[broken.Row], "; its error record: "+second.Detail()))
		outcome := cmp.Or(f.Outcome(), operator.UnlessFinal(broken.Failure))
		e.task.host.countUnbuilt(f.Share, outcome)
		f.Share.Resolve(outcome)
	}
	e.send.Add(ctx, records.Gather(e.send.target.Schema, result.Columns, result.Selected))
}

// noPartial returns the partial output of rows that failed before their output was begun.
func (e *ErrorRoute) noPartial(count int) []arrow.Array {
	schema := e.send.partial
	if schema == nil {
		return nil
	}
	columns := make([]arrow.Array, len(schema.Fields))
	for i, field := range schema.Fields {
		columns[i] = columnar.Nulls(columnar.ArrowType(field.Type), count)
	}
	return columns
}

// ErrorColumns returns the columns of shape.ErrorRecord for rows that have failed before any route.
func (h *Host) ErrorColumns(failed []operator.FailedRow) []arrow.Array {
	references := make([]string, len(failed))
	for i := range references {
		references[i] = reference()
	}
	return errorColumns(report.Name(h.identity), h.env.Wall.Now(), failed, references)
}

// errorColumns returns the ERROR source of failed rows; node names the failing one.
func errorColumns(node string, at int64, failed []operator.FailedRow, references []string) []arrow.Array {
	var text [4]*array.StringBuilder
	for i := range text {
		text[i] = array.NewStringBuilder(memory.DefaultAllocator)
	}
	index := array.NewUint32Builder(memory.DefaultAllocator)
	fields := array.NewListBuilderWithField(memory.DefaultAllocator, columnar.ArrowType(errorSchema.Fields[shape.ErrorRecordFields].Type).(*arrow.ListType).ElemField())
	paths := fields.ValueBuilder().(*array.StringBuilder)
	occurred := array.NewTimestampBuilder(memory.DefaultAllocator, columnar.Timestamp)
	for i := range failed {
		f := &failed[i]
		for column, value := range [4]string{references[i], f.Code, node + " " + f.Detail(), f.Operation} {
			text[column].Append(value)
		}
		if f.Index < 0 {
			index.AppendNull()
		} else {
			index.Append(uint32(f.Index))
		}
		fields.Append(true)
		paths.AppendValues(f.Fields, nil)
		occurred.Append(arrow.Timestamp(at))
	}
	return []arrow.Array{
		shape.ErrorRecordReference: text[0].NewArray(), shape.ErrorRecordCode: text[1].NewArray(),
		shape.ErrorRecordMessage: text[2].NewArray(), shape.ErrorRecordOperation: text[3].NewArray(),
		shape.ErrorRecordOperationIndex: index.NewArray(), shape.ErrorRecordFields: fields.NewArray(),
		shape.ErrorRecordOccurredAt: occurred.NewArray(),
	}
}

// LogRow handles a row error that is not bound to a route, such as one of a source predicate: it
// is reported and settled.
func (h *Host) LogRow(failed *program.RowError, share ack.Share) { h.logRow(failed, share, 0) }

func (h *Host) logRow(failed *program.RowError, share ack.Share, origin int64) {
	if staysAway(share, operator.UnlessFinal(failed.Failure)) {
		h.CountDropped(1)
	}
	h.reportRow(failed, share, origin)
}

func (h *Host) reportRow(failed *program.RowError, share ack.Share, origin int64) {
	h.messageErrors.Add(1)
	h.unrouted.of(failed.Operation.String()).Inc()
	row := operator.NewFailedRow(failed, share)
	h.Report(report.Warning, row.Event(origin, reference(), ""))
	share.Resolve(operator.UnlessFinal(failed.Failure))
}

// reference makes the identity of one message error.
func reference() string {
	id, err := uuid.NewV7()
	if err != nil {
		// Without random bytes nothing in the process could go on; uuid.New would end it too.
		return uuid.Nil.String()
	}
	return id.String()
}
