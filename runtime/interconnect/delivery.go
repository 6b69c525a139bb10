package interconnect

import (
	"context"
	"io"
	"sync"

	"nervix/generated/failure"
	"nervix/generated/operation"
)

// Deliver offers a body, sends it once the node has reserved room, and returns the answer. The node may
// answer without taking the body. The deadline bounds the wait for the grant, and again for the answer.
// The body stays the caller's memory. Granted tells that the node may have the body, also after an error.
func Deliver[Q, A operation.Record](ctx context.Context, h *Hub, node string, op *operation.Delivery[Q, A], request Q, body []byte) (none A, granted bool, _ error) {
	if len(body) > op.Limit {
		return none, granted, (&failure.ExchangeUnencodable{Operation: op.Name}).WithCause(tooLarge(int64(len(body)), op.Limit))
	}
	x, err := h.begin(ctx, node, &op.Operation, opening{request, appendHeader(nil, kindBody, int64(len(body))), true})
	if err != nil {
		return none, granted, err
	}
	defer x.close()
	k, length, err := x.next()
	if err == nil && k == kindAccepted {
		granted = true
		x.deadline.Stop()
		// The answer can overtake the end of the write. If the write really failed, so does the read.
		_, _ = x.Write(body)
		wait := op.Deadline
		if x.link.wide && len(body) > operation.StreamWindow {
			wait += op.Progress // a wide window takes the body long before a slow network has carried it
		}
		x.deadline.Reset(wait)
		k, length, err = x.next()
	}
	if err != nil {
		return none, granted, err
	}
	if k != kindRecord {
		return none, granted, misplaced()
	}
	answer, held, err := decode(x, length, op.Answer, terms{urgent: true})
	held.release()
	return answer, granted, err
}

// Offer is a body that its sender holds back.
type Offer struct {
	// Length is the exact size of the body.
	Length int

	x *exchange
}

// Accept waits for room for the body and its decoded form, grants the delivery, and returns the body.
// The room stays reserved until release is called, also after the handler has returned. A handler
// calls Accept at most once.
func (o Offer) Accept() (body []byte, release func(), _ error) {
	x := o.x
	held, err := x.reserve(2*o.Length, terms{patient: true})
	if err != nil {
		return nil, nil, err
	}
	x.hub.grants.Add(1)
	x.deadline.Stop()
	defer x.deadline.Reset(x.op.Deadline)
	body = make([]byte, o.Length)
	if err = x.announce(kindAccepted, 0); err == nil {
		_, err = io.ReadFull(x, body)
	}
	if err != nil {
		held.release()
		return nil, nil, x.explain(err)
	}
	return body, sync.OnceFunc(held.release), nil
}

// HandleDelivery registers the receiver of a delivery. Order, admission and acknowledgements are its own.
func HandleDelivery[Q, A operation.Record](h *Hub, op *operation.Delivery[Q, A], take func(ctx context.Context, from Peer, request Q, offer Offer) (A, error)) error {
	return register(h, &op.Operation, op.Request, func(x *exchange, request Q) error {
		length, err := x.expect(kindBody)
		if err != nil {
			return err
		}
		if length > int64(op.Limit) {
			return tooLarge(length, op.Limit)
		}
		answer, err := take(x.ctx, x.peer, request, Offer{int(length), x})
		if err != nil {
			return x.outcome(err)
		}
		x.flush = withTheEnd
		return x.send(answer)
	})
}
