package window

import (
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/runtime/columnar"
	"nervix/runtime/store/nodestate"
)

// capturedRunningTotals are copies of what has changed in running totals. Each list of heads has the first columns of a table, row by row.
type capturedRunningTotals struct {
	groups                              summary
	groupHeads, valueHeads, sketchHeads []int64
	numbers                             []uint64
	texts                               []string
	sketches                            []*sketch
}

// add copies what a running total has not saved, or all of it.
func (c *capturedRunningTotals) add(l *runningTotal, all bool) {
	life, start, groups := int64(l.state.key.Life()), l.pane.first, l.unsaved
	addValue := func(value distinctValue) {
		c.valueHeads = append(c.valueHeads, life, start, int64(value.group), int64(value.accumulator))
		c.numbers, c.texts = append(c.numbers, value.number), append(c.texts, value.text)
	}
	for _, group := range groups {
		l.marks[group].unsaved = false
	}
	if all {
		groups, l.unsavedValues = l.living(), nil
	}
	for _, value := range l.unsavedValues {
		addValue(value)
	}
	c.groups.words = slices.Grow(c.groups.words, len(groups)*l.wordsEach)
	c.groupHeads = slices.Grow(c.groupHeads, len(groups)*savedAggregates)
	for _, group := range groups {
		m, record := &l.marks[group], l.record(int(group))
		c.groups.set(c.groups.grow(), &l.summary, int(group))
		c.groupHeads = append(c.groupHeads, life, start, int64(group), m.round, m.touched, int64(record[lowWord]), int64(record[highWord]))
		for i := 0; l.talliesEach > 0 && i < len(l.slots); i++ {
			if l.slots[i].method != tallying {
				continue
			}
			t := l.tally(int(group), &l.slots[i])
			if s := t.sketch.capture(all); s != nil {
				c.sketchHeads, c.sketches = append(c.sketchHeads, life, start, int64(group), int64(i)), append(c.sketches, s)
			}
			if !all {
				continue
			}
			for number := range t.numbers {
				addValue(distinctValue{group: group, accumulator: int32(i), number: number})
			}
			for text := range t.texts {
				addValue(distinctValue{group: group, accumulator: int32(i), text: text})
			}
		}
	}
	l.unsaved, l.unsavedValues = l.unsaved[:0], nil
}

// capture hands over what a sketch has not saved, or a copy of all of it; nil for nothing.
func (s *sketch) capture(all bool) (captured *sketch) {
	if s == nil {
		return nil
	}
	captured, s.unsaved = s.unsaved, nil
	if all {
		return &sketch{keys: slices.Clone(s.keys), counts: slices.Clone(s.counts), used: s.used, registers: slices.Clone(s.registers)}
	}
	return captured
}

// tableRows keeps the texts and lists of a table within the offsets of Arrow.
const tableRows = 1 << 12

// addTables adds the values and sketches to a write.
func (c *capturedRunningTotals) addTables(changes *nodestate.Changes) {
	add := func(name string, schema *arrow.Schema, heads []int64, content func(from, to int) ([]arrow.Array, error)) {
		for from, rows := 0, len(heads)/savedContent; from < rows; from += tableRows {
			to := min(from+tableRows, rows)
			changes.Named = append(changes.Named, func() (nodestate.Named, error) {
				columns, err := content(from, to)
				columns = append(nodestate.IntegerColumns(savedContent, heads[from*savedContent:to*savedContent]), columns...)
				return nodestate.Named{Name: name, Table: nodestate.Table{Schema: schema, Columns: columns}}, err
			})
		}
	}
	add(valuesTable, savedValues, c.valueHeads, func(from, to int) ([]arrow.Array, error) {
		texts, err := textColumn(c.texts[from:to], nil)
		return []arrow.Array{columnar.Fixed(arrow.PrimitiveTypes.Uint64, to-from, nil, arrow.GetBytes(c.numbers[from:to])), texts}, err
	})
	add(sketchesTable, savedSketches, c.sketchHeads, func(from, to int) ([]arrow.Array, error) { return sketchColumns(c.sketches[from:to]), nil })
	for _, s := range c.sketches {
		changes.Extra += s.entries() - 1
	}
}

