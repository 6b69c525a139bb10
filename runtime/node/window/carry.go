package window

import (
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/columnar"
	"nervix/runtime/node/timers"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/store/statename"
)

// rearrange gives the rows that were retained under another plan the arguments of this one.
func (w *Set) rearrange(carry statename.Carry) {
	w.bytes = 0
	for _, state := range w.windows {
		for _, p := range append([]*pane{&state.pane}, state.panes...) {
			p.rearrange(w.plan, carry.Arguments)
			w.bytes += p.bytes
		}
		before := state.departed
		state.departed = nil
		for from, kept := range before {
			if to := carry.Departed[from]; to >= 0 && len(kept.values) > 0 {
				*w.departures(state, to) = kept
			}
		}
	}
}

func (p *pane) rearrange(plan *revision.WindowProcessor, origins []int) {
	before := p.values
	p.values, p.bytes = make([]series, len(origins)), 8*int64(p.rows())
	for i, from := range origins {
		if from >= 0 {
			p.values[i] = before[from]
		} else if p.rows() > 0 {
			nulls := newArgument(columnar.Nulls(seriesType(plan.ArgumentTypes[i]), p.rows()))
			for row := range p.rows() {
				nulls.appendTo(&p.values[i], row, row)
			}
		}
		p.bytes += p.values[i].size()
	}
}

// resume lets the running totals of a predecessor go on under this plan. What they have not emitted is due at once.
func (w *Set) resume(origins []int, now int64) {
	w.changed = timers.Heap[*runningTotal]{}
	for _, state := range w.windows {
		w.due.Disarm(state)
		for _, p := range state.panes {
			l := p.runningTotal
			for i := range l.marks {
				l.marks[i].touched = min(l.marks[i].touched, w.Running) // without a TTL, that is not saved
			}
			w.account(l, -1)
			w.rebuild(l, origins)
			w.account(l, 1)
			if l.Timer = (timers.Timer{}); len(l.changed) > 0 {
				w.changed.Arm(l, now)
			}
		}
	}
}

// carry moves the aggregates of a group from a summary that may have another layout; see rebuild.
func (s *summary) carry(group int, from *summary, other int, origins []int) {
	record, before := s.record(group), from.record(other)
	record[lowWord], record[highWord] = before[lowWord], before[highWord]
	for i := range s.slots {
		origin := i
		if origins != nil {
			origin = origins[i]
		}
		if origin < 0 {
			continue
		}
		slot, was := &s.slots[i], &from.slots[origin]
		copy(record[slot.word:][:slot.words], before[was.word:])
		if slot.method == tallying {
			t := s.tally(group, slot)
			if *t = *from.tally(other, was); slices.Contains(origins[:min(i, len(origins))], origin) {
				t.unshare()
			}
		}
		if slot.method != choosing {
			continue
		}
		if slot.key == textForm {
			s.textsOf(group)[slot.keyText] = from.textsOf(other)[was.keyText]
		}
		if slot.value == textForm {
			s.textsOf(group)[slot.text] = from.textsOf(other)[was.text]
		} else if slot.value == listForm {
			s.listsOf(group)[slot.list] = from.listsOf(other)[was.list]
		}
	}
}

// From tells that the state was saved under another plan, and returns what gives its rows the columns of this one.
func (r *Restoring) From(carry statename.Carry) func(table string, saved nodestate.Table) nodestate.Table {
	r.carry = carry
	if r.set.stored != nil {
		return r.set.stored.converter(carry.Aggregates)
	}
	shape := r.set.shape().Rows
	return func(table string, saved nodestate.Table) nodestate.Table {
		if table != "" || carry.Arguments == nil || len(saved.Columns) < savedArguments+slices.Max(append([]int{-1}, carry.Arguments...))+1 {
			return saved
		}
		columns := slices.Clone(saved.Columns[:savedArguments])
		for i, from := range carry.Arguments {
			if from >= 0 {
				columns = append(columns, saved.Columns[savedArguments+from])
			} else {
				columns = append(columns, columnar.Nulls(shape.Field(savedArguments+i).Type, saved.Rows()))
			}
		}
		if r.set.grid.step > 0 {
			columns = append(columns, saved.Columns[len(saved.Columns)-1])
		}
		return nodestate.Table{Schema: shape, Columns: columns}
	}
}
