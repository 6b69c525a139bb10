package session

import (
	"bytes"
	"errors"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/failure"
	"nervix/generated/protocol"
	wire "nervix/generated/session"
	"nervix/runtime/columnar"
	"nervix/runtime/columnar/arrowipc"
	"nervix/runtime/handle"
)

// attachment is the session's end of a producer or consumer. It implements handle.Client.
type attachment struct {
	session *session
	step    handle.Step
	// fields and contract are what the client expects; empty for anything.
	fields   []wire.HandleField
	contract []byte
	claim    handle.Claim

	// These are set while the open runs. Before that, credit is what the client wants.
	credit handle.Credit
	opened *wire.Opened
	handle handle.Handle

	// The rest is guarded by the lock of the session's outbound.

	// announced tells that Opened is being sent. Until then events wait in early.
	announced bool
	early     []outgoing
	// used is the credit that a producer has taken, or that of the outputs that wait.
	used    handle.Credit
	outputs []*wire.Output
	waiting bool
	closing *job // nil before CloseHandle
}

// Claim implements handle.Client. The conversation adds the user.
func (a *attachment) Claim() handle.Claim { return a.claim }

// Opened implements handle.Client.
func (a *attachment) Opened(terms handle.Terms) (handle.Credit, error) {
	opened, err := a.agree(terms)
	if err != nil {
		return handle.Credit{}, err
	}
	kind := a.step.Handles()
	o := a.session.out
	o.mu.Lock()
	defer o.mu.Unlock()
	count, reserved := 0, opened.Bytes
	for _, other := range o.handles {
		if other.step.Emitter == a.step.Emitter {
			count, reserved = count+1, reserved+other.credit.Bytes
		}
	}
	switch {
	case count >= protocol.SessionHandles:
		return handle.Credit{}, &failure.HandleLimit{Holder: "a session", Limit: protocol.SessionHandles, Unit: kind}
	case reserved > protocol.SessionCreditBytes:
		return handle.Credit{}, &failure.HandleLimit{Holder: "a session", Limit: protocol.SessionCreditBytes, Unit: "bytes of credit for " + kind}
	}
	if err := a.session.server.reserves.Take(a.step, opened.Bytes); err != nil {
		return handle.Credit{}, a.refusal(err)
	}
	o.last++
	opened.Handle, o.handles[o.last] = o.last, a
	a.opened, a.credit = opened, handle.Credit{Batches: uint64(opened.Batches), Bytes: opened.Bytes}
	return a.credit, nil
}

// refusal returns what a client is told when a node does not take its handle. One that opens it again is to wait for
// credit: its former opening may hold that, until the owner finds the session or its node lost.
func (a *attachment) refusal(err error) error {
	if len(a.contract) > 0 && errors.Is(err, failure.CodeHandleLimit) {
		return (&failure.StepUnavailable{Subject: a.step.String()}).WithCause(err)
	}
	return err
}

// agree compares the terms of a step with what the client wants and the session can carry.
func (a *attachment) agree(terms handle.Terms) (_ *wire.Opened, err error) {
	if len(a.contract) > 0 && !bytes.Equal(a.contract, terms.Contract) {
		return nil, &failure.ContractChanged{Subject: a.step.String()}
	}
	o, delivery := a.session.out, terms.Delivery
	room := uint64(max(o.limits.Bytes-frameOverhead, 0))
	largest := min(room, protocol.SubmissionFrameBytes-frameOverhead)
	if a.step.Emitter {
		if largest, room = terms.Bytes, min(room, protocol.SessionCreditBytes); largest > room {
			return nil, &failure.OutputTooLarge{Subject: a.step.String(), Size: largest, Limit: room}
		}
	}
	opened := &wire.Opened{
		Contract: terms.Contract, LargestRows: uint32(terms.Rows), LargestBytes: largest, Admitting: terms.Admitting, Epoch: terms.Epoch,
		Batches: uint32(min(max(a.credit.Batches, 1), protocol.CreditBatches)), Bytes: min(max(a.credit.Bytes, largest), protocol.SessionCreditBytes),
		Window: delivery.Window, AckTimeoutNanos: delivery.AckTimeout, BackoffNanos: delivery.Retry.Backoff, MaxBackoffNanos: delivery.Retry.Max,
	}
	schema := handle.ArrowSchema(terms.Schema)
	columns := make([]arrow.Array, schema.NumFields())
	for i, field := range terms.Schema.Fields {
		opened.Fields = append(opened.Fields, wire.HandleField{Name: field.Name, Type: terms.Types[i], Optional: field.Nullable, Sensitive: field.Sensitive})
		columns[i] = columnar.Nulls(schema.Field(i).Type, 0)
	}
	for i := 0; len(a.fields) > 0 && i < max(len(a.fields), len(opened.Fields)); i++ {
		if declared, given := fieldText(opened.Fields, i), fieldText(a.fields, i); declared != given {
			return nil, &failure.FieldsDiffer{Position: i + 1, Declared: declared, Given: given}
		}
	}
	if opened.Arrow, err = arrowipc.Encode(array.NewRecordBatch(schema, columns, 0)); err != nil {
		return nil, err
	}
	// An answer that could not be sent would leave a handle that its client does not know.
	opened.Handle = 1
	if _, err := o.encode(1, opened); err != nil {
		return nil, o.unsendable(err)
	}
	return opened, nil
}