func sketchColumns(sketches []*sketch) (columns []arrow.Array) {
	var keys []uint64
	var counts []int64
	var registers []uint8
	ends := [...][]int32{{0}, {0}, {0}}
	for _, s := range sketches {
		for at, key := range s.keys {
			if key != 0 {
				keys = append(keys, key)
			}
			if key != 0 && s.counts != nil {
				counts = append(counts, s.counts[at])
			}
		}
		registers = append(registers, s.registers...)
		for i, length := range [...]int{len(keys), len(counts), len(registers)} {
			ends[i] = append(ends[i], int32(length))
		}
	}
	for i, values := range [...][]byte{arrow.GetBytes(keys), arrow.GetBytes(counts), registers} {
		kind := savedSketches.Field(savedContent + i).Type.(*arrow.ListType)
		columns = append(columns, columnar.Vecs(kind, nil, ends[i], columnar.Fixed(kind.Elem(), int(ends[i][len(sketches)]), nil, values)))
	}
	return columns
}

// eachGroup visits the groups that the rows of a table name. Those that it has to make count as forgotten until they are loaded.
func (r *Restoring) eachGroup(table nodestate.Table, visit func(l *runningTotal, group, row int)) {
	starts, groups := table.Integers(savedTime), table.Integers(savedGroup)
	for row, incarnation := range table.Integers(savedIncarnation) {
		state := r.window(uint64(incarnation))
		l, group := r.set.runningTotalOf(state, r.set.paneOf(state, starts[row], starts[row])), int(groups[row])
		for l.groups <= group {
			l.grow()
			l.marks = append(l.marks, mark{})
		}
		visit(l, group, row)
	}
}

func (r *Restoring) addGroups(from nodestate.Table) {
	var columns []series
	for _, a := range newArguments(from.Columns[savedAggregates:]) {
		columns = append(columns, a.view(from.Rows(), nil))
	}
	rounds, touched, low, high := from.Integers(savedRound), from.Integers(savedTouched), from.Integers(savedLow), from.Integers(savedHigh)
	r.eachGroup(from, func(l *runningTotal, group, row int) {
		r.set.stored.load(&l.summary, group, columns, row)
		l.marks[group] = mark{round: rounds[row], touched: touched[row]}
		l.record(group)[lowWord], l.record(group)[highWord] = uint64(low[row]), uint64(high[row])
	})
}

// eachTally is eachGroup for values and sketches. It leaves out the aggregates that a change has removed.
func (r *Restoring) eachTally(table nodestate.Table, visit func(l *runningTotal, t *tally, accumulator, row int)) {
	accumulators := table.Integers(savedAccumulator)
	r.eachGroup(table, func(l *runningTotal, group, row int) {
		saved := int(accumulators[row])
		if r.carry.Aggregates == nil {
			visit(l, l.tally(group, &l.slots[saved]), saved, row)
		}
		for accumulator, origin := range r.carry.Aggregates {
			if origin == saved {
				visit(l, l.tally(group, &l.slots[accumulator]), accumulator, row)
			}
		}
	})
}

func (r *Restoring) addValues(from nodestate.Table) {
	numbers, texts := from.Columns[savedContent].(*array.Uint64), from.Columns[savedContent+1].(*array.String)
	r.eachTally(from, func(l *runningTotal, t *tally, accumulator, row int) {
		l.remember(t, distinctValue{accumulator: int32(accumulator), number: numbers.Value(row), text: texts.Value(row)})
	})
}

func (r *Restoring) addSketches(from nodestate.Table) {
	r.eachTally(from, func(_ *runningTotal, t *tally, _, row int) {
		lists := from.Columns[savedContent:]
		made(&t.sketch).merge(&sketch{keys: listAt[uint64](lists[0], row), counts: listAt[int64](lists[1], row), registers: listAt[uint8](lists[2], row)}, 1)
	})
}

func listAt[T uint64 | int64 | uint8](column arrow.Array, row int) []T {
	lists := column.(*array.List)
	from, to := lists.ValueOffsets(row)
	if from == to {
		return nil
	}
	return arrow.GetValues[T](lists.ListValues().Data(), 1)[from:to]
}
