package window

import (
	"cmp"
	"slices"
	"strings"

	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/columnar"
	"nervix/runtime/node/timers"
)

// runningTotal is the state of a window with EMIT EACH: the summary of all rows that it has had, and what has yet to be emitted
// and saved of each group. The number of a group names it on disk, so no other group gets it until the branch is saved anew.
type runningTotal struct {
	summary
	// Timer is the domain time by which its changes are to be emitted.
	timers.Timer
	state *window
	pane  *pane
	marks []mark // by group
	// changed are the groups that wait for an emission, and unsaved those that wait for a capture.
	changed, unsaved []int32
	ages             ages
	// entries counts the saved rows beside those of the groups.
	entries int
	// placed and ordinal serve the placement of a batch.
	placed, ordinal int32
}

// mark is what a running total knows of a group beside its record.
type mark struct {
	// round is that of its last change; 0 for a group that was forgotten.
	round int64
	// touched is the running time of that change, and batch the number of its batch.
	touched, batch int64
	bytes          int64
	entries        int32
	unsaved        bool
	// fresh tells that the group is known not to have had an emission.
	fresh bool
}

// Estimates of the memory of a running total without groups, of a group beside its record, and of a value in the map of a tally.
const runningTotalBytes, groupBytes, valueBytes = 512, 72, 40

// Endless reports whether a plan has WIDTH ALL with EMIT EACH, whose window never closes.
func Endless(plan *revision.WindowProcessor) bool { return plan.Emit != nil && plan.Alignment == nil }

func (w *Set) runningTotalOf(state *window, p *pane) *runningTotal {
	if p.runningTotal == nil {
		p.runningTotal = &runningTotal{summary: summary{layout: w.whole.layout}, state: state, pane: p}
	}
	return p.runningTotal
}

// onlyPane returns that of a branch with WIDTH ALL.
func (w *Set) onlyPane(state *window) *pane { return w.paneOf(state, 0, 0) }

// account adds the size of a running total to that of the set, or takes it out with the sign -1.
func (w *Set) account(l *runningTotal, sign int) {
	w.rows, w.entries, w.bytes = w.rows+sign*l.pane.dropped, w.entries+sign*l.entries, w.bytes+int64(sign)*l.pane.bytes
}

// endRunningTotal comes before a pane is forgotten, whose rows and bytes its caller takes out.
func (w *Set) endRunningTotal(p *pane) {
	if p.runningTotal != nil {
		w.changed.Disarm(p.runningTotal)
		w.entries -= p.runningTotal.entries
	}
}

// enter sums up a range of the view in a running total.
func (w *Set) enter(l *runningTotal, from, to int, now int64) {
	w.toSave(l)
	w.account(l, -1)
	if len(l.changed) == 0 {
		w.changed.Arm(l, clock.Add(now, w.plan.Emit.Interval))
	}
	groups := w.foldKeepingTimes(l, from, to)
	l.countValues(&w.view, from, groups, 1)
	for len(l.marks) < l.groups {
		keys := l.textsOf(len(l.marks))[:l.keyTexts]
		for i := range keys {
			keys[i] = strings.Clone(keys[i]) // or each new key would keep its batch alive
		}
		l.admit(mark{fresh: true})
	}
	varies, ages := l.textsEach > l.keyTexts || l.listsEach+l.talliesEach > 0, w.plan.Emit.TTL > 0
	for _, group := range groups {
		m := &l.marks[group]
		if m.batch == w.batches {
			continue
		}
		if m.batch, m.touched = w.batches, w.Running; m.round != w.round {
			m.round, l.changed = w.round, append(l.changed, group)
		}
		l.noteUnsaved(group)
		if ages {
			l.ages.renew(group)
		}
		if varies {
			l.own(int(group))
			l.weigh(int(group))
		}
	}
	w.account(l, 1)
	w.keepAlive(l.state)
}

