package replica

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/runtime/store/nodestate"
)

// Reign is this node's ownership of one place. It is safe for concurrent use, but has one Write at a time.
//
// It is bound to the entry that made this node the primary. No other node can begin a reign while that stands, so a
// later number in the log is its own: it goes on under it.
type Reign struct {
	node   *Node
	place  nodestate.Place
	owned  uint64
	notify func()
	deal   Deal
	wake   chan struct{}
	start  sync.Once
	end    context.CancelFunc
	life   context.Context
	tasks  sync.WaitGroup

	mu       sync.Mutex
	changed  chan struct{} // closed and replaced when a waiter may go on
	standing Standing
	number   uint64
	// last is the latest write, stored the latest on this disk, and confirmed the latest on all. change leads to last,
	// until that is confirmed.
	last, stored, confirmed nodestate.Position
	change                  *nodestate.Piece
	// The writes up to refused wait no more, because of refusal.
	refused nodestate.Position
	refusal error
	// have is what the other nodes have answered, and waiting those that have yet to.
	have    map[string]receipt
	waiting map[string]wait
	// behind are the nodes that are being brought the whole chain. They may be holders whose disks were emptied.
	behind map[string]bool
	// seen is Copies.Changed of the running attempt, which interrupt ends.
	seen      uint64
	interrupt func()
	// share was dealt to a new partition, and is kept until it has succeeded. inheritsFrom is the holder while it waits for one.
	share        *share
	succeeded    bool
	inheritsFrom string
}

// Standing is how far a reign has come.
type Standing struct {
	// Ready tells that the disk of this node has the confirmed state. It stays true.
	Ready bool
	// Emptied tells that no holder had a copy, and WentBack that the chosen one may lack confirmed writes.
	Emptied, WentBack bool
	// Deposed tells that nothing more can be written. It stays true.
	Deposed bool
	// Stalled is the failure.StateUnavailable of a reign that is not ready; nil while it makes progress.
	Stalled error
}

// Settled reports whether waiting for the reign has an end in sight no more, or is over.
func (s Standing) Settled() bool { return s.Ready || s.Deposed || s.Stalled != nil }

// receipt counts while the log and the process of its node are the same: either change may have cost it the copy.
type receipt struct {
	at                   nodestate.Position
	changed, incarnation uint64
}

// wait is since when a node has made no progress, and whether an attempt has failed since.
type wait struct {
	since  time.Time
	failed bool
	// told is the code of the cause that the log has for this wait.
	told string
}

