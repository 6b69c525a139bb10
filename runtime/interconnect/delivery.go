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
// The body stays the caller's memory. Granted tells that the node may have taken the body, also after an error.
// With a nil kept, the stream ends with the delivery.
func Deliver[Q, A operation.Record](ctx context.Context, h *Hub, node string, op *operation.Delivery[Q, A], request Q, body []byte, kept *KeptStream) (answer A, granted bool, err error) {
	if len(body) > op.Limit {
		return answer, false, (&failure.ExchangeUnencodable{Operation: op.Name}).WithCause(tooLarge(int64(len(body)), op.Limit))
	}
	x := kept.take()
	again := x != nil
	if !again {
		if x, err = h.beginDelivery(ctx, node, &op.Operation, request, len(body), kept.busy()); err != nil {
			return answer, false, err
		}
	}
	unfollow := x.follow(ctx)
	d := delivery{x: x, body: body}
	if again {
		err = d.offerAgain(request)
	}
	var length int64
	if err == nil {
		length, err = d.awaitAnswer()
	}
	if err == nil {
		var held charge
		answer, held, err = decode(x, length, op.Answer, terms{urgent: true})
		held.release()
	}
	kept.put(x, unfollow() && err == nil && d.kept)
	return answer, d.accepted || d.sent && err != nil, err
}

// beginDelivery opens a stream with an offer. The context governs only that, since a kept stream outlives it.
func (h *Hub) beginDelivery(ctx context.Context, node string, op *operation.Operation, request operation.Record, length int, keep bool) (*exchange, error) {
	life, end := context.WithCancelCause(context.WithoutCancel(ctx))
	defer context.AfterFunc(ctx, func() { end(context.Cause(ctx)) })()
	var suffix []byte
	if keep {
		suffix = appendHeader(nil, kindKeep, 0)
	}
	return h.begin(life, node, op, opening{request, appendHeader(suffix, kindBody, int64(length)), true})
}

// delivery is one body at its sender.
type delivery struct {
	x    *exchange
	body []byte
	// sent tells that the body has left. The others tell what the receiver has said.
	sent, accepted, kept bool
}

// offerAgain offers on a kept stream. A small body goes in the same write, so that the receiver wakes once.
func (d *delivery) offerAgain(request operation.Record) error {
	x := d.x
	x.deadline.Reset(x.op.Deadline)
	frame, held, err := x.encode(request)
	if err != nil {
		return err
	}
	defer held.release()
	x.offered = appendHeader(append(x.offered[:0], frame...), kindBody, int64(len(d.body)))
	if len(d.body) > operation.KeptBody {
		_, err = x.Write(x.offered)
		return err
	}
	x.offered = append(x.offered, d.body...)
	d.send(x.offered)
	return nil
}

// send writes bytes that end with the body, and begins the wait for the answer.
func (d *delivery) send(p []byte) {
	x := d.x
	d.sent = true
	x.deadline.Stop()
	// The answer can overtake the end of the write. If the write really failed, so does the read.
	_, _ = x.Write(p)
	wait := x.op.Deadline
	// Without a grant the node may be dead, so the wait stays short. The next offer asks first.
	if d.accepted && x.link.wide && len(d.body) > operation.StreamWindow {
		wait += x.op.Progress // a wide window takes the body long before a slow network has carried it
	}
	x.deadline.Reset(wait)
}

// awaitAnswer sends the body if the receiver asks for it, and returns the length of the answer.
func (d *delivery) awaitAnswer() (int64, error) {
	for {
		switch k, length, err := d.x.next(); {
		case err != nil || k == kindRecord:
			return length, err
		case k == kindAccepted && !d.accepted:
			if d.accepted = true; !d.sent {
				d.send(d.body)
			}
		case k == kindKeep && d.accepted && !d.kept:
			d.kept = true
		default:
			return 0, misplaced()
		}
	}
}

// Offer is a body that the receiver has not taken yet.
type Offer struct {
	// Length is the exact size of the body.
	Length int
	// Arrived tells that the body has come with its offer. Its sender cannot know whether it was taken until it has the
	// answer, so a handler that will not take it should say so at once.
	Arrived bool

	in *reception
}

