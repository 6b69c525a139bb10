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
	// hurry lets the commit of its records begin in time; nil where none is ahead.
	hurry *time.Timer
}

// landing is a piece whose flights land while the request reads on, which ends its context.
type landing struct {
	context.Context
	piece   connector.Piece
	flights []flight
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
			if attempt, can := f.Attempt.(interface{ Hurry() }); can && s.attempts.Defers() {
				f.hurry = time.AfterFunc(time.Until(f.deadline)-s.timeout/2, attempt.Hurry)
			}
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
	attempts := f.source.attempts
	if attempts.Grows() {
		f.weight = 0
		return nil
	}
	if f.source.window.TryAcquire(f.weight) {
		return nil
	}
	attempts.Hurry()
	attempts.Await(true)
	defer attempts.Await(false)
	ctx, cancel := context.WithDeadline(r.ctx, f.deadline)
	defer cancel()
	return f.source.window.Acquire(ctx, f.weight)
}

// land waits until every record in flight has an outcome.
func land(lasting context.Context, flights []flight) {
	for _, f := range flights {
		ctx, cancel := context.WithDeadline(lasting, f.deadline)
		if settled, _ := f.Wait(ctx, f.source.timeout); !settled {
			f.Abandon(&failure.AckTimeout{Elapsed: f.source.timeout})
		}
		if cancel(); f.hurry != nil {
			f.hurry.Stop()
		}
		f.source.window.Release(f.weight)
	}
}

// postpone lets the flights of the piece land by themselves. They do so by their deadlines.
func (r *request) postpone() {
	ctx, landed := context.WithCancel(context.Background())
	r.pending = append(r.pending, landing{ctx, r.piece, r.flights})
	go func(lasting context.Context, flights []flight) {
		defer landed()
		land(lasting, flights)
	}(r.lasting, r.flights)
}

// reckon counts the leading pieces that have landed; with all it waits for each. Those behind a failure count as not sent.
func (r *request) reckon(all bool) error {
	for len(r.pending) > 0 && (all || r.pending[0].Err() != nil) {
		next := r.pending[0]
		<-next.Done()
		r.pending[0], r.pending = landing{}, r.pending[1:]
		if err := r.tallyUp(&next.piece, next.flights); err != nil {
			r.pending = nil
			return err
		}
	}
	return nil
}

func (r *request) tallyUp(piece *connector.Piece, flights []flight) error {
	if err := r.tally.add(piece, flights); err != nil {
		return unconfirmed(err)
	}
	return nil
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
