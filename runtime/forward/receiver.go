package forward

import (
	"cmp"
	"context"
	"errors"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/message"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/clock"
	"nervix/runtime/interconnect"
	"nervix/runtime/relay"
)

// Landing is where the batches of a channel go.
type Landing struct {
	Shape
	// Queue takes the batches that are admitted.
	Queue *relay.Inbox
	// Tracker knows their rows until they are settled.
	Tracker *ack.Tracker
}

// Receiver is the receiving end of a channel. It is safe for concurrent use.
type Receiver struct {
	port    *Port
	channel Channel
	landing Landing
	// id is random, so that no sender takes a receiver of a later process for the one that it knows.
	id uint64

	// turn holds a value while an offer is handled, and guards last, logs and streamEnded.
	turn chan struct{}
	last arrival
	logs map[uint64]*ack.Log
	// finishing tells that no further body is taken.
	finishing atomic.Bool
	// streamEnded is of the stream that brought the last body; nil before the first.
	streamEnded <-chan struct{}

	// gate is closed while batches are not admitted.
	gate relay.Gate
	// ready returns once batches may be admitted for the first time.
	ready func(context.Context) error

	moves      atomic.Uint64
	unreported atomic.Int64
	// charged is its part of the account of awaited rows.
	charged atomic.Int64
}

// arrival is the last batch of a channel. It is the watermark, the grant and the verdict in one.
type arrival struct {
	epoch, sender, sequence uint64
	state                   machine.ArrivalState
	// rows and root are those of a RECEIVED batch, and fault is why it was REFUSED or CANCELLED.
	rows  *batch.Batch
	root  *ack.Root
	fault error
	// charge is that of a RECEIVED batch with awaited rows.
	charge int64
	// answered is when its sender was last told how it stands.
	answered time.Time
}

func (a *arrival) move(event machine.ArrivalEvent) bool {
	next, allowed := a.state.Next(event)
	if allowed {
		a.state = next
	}
	return allowed
}

// end fences the last batch, unless it is admitted.
func (r *Receiver) end(event machine.ArrivalEvent, fault error) {
	a := &r.last
	if a.state.Terminal() || !a.move(event) {
		return
	}
	if a.root != nil {
		a.root.Abandon(fault)
	}
	r.refund(a.charge)
	a.rows, a.root, a.fault, a.charge = nil, nil, fault, 0
}

// NewReceiver returns the receiver of a channel, which takes nothing before Listen. Every admission waits for ready,
// which may be nil.
func (p *Port) NewReceiver(c Channel, landing Landing, ready func(context.Context) error) *Receiver {
	if ready == nil {
		ready = func(context.Context) error { return nil }
	}
	return &Receiver{port: p, channel: c, landing: landing, id: rand.Uint64() | 1, turn: make(chan struct{}, 1), logs: map[uint64]*ack.Log{}, ready: ready}
}

// Channel returns the channel of the receiver.
func (r *Receiver) Channel() Channel { return r.channel }

// Listen makes it the receiver of its channel.
func (r *Receiver) Listen() { r.port.change(func() { r.port.receivers[r.channel] = r }) }

// Shut stops the admission until Open, and waits for one that is under way. Senders wait meanwhile.
func (r *Receiver) Shut(ctx context.Context) error { return r.gate.Close(ctx) }

// Open admits batches again.
func (r *Receiver) Open() { r.gate.Open() }

// Finish takes no further body, and waits until the batch that it has is admitted or not offered any more. Its sender
// could not tell the next process whether that batch was admitted. Later batches stay with the sender, so Finish also waits
// for the end of a kept stream, on which they would leave unasked.
func (r *Receiver) Finish(ctx context.Context) {
	r.finishing.Store(true)
	var streamEnded <-chan struct{}
	var answered time.Time
	for waits := true; waits; waits = waits && clock.Sleep(ctx, retryPause/10) {
		select {
		case r.turn <- struct{}{}:
		case <-ctx.Done():
			return
		}
		streamEnded, answered = r.streamEnded, r.last.answered
		waits = r.last.state == machine.ArrivalStateReceived && time.Since(answered) < 2*offerTimeout
		<-r.turn
	}
	if streamEnded != nil {
		select {
		case <-streamEnded:
		case <-time.After(time.Until(answered.Add(offerTimeout))): // the sender is cut off
		case <-ctx.Done():
		}
	}
}

// Close ends the receiver. The outcomes of admitted rows are still reported.
func (r *Receiver) Close() {
	r.port.change(func() {
		if r.port.receivers[r.channel] == r {
			delete(r.port.receivers, r.channel)
		}
	})
	_ = r.Shut(context.Background()) // an admission waits for a moment only
	r.turn <- struct{}{}
	defer func() { <-r.turn }()
	r.end(machine.ArrivalEventCancel, ack.ErrStopped)
	r.logs = nil
}

// Moves counts the batches that were admitted, settled and reported so far.
func (r *Receiver) Moves() uint64 { return r.moves.Load() }

// Reporting reports whether a sender has yet to hear of a settled batch.
func (r *Receiver) Reporting() bool { return r.unreported.Load() > 0 }

// take brings an offered batch as far as it can before the context ends, and writes the verdict.
func (r *Receiver) take(ctx context.Context, from interconnect.Peer, offer *message.Offer, body interconnect.Offer, verdict *message.Verdict) error {
	select {
	case r.turn <- struct{}{}:
		defer func() { <-r.turn }()
	case <-ctx.Done():
		return nil
	}
	if !r.follow(from, offer, verdict) {
		return nil
	}
	if r.last.state == machine.ArrivalStateUnknown {
		if r.finishing.Load() {
			verdict.Standing = message.StandingAbsent
			return nil
		}
		var reserved int64
		if offer.Registration != 0 {
			// The rows are not counted yet, but each has a time of eight bytes in the body.
			if reserved = charge(min(body.Length/8, mostRows)); !r.reserve(ctx, reserved, !body.Arrived) {
				verdict.Standing = message.StandingWaiting
				return nil
			}
		}
		err := r.receive(offer, body)
		if r.refund(reserved - r.last.charge); err != nil {
			return err
		}
	}
	if r.last.state == machine.ArrivalStateReceived {
		r.admit(ctx, from, offer.Registration)
	}
	r.last.tell(verdict)
	return nil
}

