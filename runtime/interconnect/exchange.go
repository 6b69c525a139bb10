package interconnect

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/generated/operation"
)

// exchange is one end of one HTTP/2 stream. All five forms are written in its terms, at both ends.
//
// Whatever ends an exchange early cancels its context with the cause. That resets the stream, which
// wakes every read and write, and they report the cause.
type exchange struct {
	hub      *Hub
	way      *direction
	op       *operation.Operation
	peer     Peer
	ctx      context.Context
	cancel   context.CancelCauseFunc
	deadline *time.Timer // a streamed form stops it once it is open
	draining <-chan struct{}

	in       io.Reader
	out      io.Writer
	flush    func() error // returns once flow control has taken all that was written
	accepted atomic.Pointer[time.Time]

	// Only an outgoing exchange has these.
	link     *link
	pool     *pool
	presence context.Context
	offered  []byte // the buffer for the offers of a kept stream

	received charge // for the request, or for the single answer
	cleanups []func()
	closing  sync.Once
}

func (h *Hub) newExchange(ctx context.Context, way *direction, op *operation.Operation, peer Peer) *exchange {
	x := &exchange{hub: h, way: way, op: op, peer: peer}
	x.ctx, x.cancel = context.WithCancelCause(ctx)
	x.deadline = time.AfterFunc(op.Deadline, func() { x.expire(context.DeadlineExceeded) })
	return x
}

// expire ends an exchange whose time is over.
func (x *exchange) expire(cause error) {
	if x.ctx.Err() == nil {
		x.way.resets[x.op.Quota].Add(1)
	}
	x.cancel(cause)
}

func (x *exchange) moved(bytes int) { x.way.bytes[x.op.Quota].Add(int64(bytes)) }

func (x *exchange) onClose(cleanup func()) { x.cleanups = append(x.cleanups, cleanup) }

// close ends the exchange and gives back all that it holds.
func (x *exchange) close() {
	x.closing.Do(func() {
		x.deadline.Stop()
		x.cancel(net.ErrClosed)
		x.received.release()
		for _, cleanup := range slices.Backward(x.cleanups) {
			cleanup()
		}
	})
}

// follow ends the exchange with another context, until stop is called.
func (x *exchange) follow(other context.Context) (stop func() bool) {
	return context.AfterFunc(other, func() { x.cancel(context.Cause(other)) })
}

// explain returns the failure behind the error of a read, a write or a wait.
func (x *exchange) explain(err error) error {
	cause := context.Cause(x.ctx)
	if cause == nil && x.presence != nil {
		// A departure may close the connection before it reaches the exchange.
		cause = context.Cause(x.presence)
	}
	err = cmp.Or(cause, err)
	if _, typed := failure.Of(err); typed {
		return err
	}
	if errors.Is(err, context.DeadlineExceeded) {
		if x.pool != nil && x.link == nil {
			err = cmp.Or(x.pool.lastFailure(), err)
		}
		return (&failure.ExchangeTimeout{Operation: x.op.Name, Node: x.peer.Node}).WithCause(err)
	}
	if errors.Is(err, io.EOF) {
		err = io.ErrUnexpectedEOF // io.EOF is kept for the orderly end of a stream
	}
	return (&failure.ExchangeBroken{Operation: x.op.Name, Node: x.peer.Node}).WithCause(err)
}

// watch ends the exchange unless progressed is called within the progress bound.
func (x *exchange) watch() (progressed func() bool) {
	if x.op.Progress == 0 {
		return func() bool { return true }
	}
	return time.AfterFunc(x.op.Progress, func() {
		x.expire(&failure.ExchangeStalled{Operation: x.op.Name, Node: x.peer.Node})
	}).Stop
}

// Write returns once flow control has taken p. Each piece restarts the progress bound.
func (x *exchange) Write(p []byte) (n int, _ error) {
	for part := range slices.Chunk(p, x.piece()) {
		if err := x.writePiece(part); err != nil {
			return n, x.explain(err)
		}
		x.accepted.Store(new(time.Now()))
		x.moved(len(part))
		n += len(part)
	}
	return n, nil
}

// piece is the most that goes into one frame of HTTP/2.
func (x *exchange) piece() int {
	if x.link != nil && x.link.wide {
		return operation.WideFrame
	}
	return narrowPiece
}

