package correlator

import (
	"context"
	"encoding/binary"
	"slices"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/columnar"
	"nervix/runtime/node/correlate"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

// correlator pairs the rows of two sides within each concrete branch. An arriving row is compared with every row of the other side that waits, or with those of equal
// keys when the predicate has conjuncts that compare the sides for equality; all that match are
// consumed, and one of them becomes its partner. A row without match waits for MAX TIME.
type correlator struct {
	operator.NoHooks
	host    operator.Host
	machine *program.Machine
	plan    *revision.Correlator
	where   *program.Filter
	// keySchema is the branch schema when some route reads the key; nil otherwise.
	keySchema *revision.Schema
	timeouts  [2]operator.Route // nil where rows without partner are dropped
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

// lookPause is the wall time between two looks at sources that have not started.
const lookPause = 10 * time.Millisecond

// pairs are the matches of one batch: rows of the batch and their partners.
type pairs struct {
	rows      []int32
	partners  [][]arrow.Array // per branch, in the order of rows
	low, high []int64
}

// Place puts the rows of an input where programs read them.
func (c *correlator) Place(input int, frame *program.Frame) {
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

func (c *correlator) Process(ctx context.Context, r *operator.Rows) {
	if err := c.hash(r); err != nil {
		for _, part := range c.host.Halves(r, err) {
			c.Process(ctx, part)
		}
		return
	}
	for ordinal, selected := range operator.ByBranch(r) {
		if len(selected) > 0 {
			c.arrive(r, operator.KeyAt(r.Keys, ordinal), selected)
		}
	}
	r.Acks.Resolve(nil)
	c.emit(ctx, r)
}

// arrive matches the rows of one branch in order; what finds no partner waits.
func (c *correlator) arrive(r *operator.Rows, key *branch.Key, selected []int32) {
	sides := c.waiting.Sides(key)
	other := sides[1-c.side]
	if err := c.begin(r, other, selected); err != nil {
		c.host.Internal(err, len(selected))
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
		arrivals := correlate.Arrivals{Columns: *sideOf(&r.Frame.Columns, c.side), Low: r.Low, High: r.High, Hashes: c.arriving, Now: r.Frame.Now, Turns: r.Origins.Turns}
		c.waiting.Wait(sides[c.side], arrivals, unmatched, c.host.WriteAhead().Taking())
	}
}

// consume ends the waiting rows that match an arriving one, of which one becomes its partner; the others
// succeed without output.
func (c *correlator) consume(r *operator.Rows, row int32, other *correlate.Waiting, matched []int32) (partner int32) {
	partner = matched[0]
	if c.plan.Match == revision.MatchOrderLatest {
		partner = matched[len(matched)-1]
	}
	low, high := other.Times(partner)
	p := &c.pairs
	p.rows = append(p.rows, row)
	p.low = append(p.low, min(r.Low[row], low))
	p.high = append(p.high, max(r.High[row], high))
	c.waiting.End(other, matched)
	return partner
}

// takePartners adds the columns of the partners of a branch to the pairs.
func (c *correlator) takePartners(r *operator.Rows, other *correlate.Waiting, partners []int32) {
	columns, err := other.Take(partners)
	if err == nil {
		c.pairs.partners = append(c.pairs.partners, columns)
		return
	}
	c.host.Internal(err, len(partners))
	p := &c.pairs
	first := len(p.rows) - len(partners)
	p.rows, p.low, p.high = p.rows[:first], p.low[:first], p.high[:first]
}

// emit runs the routes over the pairs of a batch.
func (c *correlator) emit(ctx context.Context, r *operator.Rows) {
	done := c.pairs
	if len(done.rows) == 0 {
		return
	}
	c.pairs = pairs{}
	out := &operator.Rows{Low: done.low, High: done.high, Origins: r.Origins.Take(done.rows), Keys: r.Keys.Take(done.rows)}
	out.Frame.Rows, out.Frame.Now = len(done.rows), r.Frame.Now
	*sideOf(&out.Frame.Columns, c.side) = columnar.TakeAll(*sideOf(&r.Frame.Columns, c.side), done.rows)
	partners := make([]arrow.Array, len(done.partners[0]))
	pieces := make([]arrow.Array, len(done.partners))
	for column := range partners {
		for i := range done.partners {
			pieces[i] = done.partners[i][column]
		}
		whole, err := columnar.Concat(pieces)
		if err != nil {
			c.host.Internal(err, len(done.rows))
			return
		}
		partners[column] = whole
	}
	*sideOf(&out.Frame.Columns, 1-c.side) = partners
	out.Frame.State = operator.Spread(r.Frame.State, r.Frame.Rows, done.rows)
	if c.keySchema != nil {
		out.Frame.Branch = operator.BranchColumns(c.keySchema, out.Keys, len(done.rows))
	}
	c.host.FanOut(ctx, out)
}

func (c *correlator) Holds() (int, int64) { return c.waiting.Size() }
func (c *correlator) StoresResults() bool { return c.waiting.Pinned() }
func (c *correlator) Earliest() int64     { return c.waiting.Earliest() }

// Pace is by record, because the pairs depend on how the rows of both sides take turns.
func (c *correlator) Pace() operator.Pace { return operator.ByRecord }

func (c *correlator) Span() int64 { return c.plan.MaxTime }

// Tags come from the keys of the condition and from the branches.
func (c *correlator) Tags(input int, b *batch.Batch) []uint64 {
	r := &operator.Rows{}
	r.Frame.Rows, r.Frame.Input = b.Rows, b.Columns
	c.Place(input, &r.Frame)
	if c.hash(r) != nil {
		return nil
	}
	tags := c.arriving
	if tags == nil {
		tags = make([]uint64, b.Rows)
	}
	for row := 0; row < b.Rows && len(b.Keys.Table) > 0; row++ {
		tags[row] ^= binary.LittleEndian.Uint64(b.Keys.Key(row).Digest[:])
	}
	return tags
}

func (c *correlator) Deadline() (int64, bool) {
	if c.resuming {
		return clock.Add(c.looked, c.host.DomainTime(lookPause)), true
	}
	return c.waiting.Deadline()
}

// resume lets every row wait from now on, once the sources have started.
func (c *correlator) resume(now int64) {
	c.looked = now
	if !c.host.Upstream(operator.Left).Started() {
		return
	}
	c.resuming = false
	c.waiting.Restart(now)
}

// Tick ends the rows that have waited for MAX TIME. Those of many branches leave together: each batch is stored by itself.
func (c *correlator) Tick(ctx context.Context, now int64) bool {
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
		merged, err := batch.Merge(slices.Clone(parts), operator.MergedRows)
		if err != nil {
			merged = parts // they have no shares that could have failed
		}
		for _, b := range merged {
			c.timeouts[side].Add(ctx, b)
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
		c.host.Internal(err, len(ended))
		return nil
	}
	b := &batch.Batch{Schema: out.Relay().Schema, Columns: columns, Rows: len(ended), Low: low, High: high}
	if w.Key != nil {
		b.Keys.Table = []*branch.Key{w.Key}
	}
	return b
}

func (c *correlator) Drop(keys []*branch.Key) { c.host.Discarded(c.waiting.Drop(keys), ack.ErrEvicted) }
