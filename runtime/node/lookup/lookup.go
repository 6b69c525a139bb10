package lookup

import (
	"context"
	"errors"
	"math"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/budget"
	"nervix/runtime/codec"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/node/flush"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

// Batches that are queued already are asked for together, up to these bounds and operator.MergedRows. Small ones would
// cost a round trip each.
const gatheredBatches, gatheredBytes = 256, 1 << 20

// Lookup is the transform of a join that asks another system.
type Lookup struct {
	operator.NoHooks
	host   operator.Host
	plan   *revision.Lookup
	client *revision.Client
	codec  *revision.Codec
	right  *revision.Schema
	// nulls is a row of the right side that stands for none.
	nulls     []arrow.Array
	keys      *program.Values
	decoder   codec.Decoder
	missingTo operator.Route // nil without ON MISSING SEND TO
	// keySchema is the branch schema when some route reads the key; nil otherwise.
	keySchema *revision.Schema

	// buffer has the keys, then so many columns of the input, then the materialized states.
	buffer   *flush.Buffer
	inputs   int
	gathered int
	// asking are the batches that have left the buffer, and not the join.
	asking []*batch.Batch
	// aside tells that those batches wait for the end of operator.Diverting.
	aside bool
	// chunk bounds the rows whose answers fit into the memory together.
	chunk connector.Chunk
	round round

	link    link
	cache   *cache // nil without CACHE
	account *budget.Account
	counts  counts
}

// Start implements operator.Hooks.
func (l *Lookup) Start() {
	env, step := l.host.Env(), l.host.Identity()
	l.decoder.Swelling().Work = l.host.Machine().Work
	if l.plan.Cache > 0 {
		limit := int64(cacheBytes)
		if env.Budget != nil {
			limit = min(limit, env.Budget.Limit()/8)
		}
		l.cache = newCache(l.plan.Cache, limit/env.Partitions(step))
		l.account = env.Budget.Open(metric.HoldingState, env.Revision.Domain, operator.OwnerOf(step))
	}
	// The first trial is due at once, so that a wrong address or table shows before the first row.
	if l.link.nextTrial = math.MinInt64; env.Replayed {
		l.link.nextTrial = never
	}
}

// Stop implements operator.Hooks.
func (l *Lookup) Stop(err error) {
	l.host.GiveUpAll(append(l.asking, l.buffer.TakeAll()...), err)
	l.asking = nil
	l.link.close()
	l.account.Close()
	l.cache = nil
}

// Process computes the keys of the rows, which Tick then asks for.
func (l *Lookup) Process(ctx context.Context, r *operator.Rows) {
	result, err := l.keys.Run(l.host.Machine(), &r.Frame)
	if err != nil {
		for _, part := range l.host.Halves(r, err) {
			l.Process(ctx, part)
			l.Flush(ctx)
		}
		return
	}
	if len(result.Errors) > 0 {
		r.Frame.Right = l.nulls
		l.addBranch(r)
	}
	if l.host.FailRoutes(ctx, r, &result); r.Count() == 0 {
		return
	}
	selected := r.Frame.Selection
	columns := slices.Concat(result.Columns, columnar.TakeAll(r.Frame.Input, selected), operator.EveryRow(r.Frame.State, r.Frame.Rows, selected, r.Count()))
	l.buffer.Add(r.Gather(nil, columns, selected), l.host.Clock().Now())
}

// Deadline implements operator.Timed. The clock of a replay does not go on for a cache.
func (l *Lookup) Deadline() (int64, bool) {
	if l.buffer.Rows() > 0 {
		return math.MinInt64, true
	}
	if l.aside {
		return math.MinInt64, !l.diverted()
	}
	due := min(l.link.nextTrial, l.cache.nextSweep())
	return due, due != never && !l.host.Env().Replayed
}

// Tick implements operator.Timed.
func (l *Lookup) Tick(ctx context.Context, now int64) (more bool) {
	l.gathered++
	switch rows := l.buffer.Rows(); {
	case l.aside:
		l.Flush(ctx)
	case rows == 0:
		l.cache.expire(now)
		l.showCache()
		l.link.trial(ctx, now)
	case l.host.Queued() == 0 || rows >= operator.MergedRows || l.gathered >= gatheredBatches || l.buffer.Bytes() >= gatheredBytes:
		l.Flush(ctx)
	}
	return false
}

// Flush asks for all rows of the buffer.
func (l *Lookup) Flush(ctx context.Context) {
	parts := l.buffer.TakeAll()
	defer clear(parts)
	merged, err := batch.Merge(parts, 2*operator.MergedRows)
	if err != nil {
		l.host.Internal(err, 0) // the rows have been failed
		return
	}
	l.asking, l.gathered = append(l.asking, merged...), 0
	if l.aside && l.diverted() {
		l.setAside(merged)
		return
	}
	l.aside = false
	l.counts.unsent.Store(0)
	l.counts.waiting.Store(0)
	for len(l.asking) > 0 {
		b := l.asking[0]
		rows := l.chunk.Of(b.Rows)
		right, err := l.answer(ctx, b.Columns[:len(l.plan.KeyTypes)], rows)
		if err == errNoRoom {
			l.chunk.Failed(rows)
			continue
		}
		if errors.Is(err, context.Canceled) && ctx.Err() == nil && !l.host.In(operator.Abandoning) {
			if l.diverted() {
				l.setAside(l.asking)
				return
			}
			continue // the drain has ended meanwhile
		}
		first, rest := b.Cut(rows)
		if l.asking[0] = rest; rest == nil {
			l.asking = l.asking[1:]
		}
		if err != nil {
			l.host.Abandon(ctx, first)
			continue
		}
		l.chunk.Succeeded(rows)
		l.send(ctx, first, right)
	}
	l.asking = nil
	l.round.answers.Reset(0)
}

func (l *Lookup) diverted() bool {
	return l.host.In(operator.Diverting) && !l.host.In(operator.Abandoning)
}

// setAside counts batches that stay in asking, with their shares open.
func (l *Lookup) setAside(batches []*batch.Batch) {
	l.aside = true
	for _, b := range batches {
		l.counts.waiting.Add(int64(b.Rows))
		l.counts.unsent.Add(int64(b.Acks.Unawaited(b.Rows)))
	}
}

// Drop implements operator.Hooks.
func (l *Lookup) Drop(keys []*branch.Key) { l.host.GiveUpAll(l.buffer.Drop(keys), ack.ErrEvicted) }

// Held implements operator.Hooks.
func (l *Lookup) Held() int {
	rows := l.buffer.Rows()
	if l.aside && l.diverted() {
		return rows
	}
	for _, b := range l.asking {
		rows += b.Rows
	}
	return rows
}

// Unpublished implements operator.Hooks.
func (l *Lookup) Unpublished() int64 {
	bytes := l.buffer.Bytes() + l.round.answers.Bytes()
	for _, b := range l.asking {
		bytes += columnar.Bytes(b.Columns)
	}
	return bytes
}

// Pace implements operator.Hooks.
func (l *Lookup) Pace() operator.Pace { return operator.ByBatch }

// Buffer implements operator.Buffering.
func (l *Lookup) Buffer() *flush.Buffer { return l.buffer }

// Fence implements operator.Buffering. No barrier moves while the join asks, so rows are either in the buffer or aside.
func (l *Lookup) Fence() func() bool {
	left := l.buffer.Fence()
	return func() bool { return left() && !l.aside }
}

func (l *Lookup) addBranch(r *operator.Rows) {
	if l.keySchema != nil {
		r.Frame.Branch = operator.BranchColumns(l.keySchema, r.Keys, r.Frame.Rows)
	}
}
