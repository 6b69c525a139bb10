package branch

import (
	"cmp"
	"math"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
)

// Every cluster node has a registry of its own. A branch is idle since its last ingestion on any of them:
//
//   - A row that comes from another node brings that time along, and is no ingestion itself. Otherwise the rows of
//     a generator would keep its branch alive for ever.
//   - A node asks the others before it lets a branch expire, because their rows may never come to it.

// Unknown is the time of the last ingestion of a branch that does not live.
const Unknown int64 = math.MinInt64

// Export returns keys as a table with the times of their last ingestion.
func (r *Registry) Export(keys []*Key) arrow.RecordBatch {
	builder := array.NewRecordBuilder(memory.DefaultAllocator, r.exported())
	builder.Reserve(len(keys))
	last := builder.Field(0).(*array.Int64Builder)
	for _, key := range keys {
		last.UnsafeAppend(key.last.Load())
		for column, value := range key.Values {
			appendTo(builder.Field(1+column), value)
		}
	}
	return builder.NewRecordBatch()
}

// exported returns the columns of Export.
func (r *Registry) exported() *arrow.Schema {
	return arrow.NewSchema(r.shape.Fields()[savedLast:], nil)
}

// Import interns the keys of a table that another node has exported. It returns them in order, and the branches that
// had to make room. It returns no keys for a table with other columns.
func (r *Registry) Import(table arrow.RecordBatch) ([]*Key, []Eviction) {
	if !slices.EqualFunc(table.Schema().Fields(), r.exported().Fields(), func(a, b arrow.Field) bool { return arrow.TypeEqual(a.Type, b.Type) }) {
		return nil, nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.batch++
	last, columns := table.Column(0).(*array.Int64), table.Columns()[1:]
	r.keys.Read(columns)
	keys := make([]*Key, table.NumRows())
	// A table has the order of first rows, and that of a joined batch spans many ingestions.
	byAge := make([]int, len(keys))
	for row := range byAge {
		byAge[row] = row
	}
	if r.limit > 0 {
		slices.SortStableFunc(byAge, func(a, b int) int { return cmp.Compare(last.Value(a), last.Value(b)) })
	}
	for _, row := range byAge {
		r.scratch = r.keys.Append(r.scratch[:0], row)
		found := r.entries[string(r.scratch)]
		if found == nil {
			found = r.create(columns, row)
			found.batch = r.batch
			found.key.last.Store(Unknown)
		}
		r.raise(found, last.Value(row))
		keys[row] = found.key
	}
	return keys, r.shrink()
}

// raise takes over a later ingestion. The branch goes to the end of the order although its time may lie before
// those of others, so it may expire up to one TTL late.
func (r *Registry) raise(found *entry, last int64) {
	if last > found.key.last.Load() {
		found.key.last.Store(last)
		found.batch = r.batch
		r.touch(found)
	}
}

// Idle returns the encoded keys of branches that Expire would end at the domain time now, as many as fit the bytes.
// More tells that there are further ones.
func (r *Registry) Idle(now int64, bytes int) (keys []string, more bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for at := r.recent.Front(); at != nil; at = at.Next() {
		switch oldest := at.Value.(*entry); {
		case now-oldest.key.last.Load() < r.ttl:
			return keys, false
		case oldest.key.pins.Load() != 0:
		case bytes <= 0:
			return keys, true
		default:
			keys, bytes = append(keys, oldest.encoded), bytes-len(oldest.encoded)-keyOverhead
		}
	}
	return keys, false
}

// keyOverhead is what a key needs in a message beside its bytes.
const keyOverhead = 32

// Ingested returns when the branch with an encoded key was last ingested, or Unknown.
func (r *Registry) Ingested(key []byte) int64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	if found := r.entries[string(key)]; found != nil {
		return found.key.last.Load()
	}
	return Unknown
}

// ExpireIdle ends those of the branches that Idle has returned which no node has ingested since; times are the
// latest that the others know.
func (r *Registry) ExpireIdle(now int64, keys []string, times []int64) (evictions []Eviction) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.batch++
	for i, key := range keys {
		found := r.entries[key]
		if found == nil {
			continue
		}
		if r.raise(found, times[i]); now-found.key.last.Load() >= r.ttl && found.key.pins.CompareAndSwap(0, expired) {
			evictions = append(evictions, r.evict(found, TTL))
		}
	}
	return evictions
}

// NextIdle returns the time from the domain time now until a branch that is not pinned could expire.
func (r *Registry) NextIdle(now int64) int64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	for at := r.recent.Front(); at != nil; at = at.Next() {
		oldest := at.Value.(*entry).key
		if idle := now - oldest.last.Load(); idle < r.ttl || oldest.pins.Load() == 0 {
			return max(0, r.ttl-idle)
		}
	}
	return r.ttl
}
