package window

import (
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/columnar"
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

// From tells that the state was saved under another plan, and returns what gives its rows the columns of this one.
func (r *Restoring) From(carry statename.Carry) func(table string, saved nodestate.Table) nodestate.Table {
	r.carry = carry
	shape := windowShape(r.set.plan).Rows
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
