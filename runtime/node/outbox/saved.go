package outbox

import (
	"iter"
	"math/rand/v2"
	"slices"
	"sort"
	"strings"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/columnar"
	"nervix/runtime/store/nodestate"
)

// Tables of an outbox. That of a route is named by the prefix and the route.
const (
	outboxTable    = "outbox"
	ancestorsTable = "ancestors"
	takenTable     = "taken"
	ResultsPrefix  = "results of "
)

var (
	savedOutbox = nodestate.IntegerSchema("log", "next")
	savedTaken  = nodestate.IntegerSchema("first", "end")
	// ResultHead begins the columns of results. The branch key follows, then the row, then the tuple of a reorderer.
	// Results keep their keys by value, because they outlive the eviction of their branches. A key may be wide,
	// so the first rows of its columns hold each key once, and "branch" is the number of such a row.
	ResultHead = nodestate.IntegerSchema("offset", "low", "high", "branch")
)

// Capture adds the changes of the outbox, and returns its committed offset once they are written.
func (o *Outbox) Capture(changes *nodestate.Changes, whole bool) (committed int64) {
	o.collect()
	if whole {
		o.saved, o.taken = 0, nil
		var cells []int64
		for _, a := range o.ancestors {
			if a.end > o.oldest() {
				cells = append(cells, int64(a.log.ID), a.end)
			}
		}
		changes.AddIntegers(ancestorsTable, savedOutbox, cells)
	}
	o.captureOrigins(changes, whole)
	if o.saved < o.next {
		changes.AddIntegers(outboxTable, savedOutbox, []int64{int64(o.log.ID), o.next})
	}
	begun := len(changes.Named)
	for at := o.open.Back(); at != nil && at.Value.(*Result).First >= o.saved; at = at.Prev() {
		r := *at.Value.(*Result)
		changes.Named = append(changes.Named, func() (nodestate.Named, error) { return r.Saved(), nil })
	}
	slices.Reverse(changes.Named[begun:])
	changes.AddIntegers(takenTable, savedTaken, o.taken)
	changes.Live += o.rows
	o.saved, o.taken = o.next, nil
	return o.oldest()
}

// oldest returns the offset of the first row that is stored.
func (o *Outbox) oldest() int64 {
	if first := o.open.Front(); first != nil {
		return first.Value.(*Result).First
	}
	return o.next
}

// End returns the offset behind all results so far.
func (o *Outbox) End() int64 { return o.next }

// Taken reports whether the results before an offset have been taken, as far as Next has learnt.
func (o *Outbox) Taken(end int64) bool { return o.oldest() >= end }

// Commit tells state downstream that no row before an offset comes again. It is safe for concurrent use.
func (o *Outbox) Commit(offset int64) { o.log.Committed.Store(offset) }

// Saved returns the saved form of a result.
func (r *Result) Saved() nodestate.Named {
	if r.Route == nil {
		return r.table
	}
	return r.Route.Table(r)
}

// Fits reports whether saved values can stand in a field.
func Fits(saved, field arrow.Field) bool {
	return saved.Name == field.Name && arrow.TypeEqual(saved.Type, field.Type) && (field.Nullable || !saved.Nullable)
}

// Restoring collects the saved tables of an outbox.
type Restoring struct {
	into    *Outbox
	results []*Result // by offset; those that were taken have no table
	// latest has the log and its next offset, and lineage are the tables of the ancestors and origins.
	latest, lineage []nodestate.Named
}

// Restore begins to restore an empty outbox.
func (o *Outbox) Restore() *Restoring { return &Restoring{into: o} }

// Shape returns the columns of a table of an outbox; nil for any other table.
func Shape(name string, found *arrow.Schema) *arrow.Schema {
	head := ResultHead.Fields()
	if strings.HasPrefix(name, ResultsPrefix) && found.NumFields() >= len(head) && slices.EqualFunc(found.Fields()[:len(head)], head, Fits) {
		return found // the route checks the other columns
	}
	if strings.HasPrefix(name, originPrefix) {
		return savedOrigin
	}
	return map[string]*arrow.Schema{outboxTable: savedOutbox, ancestorsTable: savedOutbox, takenTable: savedTaken}[name]
}

