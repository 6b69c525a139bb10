package window

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/columnar"
	"nervix/runtime/node/correlate"
	"nervix/runtime/node/table"
)

// Table is the state of a window with LATEST BY. Only its rows are saved: the groups are an index over them, and a group has
// changed if it has a row that came after the last emission, or a former one.
type Table struct {
	// Running is the domain time during which rows could have come. Only that time counts towards a TTL.
	Running int64
	results aggregator
	// version is that of the last emission, and step is the argument of EmitFor.
	version, step int64
	saved         savedTable

	// rows has the newest row of each key. The Arrival of a deletion is domain time, and that of any other row running time.
	rows *table.Table
	// former has a copy of the first row that each group has lost since the last emission. Nothing else names an empty group.
	former *table.Rows
	// emitted is the latest serial at that emission.
	emitted int64

	plan   *revision.WindowProcessor
	layout *table.Layout
	// grouped are the columns of GROUP BY.
	grouped []int32

	// index numbers the groups of all branches. It keeps those that are not used any more, until regroup.
	index     summary
	groups    []group
	used      int
	textBytes int64
	links     []link // by row
	ages      ages   // of the rows, with a TTL
	// changed are the groups that wait for the emission which is due at a domain time.
	changed []int32
	due     int64
	// lost are the rows that have left their groups in this change, and are to become former ones.
	lost []table.ID
}

// group is a chain of rows in the order of their arrival.
type group struct {
	key                      *branch.Key
	first, last              table.ID
	used, changed, hasFormer bool
}

type link struct {
	group          int32
	previous, next table.ID
}

// NewTable returns an empty table for a plan with LATEST BY. It sums up the groups of many branches at once, so the plan of its results
// also groups by the incarnation of the branch, which is its last argument and its last aggregate.
func NewTable(plan *revision.WindowProcessor, input *revision.Schema) *Table {
	own, incarnation := *plan, datatype.Type{Kind: datatype.KindU64}
	own.Groups = append(slices.Clip(plan.Groups), uint32(len(plan.Accumulators)))
	own.Accumulators = append(slices.Clip(plan.Accumulators), revision.Accumulator{
		Aggregate: revision.AggregateGrouped, Argument: uint32(len(plan.ArgumentTypes)), Type: incarnation,
	})
	own.ArgumentTypes = append(slices.Clip(plan.ArgumentTypes), incarnation)

	var key []table.KeyPart
	for _, column := range plan.Latest.Key {
		key = append(key, table.KeyPart{Type: input.Fields[column].Type, Column: int(column)})
	}
	t, shared := &Table{results: newAggregator(&own), version: math.MinInt64, plan: plan, layout: table.NewLayout(input, key)}, &table.Shared{}
	t.rows = table.NewTable(shared, t.layout, false)
	t.former = table.NewRows(shared, correlate.SideTables[correlate.Left], t.layout)
	keys := &revision.WindowProcessor{}
	for i, accumulator := range own.Groups {
		field := own.Accumulators[accumulator]
		if i < len(plan.Groups) {
			t.grouped = append(t.grouped, loadedColumn(&plan.Arguments, field.Argument))
		}
		field.Argument = uint32(i)
		keys.Groups, keys.Accumulators = append(keys.Groups, field.Argument), append(keys.Accumulators, field)
	}
	t.index.layout = newLayout(keys)
	return t
}

// loadedColumn returns the column of the input that an argument is. An earlier block may have loaded it.
func loadedColumn(arguments *revision.Values, argument uint32) (column int32) {
	for _, block := range arguments.Blocks[:argument+1] {
		for _, instruction := range block.Instructions {
			load, is := instruction.Step.(*revision.Load)
			if is && instruction.Register == arguments.Blocks[argument].Result {
				column = int32(load.Column)
			}
		}
	}
	return column
}

// Updates are rows of a batch for LATEST BY. All lists are those of the whole batch.
type Updates struct {
	Columns   []arrow.Array
	Selection []int32
	Branches  batch.Keys
	Times     []int64
	// Positions and Deleted may be nil.
	Positions []ack.Position
	Deleted   []bool
	// Dated tells that the later time wins.
	Dated bool
}

// Update stores the rows that are the newest of their keys. It returns those with a null key.
func (t *Table) Update(u Updates, now int64) (keyless []int32) {
	t.rows.Dated = u.Dated
	ids := t.rows.Add(t.arrivals(u.Columns, u.Branches, u.Selection))
	for i, number := range t.number(u.Columns, u.Branches, u.Selection, len(ids)) {
		id, at := ids[i], batch.RowAt(u.Selection, i)
		row := t.rows.At(id)
		if row.Flags&table.Keyless != 0 {
			t.rows.Remove(id)
			keyless = append(keyless, at)
			continue
		}
		row.Time, row.Arrival = u.Times[at], t.Running
		if u.Positions != nil {
			t.rows.Locate(row, u.Positions[at])
		}
		deletes := u.Deleted != nil && u.Deleted[at]
		if deletes {
			row.Flags, row.Arrival, number = row.Flags|table.Deleted, now, -1
		}
		switch loser := t.rows.Put(id); {
		case loser == id:
			t.rows.Remove(id)
			continue
		case loser == 0:
		case t.rows.At(loser).Flags&table.Deleted != 0:
			t.rows.Remove(loser)
		default:
			t.leave(loser, number, now)
		}
		if !deletes {
			t.enter(id, number, u.Branches.Key(int(at)))
			t.mark(number, now)
		}
	}
	t.settle()
	return keyless
}

