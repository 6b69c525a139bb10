package node

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/message"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/forward"
	"nervix/runtime/node/operator"
	"nervix/runtime/relay"
	"nervix/runtime/report"
)

// Outlet is the task that sends the batches of a relay to another cluster node. Its inbox gives the bound for each
// branch and the back pressure.
//
// An outlet to consumers is attached even if they are DETACHED. The relay over there then acknowledges as that of a
// single node does.
type Outlet struct {
	operator.NoHooks
	Task   *Task
	Sender *forward.Sender
	// produced is the relay whose producers publish into the inbox; nil for an outlet of the owner.
	produced *relay.Relay
	failing  bool
	// started tells that the graph is linked, so that a barrier finds all that feeds the outlet.
	started atomic.Bool

	mu     sync.Mutex
	probes map[uint64]*asked
}

// asked is a barrier that another node waits for.
type asked struct {
	*barrier
	from *upstream
	at   time.Time // of the last question
}

// NewOutlet makes the outlet of a channel. See forward.Port.NewSender for skipsWait.
func NewOutlet(env *operator.Environment, port *forward.Port, c forward.Channel, skipsWait func() bool) *Outlet {
	source := env.Relay(c.Relay)
	o := &Outlet{Task: newChannelTask(env, c), Sender: port.NewSender(c, env.Shape(c.Relay), skipsWait), probes: map[uint64]*asked{}}
	consumer := &relay.Consumer{Inbox: relay.NewInbox(source.Capacity, o.Task.notify), Attached: !o.Task.forSubscribers, Subscribed: o.Task.forSubscribers}
	if consumer.Attached {
		consumer.Lost = o.countLost
	}
	if c.Role == message.RoleProduced {
		o.produced, source = source, relay.New(source.Name, source.Schema, 1)
	}
	o.Task.work, o.Task.inputs = o, []*input{{relay: source, consumer: consumer}}
	return o
}

// newChannelTask makes the task of an inlet or an outlet. It goes by the name of its relay.
func newChannelTask(env *operator.Environment, c forward.Channel) *Task {
	t := newTask(env, revision.Identity{Kind: revision.NodeKindRelay, Name: c.Relay})
	t.forSubscribers = c.Role == message.RoleWatched
	return t
}

// Inbox returns what the producers of the relay publish into, when the outlet leads to its owner.
func (o *Outlet) Inbox() relay.Publisher { return o.Task.inputs[0].consumer.Inbox }

// Serve tells what the nodes behind the outlet need. It counts from the next Link on.
func (o *Outlet) Serve(needs operator.Needs) { o.Task.needs = needs }

// serves reports whether a node behind the outlet has a need.
func (o *Outlet) serves(need operator.Needs) bool {
	return operator.Needs(o.Task.asked.Load())&need != 0
}

// joinedBytes bounds a joined batch. Beyond it, the bytes of a delivery cost far more than its offer and answer.
const joinedBytes = 1 << 20

func (o *Outlet) Consume(ctx context.Context, _ int, b *batch.Batch, _ []arrow.Array) {
	for _, parts := range o.gather(b) {
		o.sendJoined(ctx, parts)
	}
}

// gather returns the parts of one delivery: a batch and those that have queued behind it. One that is too large for
// that is a second delivery. It waits for none, so no row comes later for being joined.
func (o *Outlet) gather(b *batch.Batch) [][]*batch.Batch {
	inbox, parts, size := o.Task.inputs[0].consumer.Inbox, []*batch.Batch{b}, columnar.Bytes(b.Columns)
	for queued := inbox.Len(); queued > 0 && size < joinedBytes && !o.Task.forSubscribers; queued-- {
		next := inbox.Take()
		if next == nil {
			break
		}
		o.Task.worked++ // a barrier counts the batches before it
		if size += columnar.Bytes(next.Columns); size > joinedBytes {
			return [][]*batch.Batch{parts, {next}}
		}
		parts = append(parts, next)
	}
	return [][]*batch.Batch{parts}
}

func (o *Outlet) sendJoined(ctx context.Context, parts []*batch.Batch) {
	b, err := batch.Concat(parts)
	if err != nil {
		o.Task.host.Internal(err, 0)
		return
	}
	// The other node would learn too late that a row is abandoned. A copy of a state gets all that its owner has.
	retained := o.serves(operator.NeedsPositions)
	if retained && o.Task.inputs[0].relay.State() == nil {
		if b = o.Task.host.withoutAbandoned(b); b.Rows == 0 {
			return
		}
	}
	o.send(ctx, b, retained, b.Rows-b.Acks.Unawaited(b.Rows))
}

