package node

import (
	"context"
	"slices"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/outbox"
	"nervix/runtime/store/nodestate"
)

// stage takes the output of a route during a change of the transform.
func (t *Task) stage(out *output, chunk *batch.Batch) {
	if t.persisting {
		t.persistBytes += t.writeAhead.outbox.Store(out, chunk, t.writeAhead.want())
	} else {
		t.writeAhead.outbox.Stage(out, chunk)
	}
}

// release gives the routes what is durable or due again.
func (t *Task) release(ctx context.Context) {
	c := t.writeAhead
	if c == nil {
		return
	}
	if !t.env.Saves {
		c.skipWrite()
	}
	for first := true; ctx.Err() == nil; first = false {
		c.mu.Lock()
		next, found := c.outbox.Next(c.durable, first && !t.in(operator.Frozen))
		if next.Result != nil {
			next.Rows = t.attempt(next.Result)
			next.Route = next.Result.Route
		}
		c.mu.Unlock()
		if !found {
			return
		}
		if next.Result != nil {
			next.Rows = t.ownResults(next.Rows)
		}
		if next.Rows != nil {
			next.Route.(*output).Add(ctx, next.Rows)
		}
	}
}

// attempt returns the rows of a result that are not taken yet, with new shares; nil when their route is gone.
func (t *Task) attempt(r *outbox.Result) *batch.Batch {
	c := t.writeAhead
	// A first publication revives no branch: it would evict another one for rows that may need none.
	stale := r.Route == nil || r.Route.(*output).task != t || r.Left != nil && slices.ContainsFunc(r.Rows.Keys.Table, t.lapsed)
	if r.Owed() == 0 || stale && !t.reroute(r) {
		step, reemits := roleOf[operator.Reemitting](t)
		if reemits && r.Owed() > 0 {
			step.ResultLost()
		}
		t.host.Discarded(r.Owed(), ack.ErrStopped)
		c.outbox.Remove(r)
		return nil
	}
	return c.outbox.Attempt(r, &t.results, c.settled)
}

// lapsed reports whether a branch has ended, or lives by its pins alone. Other cluster nodes know no pins: they would end
// it after each publication, with the rows that wait there.
func (t *Task) lapsed(key *branch.Key) bool {
	return key.Evicted() || key != nil && t.branches != nil && key.Idle(t.env.Clock.Now()) >= t.branches.TTL()
}

// untilAgain returns the time until results are published again.
func (t *Task) untilAgain() (wait time.Duration, pending bool) {
	c := t.writeAhead
	if c == nil || t.in(operator.Frozen) {
		return 0, false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.outbox.UntilAgain()
}

// savedFields returns the columns of the route's results, without a tuple.
func (o *output) savedFields() []arrow.Field {
	fields := outbox.ResultHead.Fields()
	if key := o.task.key; key != nil {
		for _, field := range columnar.ArrowSchema(key).Fields() {
			fields = append(fields, arrow.Field{Name: outbox.KeyPrefix + field.Name, Type: field.Type, Nullable: true})
		}
	}
	return append(fields, o.target.Schema.Fields()...)
}

// Table implements outbox.Route.
func (o *output) Table(r *outbox.Result) nodestate.Named {
	cells := make([]int64, 0, outbox.ResultHead.NumFields()*r.Count)
	distinct, branches := outbox.DistinctOf(r.Rows.Keys.Row, r.Count)
	for row := range r.Count {
		cells = append(cells, r.Offset(row), r.Rows.Low[row], r.Rows.High[row], int64(branches[row]))
	}
	fields, columns := o.savedFields(), nodestate.IntegerColumns(outbox.ResultHead.NumFields(), cells)
	if key := o.task.key; key != nil {
		keys := operator.BranchColumns(key, batch.Keys{Table: r.Rows.Keys.Table, Row: distinct}, len(distinct))
		columns = append(columns, outbox.PaddedKeys(keys, r.Count)...)
	}
	columns = append(columns, r.Rows.Columns...)
	for _, column := range columns[len(fields):] {
		fields = append(fields, arrow.Field{Name: outbox.TupleField, Type: column.DataType(), Nullable: true})
	}
	return nodestate.Named{Name: outbox.ResultsPrefix + o.name, Table: nodestate.Table{Schema: arrow.NewSchema(fields, nil), Columns: columns}}
}

// reroute binds a result to the route of the same name in this task, and to living branches. Its row takes the
// columns of that route by name.
func (t *Task) reroute(r *outbox.Result) bool {
	table := r.Saved()
	fields := slices.DeleteFunc(table.Schema.Fields(), func(field arrow.Field) bool { return field.Name == outbox.TupleField })
	keys, row := outbox.KeySpan(fields)
	for out := range t.buffered() {
		if outbox.ResultsPrefix+out.name != table.Name {
			continue
		}
		wanted := out.savedFields()
		columns, fit := columnar.ByName(table.Columns[row:], r.Count, fields[row:], out.target.Schema.Fields())
		if !fit || !slices.EqualFunc(fields[:row], wanted[:len(wanted)-len(columns)], outbox.Fits) {
			continue
		}
		rows := &batch.Batch{
			Schema: out.target.Schema, Rows: r.Count, Low: table.Integers(1), High: table.Integers(2),
			Columns: append(columns, out.tuples(table.Columns[len(fields):], r.Count)...),
		}
		if t.branches != nil {
			rows.Keys = t.revive(table.Columns[keys:row], table.Integers(3), r)
		}
		r.Bind(out, rows)
		return true
	}
	return false
}

// revive returns the branches of a result. Only rows that are not taken yet bring theirs back to life: all of them
// together may be more than MAX INSTANCES allows, and would evict each other for ever.
func (t *Task) revive(columns []arrow.Array, branches []int64, r *outbox.Result) batch.Keys {
	left := r.Left
	if r.Rows == nil {
		left = nil // a restored result is saved again with the keys of all its rows
	}
	var wanted []int32
	for _, row := range left {
		wanted = append(wanted, int32(branches[row]))
	}
	if left == nil {
		for _, number := range branches {
			wanted = append(wanted, int32(number))
		}
	}
	distinct, places := outbox.DistinctOf(wanted, len(wanted))
	table, index, evictions := t.branches.Assign(columnar.TakeAll(columns, distinct), len(distinct), t.env.Clock.Now())
	if len(evictions) > 0 {
		t.env.Evicted(evictions)
	}
	living, keys := batch.Keys{Table: table, Row: index}, make([]*branch.Key, r.Count)
	for row := range keys {
		if left == nil {
			keys[row] = living.Key(int(places[row]))
		} else {
			keys[row] = r.Rows.Keys.Key(row)
		}
	}
	for i, row := range left {
		keys[row] = living.Key(int(places[i]))
	}
	return operator.KeysOf(keys)
}
