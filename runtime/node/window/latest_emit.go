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
func (t *Table) Unfit(result *program.Result) (refused []Failed) {
	if !t.results.histograms {
		return nil
	}
	values := newArguments(result.Columns)
	for i := range result.Columns[0].Len() {
		accumulator, cause := t.results.unfit(values, i)
		if cause != nil {
			refused = append(refused, Failed{batch.RowAt(result.Selected, i), int32(t.results.plan.Accumulators[accumulator].Argument), cause, t.results.plan.Accumulators[accumulator].Text})
		}
	}
	return refused
}

// NextEmission returns the domain time by which some change is to be emitted; false without any.
func (t *Table) NextEmission() (int64, bool) { return t.due, len(t.changed) > 0 }

// EmitFor tells the digest of the step with its routes. What was emitted for another digest may lack a route or a column.
func (t *Table) EmitFor(step, now int64) {
	if t.step != step {
		t.step = step
		t.ChangeAll(now)
	}
}

// Take returns the groups that have finished since the last call, with one column for each accumulator.
func (t *Table) Take() (Emissions, []arrow.Array, error) { return t.results.Take() }

// EmitChanges computes the changed groups from their rows if plain is set, and then all groups of their branches if whole is.
// It calls take whenever about most results wait for Take.
// A group without rows is in no ranking, where it would keep its rank until the next change.
func (t *Table) EmitChanges(now int64, evaluate Evaluate, plain, whole bool, most int, take func(whole bool)) {
	t.version, t.saved.version = versionAfter(t.version, now), true
	if plain {
		for groups := t.changed; len(groups) > 0; {
			groups = groups[t.computeGroups(groups, evaluate, now):]
			if !t.results.hasRoom(most) {
				take(false)
			}
		}
		take(false)
	}
	if whole {
		t.emitBranches(now, evaluate, most, func() { take(true) })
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
func (t *Table) emitBranches(now int64, evaluate Evaluate, most int, take func()) {
	order := map[*branch.Key]int{}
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
			groups = groups[t.computeGroups(groups, evaluate, now):]
		}
		for row, out := 1, &t.results.emitted; row < len(out.Keys); row++ {
			out.Windows[row] = int32(row)
			if out.Keys[row] == out.Keys[row-1] {
				out.Windows[row] = out.Windows[row-1]
			}
		}
		take()
	}
}

// computeGroups finishes the first of some groups from their rows, and returns how many.
func (t *Table) computeGroups(groups []int32, evaluate Evaluate, now int64) (count int) {
	out := &t.results.emitted
	first := len(out.Low)
	c := &computing{evaluate: evaluate, closing: closing{
		state: &window{}, now: now, version: t.version, endless: true, tallied: &t.results.whole, rows: &pane{values: make([]series, len(t.results.view.values))},
	}}
	var ids []table.ID
	t.results.whole.reset()
	for ; count < min(len(groups), unpackedRows) && len(ids) < unpackedRows; count++ {
		g, record := &t.groups[groups[count]], t.results.whole.record(t.results.whole.match(&t.index, int(groups[count])))
		if g.first == 0 {
			record[lowWord], record[highWord] = uint64(now), uint64(now)
		}
		for id := g.first; id != 0; id = t.links[id].next {
			ids, c.results = append(ids, id), append(c.results, int32(first+count))
		}
	}
	t.foldRows(c, ids)
	clear(t.results.view.values)
	t.results.finish(&c.closing)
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
func (t *Table) foldRows(c *computing, all []table.ID) {
	rows := t.rows.Rows
	inChunks(rows, all, func(ids []table.ID, columns []arrow.Array, branches batch.Keys) {
		result, err := c.evaluate(columns, len(ids))
		if errors.Is(err, program.ErrSplit) && len(ids) > 1 {
			t.foldRows(c, ids[:len(ids)/2])
			t.foldRows(c, ids[len(ids)/2:])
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
		for _, failed := range t.Unfit(&result) {
			fail(failed.Row, failed.Cause, failed.Text)
		}
		times := make([]int64, len(ids))
		for i, id := range ids {
			times[i] = rows.At(id).Time
		}
		t.results.look(&Rows{Count: count, Selection: result.Selected, Times: times}, newArguments(result.Columns))
		t.results.view.values[len(t.results.view.values)-1] = incarnations(branches, result.Selected, count)
		t.results.whole.countValues(&t.results.view, 0, t.results.whole.fold(&t.results.view, 0, count), 1)
		if t.results.whole.readsRows {
			c.rows.extend(&t.results.view, 0)
		}
	})
}