// Resume offers again the rows that a drain has passed by. It is for an outlet that outlives a change, and does not wait.
func (o *Outlet) Resume() {
	o.Task.offer(func(ctx context.Context) { o.send(ctx, nil, false, 0) })
}

// send reports the first of failures in a row. Rows that the sender keeps have not failed.
func (o *Outlet) send(ctx context.Context, b *batch.Batch, positions bool, awaited int) {
	lost, err := o.Sender.Send(ctx, b, positions)
	if o.Task.forSubscribers {
		return
	}
	if lost > 0 {
		o.countLost(lost)
		o.Task.lost += lost
	}
	failed := err != nil && lost+awaited > 0
	if failed && !o.failing && ctx.Err() == nil {
		o.Task.host.General(report.GeneralError, err, lost+awaited)
	}
	o.failing = failed || o.failing && b == nil
}

// countLost makes the series at the first loss, as for every other kind of loss.
func (o *Outlet) countLost(rows int) {
	if rows > 0 {
		report.CountLost(o.Task.env.Metrics, metric.LossForwarded, rows)
		o.Task.host.CountDropped(rows)
	}
}

func (o *Outlet) Start() { o.started.Store(true) }

func (o *Outlet) Stop(err error) {
	for _, b := range o.Sender.Unsent() {
		o.countLost(b.Rows)
		o.Task.lost += b.Rows
		b.Acks.Resolve(err)
	}
	o.Sender.Close()
}

// PassToOwner halts an outlet to the former owner of a relay. What it has not sent goes to the outlet that leads to the
// new owner, or without one into the relay itself. That outlet and the consumers of the relay are attached.
func (o *Outlet) PassToOwner(next *Outlet) {
	if next == nil {
		o.redirect(o.produced)
	} else {
		o.redirect(next.Task.inputs[0].relay)
	}
}

// PassToConsumers halts an outlet to the former owner of some consumers. What it has not sent goes to their successors,
// which take its place at the relay. They are not attached yet.
func (o *Outlet) PassToConsumers(successors []*Task) {
	own := o.Task.inputs[0]
	only := relay.New(own.relay.Name, own.relay.Schema, 1)
	var consumers []*relay.Consumer
	for _, t := range successors {
		t.open()
		for _, in := range t.inputs {
			if in.relay == own.relay {
				consumers = append(consumers, in.consumer)
			}
		}
	}
	only.Replace(nil, consumers...)
	o.redirect(only)
	own.relay.Replace(own.consumer, consumers...)
}

func (o *Outlet) redirect(to *relay.Relay) {
	Halt([]*Task{o.Task})
	o.Task.inputs[0].consumer.Inbox.Redirect(successor{o, to}, o.Sender.Unsent())
}

// successor takes the rows of an outlet that has ended. Those that a source awaits fail: the former owner may have
// taken earlier ones, and these must not overtake their repetition.
type successor struct {
	of *Outlet
	to *relay.Relay
}

// Publish implements relay.Publisher.
func (s successor) Publish(ctx context.Context, b *batch.Batch) error {
	if b = forward.Unawaited(b, ack.ErrStopped); b.Rows == 0 {
		return nil
	}
	rows := b.Rows
	err := s.to.Inherit(ctx, b)
	if err != nil {
		s.of.countLost(rows)
	}
	return err
}

const (
	// probeWait is how long the answer to a probe waits for its barrier.
	probeWait = 20 * time.Millisecond
	// probeMemory is how long a barrier is kept for which nobody asks any more.
	probeMemory = 30 * time.Second
)

// Probe sends a barrier through all that feeds the outlet. It returns what the barrier has learnt once the rows before
// it are admitted on the other node. Until then it returns nil, and is called again with the same number.
func (o *Outlet) Probe(ctx context.Context, number uint64, known message.Barrier) *message.Barrier {
	if !o.started.Load() {
		return nil
	}
	b := o.barrierOf(number, known)
	select {
	case <-b.done:
	case <-time.After(probeWait):
		return nil
	case <-ctx.Done():
		return nil
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	delete(o.probes, number)
	return &b.Barrier
}

func (o *Outlet) barrierOf(number uint64, known message.Barrier) *barrier {
	o.mu.Lock()
	defer o.mu.Unlock()
	now, from := time.Now(), o.Task.upstream[operator.Left].Load()
	// A change of the graph may have ended the task at which the barrier stood.
	if found := o.probes[number]; found != nil && found.from == from {
		found.at = now
		return found.barrier
	}
	for other, old := range o.probes {
		if now.Sub(old.at) > probeMemory {
			delete(o.probes, other)
		}
	}
	b := &barrier{Probe: operator.Probe{Barrier: known}, hops: from.hops, done: make(chan struct{})}
	o.probes[number] = &asked{b, from, now}
	b.send()
	return b
}