// Open returns the reign over a place that has none open. It is ready at once where there are no other copies, and
// otherwise does nothing before Start. notify must not wait; it tells that the standing has changed. Only a new
// partition calls deal. Close must follow.
func (n *Node) Open(place nodestate.Place, deal Deal, notify func()) *Reign {
	c := n.config.Log.Copies(place)
	r := &Reign{
		node: n, place: place, owned: c.Owned, notify: notify, deal: deal, wake: make(chan struct{}, 1), changed: make(chan struct{}),
		have: map[string]receipt{}, waiting: map[string]wait{}, behind: map[string]bool{}, interrupt: func() {},
	}
	r.life, r.end = context.WithCancel(context.Background())
	if !n.shares(c) {
		found, _ := n.config.Store.Copy(place) // the load reports a failure
		r.standing = Standing{Ready: true, WentBack: found != nil && found.Doubted}
		if found != nil && found.At.Reign < c.Born {
			// It counts here, so it must not look like a leftover if this node becomes a cluster. A later write reports a failure.
			_ = n.config.Store.Write(place, c.Reign, nodestate.Write{})
		}
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.reigns[place] = r
	return r
}

// Start begins the succession. It may be called again.
func (r *Reign) Start() {
	if r.node.config.Hub != nil {
		r.start.Do(func() { r.tasks.Go(r.run) })
	}
}

// Close ends the reign. A write that is not confirmed yet stays so.
func (r *Reign) Close() {
	r.end()
	r.tasks.Wait()
	r.update(func() { r.standing.Deposed = true })
	r.node.mu.Lock()
	defer r.node.mu.Unlock()
	delete(r.node.reigns, r.place)
}

// Standing returns how far the reign has come.
func (r *Reign) Standing() Standing {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.standing
}

// Outdated reports whether the place has had another owner since, and is this node's again. What this node has in
// memory is then older than the copies.
func (r *Reign) Outdated() bool {
	c := r.copies()
	return r.node.shares(c) && c.Primary == r.node.config.Self && c.Owned != r.owned
}

// Missing returns the number of nodes that should have a copy, and are no holders, have lost it or have stopped storing.
// A closed reign misses none: what it last knew never changes, and a snapshot may still list it.
func (r *Reign) Missing() (copies int) {
	c := r.copies()
	if !r.node.shares(c) || r.life.Err() != nil {
		return 0
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	overdue := r.overdue(r.node.config.Patience())
	for _, node := range c.wanted() {
		if !slices.Contains(c.Holders, node) || r.behind[node] || slices.Contains(overdue, node) {
			copies++
		}
	}
	return copies
}

func (r *Reign) copies() Copies { return r.node.config.Log.Copies(r.place) }

// update changes the reign under its lock, and lets those that wait look again.
func (r *Reign) update(change func()) {
	r.mu.Lock()
	before := r.standing
	change()
	close(r.changed)
	r.changed = make(chan struct{})
	moved := before != r.standing
	r.mu.Unlock()
	if moved {
		r.notify()
	}
}

// until waits for a condition, which it tests under the lock, and reports whether it holds.
func (r *Reign) until(ctx context.Context, holds func() bool) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	for !holds() {
		if ctx.Err() != nil {
			return false
		}
		changed := r.changed
		r.mu.Unlock()
		select {
		case <-changed:
		case <-ctx.Done():
		}
		r.mu.Lock()
	}
	return true
}

// Settle waits until the standing is settled, or the context ends.
func (r *Reign) Settle(ctx context.Context) {
	r.until(ctx, func() bool { return r.standing.Settled() })
}

// Confirmed returns once this disk has nothing of the place that is not confirmed. It fails like Write.
func (r *Reign) Confirmed(ctx context.Context) error {
	r.Settle(ctx)
	r.mu.Lock()
	standing, last, stored := r.standing, r.last, r.stored
	r.mu.Unlock()
	switch {
	case standing.Deposed:
		return deposed(r.place)
	case !standing.Ready:
		return cmp.Or(standing.Stalled, context.Cause(ctx))
	case stored != last: // a write that has failed here is never confirmed
		return r.Write(ctx, nodestate.Write{})
	}
	return r.await(ctx, last)
}

// Write returns nil once a write of a ready reign is confirmed. It fails with failure.StoreWrite or
// failure.StateDeposed, and with failure.StateUnavailable when it waits no more for a node. It may have been stored then.
func (r *Reign) Write(ctx context.Context, w nodestate.Write) error {
	began := time.Now()
	at, shared, err := r.commit(w)
	if err != nil || !shared {
		return err
	}
	if err := r.await(ctx, at); err != nil {
		return err
	}
	r.node.config.Metrics.StateConfirmSeconds.With(metric.DomainLabels{Domain: r.place.Domain}).Observe(time.Since(began).Seconds())
	return nil
}

func (r *Reign) await(ctx context.Context, at nodestate.Position) (err error) {
	if r.node.leaving.Load() {
		r.review() // The last writes come one after the other, and each would wait for the next look.
	}
	r.until(ctx, func() bool {
		switch {
		case nodestate.Compare(r.confirmed, at) >= 0:
			err = nil
		case r.standing.Deposed:
			err = deposed(r.place)
		case nodestate.Compare(r.refused, at) >= 0:
			err = r.refusal
		default:
			if ctx.Err() != nil {
				err = r.unavailable(slices.Collect(maps.Keys(r.waiting)))
			}
			return ctx.Err() != nil
		}
		return true
	})
	return err
}

func (r *Reign) unavailable(nodes []string) error {
	slices.Sort(nodes)
	names := "its holders"
	if len(nodes) > 0 {
		names = "node '" + strings.Join(nodes, "' and node '") + "'"
	}
	return &failure.StateUnavailable{State: r.place.String(), Nodes: names}
}

// commit gives a write its position and stores it here. The replicas get it meanwhile.
func (r *Reign) commit(w nodestate.Write) (at nodestate.Position, shared bool, err error) {
	store := r.node.config.Store
	defer r.node.lock(r.place)()
	c := r.copies()
	if !r.node.shares(c) {
		return at, false, store.Write(r.place, c.Reign, w)
	}
	found, err := store.Copy(r.place)
	if err != nil && !w.Whole { // a change of nothing would start the place anew
		return at, true, r.unwritten(err)
	}
	var piece *nodestate.Piece
	r.update(func() {
		if r.follow(c); !r.standing.Deposed {
			r.last = nodestate.Position{Reign: r.number, Write: r.last.Write + 1}
			piece = w.Following(found, r.last)
			r.change = piece
		}
	})
	if piece == nil {
		return at, true, deposed(r.place)
	}
	defer r.awaken()
	r.awaken()
	if err := store.Put(r.place, piece); err != nil {
		return at, true, r.unwritten(err)
	}
	r.update(func() { r.stored = piece.At })
	return piece.At, true, nil
}

func (r *Reign) unwritten(cause error) error {
	return new(failure.StoreWrite{Operation: r.place.String()}).WithCause(cause)
}

func (r *Reign) awaken() {
	select {
	case r.wake <- struct{}{}:
	default:
	}
}

// follow brings the reign to what the log says, and reports whether this node is the primary. One that is not any more
// may write to the holders until its successor begins. The caller updates.
func (r *Reign) follow(c Copies) (primary bool) {
	if primary = c.Primary == r.node.config.Self && c.Owned == r.owned; primary {
		r.number = max(r.number, c.Reign)
	} else if c.Reign != r.number || len(c.Holders) == 0 || !r.standing.Ready {
		r.standing.Deposed = true
	}
	return primary
}

// overdue lists the nodes that have made no progress for a time. The caller holds the lock.
func (r *Reign) overdue(patience time.Duration) (nodes []string) {
	if dealt := r.node.dealt.Load(); r.inheritsFrom != "" && dealt != nil && time.Since(*dealt) < patience {
		return nil // it waits for its turn or its share, and not for the holder
	}
	for node, w := range r.waiting {
		if time.Since(w.since) >= patience {
			nodes = append(nodes, node)
		}
	}
	return nodes
}

// review lets the reign notice what has happened in the log, to the other nodes, and with time.
func (r *Reign) review() {
	n := r.node
	r.update(func() {
		c := r.copies()
		if c.Changed != r.seen {
			r.interrupt()
			r.awaken()
		}
		for node, had := range r.have {
			if had.incarnation != n.peer(node).Incarnation {
				r.awaken()
			}
		}
		if len(r.waiting) == 0 {
			return
		}
		// The leader has had time to replace a replica, so there is no other.
		if overdue := r.overdue(2 * n.config.Patience()); len(overdue) > 0 {
			r.stall(overdue)
		}
		// Nobody replaces the nodes that a last write waits for.
		leaving := n.leaving.Load()
		for node, w := range r.waiting {
			gone := n.peer(node).Silent || time.Since(w.since) >= n.config.Patience() || leaving && (w.failed || n.hasEnded(node))
			if gone && (leaving || c.Primary != n.config.Self) {
				r.refused, r.refusal = r.last, r.unavailable([]string{node})
			}
		}
	})
}

// stall notes whom a reign that is not ready waits for. The caller updates.
func (r *Reign) stall(nodes []string) {
	if !r.standing.Ready && r.standing.Stalled == nil {
		r.standing.Stalled = r.unavailable(nodes)
	}
}
