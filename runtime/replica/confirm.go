package replica

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"nervix/generated/message"
	"nervix/generated/metric"
	"nervix/generated/operation"
	"nervix/runtime/clock"
	"nervix/runtime/interconnect"
	"nervix/runtime/store/nodestate"
)

// run succeeds the former owner, and then keeps the replicas at the last write until the reign ends.
func (r *Reign) run() {
	began := time.Now()
	if !r.Standing().Ready {
		r.succeed()
	}
	for ready := r.Standing().Ready; r.life.Err() == nil; {
		again := r.confirm()
		standing := r.Standing()
		if standing.Ready && !ready {
			ready = true
			r.node.config.Metrics.StateSuccessionSeconds.With(metric.DomainLabels{Domain: r.place.Domain}).Observe(time.Since(began).Seconds())
		}
		if standing.Deposed {
			r.update(func() { clear(r.waiting) })
			return
		}
		if !again {
			select {
			case <-r.wake:
			case <-r.life.Done():
			}
		}
	}
}

// attempt reads the log, and returns a context that ends when the log says something else of the place.
func (r *Reign) attempt() (c Copies, primary bool, _ context.Context, done func()) {
	ctx, cancel := context.WithCancel(r.life)
	r.update(func() {
		c = r.copies()
		if r.seen, r.interrupt = c.Changed, cancel; c.Exists {
			primary = r.follow(c)
			return
		}
		// The step is dropped, or the cluster keeps no copies yet.
		r.confirmed, r.standing.Deposed = r.last, r.standing.Deposed || !r.standing.Ready
		clear(r.waiting)
	})
	return c, primary, ctx, cancel
}

// confirm takes the last write one step towards its confirmation, and reports whether another is due. It reads the
// replicas from the applied state and not from a revision: the installation of that may be waiting for this very write.
func (r *Reign) confirm() (again bool) {
	c, primary, ctx, done := r.attempt()
	defer done()
	r.mu.Lock()
	last, stored, change, standing := r.last, r.stored, r.change, r.standing
	r.mu.Unlock()
	if !c.Exists || standing.Deposed {
		return false
	}
	wanted := c.Holders
	if primary {
		wanted = c.wanted()
	}
	if primary && last.Reign < c.Reign {
		_, _, err := r.commit(nodestate.Write{})
		return err == nil || clock.Sleep(ctx, reviewInterval)
	}
	if lacking := r.lacking(c, wanted, last); len(lacking) > 0 {
		var side sync.WaitGroup
		for _, node := range lacking[1:] {
			side.Go(func() { r.bring(ctx, c, node, last, change) })
		}
		r.bring(ctx, c, lacking[0], last, change)
		side.Wait()
		return true
	}
	if stored != last {
		return false
	}
	if !slices.Equal(wanted, c.Holders) {
		// After a refusal the log has moved, so the context has ended.
		_ = r.node.config.Log.SetHolders(ctx, r.place, last.Reign, c.Index, wanted)
		clock.Sleep(ctx, retryInterval)
		return true
	}
	r.update(func() {
		r.confirmed, r.standing.Ready, r.standing.Stalled = last, true, nil
		if r.last == last {
			r.change = nil
		}
	})
	return false
}

// lacking lists those of the wanted nodes that are not known to have a write, and waits for them from now on.
func (r *Reign) lacking(c Copies, wanted []string, at nodestate.Position) (nodes []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	maps.DeleteFunc(r.have, func(node string, _ receipt) bool { return !slices.Contains(wanted, node) })
	for _, node := range wanted {
		if node != r.node.config.Self && r.have[node] != (receipt{at, c.Changed, r.node.peer(node).Incarnation}) {
			nodes = append(nodes, node)
		}
	}
	r.waitFor(nodes)
	return nodes
}

// waitFor makes these the nodes that the reign waits for. The caller holds the lock.
func (r *Reign) waitFor(nodes []string) {
	maps.DeleteFunc(r.waiting, func(node string, _ wait) bool { return !slices.Contains(nodes, node) })
	for _, node := range nodes {
		if _, waits := r.waiting[node]; !waits {
			r.waiting[node] = wait{since: time.Now()}
		}
	}
}

func (r *Reign) progressed(node string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.waiting[node] = wait{since: time.Now()}
}

var (
	errDeposed = errors.New("the node knows of a later reign")
	errMoved   = errors.New("the copy has changed while it was read")
)

// bring tries once to bring a node to a position: by the change that leads there, or else by the whole chain.
func (r *Reign) bring(ctx context.Context, c Copies, node string, at nodestate.Position, change *nodestate.Piece) {
	incarnation := r.node.peer(node).Incarnation
	r.mu.Lock()
	had := r.have[node].at == at
	r.mu.Unlock()
	// What a node has written alone has positions too, so the copy of one that is no holder may differ at an equal one.
	if had || change == nil || change.After != nil && !slices.Contains(c.Holders, node) {
		change = &nodestate.Piece{At: at, After: &at} // asks whether it is there
	}
	var unread error
	err := r.send(ctx, c, node, change)
	if errors.Is(err, nodestate.ErrGap) {
		r.update(func() { r.behind[node] = true })
		r.node.lock(r.place)() // the commit on this disk has ended
		err = pieces(at, func(offset uint64) (piece *nodestate.Piece, _ error) {
			piece, unread = r.node.config.Store.Read(r.place, offset)
			return piece, unread
		}, func(piece *nodestate.Piece) error { return r.send(ctx, c, node, piece) })
	}
	pause := retryInterval
	r.update(func() {
		switch {
		case err == nil:
			r.have[node] = receipt{at, c.Changed, incarnation}
			delete(r.waiting, node)
			delete(r.behind, node)
		case errors.Is(err, errDeposed): // the log may not reach this node
			r.refused, r.refusal = r.last, deposed(r.place)
			delete(r.waiting, node)
		case unread != nil: // the whole write that follows a failure mends this disk
			r.refused, r.refusal, pause = at, r.unwritten(unread), reviewInterval
			delete(r.waiting, node)
		case ctx.Err() == nil && !errors.Is(err, errMoved):
			w := r.waiting[node]
			w.failed = true
			r.waiting[node] = w
		}
	})
	if err != nil {
		r.explain(ctx, node, err)
		clock.Sleep(ctx, pause)
	}
}

// pieces reads a chain at a position, and passes it on piece by piece.
func pieces(at nodestate.Position, read func(offset uint64) (*nodestate.Piece, error), pass func(*nodestate.Piece) error) error {
	for offset, more := uint64(0), true; more; {
		piece, err := read(offset)
		if err != nil {
			return err
		}
		if piece == nil || piece.At != at || piece.Offset != offset {
			return errMoved
		}
		offset, more = offset+uint64(len(piece.Sections)), piece.More
		if err := pass(piece); err != nil {
			return err
		}
	}
	return nil
}

func (r *Reign) send(ctx context.Context, c Copies, node string, whole *nodestate.Piece) error {
	for piece := range nodestate.Split(whole) {
		answer, err := interconnect.Call(ctx, r.node.config.Hub, node, operation.StateWrite, &message.StateWrite{Place: message.StatePlace(r.place), Base: c.Index, Piece: *piece})
		switch {
		case err != nil:
			return err
		case answer.Verdict == message.StateVerdictGap:
			return nodestate.ErrGap
		case answer.Verdict == message.StateVerdictDeposed:
			return errDeposed
		}
		r.progressed(node)
	}
	return nil
}
