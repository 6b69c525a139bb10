package replica

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"nervix/runtime/clock"
	"nervix/runtime/store/nodestate"
)

// The log of a world has the rules of controlplane/state for one place. Each entry is the state that it leads to.

func (w *world) head() Copies {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.entries[len(w.entries)-1]
}

// commit appends an entry, and reports whether it has changed the place.
func (w *world) commit(change func(c *Copies) bool) (index uint64, changed bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	c := w.entries[len(w.entries)-1]
	c.Index++
	if changed = change(&c); changed {
		c.Changed = c.Index
	}
	w.entries = append(w.entries, c)
	close(w.grown)
	w.grown = make(chan struct{})
	return c.Index, changed
}

func (w *world) create(primary string, replicas ...string) {
	w.commit(func(c *Copies) bool {
		*c = Copies{Index: c.Index, Exists: true, Born: c.Index, Owned: c.Index, Reign: c.Index, Primary: primary, Replicas: replicas}
		return true
	})
}

func (w *world) raise(replicas ...string) {
	w.commit(func(c *Copies) bool {
		c.Exists, c.Reign, c.Holders, c.Replicas = true, c.Index, []string{c.Primary}, replicas
		return true
	})
}

func (w *world) schedule(primary string, replicas ...string) {
	w.commit(func(c *Copies) bool {
		if c.Primary != primary {
			c.Owned = c.Index
		}
		c.Primary, c.Replicas = primary, replicas
		return true
	})
}

func (w *world) dropNode(name string) {
	w.commit(func(c *Copies) bool {
		held := slices.Contains(c.Holders, name)
		if c.Holders = without(c.Holders, name); held && len(c.Holders) == 0 {
			c.Born, c.Reign = c.Index, c.Index
		}
		return held
	})
}

func without(nodes []string, gone ...string) []string {
	return slices.DeleteFunc(slices.Clone(nodes), func(node string) bool { return slices.Contains(gone, node) })
}

// follower is the log as one process has applied it.
type follower struct {
	*process
	view atomic.Pointer[view]
}

type view struct {
	Copies
	outdated chan struct{}
}

func (f *follower) show(c Copies) {
	if former := f.view.Swap(&view{c, make(chan struct{})}); former != nil {
		close(former.outdated)
	}
}

// follow applies the entries at a pace of its own.
func (f *follower) follow() {
	for w := f.world; f.life.Err() == nil; {
		applied := f.view.Load()
		w.mu.Lock()
		ahead, grown := w.entries[applied.Index+1:], w.grown
		w.mu.Unlock()
		if len(ahead) == 0 {
			select {
			case <-grown:
			case <-f.life.Done():
			}
			continue
		}
		if !clock.Sleep(f.life, w.delay()) || f.reachLeader(f.life) != nil {
			return
		}
		next := ahead[w.draw(len(ahead))]
		if slices.Contains(applied.Holders, f.name) && !next.names(f.name) {
			w.visit(unpurged, f.process)
		}
		f.show(next)
	}
}

func (f *follower) reachLeader(ctx context.Context) error {
	for f.world.away(f.name) > 0 {
		if !clock.Sleep(ctx, 50*time.Millisecond) {
			break
		}
	}
	return errors.Join(ctx.Err(), f.life.Err())
}

func (f *follower) await(ctx context.Context, index uint64) error {
	for v := f.view.Load(); v.Index < index; v = f.view.Load() {
		select {
		case <-v.outdated:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

func (f *follower) Copies(nodestate.Place) Copies {
	c := f.view.Load().Copies
	if !c.Exists {
		return Copies{Index: c.Index}
	}
	return c
}

func (f *follower) Watch() (uint64, <-chan struct{}) {
	v := f.view.Load()
	return v.Index, v.outdated
}

func (f *follower) Admit(ctx context.Context) error {
	if err := f.reachLeader(ctx); err != nil {
		return err
	}
	return f.await(ctx, f.world.head().Index)
}

func (f *follower) BeginReign(ctx context.Context, _ nodestate.Place, owned uint64) error {
	return f.propose(ctx, nowhere, begun, nowhere, func(c *Copies) bool {
		if c.Primary != f.name || c.Owned != owned {
			return false
		}
		c.Reign = c.Index
		return true
	})
}

func (f *follower) SetHolders(ctx context.Context, _ nodestate.Place, reign, base uint64, holders []string) error {
	return f.propose(ctx, holdersUncommitted, holdersUnanswered, holdersStale, func(c *Copies) bool {
		if c.Primary != f.name || c.Reign != reign || c.Changed > base {
			return false
		}
		c.Holders = holders
		return true
	})
}

// propose sends a command that outlives its caller and its process. It may be late, come twice, and stay unanswered.
func (f *follower) propose(ctx context.Context, sent, accepted, refused point, command func(*Copies) bool) error {
	w := f.world
	ctx, cancel := context.WithTimeout(ctx, patience/2)
	defer cancel()
	if err := f.reachLeader(ctx); err != nil {
		return err
	}
	answer := make(chan uint64, 1)
	w.tasks.Go(func() {
		time.Sleep(w.delay())
		w.visit(sent, f.process)
		index, changed := w.commit(command)
		if changed {
			w.visit(accepted, f.process)
		} else {
			w.visit(refused, f.process)
		}
		if !w.chance(10) {
			answer <- index
		}
		if w.chance(10) {
			time.Sleep(w.upTo(2 * patience))
			w.commit(command)
		}
	})
	select {
	case index := <-answer:
		return f.await(ctx, index)
	case <-ctx.Done():
		return ctx.Err()
	}
}