// foldKeepingTimes sums up a range of the view, and returns the groups of its rows. A group that has had an emission keeps the time
// of that emission even if an earlier row comes, because a table downstream ignores a version whose time has gone back.
// With TIMESTAMP AT END, that time follows the latest row. The time is saved, so it also stays when a change removes the clause.
func (w *Set) foldKeepingTimes(l *runningTotal, from, to int) []int32 {
	groups := l.number(&w.view, from, to)
	if w.plan.TimestampAtEnd {
		l.foldInto(groups, &w.view, from, to)
		for _, group := range groups {
			record := l.record(int(group))
			record[lowWord] = record[highWord]
		}
		return groups
	}
	w.keptTimes = w.keptTimes[:0]
	for i := 0; !w.endless && i < len(groups); i++ {
		group := int(groups[i])
		low := l.record(group)[lowWord]
		if w.view.times[from+i] < int64(low) && group < len(l.marks) && !l.marks[group].fresh {
			w.keptTimes = append(w.keptTimes, groupTime{group, low})
		}
	}
	l.foldInto(groups, &w.view, from, to)
	for _, kept := range w.keptTimes {
		l.record(kept.group)[lowWord] = kept.low
	}
	return groups
}

type groupTime struct {
	group int
	low   uint64
}

// toSave comes before a running total changes.
func (w *Set) toSave(l *runningTotal) {
	w.saved.change(l.state)
	if len(l.unsaved) == 0 && w.saved.checkpointed {
		l.state.grown = append(l.state.grown, l.pane)
	}
}

func (l *runningTotal) noteUnsaved(group int32) {
	if m := &l.marks[group]; !m.unsaved {
		m.unsaved, l.unsaved = true, append(l.unsaved, group)
	}
}

// admit gives the next group its mark.
func (l *runningTotal) admit(m mark) {
	if len(l.marks) == 0 {
		l.pane.bytes = runningTotalBytes
	}
	l.marks = append(l.marks, m)
	l.pane.dropped++
	l.weigh(len(l.marks) - 1)
}

// own copies the texts that the choices of a group have got from a batch.
func (l *runningTotal) own(group int) {
	record, texts := l.record(group), l.textsOf(group)
	for i := range l.slots {
		slot := &l.slots[i]
		if slot.method != choosing || record[slot.word+chosenWord] != borrowed {
			continue
		}
		if record[slot.word+chosenWord] = owned; slot.value == textForm {
			texts[slot.text] = strings.Clone(texts[slot.text])
		}
		if slot.key == textForm {
			texts[slot.keyText] = strings.Clone(texts[slot.keyText])
		}
	}
}

// weigh measures a group anew.
func (l *runningTotal) weigh(group int) {
	bytes, entries := int64(groupBytes+8*l.wordsEach+16*(l.textsEach+l.listsEach)+32*l.talliesEach), 0
	for _, text := range l.textsOf(group) {
		bytes += int64(len(text))
	}
	for lists := l.listsOf(group); len(lists) > 0; lists = lists[1:] {
		if lists[0] != nil {
			bytes += columnar.Bytes(lists[:1])
		}
	}
	for _, t := range l.talliesOf(group) {
		bytes, entries = bytes+valueBytes*int64(t.distinct())+t.textBytes+t.sketch.size(), entries+t.distinct()+t.sketch.entries()
	}
	l.setWeight(group, bytes, entries)
}

func (l *runningTotal) setWeight(group int, bytes int64, entries int) {
	m := &l.marks[group]
	l.pane.bytes, l.entries = l.pane.bytes+bytes-m.bytes, l.entries+entries-int(m.entries)
	m.bytes, m.entries = bytes, int32(entries)
}

// living lists the groups that are not forgotten.
func (l *runningTotal) living() []int32 {
	return slices.DeleteFunc(rowNumbers(0, len(l.marks)), func(group int32) bool { return l.marks[group].round == 0 })
}

