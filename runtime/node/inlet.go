package node

import (
	"context"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/message"
	"nervix/runtime/batch"
	"nervix/runtime/clock"
	"nervix/runtime/forward"
	"nervix/runtime/node/operator"
	"nervix/runtime/relay"
)

// Inlet is the task that gives a relay the batches that another cluster node sends.
type Inlet struct {
	operator.NoHooks
	Task *Task
	// Receiver admits the batches into the inbox. It may listen before the task starts.
	Receiver *forward.Receiver

	port  *forward.Port
	into  *relay.Relay
	shape forward.Shape
	// copied is the state that has got the rows of the owner, or is getting them.
	copied *relay.State

	// life bounds the questions that the inlet asks the other node, and its waits for room.
	life   context.Context
	end    context.CancelCauseFunc
	asking sync.WaitGroup
}

// NewInlet makes the inlet of a channel into a relay, whose rows have a shape.
func NewInlet(env *operator.Environment, port *forward.Port, c forward.Channel, into *relay.Relay, shape forward.Shape) *Inlet {
	i := &Inlet{Task: newChannelTask(env, c), port: port, into: into, shape: shape}
	i.life, i.end = context.WithCancelCause(context.Background())
	queue := relay.New(into.Name, into.Schema, 1)
	consumer := &relay.Consumer{Inbox: relay.NewInbox(queue.Capacity, i.Task.notify), Attached: true}
	i.Task.work, i.Task.source, i.Task.inputs = i, i, []*input{{relay: queue, consumer: consumer}}
	landing := forward.Landing{Shape: shape, Queue: consumer.Inbox, Tracker: env.Tracker}
	if i.Task.forSubscribers {
		landing.Tracker = nil
	}
	// A batch that overtook the rows of the owner could be replaced by an older one of the same time.
	i.Receiver = port.NewReceiver(c, landing, func(ctx context.Context) error {
		if state := into.State(); state != nil && c.Role != message.RoleProduced {
			return state.Await(ctx)
		}
		return nil
	})
	return i
}

func (i *Inlet) Start() {
	halt := i.Task.cancel
	i.Task.cancel = func() {
		halt()
		i.end(nil)
	}
}

// Finish admits nothing more, and gives the relay what was admitted. It waits for no room, so no consumer holds it up.
func (i *Inlet) Finish() {
	i.Receiver.Close()
	i.end(relay.ErrNoWait)
	_ = i.Task.Flush(context.Background()) // A task that has ended holds nothing.
}

func (i *Inlet) Consume(ctx context.Context, _ int, b *batch.Batch, _ []arrow.Array) {
	rows, acks := b.Rows, b.Acks
	if err := i.into.FanOut(i.life, b); err != nil {
		i.Task.host.loseUndelivered(ctx, acks.Unawaited(rows), err)
	}
}

func (i *Inlet) Stop(error) {
	i.Receiver.Close()
	i.asking.Wait()
}

// Activity keeps a drain waiting until the senders have heard of their rows.
func (i *Inlet) Activity() (bool, int, uint64) { return i.Receiver.Reporting(), 0, i.Receiver.Moves() }

func (i *Inlet) Poll(context.Context) (int, bool) { return 0, false }

// Delays between two questions to the other node.
const (
	firstQuestion = time.Millisecond
	lastQuestion  = 100 * time.Millisecond
)

// ask repeats a question in the background until it has its answer or the inlet ends.
func (i *Inlet) ask(question func() (answered bool)) {
	i.asking.Go(func() {
		for wait := firstQuestion; !question() && clock.Sleep(i.life, wait); {
			wait = min(2*wait, lastQuestion)
		}
	})
}

// CopyState lets the state of the relay, if it has one, get the rows of the owner. Its readers wait until then.
func (i *Inlet) CopyState() {
	state := i.into.State()
	if state == nil || state == i.copied {
		return
	}
	i.copied = state
	state.Expect()
	i.ask(func() bool {
		if i.into.State() == state && i.port.FetchState(i.life, i.Receiver.Channel(), i.shape, state) != nil {
			return false
		}
		state.Complete()
		return true
	})
}

// remote sends a barrier that stands at an inlet through the other node first. The barrier lists the channels that it
// has passed, so it takes each once and ends in a cycle too.
func (b *barrier) remote(t *Task) {
	i, is := t.work.(*Inlet)
	if !is {
		return
	}
	c := i.Receiver.Channel()
	passage := message.Passage{Channel: c.Message(), From: c.Peer, To: i.port.Self()}
	if slices.Contains(b.Passed, passage) {
		return
	}
	b.Passed = append(b.Passed, passage)
	probe := &message.Probe{Channel: c.Message(), Number: rand.Uint64(), Barrier: b.Barrier}
	var answered atomic.Pointer[message.Barrier]
	i.ask(func() bool {
		answer, err := i.port.Probe(i.life, c.Peer, probe)
		if err != nil || answer.Barrier == nil {
			return false
		}
		answered.Store(answer.Barrier)
		t.wakeUp()
		return true
	})
	b.fences = append(b.fences, func() bool {
		if learnt := answered.Load(); learnt != nil {
			b.Barrier = *learnt
			return true
		}
		return false
	})
}