// roomPause lies between two looks at a memory budget that has no room.
const roomPause = 10 * time.Millisecond

// reserve charges the budget for a batch, and may wait for room until the context ends. A channel that holds no other
// batch needs no room: its rows may be those that all the others wait for.
func (r *Receiver) reserve(ctx context.Context, bytes int64, waits bool) bool {
	for account := r.port.awaited.account; !account.Take(bytes); {
		if r.charged.Load() == 0 {
			account.Add(bytes)
			break
		}
		if !waits || !clock.Sleep(ctx, roomPause) {
			return false
		}
	}
	r.charged.Add(bytes)
	return true
}

func (r *Receiver) refund(bytes int64) {
	r.charged.Add(-bytes)
	r.port.awaited.account.Add(-bytes)
}

// follow makes the batch of an offer the last one. It returns false, with a verdict, for an offer that came too late.
func (r *Receiver) follow(from interconnect.Peer, offer *message.Offer, verdict *message.Verdict) bool {
	order := cmp.Or(cmp.Compare(offer.Sender, r.last.sender), cmp.Compare(offer.Sequence, r.last.sequence))
	switch {
	case r.logs == nil:
		verdict.Standing, verdict.Receiver = message.StandingStranger, 0
		return false
	case from.Epoch != r.last.epoch || order > 0:
		r.end(machine.ArrivalEventCancel, ack.ErrStopped)
		r.last = arrival{epoch: from.Epoch, sender: offer.Sender, sequence: offer.Sequence, state: machine.ArrivalStateInitial}
	case order < 0:
		verdict.Standing, verdict.Fault = message.StandingRefused, faultOf(r.port.refusal(r.channel, "a later one has come"))
		return false
	}
	return true
}

// receive takes and decodes the body. The transport's memory is returned before the batch waits: batches that wait
// could otherwise use up what those need that they wait for.
func (r *Receiver) receive(offer *message.Offer, body interconnect.Offer) error {
	a := &r.last
	a.move(machine.ArrivalEventOpened)
	data, release, err := body.Accept()
	if err != nil {
		a.move(machine.ArrivalEventLost)
		return err
	}
	defer release()
	r.streamEnded = body.Ended()
	a.move(machine.ArrivalEventBody)
	rows, rest, err := r.landing.decode(data)
	switch {
	case err != nil:
	case offer.Registration == 0:
		a.root = ack.Forwarded(1, r.landing.Tracker, nil)
		rows.Acks = ack.Uniform(a.root, rows.Rows)
	default:
		a.root, err = rest.shares(rows, r.landing.Tracker, r.logsOf(offer))
	}
	if a.rows = rows; err != nil {
		r.end(machine.ArrivalEventRefuse, r.port.refusal(r.channel, err.Error()))
	} else if offer.Registration != 0 {
		a.charge = charge(a.root.Len())
	}
	return nil
}

// logsOf returns the logs of an offer, brought up to date. A channel has logs of its own, because a committed offset
// must not go back, and another channel may be behind.
func (r *Receiver) logsOf(offer *message.Offer) []*ack.Log {
	logs := make([]*ack.Log, len(offer.Logs))
	for i, told := range offer.Logs {
		if r.logs[told.ID] == nil {
			r.logs[told.ID] = &ack.Log{ID: told.ID}
		}
		logs[i] = r.logs[told.ID]
		logs[i].Set(told.Committed, told.Opened)
	}
	return logs
}

// admit puts the received batch into the queue, unless the context ends first.
func (r *Receiver) admit(ctx context.Context, from interconnect.Peer, registration uint64) {
	if r.ready(ctx) != nil || r.gate.Enter(ctx) != nil {
		return
	}
	defer r.gate.Leave()
	a := &r.last
	var held *holding
	if registration != 0 {
		held = r.port.prepare(from, registration, a.root, r)
	}
	switch err := r.landing.Queue.Put(ctx, a.rows); {
	case err == nil:
		r.moves.Add(1)
		a.move(machine.ArrivalEventAdmit)
		a.rows, a.root, a.charge = nil, nil, 0 // the holding has the charge now
		r.port.hold(held)
	case errors.Is(err, failure.CodeConsumerEnded):
		r.end(machine.ArrivalEventRefuse, err)
	}
}

// cancel fences the batch of an offer unless it is admitted, and writes the verdict.
func (r *Receiver) cancel(ctx context.Context, from interconnect.Peer, offer *message.Offer, verdict *message.Verdict) error {
	select {
	case r.turn <- struct{}{}:
		defer func() { <-r.turn }()
	case <-ctx.Done():
		return ctx.Err()
	}
	if r.follow(from, offer, verdict) {
		r.end(machine.ArrivalEventCancel, ack.ErrStopped)
		r.last.tell(verdict)
	}
	return nil
}

func (a *arrival) tell(verdict *message.Verdict) {
	switch a.answered = time.Now(); {
	case a.state == machine.ArrivalStateAdmitted:
		verdict.Standing = message.StandingAdmitted
	case a.state.Terminal():
		verdict.Standing, verdict.Fault = message.StandingRefused, faultOf(a.fault)
	default:
		verdict.Standing = message.StandingWaiting
	}
}
