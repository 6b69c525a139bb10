package window

import (
	"cmp"
	"errors"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/node/table"
	"nervix/runtime/program"
)

// Evaluate computes the arguments of the aggregates for some rows of the input.
type Evaluate func(columns []arrow.Array, rows int) (program.Result, error)

// Unfit lists the rows that a histogram has no bucket for, among those of a result of the arguments.
func (w *Set) Unfit(result *program.Result) (refused []Failed) {
	if !w.histograms {
		return nil
	}
	values := newArguments(result.Columns)
	for i := range result.Columns[0].Len() {
		accumulator, cause := w.unfit(values, i)
		if cause != nil {
			refused = append(refused, Failed{batch.RowAt(result.Selected, i), int32(w.plan.Accumulators[accumulator].Argument), cause, w.plan.Accumulators[accumulator].Text})
		}
	}
	return refused
}

// EmitRows is EmitChanges for LATEST BY. A group without rows is in no ranking, where it would keep its rank until the next change.
func (w *Set) EmitRows(now int64, evaluate Evaluate, plain, whole bool, most int, take func(whole bool)) {
	t := w.table
	w.nextVersion(now)
	if plain {
		for groups := t.changed; len(groups) > 0; {
			groups = groups[w.computeGroups(groups, evaluate, now):]
			if !w.hasRoom(most) {
				take(false)
			}
		}
		take(false)
	}
	if whole {
		w.emitBranches(now, evaluate, most, func() { take(true) })
	}
	for _, number := range t.changed {
		g := &t.groups[number]
		g.changed, g.hasFormer = false, false
		if g.first == 0 {
			t.release(g)
		}
	}
	for id := range t.former.All {
		t.former.Remove(id)
	}
	t.changed, t.emitted = nil, t.rows.Serial()
	t.settle()
}

// emitBranches finishes all groups of the branches that have changed, each branch as one window.
func (w *Set) emitBranches(now int64, evaluate Evaluate, most int, take func()) {
	t, order := w.table, map[*branch.Key]int{}
	for _, number := range t.changed {
		key := t.groups[number].key
		order[key] = cmp.Or(order[key], len(order)+1)
	}
	branches := make([][]int32, len(order))
	for number := range t.groups {
		if g := &t.groups[number]; g.first != 0 && order[g.key] > 0 {
			at := order[g.key] - 1
			branches[at] = append(branches[at], int32(number))
		}
	}
	var groups []int32
	for i, more := range branches {
		groups = append(groups, more...)
		if len(groups) < most && i+1 < len(branches) {
			continue
		}
		for len(groups) > 0 {
			groups = groups[w.computeGroups(groups, evaluate, now):]
		}
		for row, out := 1, &w.emitted; row < len(out.Keys); row++ {
			out.Windows[row] = int32(row)
			if out.Keys[row] == out.Keys[row-1] {
				out.Windows[row] = out.Windows[row-1]
			}
		}
		take()
	}
}

// computeGroups finishes the first of some groups from their rows, and returns how many.
func (w *Set) computeGroups(groups []int32, evaluate Evaluate, now int64) (count int) {
	t, out := w.table, &w.emitted
	first := len(out.Low)
	c := &computing{evaluate: evaluate, closing: closing{
		state: &window{}, now: now, version: w.version, endless: true, tallied: &w.whole, rows: &pane{values: make([]series, len(w.view.values))},
	}}
	var ids []table.ID
	w.whole.reset()
	for ; count < min(len(groups), unpackedRows) && len(ids) < unpackedRows; count++ {
		g, record := &t.groups[groups[count]], w.whole.record(w.whole.match(&t.index, int(groups[count])))
		if g.first == 0 {
			record[lowWord], record[highWord] = uint64(now), uint64(now)
		}
		for id := g.first; id != 0; id = t.links[id].next {
			ids, c.results = append(ids, id), append(c.results, int32(first+count))
		}
	}
	w.foldRows(c, ids)
	clear(w.view.values)
	w.finish(&c.closing)
	for i, number := range groups[:count] {
		out.Low[first+i], out.Keys[first+i] = now, t.groups[number].key
	}
	return count
}

// computing is the closing of some groups. results has for each row that is yet to be folded the emission of its group.
type computing struct {
	closing
	evaluate Evaluate
	results  []int32
}

var errUncomputed = &failure.InvalidArgument{Operation: "window", Reason: "the arguments of its aggregates could not be computed"}

// foldRows sums up stored rows. Their arguments were computed when they came, but after a change one may fail. Its group then
// fails until the row is replaced, because a total without it would be wrong.
func (w *Set) foldRows(c *computing, all []table.ID) {
	rows := w.table.rows.Rows
	inChunks(rows, all, func(ids []table.ID, columns []arrow.Array, branches batch.Keys) {
		result, err := c.evaluate(columns, len(ids))
		if errors.Is(err, program.ErrSplit) && len(ids) > 1 {
			w.foldRows(c, ids[:len(ids)/2])
			w.foldRows(c, ids[len(ids)/2:])
			return
		}
		results := c.results[:len(ids)]
		c.results = c.results[len(ids):]
		fail := func(row int32, cause failure.Failure, text string) {
			if len(c.failed) == 0 || c.failed[len(c.failed)-1].Row != results[row] {
				c.failed = append(c.failed, Failed{results[row], -1, cause, text})
			}
		}
		if err != nil {
			var cause failure.Failure = errUncomputed
			errors.As(err, &cause)
			for row := range results {
				fail(int32(row), cause, "")
			}
			return
		}
		for _, failed := range result.Errors {
			fail(failed.Row, failed.Failure, failed.Text)
		}
		count := len(ids) - len(result.Errors)
		if count == 0 {
			return
		}
		for _, failed := range w.Unfit(&result) {
			fail(failed.Row, failed.Cause, failed.Text)
		}
		times := make([]int64, len(ids))
		for i, id := range ids {
			times[i] = rows.At(id).Time
		}
		w.look(&Rows{Count: count, Selection: result.Selected, Times: times}, newArguments(result.Columns))
		w.view.values[len(w.view.values)-1] = incarnations(branches, result.Selected, count)
		w.whole.countValues(&w.view, 0, w.whole.fold(&w.view, 0, count), 1)
		if w.whole.readsRows {
			c.rows.extend(&w.view, 0)
		}
	})
}