func fieldText(fields []wire.HandleField, i int) string {
	if i >= len(fields) {
		return "nothing"
	}
	text := "'" + fields[i].Name + "' " + fields[i].Type
	if fields[i].Optional {
		text += " OPTIONAL"
	}
	if fields[i].Sensitive {
		text += " SENSITIVE"
	}
	return text
}

// announce lets the events follow that have waited for Opened.
func (a *attachment) announce() {
	o := a.session.out
	o.mu.Lock()
	defer o.mu.Unlock()
	o.control, a.early, a.announced = append(o.control, a.early...), nil, true
	o.schedule(a)
}

// tell queues a control frame without waiting. sending may be nil.
func (a *attachment) tell(request uint64, report wire.Report, sending func()) {
	o := a.session.out
	frame, err := o.encode(request, report)
	if outcome, is := report.(*wire.Outcome); is && err != nil {
		// Its client would take a batch without an outcome for one that was not admitted.
		outcome.Failure = firstFailure(o.unsendable(err))
		frame, err = o.encode(request, outcome)
	}
	if err != nil {
		a.session.leave(ending{bye: wire.Bye{Reason: wire.ByeReasonFailed, Failure: firstFailure(o.unsendable(err))}})
		return
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	queue := &o.control
	if !a.announced {
		queue = &a.early
	}
	*queue = append(*queue, outgoing{frame: frame, sending: sending})
	o.signal()
}

// Admission implements handle.Client.
func (a *attachment) Admission(admitting bool) {
	a.tell(0, &wire.Admission{Handle: a.opened.Handle, Admitting: admitting}, nil)
}

// Output implements handle.Client.
func (a *attachment) Output(output *wire.Output) {
	o := a.session.out
	o.mu.Lock()
	defer o.mu.Unlock()
	for len(a.outputs) > 0 && !a.credit.Covers(a.used, len(output.Arrow)) {
		a.nextOutput() // its credit has come back, so it was revoked before it could be sent
	}
	a.used.Take(len(output.Arrow))
	output.Handle = a.opened.Handle
	a.outputs = append(a.outputs, output)
	o.schedule(a)
}

// nextOutput takes the oldest one that waits. The lock is held.
func (a *attachment) nextOutput() (output *wire.Output) {
	output, a.outputs = shift(a.outputs)
	a.used.Return(len(output.Arrow))
	return output
}

// release gives up the number and the credit of the handle, and returns the request that closes it, if any.
// Outputs that were not sent are revoked, and so are discarded.
func (a *attachment) release() (closing *job) {
	s := a.session
	s.out.mu.Lock()
	defer s.out.mu.Unlock()
	delete(s.out.handles, a.opened.Handle)
	a.outputs = nil
	s.server.reserves.Return(a.step, a.credit.Bytes)
	return a.closing
}

// Ended implements handle.Client.
func (a *attachment) Ended(reason wire.HandleEnd, cause error) {
	s, closing := a.session, a.release()
	report, request := &wire.HandleEnded{Handle: a.opened.Handle, Reason: reason}, uint64(0)
	if cause != nil {
		report.Failure = firstFailure(cause)
	}
	if closing != nil {
		request = closing.id
		s.forget(closing)
	}
	a.tell(request, report, nil)
}

func (a *attachment) inLine() *bool  { return &a.waiting }
func (a *attachment) sendable() bool { return a.announced && len(a.outputs) > 0 }

func (a *attachment) take() (report wire.Report, more bool) {
	if a.sendable() {
		report = a.nextOutput()
	}
	return report, a.sendable()
}
