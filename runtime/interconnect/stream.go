package interconnect

import (
	"context"
	"io"
	"net"
	"sync"
	"time"

	"nervix/generated/operation"
)

// Stream is one end of an ordered duplex stream, which sends S and receives R. It may be idle for any
// time. Several goroutines may send, and one may receive meanwhile.
type Stream[S, R operation.Record] struct {
	x *exchange

	sending semaphore // guards the writer and sealed
	sealed  bool

	// A goroutine reads one frame for each demand, so that a Receive can be abandoned in the middle of one.
	demand  chan struct{}
	records chan R // closed after ended is set
	ended   error
	asked   bool

	mu   sync.Mutex
	held charge // for the last record
}

// Open returns a stream once the node has admitted it. The context governs its whole life, and the
// stream must be closed. If the handler declines, Receive returns that failure.
func Open[Q, F, A operation.Record](ctx context.Context, h *Hub, node string, op *operation.Duplex[Q, F, A], request Q) (*Stream[F, A], error) {
	x, err := h.begin(ctx, node, &op.Operation, opening{record: request, continued: true})
	if err != nil {
		return nil, err
	}
	if _, err := x.expect(kindAccepted); err != nil {
		x.close()
		return nil, err
	}
	s := newStream[F](x, op.Answer)
	context.AfterFunc(x.ctx, x.close)
	return s, nil
}

// HandleStream registers the other end of a duplex stream. The stream ends when the handler returns;
// the opener then receives all that was sent, followed by io.EOF or the handler's failure.
func HandleStream[Q, F, A operation.Record](h *Hub, op *operation.Duplex[Q, F, A], serve func(ctx context.Context, request Q, stream *Stream[A, F]) error) error {
	return register(h, &op.Operation, op.Request, func(x *exchange, request Q) error {
		if err := x.announce(kindAccepted, 0); err != nil {
			return err
		}
		x.received.release() // the opening must not take room from the frames for the life of the stream
		s := newStream[A](x, op.Frame)
		defer s.seal()
		if err := serve(x.ctx, request, s); err != nil {
			return x.outcome(err)
		}
		return s.CloseSend()
	})
}

func newStream[S, R operation.Record](x *exchange, decoder operation.Decoder[R]) *Stream[S, R] {
	s := &Stream[S, R]{x: x, sending: make(semaphore, 1), demand: make(chan struct{}, 1), records: make(chan R, 1)}
	x.deadline.Stop()
	x.accepted.Store(new(time.Now()))
	var reader sync.WaitGroup
	reader.Go(func() {
		s.ended = s.read(decoder)
		close(s.records)
	})
	x.onClose(func() {
		reader.Wait()
		s.hold(charge{})
	})
	return s
}

// Peer returns the other end.
func (s *Stream[S, R]) Peer() Peer { return s.x.peer }

// Draining returns a channel that is closed when this node retires the connection, or is asked to. The
// opener then has ten seconds to finish the stream, and can open the next one at once.
func (s *Stream[S, R]) Draining() <-chan struct{} { return s.x.draining }

// LastAccepted returns when the peer's flow control last took bytes. It tells a slow answer from a peer
// that takes nothing.
func (s *Stream[S, R]) LastAccepted() time.Time { return *s.x.accepted.Load() }

// Send returns once flow control has taken the record. After ExchangeUnencodable the stream is still
// usable. After ExchangeBroken, Receive tells whether the peer ended the stream, and why.
func (s *Stream[S, R]) Send(record S) error {
	s.sending <- struct{}{}
	defer s.sending.give()
	if s.sealed {
		return s.x.explain(net.ErrClosed)
	}
	return s.x.send(record)
}

// CloseSend ends this direction. The peer receives io.EOF after the last record, and can go on sending.
func (s *Stream[S, R]) CloseSend() error {
	s.sending <- struct{}{}
	defer s.sending.give()
	if s.sealed {
		return nil
	}
	s.sealed = true
	return s.x.announce(kindEnd, 0)
}

// seal waits for a Send in progress and refuses later ones, which would write after their handler.
func (s *Stream[S, R]) seal() {
	s.sending <- struct{}{}
	defer s.sending.give()
	s.sealed = true
}

// Receive returns the next record, or io.EOF after the last one. If the context ends first, it returns
// the context's error and loses nothing. The record counts against the budget until the next Receive.
func (s *Stream[S, R]) Receive(ctx context.Context) (none R, _ error) {
	if !s.asked {
		s.asked = true
		s.hold(charge{})
		s.demand <- struct{}{}
	}
	select {
	case record, open := <-s.records:
		if !open {
			return none, s.ended
		}
		s.asked = false
		return record, nil
	case <-ctx.Done():
		if s.x.ctx.Err() != nil {
			return none, s.x.explain(nil)
		}
		return none, ctx.Err()
	}
}

// Keep leaves the record just received charged until release is called. A receiver that queues records
// thereby stops reading when its budget is full.
func (s *Stream[S, R]) Keep() (release func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	kept := s.held
	s.held = charge{}
	return sync.OnceFunc(kept.release)
}

// Close resets the stream, and records on their way may be lost. To lose none, call CloseSend and
// receive until io.EOF first.
func (s *Stream[S, R]) Close() { s.x.close() }

func (s *Stream[S, R]) hold(next charge) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.held.release()
	s.held = next
}

// read serves the demands of Receive, and returns why there are no more records.
func (s *Stream[S, R]) read(decoder operation.Decoder[R]) error {
	for {
		select {
		case <-s.demand:
		case <-s.x.ctx.Done():
			return s.x.explain(nil)
		}
		switch record, err := s.readRecord(decoder); err {
		case nil:
			s.records <- record
		case io.EOF:
			return err
		default:
			s.x.cancel(err)
			return err
		}
	}
}

func (s *Stream[S, R]) readRecord(decoder operation.Decoder[R]) (none R, _ error) {
	k, length, err := s.x.next()
	switch {
	case err != nil:
		return none, err
	case k == kindEnd:
		return none, io.EOF
	case k != kindRecord:
		return none, misplaced()
	}
	record, held, err := decode(s.x, length, decoder, terms{patient: true})
	s.hold(held)
	return record, err
}
