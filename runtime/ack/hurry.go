package ack

import (
	"iter"
	"slices"
	"sync/atomic"
)

// Lingering stands for the rows that one holder keeps back for a clock, such as that of a flush. It learns when a source
// cannot go on without some of them. It belongs to the goroutine of the holder.
type Lingering struct {
	// Wake is called when Hurried becomes true, on any goroutine. It must not block. While it is nil nothing is hurried.
	Wake func()
	// waiter is replaced when the rows leave, so that their roots cannot hurry later ones.
	waiter *waiter
}

type waiter struct {
	hurried atomic.Bool
	wake    func()
}

func (w *waiter) hurry() {
	if !w.hurried.Swap(true) {
		w.wake()
	}
}

// Add tells of further rows.
func (l *Lingering) Add(rows Set) {
	if l.Wake == nil {
		return
	}
	for root := range rows.origins() {
		if l.waiter == nil {
			l.waiter = &waiter{wake: l.Wake}
		}
		root.mu.Lock()
		if root.hurried.Load() {
			l.waiter.hurry()
		} else if !slices.Contains(root.waiters, l.waiter) {
			root.waiters = append(root.waiters, l.waiter)
		}
		root.mu.Unlock()
	}
}

// Hurried reports whether the rows are to leave now.
func (l *Lingering) Hurried() bool { return l.waiter != nil && l.waiter.hurried.Load() }

// Clear tells that all rows have left.
func (l *Lingering) Clear() { l.waiter = nil }

// Hurry lets no row of the attempt wait for a clock any more, wherever it is or arrives later.
func (r *Root) Hurry() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.hurried.Store(true)
	for _, w := range r.waiters {
		w.hurry()
	}
	r.waiters = nil
}

// Hurried reports whether the attempt of any row is.
func (s Set) Hurried() bool {
	for root := range s.origins() {
		if root.hurried.Load() {
			return true
		}
	}
	return false
}

// Patient reports whether all awaited rows come from patient attempts. It is false if no row is awaited.
func (s Set) Patient() (patient bool) {
	for root := range s.origins() {
		if patient = root.Patient; !patient {
			break
		}
	}
	return patient
}

// origins lists the attempts that await the rows, one for each run of its rows.
func (s Set) origins() iter.Seq[*Root] {
	return func(yield func(*Root) bool) {
		var last *Root
		for _, share := range s.shares {
			for share.root != nil && share.root.above != nil {
				share = share.root.above(int(share.index))
			}
			if share.root != nil && share.root != last && !share.root.counter {
				if last = share.root; !yield(last) {
					return
				}
			}
		}
	}
}
