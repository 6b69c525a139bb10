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
	// farewell bounds the wait of a node that stops for the batches of its sessions.
	farewell = 5 * time.Second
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
	tasks sync.WaitGroup

	// mu is taken before the lock of a link.
	mu    sync.Mutex
	keys  uint64
	links map[*link]struct{}
	// retired tells by Step.Emitter that the node forwards no further handle.
	retired map[bool]bool
}

type linkOperation = operation.Duplex[*message.ClientOpening, *message.ClientFrame, *message.ClientFrame]

// New registers both operations with the hub. The node must be closed before the hub is.
func New(config Config) (*Node, error) {
	config.Logger = cmp.Or(config.Logger, slog.New(slog.DiscardHandler))
	n := &Node{config: config, links: map[*link]struct{}{}, retired: map[bool]bool{}}
	n.life, n.end = context.WithCancelCause(context.Background())
	n.dial = func(ctx context.Context, owner string, op *linkOperation) (dialled, error) {
		return interconnect.Open(ctx, config.Hub, owner, op, &message.ClientOpening{Node: n.config.Self})
	}
	return n, errors.Join(n.serve(operation.ClientProducerLink), n.serve(operation.ClientConsumerStream))
}

// Retire ends the handles of this node's sessions in order, so that its stop makes no batch Unknown and repeats none.
// Consumers come last, because the batches of producers may wait for them.
func (n *Node) Retire(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, farewell)
	defer cancel()
	for _, emitter := range []bool{false, true} {
		for _, l := range n.retire(emitter) {
			select {
			case <-l.line.ctx.Done():
			case <-ctx.Done():
			}
		}
	}
}

// retire takes no further handle of one direction, and returns the links that are to end.
func (n *Node) retire(emitter bool) (links []*link) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.retired[emitter] = true
	for l := range n.links {
		if l.emitter == emitter {
			l.retire()
			links = append(links, l)
		}
	}
	return links
}

// Close ends the links of this node's sessions. Those of other nodes end with the steps here, or with the hub.
func (n *Node) Close() {
	n.mu.Lock()
	n.end(&failure.InterconnectClosed{})
	n.mu.Unlock()
	n.tasks.Wait()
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

// Unlinkable reports whether an open has failed although its client could work with the owner directly: the owner does not
// serve links, or there is no room for another link to the owner.
func Unlinkable(err error) bool {
	return errors.Is(err, failure.CodeOperationUnserved) || errors.Is(err, failure.CodeInterconnectFull)
}

// enlist begins an open on the link that is to carry the handle.
func (n *Node) enlist(owner string, step handle.Step, client handle.Client) (*remote, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.life.Err() != nil || n.retired[step.Emitter] {
		return nil, &failure.StepUnavailable{Subject: step.String()}
	}
	n.keys++
	r := &remote{key: n.keys, step: step, client: client, opened: make(chan error, 1)}
	consumers := 0
	for l := range n.links {
		switch {
		case l.owner != owner || l.emitter != step.Emitter || l.line.ctx.Err() != nil:
		case l.emitter:
			consumers++
		case l.carry(r):
			return r, nil
		}
	}
	op := operation.ClientProducerLink
	if step.Emitter {
		op = operation.ClientConsumerStream
	}
	if consumers >= consumersPerPeer {
		return nil, &failure.InterconnectFull{Node: owner, Resource: op.Name}
	}
	l := &link{
		owner: owner, emitter: step.Emitter, line: newLine(n.life), log: n.config.Logger.With("operation", op.Name, "owner", owner), handles: map[uint64]*remote{},
	}
	n.links[l] = struct{}{}
	l.carry(r)
	n.tasks.Go(func() {
		l.lose(l.run(func(ctx context.Context) (dialled, error) { return n.dial(ctx, owner, op) }))
		n.mu.Lock()
		defer n.mu.Unlock()
		delete(n.links, l)
	})
	return r, nil
}