func (x *exchange) writePiece(p []byte) error {
	if err := x.ctx.Err(); err != nil {
		return err
	}
	defer x.watch()()
	if _, err := x.out.Write(p); err != nil {
		return err
	}
	return x.flush()
}

// Read reads bytes that the peer has announced, and that are therefore due within the progress bound.
func (x *exchange) Read(p []byte) (int, error) {
	defer x.watch()()
	n, err := x.in.Read(p)
	x.moved(n)
	return n, err
}

// announce writes the header of a frame.
func (x *exchange) announce(k kind, length int64) error {
	_, err := x.Write(appendHeader(nil, k, length))
	return err
}

// next returns the header of the next frame, however long it takes to come.
func (x *exchange) next() (kind, int64, error) {
	k, length, err := readHeader(x.in, x.peer.Node)
	if err != nil {
		return 0, 0, x.explain(err)
	}
	return k, length, nil
}

// expect returns the length of the next frame, which must be of a kind.
func (x *exchange) expect(want kind) (int64, error) {
	k, length, err := x.next()
	if err == nil && k != want {
		err = misplaced()
	}
	return length, err
}

// expectEOF reads the end of the stream. Closing before it would cost a reset.
func (x *exchange) expectEOF() error {
	switch _, err := io.ReadFull(x, make([]byte, 1)); err {
	case io.EOF:
		return nil
	case nil:
		return malformed("more bytes arrived than were declared")
	default:
		return x.explain(err)
	}
}

// encode returns a record as a frame, and the charge for it.
func (x *exchange) encode(record operation.Record) ([]byte, charge, error) {
	if err := x.decodable(record); err != nil {
		return nil, charge{}, err
	}
	frame, err := x.frame(record)
	if err != nil {
		return nil, charge{}, err
	}
	held, err := x.reserve(len(frame), terms{urgent: true})
	if err == nil {
		return frame, held, nil
	}
	// Only encoding tells the size. A sender that must wait drops its bytes, as nothing counts them.
	if held, err = x.reserve(len(frame), terms{urgent: true, patient: true}); err != nil {
		return nil, charge{}, err
	}
	if frame, err = x.frame(record); err != nil {
		held.release()
	}
	return frame, held, err
}

func (x *exchange) frame(record operation.Record) (frame []byte, _ error) {
	err := x.work(func() (err error) {
		frame, err = frameOf(kindRecord, record, x.op.Limit)
		return err
	})
	switch {
	case x.ctx.Err() != nil:
		return nil, x.explain(err)
	case err != nil:
		return nil, (&failure.ExchangeUnencodable{Operation: x.op.Name}).WithCause(err)
	}
	return frame, nil
}

// send encodes and writes a record. The wait for memory counts as time without progress.
func (x *exchange) send(record operation.Record) error {
	progressed := x.watch()
	frame, held, err := x.encode(record)
	progressed()
	if err != nil {
		return err
	}
	defer held.release()
	_, err = x.Write(frame)
	return err
}

// decode returns the record of a frame whose header was read, and the charge for it. Twice the length
// is charged before the first byte is read, for the encoded and the decoded form (IC-151).
func decode[R operation.Record](x *exchange, length int64, decoder operation.Decoder[R], how terms) (record R, held charge, err error) {
	if length > int64(x.op.Limit) {
		return record, held, tooLarge(length, x.op.Limit)
	}
	if held, err = x.reserve(2*int(length), how); err != nil {
		return record, held, err
	}
	encoded := make([]byte, length)
	if _, err = io.ReadFull(x, encoded); err != nil {
		err = x.explain(err)
	} else {
		err = x.work(func() (err error) {
			record, err = validate(encoded, decoder)
			return err
		})
	}
	if held.shrink(len(encoded)); err != nil {
		held.release()
	}
	return record, held, err
}

// receive returns the request or the single answer, which stays charged until the exchange closes.
func receive[R operation.Record](x *exchange, decoder operation.Decoder[R], how terms) (none R, _ error) {
	length, err := x.expect(kindRecord)
	if err != nil {
		return none, err
	}
	record, held, err := decode(x, length, decoder, how)
	x.received = held
	return record, err
}