func (t *Table) arrivals(columns []arrow.Array, branches batch.Keys, selection []int32) table.Arrivals {
	a := table.Arrivals{Columns: columns, Branches: branches, Selection: selection}
	for _, column := range t.plan.Latest.Key {
		a.Key = append(a.Key, columnar.Take(columns[column], selection))
	}
	return a
}

// number returns the group of each selected row, until its next call.
func (t *Table) number(columns []arrow.Array, branches batch.Keys, selection []int32, count int) []int32 {
	var view pane
	for _, column := range t.grouped {
		values := newArgument(columnar.Take(columns[column], selection))
		view.values = append(view.values, values.view(count, nil))
	}
	view.values = append(view.values, incarnations(branches, selection, count))
	numbers := t.index.number(&view, 0, count)
	for len(t.groups) < t.index.groups {
		texts := t.index.textsOf(len(t.groups))
		for i := range texts {
			texts[i] = strings.Clone(texts[i]) // or each new key would keep its batch alive
			t.textBytes += int64(len(texts[i]))
		}
		t.groups = append(t.groups, group{})
	}
	return numbers
}

func incarnations(branches batch.Keys, selection []int32, count int) series {
	lives := make([]uint64, count)
	for i := 0; len(branches.Table) > 0 && i < count; i++ {
		lives[i] = branches.Key(int(batch.RowAt(selection, i))).Life()
	}
	return series{naturals: lives}
}

func (t *Table) use(number int32, key *branch.Key) *group {
	g := &t.groups[number]
	if !g.used {
		g.used, g.key = true, key
		t.used++
	}
	return g
}

func (t *Table) release(g *group) {
	*g = group{}
	t.used--
}

// enter makes a row the last one of a group.
func (t *Table) enter(id table.ID, number int32, key *branch.Key) {
	for len(t.links) <= int(id) {
		t.links = append(t.links, link{})
	}
	g := t.use(number, key)
	if g.last == 0 {
		g.first = id
	} else {
		t.links[g.last].next = id
	}
	t.links[id], g.last = link{group: number, previous: g.last}, id
	if t.plan.Emit.TTL > 0 {
		t.ages.renew(int32(id))
	}
}

func (t *Table) unlink(id table.ID) {
	l := t.links[id]
	g := &t.groups[l.group]
	if l.previous == 0 {
		g.first = l.next
	} else {
		t.links[l.previous].next = l.next
	}
	if l.next == 0 {
		g.last = l.previous
	} else {
		t.links[l.next].previous = l.previous
	}
	t.links[id] = link{}
	if t.plan.Emit.TTL > 0 {
		t.ages.remove(int32(id))
	}
}

// leave ends a row of a group. successor is the group that its key is in now, or -1.
func (t *Table) leave(id table.ID, successor int32, now int64) {
	number := t.links[id].group
	t.unlink(id)
	t.mark(number, now)
	if g := &t.groups[number]; number != successor && !g.hasFormer {
		g.hasFormer, t.lost = true, append(t.lost, id)
	} else {
		t.rows.Remove(id)
	}
}

func (t *Table) mark(number int32, now int64) {
	if len(t.changed) == 0 {
		t.due = clock.Add(now, t.plan.Emit.Interval)
	}
	if g := &t.groups[number]; !g.changed {
		g.changed, t.changed = true, append(t.changed, number)
	}
}

// Rows are unpacked up to these bounds at once.
const unpackedRows, unpackedBytes = 4096, 8 << 20

// inChunks passes some rows of a set to a function, with their columns and branches.
func inChunks(rows *table.Rows, ids []table.ID, visit func(ids []table.ID, columns []arrow.Array, branches batch.Keys)) {
	for len(ids) > 0 {
		count := 0
		for bytes := 0; count < min(len(ids), unpackedRows) && bytes < unpackedBytes; count++ {
			bytes += rows.Size(ids[count])
		}
		visit(ids[:count], rows.Take(ids[:count]), rows.Branches(ids[:count]))
		ids = ids[count:]
	}
}

// keptGroups is the number of unused groups that are not worth a regroup, whatever the size of the table.
const keptGroups = 1 << 12

