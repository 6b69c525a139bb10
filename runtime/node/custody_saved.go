package node

import (
	"slices"
	"sort"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/store/nodestate"
)

// Tables of an outbox. That of a route is named by the prefix and the route.
const (
	outboxTable   = "outbox"
	takenTable    = "taken"
	resultsPrefix = "results of "
)

var (
	savedOutbox = nodestate.IntegerSchema("log", "next")
	savedTaken  = nodestate.IntegerSchema("first", "end")
	// savedResult begins the columns of results. The branch key follows, then the row, then the tuple of a reorderer.
	// Results keep their keys by value, because they outlive the eviction of their branches. A key may be wide,
	// so the first rows of its columns hold each key once, and "branch" is the number of such a row.
	savedResult = nodestate.IntegerSchema("offset", "low", "high", "branch")
)

// tupleField names the columns of a tuple; no field of a schema has this name.
const tupleField = "(by)"

// capture adds the changes of the outbox, and returns its committed offset once they are written.
func (o *outbox) capture(changes *nodestate.Changes, whole bool) (committed int64) {
	o.collect()
	if whole {
		o.saved, o.taken = 0, nil
	}
	if o.saved < o.next {
		changes.AddIntegers(outboxTable, savedOutbox, []int64{int64(o.log.ID), o.next})
	}
	begun := len(changes.Named)
	for at := o.open.Back(); at != nil && at.Value.(*result).first >= o.saved; at = at.Prev() {
		r := *at.Value.(*result)
		changes.Named = append(changes.Named, func() (nodestate.Named, error) { return r.saved(), nil })
	}
	slices.Reverse(changes.Named[begun:])
	changes.AddIntegers(takenTable, savedTaken, o.taken)
	changes.Live += o.rows
	o.saved, o.taken = o.next, nil
	return o.oldest()
}

// oldest returns the offset of the first row that is stored.
func (o *outbox) oldest() int64 {
	if first := o.open.Front(); first != nil {
		return first.Value.(*result).first
	}
	return o.next
}

// savedFields returns the columns of the route's results, without a tuple.
func (o *output) savedFields() []arrow.Field {
	fields := savedResult.Fields()
	if key := o.task.key; key != nil {
		for _, field := range columnar.ArrowSchema(key).Fields() {
			fields = append(fields, arrow.Field{Name: "(key) " + field.Name, Type: field.Type, Nullable: true})
		}
	}
	return append(fields, o.target.Schema.Fields()...)
}

// saved returns the saved form of a result.
func (r *result) saved() nodestate.Named {
	if r.out == nil {
		return r.table
	}
	cells := make([]int64, 0, savedResult.NumFields()*r.count)
	distinct, branches := distinctOf(r.rows.Keys.Row, r.count)
	for row := range r.count {
		cells = append(cells, r.first+int64(row), r.rows.Low[row], r.rows.High[row], int64(branches[row]))
	}
	fields, columns := r.out.savedFields(), nodestate.IntegerColumns(savedResult.NumFields(), cells)
	if key := r.out.task.key; key != nil {
		for _, column := range branchColumns(key, batch.Keys{Table: r.rows.Keys.Table, Row: distinct}, len(distinct)) {
			// Arrays of one type join, and nulls add no bytes that could overflow.
			padded, _ := columnar.Concat([]arrow.Array{column, columnar.Nulls(column.DataType(), r.count-len(distinct))})
			columns = append(columns, padded)
		}
	}
	columns = append(columns, r.rows.Columns...)
	for _, column := range columns[len(fields):] {
		fields = append(fields, arrow.Field{Name: tupleField, Type: column.DataType(), Nullable: true})
	}
	return nodestate.Named{Name: resultsPrefix + r.out.name, Table: nodestate.Table{Schema: arrow.NewSchema(fields, nil), Columns: columns}}
}

// distinctOf returns the distinct ones of some small numbers, and the place of each number among them. No numbers
// stand for count zeros.
func distinctOf[N int32 | uint32](numbers []N, count int) (distinct []N, places []uint32) {
	if places = make([]uint32, count); len(numbers) == 0 {
		return make([]N, min(count, 1)), places
	}
	seen := make([]uint32, slices.Max(numbers)+1) // places from 1
	for i, n := range numbers {
		if seen[n] == 0 {
			distinct = append(distinct, n)
			seen[n] = uint32(len(distinct))
		}
		places[i] = seen[n] - 1
	}
	return distinct, places
}

