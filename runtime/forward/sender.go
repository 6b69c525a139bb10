package forward

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/message"
	"nervix/generated/metric"
	"nervix/generated/operation"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/clock"
	"nervix/runtime/interconnect"
)

// retryPause lies between an offer that got no answer and the next one.
const retryPause = 50 * time.Millisecond

// keptBuffer bounds the memory that a sender keeps between two batches.
const keptBuffer = 2 << 20

// Sender is the sending end of a channel. One goroutine sends; Waiting is safe for concurrent use.
type Sender struct {
	port    *Port
	channel Channel
	shape   Shape
	// skipsWait tells that a drain waits for the sender.
	skipsWait func() bool

	id, sequence uint64
	// receiver and epoch are those of the last answer; 0 before.
	receiver, epoch uint64
	// trouble is why the last offer did not reach a receiver; nil if it did.
	trouble error
	buffer  bytes.Buffer
	stream  interconnect.KeptStream
	unsent  []*batch.Batch
	// place is for an awaited batch beyond mostAwaited.
	place chan struct{}

	since       atomic.Pointer[time.Time] // nil while no batch is on its way
	reason      atomic.Pointer[string]
	rows, bytes prometheus.Counter
	unwatch     func()
}

// Why a batch waits.
var (
	waitsForRoom   = "there is no room in the relay"
	waitsForNode   = "the receiver does not answer the sender"
	waitsForDomain = "the domain does not run there"
)

// errAbsent is the trouble of a sender whose peer answers, but does not run the domain.
var errAbsent = errors.New("the domain does not run there")

// NewSender returns the sender of a channel. While skipsWait says so, it waits for no node that is lost
// or does not run the domain.
func (p *Port) NewSender(c Channel, shape Shape, skipsWait func() bool) *Sender {
	s := &Sender{port: p, channel: c, shape: shape, skipsWait: skipsWait, id: p.numbers.Add(1), place: make(chan struct{}, 1), unwatch: func() {}}
	metrics, labels := p.config.Metrics, metric.ChannelLabels{Domain: c.Domain, Relay: c.Relay, Node: c.Peer}
	s.rows, s.bytes = metrics.ForwardedRowsTotal.With(labels), metrics.ForwardedBytesTotal.With(labels)
	if c.Role != message.RoleWatched {
		s.unwatch = metrics.ForwardWaitSeconds.Watch(labels, func() float64 {
			waited, _ := s.Waiting()
			return waited.Seconds()
		})
	}
	return s
}

// Close ends the sender. Rows that are admitted stay awaited.
func (s *Sender) Close() { s.unwatch() }

// Channel returns the channel of the sender.
func (s *Sender) Channel() Channel { return s.channel }

// Waiting returns how long the batch on its way has waited, and why; 0 without one.
func (s *Sender) Waiting() (time.Duration, string) {
	since := s.since.Load()
	if since == nil {
		return 0, ""
	}
	return time.Since(*since), *cmp.Or(s.reason.Load(), &waitsForNode)
}

