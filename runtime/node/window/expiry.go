package window

import "nervix/runtime/clock"

// ages orders the groups of a running total by their last rows, or the rows of LATEST BY. It is a ring in which group n has place n+1, and place 0 lies
// between the newest and the oldest. A place that is in no ring points at itself.
type ages []struct{ older, newer int32 }

// renew makes a group the newest one.
func (a *ages) renew(group int32) {
	for place := int32(len(*a)); place <= group+1; place++ {
		*a = append(*a, struct{ older, newer int32 }{place, place})
	}
	ring, place := *a, group+1
	ring.remove(group)
	newest := ring[0].older
	ring[place].older, ring[place].newer = newest, 0
	ring[newest].newer, ring[0].older = place, place
}

func (a ages) remove(group int32) {
	link := a[group+1]
	a[link.older].newer, a[link.newer].older = link.newer, link.older
	a[group+1].older, a[group+1].newer = group+1, group+1
}

// after returns the next newer group, or -1.
func (a ages) after(group int32) int32 { return a[group+1].newer - 1 }

// oldest returns -1 without a group.
func (a ages) oldest() int32 {
	if len(a) == 0 {
		return -1
	}
	return a[0].newer - 1
}

// nextToExpire returns the oldest group of a running total, and when it expires. A group stays until its last change was emitted,
// or that change would be lost while a sink is down.
func (w *Set) nextToExpire(l *runningTotal) (group int32, at int64, found bool) {
	if group = l.ages.oldest(); group < 0 || l.marks[group].round == w.round {
		return 0, 0, false
	}
	return group, clock.Add(l.marks[group].touched, w.plan.Emit.TTL), true
}

// armExpiry schedules that of a branch. A timer that is too early stays until it expires.
func (w *Set) armExpiry(state *window) {
	if _, armed := state.Due(); armed || len(state.panes) == 0 {
		return
	}
	if _, at, found := w.nextToExpire(state.panes[0].runningTotal); found {
		w.due.Arm(state, at)
	}
}

// Expire forgets the groups of WIDTH ALL that have had no row for their TTL. It counts Running, because the rows of an
// outage are still to come.
func (w *Set) Expire() {
	now := w.Running
	for state := w.due.Expired(now); state != nil; state = w.due.Expired(now) {
		w.due.Disarm(state)
		l := state.panes[0].runningTotal
		w.account(l, -1)
		for group, at, found := w.nextToExpire(l); found && at <= now; group, at, found = w.nextToExpire(l) {
			w.toSave(l)
			l.forget(group)
		}
		switch living := l.pane.dropped; {
		case living == 0:
			w.dropFirst(state)
			continue
		case len(l.marks) > 2*living:
			w.rebuild(l, nil)
			state.rewritten = true
		}
		w.account(l, 1)
		w.armExpiry(state)
	}
}

// forget empties a group. Its record stays in the index, where no key matches it.
func (l *runningTotal) forget(group int32) {
	const unmatched = 2 // in place of the word that tells whether the first key has a value
	number := int(group)
	clear(l.record(number)[rowsWord:])
	clear(l.textsOf(number))
	clear(l.listsOf(number))
	clear(l.talliesOf(number))
	if len(l.keys) > 0 {
		l.record(number)[keyWords] = unmatched
	}
	l.setWeight(number, 0, 0)
	l.marks[group].round = 0
	l.pane.dropped--
	l.ages.remove(group)
	l.noteUnsaved(group)
}
