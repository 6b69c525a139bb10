package branch

import (
	"context"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/generated/revision"
	"nervix/runtime/columnar"
	"nervix/runtime/store/nodestate"
)

// saved is what a registry knows of its saved form: the inventory of branches with their last
// ingestion, least recently ingested first.
type saved struct {
	kept  bool     // a checkpointer saves it
	batch uint64   // entries of later batches are not saved yet
	gone  []uint64 // incarnations that ended since
}

func (s *saved) ended(key *Key) {
	if s.kept {
		s.gone = append(s.gone, key.Incarnation)
	}
}

// Columns of saved branches; those of the key follow.
const (
	savedIncarnation = iota
	savedLast
	savedKey
)

func savedShape(schema *revision.Schema) *arrow.Schema {
	fields := []arrow.Field{
		savedIncarnation: {Name: "incarnation", Type: arrow.PrimitiveTypes.Uint64},
		savedLast:        {Name: "last", Type: arrow.PrimitiveTypes.Int64},
	}
	for _, field := range columnar.ArrowSchema(schema).Fields() {
		field.Nullable = true
		fields = append(fields, field)
	}
	return arrow.NewSchema(fields, nil)
}

// Shape returns the columns of saved branches.
func (r *Registry) Shape() nodestate.Shape { return nodestate.Shape{Rows: r.shape} }

// Urgent never delivers: the inventory may lag.
func (r *Registry) Urgent() <-chan struct{} { return nil }

// Kept has nothing to begin: the first capture is complete.
func (r *Registry) Kept() {}

// Released tells that changes are not collected any more.
func (r *Registry) Released() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.saved = saved{}
}

// Capture returns the branches that rows entered since the previous call, and those that ended.
func (r *Registry) Capture(_ context.Context, whole bool) (nodestate.Changes, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	var entries []entry
	// The order of the list is that of the batches.
	for element := r.recent.Back(); element != nil; element = element.Prev() {
		found := element.Value.(*entry)
		if !whole && found.batch <= r.saved.batch {
			break
		}
		entries = append(entries, *found)
	}
	slices.Reverse(entries)
	changes := nodestate.Changes{Live: len(r.entries)}
	if !whole {
		changes.Gone = r.saved.gone
	}
	r.saved = saved{kept: true, batch: r.batch}
	if last := r.last; last != r.durable {
		changes.Settled = func(err error) {
			r.mu.Lock()
			defer r.mu.Unlock()
			if err == nil {
				r.durable = last
			}
		}
	}
	if len(entries) > 0 {
		changes.Tables = func() (nodestate.Table, nodestate.Table, error) { return r.table(entries), nodestate.Table{}, nil }
	}
	return changes, nil
}

// Durable reports whether every living branch is on stable storage.
func (r *Registry) Durable() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.durable == r.last
}

// table returns the saved form of entries.
func (r *Registry) table(entries []entry) nodestate.Table {
	builder := array.NewRecordBuilder(memory.DefaultAllocator, r.shape)
	for i := range entries {
		builder.Field(savedIncarnation).(*array.Uint64Builder).Append(entries[i].key.Incarnation)
		builder.Field(savedLast).(*array.Int64Builder).Append(entries[i].key.last.Load())
		for column, value := range entries[i].key.Values {
			appendTo(builder.Field(savedKey+column), value)
		}
	}
	return nodestate.Table{Schema: r.shape, Columns: builder.NewRecordBatch().Columns()}
}

// Restore takes over saved branches. It is called before the first Assign.
func (r *Registry) Restore(s nodestate.Section) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	gone := map[uint64]bool{}
	for _, incarnation := range s.Gone {
		gone[incarnation] = true
	}
	if len(gone) > 0 {
		for element := r.recent.Front(); element != nil; {
			next := element.Next()
			if found := element.Value.(*entry); gone[found.key.Incarnation] {
				r.evict(found, TTL)
			}
			element = next
		}
	}
	rows := s.Rows.Rows()
	if rows == 0 {
		return nil
	}
	incarnations, last := s.Rows.Columns[savedIncarnation].(*array.Uint64), s.Rows.Columns[savedLast].(*array.Int64)
	columns := s.Rows.Columns[savedKey:]
	r.keys.Read(columns)
	for row := range rows {
		r.scratch = r.keys.Append(r.scratch[:0], row)
		found := r.entries[string(r.scratch)]
		if found == nil {
			found = r.create(columns, row)
		}
		found.key.Incarnation = incarnations.Value(row)
		found.key.last.Store(last.Value(row))
		r.last = max(r.last, found.key.Incarnation)
		r.recent.MoveToBack(found.element)
	}
	return nil
}

// Live returns the live keys by incarnation.
func (r *Registry) Live() map[uint64]*Key {
	r.mu.Lock()
	defer r.mu.Unlock()
	live := make(map[uint64]*Key, len(r.entries))
	for _, entry := range r.entries {
		live[entry.key.Incarnation] = entry.key
	}
	return live
}
