package node

import (
	"context"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/columnar"
	"nervix/runtime/node/correlate"
	"nervix/runtime/program"
	"nervix/runtime/watermark"
)

// correlator pairs the rows of two sides within each concrete branch. An arriving row is compared with every row of the other side that waits, or with those of equal
// keys when the predicate has conjuncts that compare the sides for equality; all that match are
// consumed, and one of them becomes its partner. A row without match waits for MAX TIME.
type correlator struct {
	noHooks
	task  *Task
	plan  *revision.Correlator
	where *program.Filter
	// keySchema is the branch schema when some route reads the key; nil otherwise.
	keySchema *revision.Schema
	timeouts  [2]*output // nil where rows without partner are dropped
	// keys are what rows of each side that match have in common; nil when nothing is known to be.
	keys     [2]*program.Values
	encoded  columnar.RowKeys
	scratch  []byte
	arriving []uint64 // hashes of the keys of the batch in process, by row
	search   search
	waiting  *correlate.Set
	side     int // of the batch in process
	pairs    pairs
	// resuming tells that rows were taken over by a predecessor. Their MAX TIME begins anew when the sources have
	// started: their partners could not come before.
	resuming bool
	looked   int64 // the domain time of the last look at the sources
}

// Sides of a correlation.
const left, right = correlate.Left, correlate.Right

// pairs are the matches of one batch: rows of the batch and their partners.
type pairs struct {
	rows      []int32
	partners  [][]arrow.Array // per branch, in the order of rows
	low, high []int64
}

// place puts the rows of an input where programs read them.
func (c *correlator) place(input int, frame *program.Frame) {
	c.side = left
	if input >= int(c.plan.Right) {
		c.side = right
	}
	*sideOf(&frame.Columns, c.side) = frame.Input
	frame.Input = nil
}

func sideOf(columns *program.Columns, side int) *[]arrow.Array {
	if side == left {
		return &columns.Left
	}
	return &columns.Right
}

func (c *correlator) process(ctx context.Context, r *rows) {
	if err := c.hash(r); err != nil {
		for _, part := range c.task.halves(r, err) {
			c.process(ctx, part)
		}
		return
	}
	for ordinal, selected := range byBranch(r) {
		if len(selected) > 0 {
			c.arrive(r, keyAt(r.keys, ordinal), selected)
		}
	}
	r.acks.Resolve(nil)
	c.emit(ctx, r)
}

// byBranch lists the selected rows of each branch of a batch.
func byBranch(r *rows) [][]int32 {
	lists := make([][]int32, max(len(r.keys.Table), 1))
	for i := range r.count() {
		row := batch.RowAt(r.frame.Selection, i)
		ordinal := uint32(0)
		if r.keys.Row != nil {
			ordinal = r.keys.Row[row]
		}
		lists[ordinal] = append(lists[ordinal], row)
	}
	return lists
}

// arrive matches the rows of one branch in order; what finds no partner waits.
func (c *correlator) arrive(r *rows, key *branch.Key, selected []int32) {
	sides := c.waiting.Sides(key)
	other := sides[1-c.side]
	if err := c.begin(r, other, selected); err != nil {
		c.task.internal(err, len(selected))
		return
	}
	var unmatched, partners []int32
	waited := other.Len()
	for i, row := range selected {
		matched, judged := c.matches(r, i, row, other)
		switch {
		case !judged:
		case len(matched) == 0:
			unmatched = append(unmatched, row)
		default:
			partners = append(partners, c.consume(r, row, other, matched))
		}
	}
	if partners != nil {
		c.takePartners(r, other, partners)
	}
	if other.Len() < waited {
		c.waiting.Compact(other)
	}
	if unmatched != nil {
		arrivals := correlate.Arrivals{Columns: *sideOf(&r.frame.Columns, c.side), Low: r.low, High: r.high, Hashes: c.arriving, Now: r.frame.Now}
		c.waiting.Wait(sides[c.side], arrivals, unmatched, c.task.taking)
	}
}

// consume ends the waiting rows that match an arriving one, of which one becomes its partner; the others
// succeed without output.
func (c *correlator) consume(r *rows, row int32, other *correlate.Waiting, matched []int32) (partner int32) {
	partner = matched[0]
	if c.plan.Match == revision.MatchOrderLatest {
		partner = matched[len(matched)-1]
	}
	low, high := other.Times(partner)
	p := &c.pairs
	p.rows = append(p.rows, row)
	p.low = append(p.low, min(r.low[row], low))
	p.high = append(p.high, max(r.high[row], high))
	c.waiting.End(other, matched)
	return partner
}