// reception is the receiving end of a stream of deliveries.
type reception struct {
	x *exchange
	// keep tells that the sender has asked to keep the stream. room is for its next body, and empty before the first answer.
	keep bool
	room charge
	// body and taken are of the present offer.
	body  []byte
	taken bool
}

// Ended returns a channel that is closed once no further body can come on the stream of the offer. A stream is kept only after
// a body that was taken. If the sender asked to keep it, the sender has its last answer by then, or is out of reach.
func (o Offer) Ended() <-chan struct{} { return o.in.x.ctx.Done() }

// Accept waits for room for the body and its decoded form, grants the delivery, and returns the body.
// The room stays reserved until release is called, also after the handler has returned. A handler
// calls Accept at most once.
func (o Offer) Accept() (body []byte, release func(), err error) {
	in, x := o.in, o.in.x
	held := in.room
	if in.room = (charge{}); !o.Arrived {
		held.release()
		if held, err = x.reserve(2*o.Length, terms{patient: true}); err != nil {
			return nil, nil, err
		}
		if err = x.announce(kindAccepted, 0); err == nil {
			err = in.readBody(o.Length)
		}
	}
	if x.hub.grants.Add(1); err != nil {
		held.release()
		return nil, nil, err
	}
	in.taken = true
	return in.body, sync.OnceFunc(held.release), nil
}

func (in *reception) readBody(length int) error {
	x := in.x
	x.deadline.Stop()
	defer x.deadline.Reset(x.op.Deadline)
	in.body = make([]byte, length)
	if _, err := io.ReadFull(x, in.body); err != nil {
		return x.explain(err)
	}
	return nil
}

// readOffer reads what follows the record of an offer.
func (in *reception) readOffer() (Offer, error) {
	x := in.x
	k, length, err := x.next()
	if err == nil && k == kindKeep {
		in.keep = true
		k, length, err = x.next()
	}
	switch {
	case err != nil:
		return Offer{}, err
	case k != kindBody:
		return Offer{}, misplaced()
	case length > int64(x.op.Limit):
		return Offer{}, tooLarge(length, x.op.Limit)
	}
	offer := Offer{Length: int(length), Arrived: in.room.bytes > 0 && length <= operation.KeptBody, in: in}
	if offer.Arrived {
		err = in.readBody(offer.Length)
	}
	return offer, err
}

// answer ends a delivery in one write, and reports whether the stream is kept.
func (in *reception) answer(offer Offer, record operation.Record) (kept bool, _ error) {
	x := in.x
	x.received.release()
	frame, held, err := x.encode(record)
	if err != nil {
		return false, err
	}
	defer held.release()
	var before []byte
	if in.taken && offer.Arrived {
		before = appendHeader(before, kindAccepted, 0)
	}
	if in.taken && in.keep && x.way.admitted[x.op.Quota].halfFree() {
		in.room, err = x.reserve(2*operation.KeptBody, terms{spare: true})
		if kept = err == nil; kept {
			before = appendHeader(before, kindKeep, 0)
		}
	}
	if in.body, in.taken = nil, false; !in.keep {
		x.flush = withTheEnd
	}
	_, err = x.Write(append(before, frame...))
	return kept, err
}

// HandleDelivery registers the receiver of a delivery. Order, admission and acknowledgements are its own.
func HandleDelivery[Q, A operation.Record](h *Hub, op *operation.Delivery[Q, A], take func(ctx context.Context, from Peer, request Q, offer Offer) (A, error)) error {
	return register(h, &op.Operation, op.Request, func(x *exchange, request Q) error {
		in := &reception{x: x}
		defer in.room.release()
		for {
			offer, err := in.readOffer()
			if err != nil {
				return err
			}
			answer, err := take(x.ctx, x.peer, request, offer)
			if err != nil {
				return x.outcome(err)
			}
			kept, err := in.answer(offer, answer)
			if err != nil || !in.keep {
				return err
			}
			// The sender ends the stream even if it is not kept: only that shows that the answer has arrived.
			x.deadline.Reset(op.Deadline)
			length, err := x.expect(kindRecord)
			if err != nil || !kept {
				return nil // a sender ends its stream with a reset
			}
			if request, x.received, err = decode(x, length, op.Request, terms{}); err != nil {
				return err
			}
		}
	})
}
