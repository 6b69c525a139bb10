package session

import (
	"bytes"
	"context"
	"maps"
	"slices"
	"strings"

	"nervix/generated/failure"
	wire "nervix/generated/session"
	"nervix/runtime/handle"
)

// Reserves returns the credit that the node has granted, for the handles that other nodes serve.
func (s *Server) Reserves() *handle.Reserves { return &s.reserves }

// OpenProducer queues the opening of a producer.
func (d *dispatcher) OpenProducer(action *wire.OpenProducer) {
	d.open(&attachment{
		step:   handle.Step{Domain: strings.ToLower(action.Domain), Name: strings.ToLower(action.Ingestor)},
		fields: action.Fields, contract: action.Contract, credit: handle.Credit{Batches: uint64(action.Batches), Bytes: action.Bytes},
		claim: handle.Claim{Log: action.Log, Epoch: action.Epoch},
	})
}

// OpenConsumer queues the opening of a consumer.
func (d *dispatcher) OpenConsumer(action *wire.OpenConsumer) {
	d.open(&attachment{
		step:   handle.Step{Domain: strings.ToLower(action.Domain), Name: strings.ToLower(action.Emitter), Emitter: true},
		fields: action.Fields, contract: action.Contract, credit: handle.Credit{Batches: uint64(action.Batches), Bytes: action.Bytes},
	})
}

func (d *dispatcher) open(a *attachment) {
	if d.ofOlderClient() {
		return
	}
	a.session = d.session
	j := d.inspection(func(ctx context.Context) (_ wire.Report, err error) {
		if a.handle, err = a.session.conversation.OpenHandle(ctx, a.step, a); err != nil && a.opened != nil {
			a.release() // the session had agreed, and the owner of the step has not
			err = a.refusal(err)
		}
		return a.opened, err
	})
	j.answered = a.announce
	d.submit(d.session.inspections, j)
}

// ofOlderClient refuses a request about handles if the contract of the session has no answer to it.
func (d *dispatcher) ofOlderClient() bool {
	if d.session.out.limits.Release != 0 {
		d.err = &failure.UnexpectedFrame{Frame: "Request of a later contract"}
	}
	return d.err != nil
}

// direct registers a request that uses no lane. It returns nil if the request breaks the protocol.
func (d *dispatcher) direct() *job {
	if d.ofOlderClient() {
		return nil
	}
	s, j := d.session, &job{id: d.id, cancel: func() {}}
	s.mu.Lock()
	defer s.mu.Unlock()
	if d.err = s.unused(j.id); d.err != nil {
		return nil
	}
	s.requests[j.id] = j
	return j
}

// reply answers a request that no credit bounds. It holds the receiver up only while the client reads no answers.
func (s *session) reply(j *job, report wire.Report) {
	s.forget(j)
	s.out.answer(s.ctx, j.id, report, func() {})
}

// attached returns an open handle that the client knows of; nil if there is none. The lock of out is held.
func (o *outbound) attached(number uint64) *attachment {
	if a := o.handles[number]; a != nil && a.announced {
		return a
	}
	return nil
}

// Submit gives a batch to a producer, within its credit.
func (d *dispatcher) Submit(action *wire.Submit) {
	s, j, size := d.session, d.direct(), len(action.Arrow)
	if j == nil {
		return
	}
	a, err := s.out.charge(action.Handle, size)
	if err != nil {
		s.reply(j, outcomeReport(handle.NotAdmitted(err)))
		if a != nil {
			a.handle.End(wire.HandleEndViolation, err)
		}
		return
	}
	batch := handle.Batch{Stream: action.Arrow, Resumes: action.Resumes, Offset: action.Offset, Lowest: action.Lowest}
	if d.size > size+frameOverhead {
		batch.Stream = bytes.Clone(batch.Stream) // it would keep a frame alive that the credit does not cover
	}
	s.server.requests.Add(int64(size))
	a.handle.(handle.Producer).Submit(batch, func(outcome handle.Outcome) {
		s.server.requests.Add(-int64(size))
		s.forget(j)
		// The credit returns when the answer is sent, so it bounds the answers that wait.
		a.tell(j.id, outcomeReport(outcome), func() {
			s.out.mu.Lock()
			defer s.out.mu.Unlock()
			a.used.Return(size)
		})
	})
}

// charge takes the credit for a batch. With an error it returns the producer only if that has exceeded its credit.
func (o *outbound) charge(number uint64, size int) (*attachment, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	switch a := o.attached(number); {
	case a == nil || a.step.Emitter:
		return nil, &failure.HandleEnded{}
	case uint64(size) > a.opened.LargestBytes:
		return nil, &failure.BatchTooLarge{Size: uint64(size), Limit: a.opened.LargestBytes, Unit: "bytes"}
	case !a.credit.Covers(a.used, size):
		return a, &failure.CreditExceeded{Batches: a.credit.Batches, Bytes: a.credit.Bytes}
	default:
		a.used.Take(size)
		return a, nil
	}
}

func outcomeReport(outcome handle.Outcome) *wire.Outcome {
	report := &wire.Outcome{Outcome: outcome.Kind, Failed: outcome.Failed}
	if outcome.Err != nil {
		report.Failure = firstFailure(outcome.Err)
	}
	return report
}

// Settle gives a verdict to a consumer.
func (d *dispatcher) Settle(action *wire.Settle) {
	s, j := d.session, d.direct()
	if j == nil {
		return
	}
	s.out.mu.Lock()
	a := s.out.attached(action.Handle)
	s.out.mu.Unlock()
	if a == nil || !a.step.Emitter {
		s.reply(j, &wire.Settled{Settlement: wire.SettlementStale})
		return
	}
	// No credit bounds verdicts, and their answers may come from another node. So the receiver waits here, and they never do.
	select {
	case s.out.verdicts <- struct{}{}:
	case <-s.ctx.Done():
		s.reply(j, &wire.Settled{Settlement: wire.SettlementStale})
		return
	}
	a.handle.(handle.Consumer).Settle(action.Attempt, action.Verdict, action.Reason, func(settlement wire.Settlement) {
		s.forget(j)
		a.tell(j.id, &wire.Settled{Settlement: settlement}, func() { <-s.out.verdicts })
	})
}

// CloseHandle ends a handle, whose end is the answer.
func (d *dispatcher) CloseHandle(action *wire.CloseHandle) {
	s, j := d.session, d.direct()
	if j == nil {
		return
	}
	s.out.mu.Lock()
	a := s.out.attached(action.Handle)
	first := a != nil && a.closing == nil
	if first {
		a.closing = j
	}
	s.out.mu.Unlock()
	if !first {
		s.reply(j, &wire.Result{Disposition: wire.DispositionFailed, Failures: failures(&failure.HandleEnded{})})
		return
	}
	a.handle.End(wire.HandleEndClosed, nil)
}

// cutHandles ends the handles of a session whose lanes have ended.
func (s *session) cutHandles() {
	s.out.mu.Lock()
	open := slices.Collect(maps.Values(s.out.handles))
	s.out.mu.Unlock()
	for _, a := range open {
		a.handle.Cut(wire.HandleEndOwnerLost, nil) // a client that still reads opens them again
	}
}
