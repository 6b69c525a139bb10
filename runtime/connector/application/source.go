package application

import (
	"context"
	"errors"
	"time"

	"github.com/apache/arrow-go/v18/arrow/bitutil"

	wire "nervix/generated/session"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/handle"
)

// source admits the batches of an entrance, one at a time, which keeps their order.
type source struct {
	*connector.Status
	table *Table
	name  handle.Step
	limit *ack.Limit
}

// OpenSource is the connector.SourceOpener of FROM CLIENT.
func (t *Table) OpenSource(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	return &source{connector.NewStatus(config.Ingestor), t, handle.Step{Domain: config.Domain, Name: config.Ingestor}, config.Limit}, nil
}

// Run implements connector.Source.
func (s *source) Run(ctx context.Context, admission connector.Admission) error {
	e := s.table.running(s.name).(*entrance)
	e.resume()
	defer e.suspend(nil)
	s.ReportTo(admission)
	s.Report(nil, 0)
	s.MarkReady()
	for ctx.Err() == nil {
		next, terms := e.next()
		if next == nil {
			s.await(ctx, e)
			continue
		}
		err := e.admit(ctx, admission, next, terms)
		if err == nil {
			continue
		}
		e.suspend(next)
		held, is := errors.AsType[*connector.Held](err)
		if !is || held.Wait(ctx) != nil {
			break // the ingestor ends
		}
		e.resume()
	}
	return nil
}

// await waits for a batch, or for room.
func (s *source) await(ctx context.Context, e *entrance) {
	if e.exhausted() {
		s.limit.Hurry()
		s.limit.Await(true)
		defer s.limit.Await(false)
	}
	select {
	case <-e.wake:
	case <-ctx.Done():
	}
}

// admit sees to the outcome of a batch. With an error the ingestor has not taken it, and it has none.
func (e *entrance) admit(ctx context.Context, admission connector.Admission, s *submission, terms handle.Terms) error {
	record, err := check(s.stream, terms)
	if err != nil {
		e.conclude(s, handle.NotAdmitted(err))
		return nil
	}
	if record.NumRows() == 0 {
		e.conclude(s, handle.Outcome{})
		return nil
	}
	payloads := connector.Payloads{Record: record, Arrived: time.Now().UnixNano()}
	if l := s.of.log; l != nil {
		payloads.Log, payloads.Offset = &l.Log, s.offset
	}
	attempt, err := admission.Admit(ctx, payloads)
	if err != nil {
		return err
	}
	s.stream = nil
	// The rows go on when a change replaces the ingestor, so the wait outlives the source. The end of the domain settles them.
	go func() {
		e.conclude(s, outcomeOf(context.WithoutCancel(ctx), attempt, time.Duration(terms.Delivery.AckTimeout)))
	}()
	return nil
}

// outcomeOf waits for that of an attempt.
func outcomeOf(ctx context.Context, attempt connector.Attempt, timeout time.Duration) (outcome handle.Outcome) {
	if err := connector.Settle(ctx, attempt, timeout); err != nil {
		return handle.Outcome{Kind: wire.BatchOutcomeUnknown, Err: err}
	}
	if all, tells := attempt.(interface{ Failed() bool }); tells && !all.Failed() {
		return outcome
	}
	for row := range attempt.Len() {
		err := attempt.Err(row)
		if err == nil {
			continue
		}
		if outcome.Err == nil {
			outcome = handle.Outcome{Kind: wire.BatchOutcomeFailed, Err: err, Failed: make([]byte, bitutil.BytesForBits(int64(attempt.Len())))}
		}
		bitutil.SetBit(outcome.Failed, row)
	}
	return outcome
}
