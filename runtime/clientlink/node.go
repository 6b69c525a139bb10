package clientlink

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/handle"
	"nervix/runtime/interconnect"
)

const (
	// openDeadline bounds an open, that of its link included.
	openDeadline = 20 * time.Second
	// consumersPerPeer leaves streams of the relay quota for the batches of relays.
	consumersPerPeer = 16
)

// Steps attaches clients to the steps that run on this node.
type Steps interface {
	Open(step handle.Step, client handle.Client) (handle.Handle, error)
}

// Config is what a Node needs.
type Config struct {
	Self  string
	Hub   *interconnect.Hub
	Steps Steps
	// Reserves is shared with the sessions of this node.
	Reserves *handle.Reserves
	// Logger may be nil.
	Logger *slog.Logger
}

// Node is both ends of the links of one process.
type Node struct {
	config Config
	// dial opens the stream of a link. Tests come between it and the hub.
	dial  func(ctx context.Context, owner string, op *linkOperation) (dialled, error)
	life  context.Context
	end   context.CancelCauseFunc
	links sync.WaitGroup

	// mu is taken before the lock of a link.
	mu        sync.Mutex
	keys      uint64
	producers map[string]*link // by their owner
	consumers map[string]int
}

type linkOperation = operation.Duplex[*message.ClientOpening, *message.ClientFrame, *message.ClientFrame]

// New registers both operations with the hub. The node must be closed before the hub is.
func New(config Config) (*Node, error) {
	config.Logger = cmp.Or(config.Logger, slog.New(slog.DiscardHandler))
	n := &Node{config: config, producers: map[string]*link{}, consumers: map[string]int{}}
	n.life, n.end = context.WithCancelCause(context.Background())
	n.dial = func(ctx context.Context, owner string, op *linkOperation) (dialled, error) {
		return interconnect.Open(ctx, config.Hub, owner, op, &message.ClientOpening{Node: config.Self})
	}
	return n, errors.Join(n.serve(operation.ClientProducerLink), n.serve(operation.ClientConsumerStream))
}

// Close ends the links of this node's sessions. Those of other nodes end with the steps here, or with the hub.
func (n *Node) Close() {
	n.mu.Lock()
	n.end(&failure.InterconnectClosed{})
	n.mu.Unlock()
	n.links.Wait()
}

// Open attaches a client to a step of another node. It fails with what the owner or the client says, and with
// failure.StepUnavailable when the owner does not answer. See Unlinkable.
func (n *Node) Open(ctx context.Context, owner string, step handle.Step, client handle.Client) (handle.Handle, error) {
	r, err := n.enlist(owner, step, client)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, openDeadline)
	defer cancel()
	defer context.AfterFunc(ctx, r.giveUp)()
	if err := <-r.opened; err != nil {
		return nil, err
	}
	return r, nil
}

// Unlinkable reports whether an open has failed although its client could work with the owner directly: that is of an
// earlier release, or there is no room for another link to it.
func Unlinkable(err error) bool {
	return errors.Is(err, failure.CodeReleasePending) || errors.Is(err, failure.CodeOperationUnserved) || errors.Is(err, failure.CodeInterconnectFull)
}

// enlist begins an open on the link that is to carry the handle.
func (n *Node) enlist(owner string, step handle.Step, client handle.Client) (*remote, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.life.Err() != nil {
		return nil, &failure.StepUnavailable{Subject: step.String()}
	}
	n.keys++
	r := &remote{key: n.keys, step: step, client: client, opened: make(chan error, 1)}
	if shared := n.producers[owner]; !step.Emitter && shared != nil && shared.carry(r) {
		return r, nil
	}
	l, op := &link{line: newLine(n.life), handles: map[uint64]*remote{}}, operation.ClientProducerLink
	switch {
	case !step.Emitter:
		n.producers[owner] = l
	case n.consumers[owner] >= consumersPerPeer:
		l.line.cancel(nil)
		return nil, &failure.InterconnectFull{Node: owner, Resource: operation.ClientConsumerStream.Name}
	default:
		op = operation.ClientConsumerStream
		n.consumers[owner]++
	}
	l.log = n.config.Logger.With("operation", op.Name, "owner", owner)
	l.carry(r)
	n.links.Go(func() {
		err := l.run(func(ctx context.Context) (dialled, error) { return n.dial(ctx, owner, op) })
		n.mu.Lock()
		if step.Emitter {
			n.consumers[owner]--
		} else if n.producers[owner] == l {
			delete(n.producers, owner)
		}
		n.mu.Unlock()
		l.lose(err)
	})
	return r, nil
}