// Add applies a table, if it is one of an outbox.
func (c *Restoring) Add(from nodestate.Named) {
	switch {
	case from.Name == outboxTable:
		c.into.log.ID, c.into.next = uint64(from.Integers(0)[0]), from.Integers(1)[0]
		c.latest = append(c.latest[:0], from)
	case from.Name == ancestorsTable:
		c.lineage = append(c.lineage, from)
		for row, id := range from.Integers(0) {
			c.into.ancestors = append(c.into.ancestors, ancestor{newLog(uint64(id)), from.Integers(1)[row]})
		}
	case strings.HasPrefix(from.Name, originPrefix):
		c.into.origins = append(c.into.origins, origin{from.Name[len(originPrefix):], from.Integers(0)[0]})
		c.into.savedOrigins++
		c.lineage = append(c.lineage, from)
	case from.Name == takenTable:
		for row, first := range from.Integers(0) {
			at := sort.Search(len(c.results), func(i int) bool { return c.results[i].First >= first })
			for end := from.Integers(1)[row]; at < len(c.results) && c.results[at].First < end; at++ {
				c.results[at].table = nodestate.Named{}
			}
		}
	case strings.HasPrefix(from.Name, ResultsPrefix):
		r := &Result{First: from.Integers(0)[0], Count: from.Rows(), bytes: columnar.Bytes(from.Columns), low: slices.Min(from.Integers(1)), table: from}
		if offsets := from.Integers(0); offsets[r.Count-1] != r.Offset(r.Count-1) {
			r.offsets = slices.Clone(offsets)
		}
		c.results = append(c.results, r)
	}
}

// Head returns the tables that each heir of a split needs beside its results. The results of an undivided step get the present
// branch as their origin: under any other one, an heir would disown rows that no other heir has.
func (c *Restoring) Head(present string) []nodestate.Named {
	head := slices.Concat(c.lineage, c.latest)
	if len(c.results) > 0 && len(c.into.origins) == 0 {
		first := nodestate.Table{Schema: savedOrigin, Columns: nodestate.IntegerColumns(1, []int64{0})}
		head = append(head, nodestate.Named{Name: originPrefix + present, Table: first})
	}
	return head
}

// Left lists the results that were not taken, each with its branch. Present stands for an unknown one.
func (c *Restoring) Left(present string) iter.Seq2[string, nodestate.Named] {
	return func(yield func(string, nodestate.Named) bool) {
		for _, r := range c.results {
			if r.table.Rows() > 0 && !yield(c.into.originOf(r, present), r.table) {
				return
			}
		}
	}
}

// Finish ends the restore. The results are due at once. A state that may have gone back behind a confirmed write goes on in
// a new log: state downstream would otherwise take new results for repetitions. So does one of several that go on from
// the same state: an heir of a split, or the copy in a backup. But what it has inherited keeps its positions, because
// that state may have it already.
func (c *Restoring) Finish(wentBack, inherited bool) {
	o := c.into
	if inherited {
		o.log, o.ancestors = newLog(rand.Uint64()), append(o.ancestors, ancestor{o.log, o.next})
	}
	if wentBack {
		o.log = newLog(rand.Uint64())
		for i := range o.ancestors {
			o.ancestors[i].log = newLog(rand.Uint64())
		}
	}
	for _, r := range c.results {
		if r.table.Rows() > 0 {
			o.add(r)
			o.again = append(o.again, r)
		}
	}
	// Nothing marks a store that was put back from a copy of its folder. Sinks have seen the offsets that followed the copy,
	// but no outbox numbers more than a row in each nanosecond.
	if o.next > 0 {
		o.next = max(o.next, time.Now().UnixNano())
	}
	o.Commit(o.oldest())
}