// rebuild gives a running total the layout of the set, and numbers its living groups anew. origins has for each aggregate its
// number in the former layout, or -1; nil stands for the same ones. The branch must be saved whole afterwards.
func (w *Set) rebuild(l *runningTotal, origins []int) {
	from, marks := l.summary, l.marks
	*l = runningTotal{summary: summary{layout: w.whole.layout}, Timer: l.Timer, state: l.state, pane: l.pane}
	l.pane.dropped, l.pane.bytes = 0, 0
	for other, m := range marks {
		if m.round == 0 {
			continue
		}
		from.rehash(other)
		group := l.match(&from, other)
		l.carry(group, &from, other, origins)
		if l.admit(mark{round: m.round, touched: m.touched}); m.round == w.round {
			l.changed = append(l.changed, int32(group))
		}
	}
	if w.plan.Emit.TTL > 0 {
		groups := rowNumbers(0, l.groups)
		slices.SortStableFunc(groups, func(a, b int32) int {
			return cmp.Or(cmp.Compare(l.marks[a].round, l.marks[b].round), cmp.Compare(l.marks[a].touched, l.marks[b].touched))
		})
		for _, group := range groups {
			l.ages.renew(group)
		}
	}
}

// NextEmission returns the domain time by which some change is to be emitted; false without any.
func (w *Set) NextEmission() (int64, bool) {
	return w.changed.Next()
}

// EmitChanges finishes what has changed, under a new version. It calls take whenever about most results wait for Take.
// Those are first the changed groups, if plain is set, and then all groups of their windows, if whole is.
func (w *Set) EmitChanges(now int64, plain, whole bool, most int, take func(whole bool)) {
	w.nextVersion(now)
	for _, all := range [...]bool{false, true} {
		if all && !whole || !all && !plain {
			continue
		}
		for _, l := range w.changed.All() {
			groups := l.changed
			if all {
				groups = l.living()
			}
			if w.finishGroups(l, groups, closing{now: now}); !w.hasRoom(most) {
				take(all)
			}
		}
		take(all)
	}
	w.round++
	for _, l := range w.changed.All() {
		for _, group := range l.changed {
			l.marks[group].fresh = false
		}
		l.Timer, l.changed = timers.Timer{}, l.changed[:0]
		w.arm(l.state)
	}
	w.changed = timers.Heap[*runningTotal]{}
}

// ChangeAll makes every group of EMIT EACH due for an emission.
func (w *Set) ChangeAll(now int64) {
	if w.stored == nil {
		return
	}
	for _, state := range w.windows {
		for _, p := range state.panes {
			if l := p.runningTotal; len(l.changed) < p.dropped {
				w.toSave(l)
				w.changed.Arm(l, now)
				l.changed = l.living()
				for _, group := range l.changed {
					l.marks[group].round = w.round
					l.noteUnsaved(group)
				}
			}
		}
	}
}

// EmitFor tells the digest of the step with its routes. What was emitted for another one may lack a route or a column.
func (w *Set) EmitFor(step, now int64) {
	if w.step != step {
		w.step, w.saved.version = step, true
		w.ChangeAll(now)
	}
}

func (w *Set) nextVersion(now int64) {
	w.version, w.saved.version = versionAfter(w.version, now), true
}

// versionAfter returns the version of an emission at a domain time. Versions grow even if the clock does not.
func versionAfter(last, now int64) int64 { return max(now, clock.Add(last, 1)) }

// closeRunningTotal emits all groups of a window that is over.
func (w *Set) closeRunningTotal(l *runningTotal, now int64) {
	if len(w.emitted.Low) == 0 {
		w.nextVersion(now)
	}
	w.finishGroups(l, l.living(), closing{now: now, closed: true})
}

// finishGroups emits some groups of a running total as one window.
func (w *Set) finishGroups(l *runningTotal, groups []int32, c closing) {
	c.state, c.tallied, c.version, c.endless = l.state, &l.summary, w.version, w.endless
	if !w.endless {
		c.start, c.end = l.pane.first, w.grid.end(l.pane.first)
	}
	out := &w.emitted
	first := len(out.Low)
	for some := range slices.Chunk(groups, mostReserved) {
		w.whole.reset()
		for _, group := range some {
			w.whole.set(w.whole.grow(), &l.summary, int(group))
		}
		w.finish(&c)
	}
	for row := first; row < len(out.Low); row++ {
		if out.Windows[row] = int32(first); w.endless {
			out.Low[row] = c.now
		}
	}
}
