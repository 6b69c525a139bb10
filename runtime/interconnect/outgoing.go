package interconnect

import (
	"context"
	"io"
	"sync"

	"nervix/generated/failure"
	"nervix/generated/operation"
)

// opening is how an outgoing exchange begins.
type opening struct {
	record operation.Record
	// suffix follows the record at once.
	suffix []byte
	// continued keeps the request open for further writes.
	continued bool
}

// begin returns an exchange with a target whose response has begun. The caller must close it.
func (h *Hub) begin(ctx context.Context, node string, op *operation.Operation, first opening) (*exchange, error) {
	if h.life.Err() != nil {
		return nil, context.Cause(h.life)
	}
	t := (*h.targets.Load())[node]
	if t == nil {
		return nil, &failure.PeerDeparted{Node: node}
	}
	presence := t.joined.ctx
	if op.LiveTarget {
		presence = t.live.Load().ctx
	}
	if presence.Err() != nil {
		return nil, context.Cause(presence)
	}
	x := h.newExchange(ctx, &h.out, op, Peer{Node: node})
	x.pool, x.presence = &t.pools[op.Quota.Class()], presence
	stop := x.follow(presence)
	x.onClose(func() { stop() })
	if err := x.start(first); err != nil {
		x.close()
		return nil, err
	}
	return x, nil
}

// admit waits for a stream, unless the exchange has a link of its own, and then for admission.
func (x *exchange) admit() (err error) {
	quota, out := x.op.Quota, &x.hub.out
	if x.link == nil {
		if x.link, err = x.pool.lease(x.ctx, quota); err != nil {
			return x.explain(err)
		}
		x.onClose(func() { x.pool.release(x.link, quota) })
	}
	x.peer, x.draining = x.link.peer, x.link.draining
	if !out.admitted[quota].try() {
		if err := out.admitted[quota].take(x.ctx); err != nil {
			out.refused[quota].Add(1)
			return x.explain(err)
		}
	}
	x.onClose(out.admitted[quota].give)
	return nil
}

// start waits for all that the exchange needs, and sends its opening. A hub that closes ends the waits
// and lets what was sent finish.
func (x *exchange) start(first opening) error {
	stop := x.follow(x.hub.life)
	defer stop()
	if err := x.admit(); err != nil {
		return err
	}
	frame, held, err := x.encode(first.record)
	if err != nil {
		return err
	}
	sent := sync.OnceFunc(held.release)
	defer sent()
	if !stop() {
		return context.Cause(x.hub.life)
	}
	return x.post(&requestBody{first: append(frame, first.suffix...), piece: x.piece(), sent: sent}, first.continued)
}

func (x *exchange) post(body *requestBody, continued bool) error {
	opened := len(body.first)
	length := opened
	if continued {
		length = -1
		body.rest, x.out = io.Pipe()
		// net/http reads again only after flow control took what it had, and an empty write waits for that read.
		x.flush = func() error {
			// The peer may answer and end the stream before that read. Only the next write fails then.
			_, _ = x.out.Write(nil)
			return x.ctx.Err()
		}
	}
	response, err := x.link.client.RoundTrip(x.link.request(x.op.Name, body, length).WithContext(x.ctx))
	if err != nil {
		if x.ctx.Err() == nil && x.link.client.Err() == nil && x.link.client.Available() == 0 {
			x.link.retire() // it is open but takes no request, as after its last stream number
		}
		return x.explain(err)
	}
	x.in = response.Body
	x.moved(opened)
	// Once the response has begun, only closing it wakes a request body that waits for flow control.
	context.AfterFunc(x.ctx, func() {
		_ = body.Close()
		_ = response.Body.Close()
	})
	return nil
}

// requestBody is the opening of an exchange, and what is written after it.
type requestBody struct {
	first []byte
	piece int
	sent  func()         // gives back the memory of first
	rest  *io.PipeReader // nil if nothing follows
}

func (b *requestBody) Read(p []byte) (int, error) {
	switch {
	case b.first != nil:
		n := copy(p[:min(len(p), b.piece)], b.first)
		if b.first = b.first[n:]; len(b.first) == 0 {
			b.first = nil
			b.sent()
		}
		return n, nil
	case b.rest == nil:
		return 0, io.EOF
	}
	return b.rest.Read(p)
}

func (b *requestBody) Close() error {
	if b.rest == nil {
		return nil
	}
	return b.rest.Close()
}
