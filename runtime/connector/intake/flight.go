package intake

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"nervix/generated/failure"
	"nervix/runtime/connector"
)

// errUnconfirmed tells that a record failed or timed out behind an ingestor in ACK mode.
var errUnconfirmed = errors.New("a record was not confirmed")

// flight is a piece that an ingestor in ACK mode has admitted. It holds a part of the source's window.
type flight struct {
	connector.Attempt
	source   *Source
	weight   int64
	deadline time.Time
}

// awaits reports whether the answer waits for the outcome of records.
func (r *request) awaits() bool {
	return slices.ContainsFunc(r.sources, func(s slot) bool { return s.window != nil })
}

// launch admits a piece at one source. ACK TIMEOUT bounds all that follows in ACK mode: the wait for the
// window, backpressure and the outcome. Signs of life do not extend it, because a sender waits.
func (r *request) launch(s *Source, payloads connector.Payloads) error {
	if s.window == nil {
		_, err := s.admission.Admit(r.ctx, payloads)
		r.unconfirmed = r.unconfirmed || err == nil
		return err
	}
	f := flight{source: s, weight: min(int64(r.count), s.windowSize), deadline: time.Now().Add(s.timeout)}
	ctx, cancel := context.WithDeadline(r.lasting, f.deadline)
	defer cancel()
	err := r.awaitWindow(&f)
	if err == nil {
		if f.Attempt, err = s.admission.Admit(ctx, payloads); err == nil {
			r.flights, r.piece.Records = append(r.flights, f), f.Len()
			return nil
		}
		s.window.Release(f.weight)
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return unconfirmed(&failure.AckTimeout{Elapsed: s.timeout})
	}
	return err
}

// awaitWindow takes the part of a flight. A sender that has closed its side gets it only if it is free: most of those have
// gone, and will send their records again.
func (r *request) awaitWindow(f *flight) error {
	if f.source.window.TryAcquire(f.weight) {
		return nil
	}
	ctx, cancel := context.WithDeadline(r.ctx, f.deadline)
	defer cancel()
	return f.source.window.Acquire(ctx, f.weight)
}

// land waits until every record in flight has an outcome. Sources may stop meanwhile: their rows are
// flushed only after that.
func (r *request) land() {
	if len(r.flights) == 0 {
		return
	}
	r.standAside()
	for _, f := range r.flights {
		ctx, cancel := context.WithDeadline(r.lasting, f.deadline)
		if settled, _ := f.Wait(ctx, f.source.timeout); !settled {
			f.Abandon(&failure.AckTimeout{Elapsed: f.source.timeout})
		}
		cancel()
		f.source.window.Release(f.weight)
	}
}

// outcome returns the failure of a record in any of the landed flights.
func outcome(flights []flight, record int) error {
	for _, f := range flights {
		if record < f.Len() {
			if err := f.Err(record); err != nil {
				return err
			}
		}
	}
	return nil
}

// unconfirmed returns what a sender learns of a failure behind the ingestor: its code, and no address of a sink.
func unconfirmed(cause error) error {
	if typed, is := errors.AsType[failure.Failure](cause); is {
		return fmt.Errorf("%w: %s", errUnconfirmed, typed.Code())
	}
	return errUnconfirmed
}