// fits reports whether saved values can stand in a field.
func fits(saved, field arrow.Field) bool {
	return saved.Name == field.Name && arrow.TypeEqual(saved.Type, field.Type) && (field.Nullable || !saved.Nullable)
}

// reroute binds a result to the route of the same name and shape in this task, and to living branches.
func (t *Task) reroute(r *result) bool {
	table := r.saved()
	fields := slices.DeleteFunc(table.Schema.Fields(), func(field arrow.Field) bool { return field.Name == tupleField })
	for out := range t.buffered() {
		if resultsPrefix+out.name != table.Name || !slices.EqualFunc(fields, out.savedFields(), fits) {
			continue
		}
		keys, row := savedResult.NumFields(), len(fields)-out.target.Schema.NumFields()
		rows := &batch.Batch{
			Schema: out.target.Schema, Rows: r.count, Low: table.Integers(1), High: table.Integers(2),
			Columns: slices.Concat(table.Columns[row:len(fields)], out.tuples(table.Columns[len(fields):], r.count)),
		}
		if t.branches != nil {
			rows.Keys = t.revive(table.Columns[keys:row], table.Integers(3), r)
		}
		r.bind(out, rows)
		return true
	}
	return false
}

// revive returns the branches of a result. Only rows that are not taken yet bring theirs back to life: all of them
// together may be more than MAX INSTANCES allows, and would evict each other for ever.
func (t *Task) revive(columns []arrow.Array, branches []int64, r *result) batch.Keys {
	var wanted []int32
	for _, row := range r.left {
		wanted = append(wanted, int32(branches[row]))
	}
	if r.left == nil {
		for _, number := range branches {
			wanted = append(wanted, int32(number))
		}
	}
	distinct, places := distinctOf(wanted, len(wanted))
	table, index, evictions := t.branches.Assign(columnar.TakeAll(columns, distinct), len(distinct), t.env.Clock.Now())
	if len(evictions) > 0 {
		t.env.Evicted(evictions)
	}
	living, keys := batch.Keys{Table: table, Row: index}, make([]*branch.Key, r.count)
	for row := range keys {
		if r.left == nil {
			keys[row] = living.Key(int(places[row]))
		} else {
			keys[row] = r.rows.Keys.Key(row)
		}
	}
	for i, row := range r.left {
		keys[row] = living.Key(int(places[i]))
	}
	return tableOf(keys)
}

// restoredCustody collects the saved tables of a custody.
type restoredCustody struct {
	*custody
	results []*result // by offset; those that were taken have no table
}

func (*restoredCustody) shape(name string, found *arrow.Schema) *arrow.Schema {
	head := savedResult.Fields()
	if strings.HasPrefix(name, resultsPrefix) && found.NumFields() >= len(head) && slices.EqualFunc(found.Fields()[:len(head)], head, fits) {
		return found // reroute checks the other columns
	}
	return map[string]*arrow.Schema{positionsTable: savedPositions, itemsTable: savedItems, outboxTable: savedOutbox, takenTable: savedTaken}[name]
}

func (c *restoredCustody) add(from nodestate.Named) {
	switch {
	case from.Name == positionsTable, from.Name == itemsTable:
		c.seen.restore(from)
	case from.Name == outboxTable:
		c.outbox.log.ID, c.outbox.next = uint64(from.Integers(0)[0]), from.Integers(1)[0]
	case from.Name == takenTable:
		for row, first := range from.Integers(0) {
			at := sort.Search(len(c.results), func(i int) bool { return c.results[i].first >= first })
			for end := from.Integers(1)[row]; at < len(c.results) && c.results[at].first < end; at++ {
				c.results[at].table = nodestate.Named{}
			}
		}
	case strings.HasPrefix(from.Name, resultsPrefix):
		c.results = append(c.results, &result{
			first: from.Integers(0)[0], count: from.Rows(), bytes: columnar.Bytes(from.Columns), low: slices.Min(from.Integers(1)), table: from,
		})
	}
}

// finish returns the custody, whose results are due at once.
func (c *restoredCustody) finish() *custody {
	for _, r := range c.results {
		if r.table.Rows() > 0 {
			c.outbox.add(r)
			c.outbox.again = append(c.outbox.again, r)
		}
	}
	c.outbox.log.Committed.Store(c.outbox.oldest())
	return c.custody
}
