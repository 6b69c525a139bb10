package replica

import (
	"context"
	"errors"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
	"nervix/runtime/store/nodestate"
)

// Serve answers the owners on other nodes. No answer waits for a domain: it need not be installed here.
func (n *Node) Serve() error {
	hub := n.config.Hub
	return errors.Join(
		interconnect.HandleCall(hub, operation.StateWrite, n.store),
		interconnect.HandleCall(hub, operation.StatePosition, n.position),
		interconnect.HandleCall(hub, operation.StateFetch, n.read),
	)
}

// reach returns once this process has caught up, and has applied an index.
func (n *Node) reach(ctx context.Context, index uint64) error {
	select {
	case <-n.admitted:
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	for applied, changed := n.config.Log.Watch(); applied < index; applied, changed = n.config.Log.Watch() {
		select {
		case <-changed:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	return nil
}

func (n *Node) store(ctx context.Context, _ interconnect.Peer, w *message.StateWrite) (*message.StateAnswer, error) {
	place := nodestate.Place(w.Place)
	if err := errors.Join(nodestate.Verify(place, &w.Piece), n.reach(ctx, w.Base)); err != nil {
		return nil, err
	}
	switch err := n.put(place, &w.Piece); {
	case errors.Is(err, failure.CodeStateDeposed):
		return &message.StateAnswer{Verdict: message.StateVerdictDeposed}, nil
	case errors.Is(err, nodestate.ErrGap):
		return &message.StateAnswer{Verdict: message.StateVerdictGap}, nil
	default:
		return &message.StateAnswer{}, err
	}
}

// put stores a piece that another node has written.
func (n *Node) put(place nodestate.Place, piece *nodestate.Piece) error {
	defer n.lock(place)()
	switch c := n.config.Log.Copies(place); {
	case c.Reign > piece.At.Reign:
		return deposed(place)
	case !c.names(n.config.Self): // the owner stops asking when it has come as far in the log
		return &failure.RemoteRejected{Subject: place.String()}
	default:
		if err := n.config.Store.Claim(place.Domain, c.DomainBorn, c.DomainRevision); err != nil {
			return err
		}
	}
	n.trace(place, piece)
	return n.config.Store.Put(place, piece)
}

func deposed(place nodestate.Place) error { return &failure.StateDeposed{State: place.String()} }

// position is the fence: no write of an earlier reign is stored here after its answer.
func (n *Node) position(ctx context.Context, _ interconnect.Peer, q *message.StateQuestion) (*message.StateAnswer, error) {
	if err := n.reach(ctx, q.Reign); err != nil {
		return nil, err
	}
	place := nodestate.Place(q.Place)
	defer n.lock(place)()
	c := n.config.Log.Copies(place)
	// A state that was split has no primary. Its heirs ask under reigns of their own, which may be older than its last one.
	if !c.Exists || c.Reign > q.Reign && c.Primary != "" {
		return &message.StateAnswer{Verdict: message.StateVerdictDeposed}, nil
	}
	return n.describe(place, c)
}

// describe counts a copy whose header is damaged as none. The caller holds the lock of the place.
func (n *Node) describe(place nodestate.Place, c Copies) (*message.StateAnswer, error) {
	found, err := n.config.Store.Copy(place)
	if err != nil && !isDamage(err) {
		return nil, err
	}
	if found == nil || found.At.Reign < c.Born {
		return &message.StateAnswer{}, nil
	}
	return &message.StateAnswer{At: &found.At, Doubted: found.Doubted}, nil
}

// isDamage tells a copy that is lost from a store that fails, whose next process may read it.
func isDamage(err error) bool {
	return errors.Is(err, failure.CodeCorruptRecord) || errors.Is(err, failure.CodeStoreDamaged)
}

// read answers with failure.RemoteUnavailable for a copy that is gone or damaged.
func (n *Node) read(_ context.Context, _ interconnect.Peer, q *message.StateQuestion) (*nodestate.Piece, error) {
	place := nodestate.Place(q.Place)
	piece, err := n.config.Store.Read(place, q.Offset)
	if err != nil && !isDamage(err) {
		return nil, err
	}
	if err != nil {
		n.config.Logger.Error("a copy of state cannot be read, and counts as none", "error", err)
	}
	if piece == nil {
		return nil, &failure.RemoteUnavailable{Subject: place.String()}
	}
	return piece, nil
}