// Send takes over a batch and returns once the peer has admitted it. With positions, state behind the channel can tell
// a repeated row. With an error the shares that were not admitted have failed, and lost counts those of their rows
// that no source delivers again.
//
// Neither the end of the context nor the loss of the peer loses such a row that the peer has certainly not got. It stays
// open for the next owner, in Unsent, or else goes first in the next call. The batch may be nil for that.
func (s *Sender) Send(ctx context.Context, b *batch.Batch, positions bool) (lost int, err error) {
	s.since.Store(new(time.Now()))
	defer s.since.Store(nil)
	var queue []*batch.Batch
	keeps := len(s.unsent) > 0 && s.skipsWait() && s.peerIsLost()
	if keeps {
		err = s.unreached()
	} else {
		queue = s.Unsent()
	}
	if b != nil {
		queue = append(queue, pieces(b)...)
	}
	stream := &s.stream
	if slices.ContainsFunc(queue, func(piece *batch.Batch) bool { return piece.Acks.Unawaited(piece.Rows) > 0 }) {
		// A piece that was sent unasked to a dead node fails with those behind it, and no source would deliver these rows again.
		stream.Close()
		stream = nil
	}
	for _, piece := range queue {
		// After a failure no piece is sent: it must not overtake the repetition of the one before.
		rest, doubtful := piece, false
		if err == nil {
			rest, err = s.send(ctx, piece, positions, stream)
			doubtful, keeps = errors.Is(err, failure.CodeDeliveryIndeterminate), err != nil && (ctx.Err() != nil || s.peerIsLost())
		}
		if err == nil {
			rest.Acks.Resolve(nil)
		} else if rest = Unawaited(rest, err); !keeps || doubtful {
			lost += rest.Rows
			rest.Acks.Resolve(err)
		} else if rest.Rows > 0 {
			s.unsent = append(s.unsent, rest)
		}
	}
	return lost, err
}

// peerIsLost reports whether the last offer has failed, and the cluster goes on without the peer. No viewer has a successor.
func (s *Sender) peerIsLost() bool {
	return s.trouble != nil && s.channel.Role != message.RoleWatched && s.port.Node(s.channel.Peer).Lost
}

// Unsent takes the rows that Send has kept, in order. The caller settles them.
func (s *Sender) Unsent() (batches []*batch.Batch) {
	batches, s.unsent = s.unsent, nil
	return batches
}

// Unawaited fails the rows of a batch that their sources deliver again, and returns the others with their shares.
func Unawaited(b *batch.Batch, err error) *batch.Batch {
	return without(b, func(share ack.Share) { share.Resolve(err) })
}

// without takes the awaited rows out of a batch, and passes their shares to a function.
func without(b *batch.Batch, use func(ack.Share)) *batch.Batch {
	if b.Acks.Unobserved() {
		return b
	}
	var kept []int32
	for row := range b.Rows {
		if b.Acks.Row(row).Awaited() {
			use(b.Acks.Remove(row))
		} else {
			kept = append(kept, int32(row))
		}
	}
	if kept == nil {
		return &batch.Batch{}
	}
	return b.Take(kept)
}

// send delivers one piece. It returns the rows whose shares are open, and on which the peer will not report.
func (s *Sender) send(ctx context.Context, b *batch.Batch, positions bool, stream *interconnect.KeptStream) (rest *batch.Batch, _ error) {
	s.sequence++
	offer := &message.Offer{Channel: s.channel.Message(), Sender: s.id, Sequence: s.sequence}
	t := s.shape.tableOf(b)
	shares := t.addShares(b)
	if positions && shares != nil {
		offer.Logs = t.addPositions(b)
	}
	if s.buffer.Reset(); s.buffer.Cap() > keptBuffer && b.Size < keptBuffer/2 {
		s.buffer = bytes.Buffer{}
	}
	err := s.shape.encode(&s.buffer, t, b)
	if err == nil && shares != nil {
		offer.Registration, err = s.register(ctx, shares)
	}
	if err != nil {
		return b, err
	}
	if err = s.deliver(ctx, offer, stream); err == nil {
		s.rows.Add(float64(b.Rows))
		s.bytes.Add(float64(s.buffer.Len()))
	}
	if offer.Registration == 0 {
		return b, err
	}
	rest = without(b, func(ack.Share) {}) // They are registered.
	s.port.awaited.conclude(offer.Registration, s.epoch, err)
	return rest, err
}