// takePartners adds the columns of the partners of a branch to the pairs.
func (c *correlator) takePartners(r *rows, other *correlate.Waiting, partners []int32) {
	columns, err := other.Take(partners)
	if err == nil {
		c.pairs.partners = append(c.pairs.partners, columns)
		return
	}
	c.task.internal(err, len(partners))
	p := &c.pairs
	first := len(p.rows) - len(partners)
	p.rows, p.low, p.high = p.rows[:first], p.low[:first], p.high[:first]
}

// emit runs the routes over the pairs of a batch.
func (c *correlator) emit(ctx context.Context, r *rows) {
	done := c.pairs
	if len(done.rows) == 0 {
		return
	}
	c.pairs = pairs{}
	out := &rows{low: done.low, high: done.high, keys: r.keys.Take(done.rows)}
	out.frame.Rows, out.frame.Now = len(done.rows), r.frame.Now
	*sideOf(&out.frame.Columns, c.side) = columnar.TakeAll(*sideOf(&r.frame.Columns, c.side), done.rows)
	partners := make([]arrow.Array, len(done.partners[0]))
	pieces := make([]arrow.Array, len(done.partners))
	for column := range partners {
		for i := range done.partners {
			pieces[i] = done.partners[i][column]
		}
		whole, err := columnar.Concat(pieces)
		if err != nil {
			c.task.internal(err, len(done.rows))
			return
		}
		partners[column] = whole
	}
	*sideOf(&out.frame.Columns, 1-c.side) = partners
	out.frame.State = spread(r.frame.State, r.frame.Rows, done.rows)
	if c.keySchema != nil {
		out.frame.Branch = branchColumns(c.keySchema, out.keys, len(done.rows))
	}
	c.task.fanOut(ctx, out)
}

func (c *correlator) holds() (int, int64) { return c.waiting.Size() }
func (c *correlator) storesResults() bool { return c.waiting.Pinned() }
func (c *correlator) earliest() int64     { return c.waiting.Earliest() }

// pace is by record, because the pairs depend on how the rows of both sides take turns.
func (c *correlator) pace() Pace { return ByRecord }

func (c *correlator) deadline() (int64, bool) {
	if c.resuming {
		return clock.Add(c.looked, c.task.domainTime(shortestProbe)), true
	}
	return c.waiting.Deadline()
}

// resume lets every row wait from now on, once the sources have started.
func (c *correlator) resume(now int64) {
	c.looked = now
	if slices.ContainsFunc(c.task.upstream.Load().sources, func(s watermark.Progress) bool { return !s.Started() }) {
		return
	}
	c.resuming = false
	c.waiting.Restart(now)
}

// tick ends the rows that have waited for MAX TIME. Those of many branches leave together: each batch is stored by itself.
func (c *correlator) tick(ctx context.Context, now int64) bool {
	if c.resuming {
		c.resume(now)
		return false
	}
	var sent [2][]*batch.Batch
	for w, ended := c.waiting.Expired(now); w != nil; w, ended = c.waiting.Expired(now) {
		if b := c.expire(w, ended); b != nil {
			sent[w.Side] = append(sent[w.Side], b)
		}
		c.waiting.Compact(w)
	}
	for side, parts := range sent {
		merged, err := batch.Merge(slices.Clone(parts), mergedRows)
		if err != nil {
			merged = parts // they have no shares that could have failed
		}
		for _, b := range merged {
			c.timeouts[side].add(ctx, b)
		}
	}
	return false
}

// expire ends rows without partner, and returns them unless they are dropped.
func (c *correlator) expire(w *correlate.Waiting, ended []int32) *batch.Batch {
	low, high := make([]int64, len(ended)), make([]int64, len(ended))
	for i, row := range ended {
		low[i], high[i] = w.Times(row)
	}
	c.waiting.End(w, ended)
	out := c.timeouts[w.Side]
	if out == nil {
		return nil
	}
	columns, err := w.Take(ended)
	if err != nil {
		c.task.internal(err, len(ended))
		return nil
	}
	b := &batch.Batch{Schema: out.target.Schema, Columns: columns, Rows: len(ended), Low: low, High: high}
	if w.Key != nil {
		b.Keys.Table = []*branch.Key{w.Key}
	}
	return b
}

func (c *correlator) drop(keys []*branch.Key) { c.task.discarded(c.waiting.Drop(keys), ack.ErrEvicted) }