// settle ends a change.
func (t *Table) settle() {
	inChunks(t.rows.Rows, t.lost, func(ids []table.ID, columns []arrow.Array, branches batch.Keys) {
		t.former.Add(t.arrivals(columns, branches, nil))
		for _, id := range ids {
			t.rows.Remove(id)
		}
	})
	t.lost = nil
	t.former.Compact(1)
	renamed := t.rows.Compact()
	if len(t.groups)-t.used > t.rows.Len()/4+keptGroups {
		t.regroup(t.due)
	} else if renamed != nil {
		t.rename(renamed)
	}
	t.rows.Settle()
}

// rename follows a compaction of the rows.
func (t *Table) rename(renamed []table.ID) {
	links, before := make([]link, t.rows.Len()+1), t.ages
	for id, l := range t.links {
		links[renamed[id]] = link{l.group, renamed[l.previous], renamed[l.next]}
	}
	t.links, t.ages = links, nil
	for i := range t.groups {
		g := &t.groups[i]
		g.first, g.last = renamed[g.first], renamed[g.last]
	}
	for id := before.oldest(); id >= 0; id = before.after(id) {
		t.ages.renew(int32(renamed[id]))
	}
}

// regroup makes the groups from the rows. Those that have changed are due at a time.
func (t *Table) regroup(due int64) {
	t.index, t.groups, t.used, t.textBytes = summary{layout: t.index.layout}, nil, 0, 0
	t.links, t.ages, t.changed = make([]link, 0, t.rows.Len()+1), nil, nil
	for _, rows := range [...]*table.Rows{t.former, t.rows.Rows} {
		var ids []table.ID
		for id, row := range rows.All {
			if row.Flags&table.Deleted == 0 {
				ids = append(ids, id)
			}
		}
		slices.SortFunc(ids, func(a, b table.ID) int { return cmp.Compare(rows.At(a).Serial, rows.At(b).Serial) })
		inChunks(rows, ids, func(ids []table.ID, columns []arrow.Array, branches batch.Keys) {
			for i, number := range t.number(columns, branches, nil, len(ids)) {
				if rows == t.former {
					t.use(number, branches.Key(i)).hasFormer = true
				} else {
					t.enter(ids[i], number, branches.Key(i))
				}
				if rows == t.former || rows.At(ids[i]).Serial > t.emitted {
					t.mark(number, due)
				}
			}
		})
	}
	t.due = due
}

// ChangeAll makes every group due for an emission.
func (t *Table) ChangeAll(now int64) {
	for number := range t.groups {
		if t.groups[number].used {
			t.mark(int32(number), now)
		}
	}
	t.emitted, t.due, t.saved.version = 0, now, true
}

// NextExpiry returns the running time at which the oldest row expires.
func (t *Table) NextExpiry() (int64, bool) {
	id := t.ages.oldest()
	if id < 0 {
		return 0, false
	}
	return clock.Add(t.rows.At(table.ID(id)).Arrival, t.plan.Emit.TTL), true
}

// Expire removes the rows that have not been replaced for their TTL.
func (t *Table) Expire(now int64) {
	for at, pending := t.NextExpiry(); pending && at <= t.Running; at, pending = t.NextExpiry() {
		t.leave(table.ID(t.ages.oldest()), -1, now)
	}
	t.settle()
}

// ForgetDeletions is table.Table.Forget. It also returns the arrival of the first deletion that is left; false without any.
func (t *Table) ForgetDeletions(arrived int64) (waits bool, first int64, left bool) {
	waits = t.rows.Forget(arrived)
	t.settle()
	first, left = t.rows.NextEnding()
	return waits, first, left
}

// Drop forgets branches, and returns the number of their rows.
func (t *Table) Drop(keys []*branch.Key) int {
	rows := t.rows.Drop(keys) + t.former.Drop(keys)
	if rows == 0 {
		return 0
	}
	dropped := make(map[*branch.Key]bool, len(keys))
	for _, key := range keys {
		dropped[key] = true
	}
	for i := range t.groups {
		if g := &t.groups[i]; g.used && dropped[g.key] {
			for g.first != 0 {
				t.unlink(g.first)
			}
			t.release(g)
		}
	}
	t.changed = slices.DeleteFunc(t.changed, func(number int32) bool { return !t.groups[number].used })
	t.settle()
	return rows
}

// Evicted lists the branches that have ended and are not dropped yet.
func (t *Table) Evicted() []*branch.Key { return t.rows.Evicted() }

// Open counts the branches that have rows.
func (t *Table) Open() int { return t.rows.Pinned() }

// Discard unpins the branches of a table that is not used any more.
func (t *Table) Discard() { t.rows.Discard() }

// Size returns the retained rows and their bytes.
func (t *Table) Size() (rows int, bytes int64) {
	const linkBytes, ageBytes, chainBytes = 12, 8, 32
	eachGroup := chainBytes + 8*t.index.wordsEach + 16*t.index.textsEach
	index := int64(linkBytes*len(t.links) + ageBytes*len(t.ages) + eachGroup*len(t.groups))
	return t.rows.Len() + t.former.Len(), t.rows.Memory() + t.former.Memory() + index + t.textBytes
}