// deliver offers the body until its fate is known. With a nil stream it asks first.
func (s *Sender) deliver(ctx context.Context, offer *message.Offer, stream *interconnect.KeptStream) error {
	state := machine.DeliveryStateInitial
	for {
		if ctx.Err() != nil || s.hopeless() {
			return s.withdraw(ctx, offer, state)
		}
		offer.Stamp, offer.Receiver = s.port.stamp(s.channel.Domain), s.receiver
		verdict, granted, err := interconnect.Deliver(ctx, s.port.config.Hub, s.channel.Peer, operation.RelayDelivery, offer, s.buffer.Bytes(), stream)
		if next, allowed := state.Next(machine.DeliveryEventGranted); granted && allowed {
			state = next
		}
		if err != nil {
			if s.buffer.Len() > operation.RelayDelivery.Limit {
				return err
			}
			if ctx.Err() == nil || s.trouble == nil { // the end of the wait must not hide why it was so long
				s.trouble = err
			}
			s.reason.Store(&waitsForNode)
			clock.Sleep(ctx, retryPause)
			continue
		}
		if decided, err := s.judge(verdict, state); decided {
			return err
		}
		stream.Close() // the body must not travel again with the repeated offer
	}
}

// judge reads the answer to an offer.
func (s *Sender) judge(verdict *message.Verdict, state machine.DeliveryState) (decided bool, _ error) {
	restarted := s.epoch != 0 && verdict.Epoch != s.epoch
	if restarted {
		s.port.awaited.fail(func(p *pending) bool { return p.node == s.channel.Peer && p.epoch != 0 && p.epoch != verdict.Epoch })
		s.receiver = 0
	}
	s.trouble, s.epoch = nil, verdict.Epoch
	if verdict.Standing == message.StandingStranger {
		s.receiver = verdict.Receiver
	}
	switch {
	case (restarted || verdict.Standing == message.StandingStranger) && state != machine.DeliveryStateOpening:
		return true, s.indeterminate()
	case verdict.Standing == message.StandingAdmitted:
		s.reason.Store(nil)
		return true, nil
	case verdict.Standing == message.StandingRefused:
		return true, errorOf(verdict.Fault)
	case verdict.Standing == message.StandingAbsent:
		s.trouble = errAbsent
		s.reason.Store(&waitsForDomain)
	case verdict.Standing == message.StandingWaiting:
		s.reason.Store(&waitsForRoom)
	}
	return false, nil
}

// hopeless reports whether a batch is given up without another offer. A viewer never holds a relay for a silent node.
func (s *Sender) hopeless() bool {
	switch {
	case s.trouble == nil:
		return false
	case s.channel.Role == message.RoleWatched:
		return s.port.Node(s.channel.Peer).Silent || s.gaveUpOnAbsent()
	}
	return s.skipsWait() && (s.peerIsLost() || s.gaveUpOnAbsent())
}

// gaveUpOnAbsent gives up one batch for each answer that the domain does not run. The next one asks again.
func (s *Sender) gaveUpOnAbsent() bool {
	absent := s.trouble == errAbsent
	if absent {
		s.trouble = nil
	}
	return absent
}

// withdraw fences an offer, and returns nil if it was admitted first.
func (s *Sender) withdraw(ctx context.Context, offer *message.Offer, state machine.DeliveryState) error {
	if state == machine.DeliveryStateOpening {
		return s.unreached()
	}
	if s.port.Node(s.channel.Peer).Silent {
		return s.indeterminate()
	}
	switch verdict, err := interconnect.Call(context.WithoutCancel(ctx), s.port.config.Hub, s.channel.Peer, operation.RelayCancellation, offer); {
	case err != nil || verdict.Standing == message.StandingStranger:
		return s.indeterminate()
	case verdict.Standing == message.StandingAdmitted:
		return nil
	default:
		return errorOf(verdict.Fault)
	}
}

func (s *Sender) unreached() error {
	return (&failure.DeliveryRefused{Node: s.channel.Peer, Relay: s.channel.Relay, Reason: "it was not reached in time"}).WithCause(s.trouble)
}

func (s *Sender) indeterminate() error {
	return (&failure.DeliveryIndeterminate{Node: s.channel.Peer, Relay: s.channel.Relay}).WithCause(s.trouble)
}
