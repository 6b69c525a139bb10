package interconnect

import (
	"cmp"
	"context"
	"time"

	"nervix/generated/operation"
)

// Notify sends an event, and returns nil once the handler on the node has accepted it.
func Notify[Q operation.Record](ctx context.Context, h *Hub, node string, op *operation.Event[Q], event Q) (err error) {
	defer h.ended(op.Quota, time.Now(), &err)
	x, err := h.begin(ctx, node, &op.Operation, opening{record: event})
	if err != nil {
		return err
	}
	defer x.close()
	if _, err := x.expect(kindAccepted); err != nil {
		return err
	}
	return x.expectEOF()
}

// HandleEvent registers the receiver of an event. Its context ends with the deadline, or when the sender gives up.
func HandleEvent[Q operation.Record](h *Hub, op *operation.Event[Q], accept func(ctx context.Context, from Peer, event Q) error) error {
	return register(h, &op.Operation, op.Request, func(x *exchange, event Q) error {
		if err := accept(x.ctx, x.peer, event); err != nil {
			return x.outcome(err)
		}
		return x.announce(kindAccepted, 0)
	})
}

// Call sends a request and returns its answer.
func Call[Q, A operation.Record](ctx context.Context, h *Hub, node string, op *operation.Request[Q, A], request Q) (none A, err error) {
	defer h.ended(op.Quota, time.Now(), &err)
	x, err := h.begin(ctx, node, &op.Operation, opening{record: request})
	if err != nil {
		return none, err
	}
	defer x.close()
	return receiveLast(x, op.Answer)
}

func (h *Hub) ended(quota operation.Quota, began time.Time, err *error) {
	h.config.Ended(quota, time.Since(began), *err)
}

// HandleCall registers who answers a request. Its context ends with the deadline, or when the caller gives up.
func HandleCall[Q, A operation.Record](h *Hub, op *operation.Request[Q, A], respond func(ctx context.Context, from Peer, request Q) (A, error)) error {
	return register(h, &op.Operation, op.Request, func(x *exchange, request Q) error {
		answer, err := respond(x.ctx, x.peer, request)
		if err != nil {
			return x.outcome(err)
		}
		// The request is over. If it stayed charged, answers could all wait for each other's memory.
		x.received.release()
		return x.send(answer)
	})
}

// Seed is where some node of the cluster is expected.
type Seed struct {
	// Endpoint is a host:port whose host the certificate must name.
	Endpoint string
	// Address, if set, is dialled instead: one of the addresses that the endpoint resolved to.
	Address string
}

// Bootstrap calls a seed on a connection of its own. It returns the node that the certificate names,
// which may be this one, and the answer. The deadline of the operation begins after the setup.
func Bootstrap[Q, A operation.Record](ctx context.Context, h *Hub, seed Seed, op *operation.Request[Q, A], request Q) (_ Peer, none A, _ error) {
	if !h.enter() {
		return Peer{}, none, context.Cause(h.life)
	}
	defer h.tasks.Done()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(h.life, cancel)()
	l, err := h.connect(ctx, "", seed, op.Quota.Class())
	if err != nil {
		return Peer{}, none, cmp.Or(context.Cause(h.life), err)
	}
	defer l.close()
	x := h.newExchange(ctx, &h.out, &op.Operation, l.peer)
	defer x.close()
	x.link = l
	if err := x.start(opening{record: request}); err != nil {
		return l.peer, none, err
	}
	answer, err := receiveLast(x, op.Answer)
	return l.peer, answer, err
}

// receiveLast returns the record that ends a response.
func receiveLast[A operation.Record](x *exchange, decoder operation.Decoder[A]) (none A, _ error) {
	answer, err := receive(x, decoder, terms{urgent: true})
	if err == nil {
		err = x.expectEOF()
	}
	if err != nil {
		return none, err
	}
	return answer, nil
}
