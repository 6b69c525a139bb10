package relay

import (
	"context"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/store/nodestate"
)

// saved is what a state knows of its saved form: one row for each branch incarnation.
type saved struct {
	kept  bool // a checkpointer saves it
	fresh map[*branch.Key]struct{}
	gone  []uint64
	// waiting are the shares that the next write settles.
	waiting []ack.Set
}

func (s saved) settle(err error) {
	for _, set := range s.waiting {
		set.Resolve(err)
	}
}

// awaitSave lets the sources of a batch wait for the next write. They do not bring an acknowledged row again, and the
// next row of its branch may never come.
func (s *State) awaitSave(b *batch.Batch) {
	if b.Acks.Unawaited(b.Rows) == b.Rows {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.written {
		return
	}
	b.Acks.Fork(1)
	s.saved.waiting = append(s.saved.waiting, b.Acks.Clone())
	select {
	case s.urgent <- struct{}{}:
	default:
	}
}

func (s *saved) changed(key *branch.Key) {
	if s.kept {
		s.fresh[key] = struct{}{}
	}
}

func (s *saved) ended(key *branch.Key) {
	if s.kept {
		delete(s.fresh, key)
		s.gone = append(s.gone, key.Life())
	}
}

// Columns of saved rows; those of the relay follow.
const (
	savedIncarnation = iota
	savedLow
	savedHigh
	savedRow
)

// Saved is the form in which the latest rows of a relay outlive the process.
// It implements nodestate.Part.
type Saved struct {
	state *State
	shape *arrow.Schema
}

// NewSaved returns the saved form of a state whose rows have a schema.
func NewSaved(of *State, schema *arrow.Schema) *Saved {
	fields := []arrow.Field{
		savedIncarnation: {Name: "incarnation", Type: arrow.PrimitiveTypes.Uint64},
		savedLow:         {Name: "low", Type: arrow.PrimitiveTypes.Int64},
		savedHigh:        {Name: "high", Type: arrow.PrimitiveTypes.Int64},
	}
	return &Saved{state: of, shape: arrow.NewSchema(append(fields, schema.Fields()...), nil)}
}

// Inherit fills an empty state with the rows of one whose columns fit by name. That one stays as it is, for its readers.
func (s *Saved) Inherit(from *Saved) {
	before, after, chunks := from.shape.Fields()[savedRow:], s.shape.Fields()[savedRow:], map[*chunk]*chunk{}
	from.state.mu.Lock()
	defer from.state.mu.Unlock()
	s.state.mu.Lock()
	defer s.state.mu.Unlock()
	s.state.retired = from.state.retired
	for key, row := range from.state.latest {
		if chunks[row.chunk] == nil {
			columns, _ := columnar.ByName(row.chunk.columns, row.chunk.columns[0].Len(), before, after)
			chunks[row.chunk] = s.state.newChunk(columns, row.chunk.stored)
		}
		row.chunk = chunks[row.chunk]
		s.state.latest[key] = row
	}
}

// Urgent delivers when sources wait for a write.
func (s *Saved) Urgent() <-chan struct{} { return s.state.urgent }

// Kept lets sources wait for writes. No changes are collected yet: the first capture is complete.
func (s *Saved) Kept() {
	s.state.mu.Lock()
	defer s.state.mu.Unlock()
	s.state.written = true
}

// Released tells that changes are not collected any more.
func (s *Saved) Released(cause error) {
	s.state.mu.Lock()
	last := s.state.saved
	s.state.saved, s.state.written = saved{}, false
	s.state.mu.Unlock()
	last.settle(cause) // they came after the last write
}

// Capture returns the rows that were stored since the previous call, and the branches that ended.
func (s *Saved) Capture(_ context.Context, whole bool) (nodestate.Changes, error) {
	of := s.state
	of.mu.Lock()
	defer of.mu.Unlock()
	changes := nodestate.Changes{Live: 2 * len(of.latest)}
	var keys []*branch.Key
	var rows []kept
	if whole {
		for key, row := range of.latest {
			keys, rows = append(keys, key), append(rows, row)
		}
	} else {
		changes.Gone = of.saved.gone
		for key := range of.saved.fresh {
			keys, rows = append(keys, key), append(rows, of.latest[key])
		}
	}
	if len(of.saved.waiting) > 0 {
		changes.Settled = of.saved.settle
	}
	of.saved = saved{kept: true, fresh: map[*branch.Key]struct{}{}}
	if len(rows) > 0 {
		changes.Tables = func() (nodestate.Table, nodestate.Table, error) {
			table, err := s.table(keys, rows)
			return table, nodestate.Table{}, err
		}
		branch.Cite(&changes, keys)
	}
	return changes, nil
}

// table returns the saved form of rows; the columns of chunks never change.
func (s *Saved) table(keys []*branch.Key, rows []kept) (nodestate.Table, error) {
	var chunks []*chunk
	var parts [][]int32
	ordinals, part := map[*chunk]int{}, make([]int, len(rows))
	places := make([]int32, len(rows))
	for i, row := range rows {
		n, known := ordinals[row.chunk]
		if !known {
			n = len(chunks)
			ordinals[row.chunk] = n
			chunks, parts = append(chunks, row.chunk), append(parts, nil)
		}
		part[i], places[i] = n, int32(len(parts[n]))
		parts[n] = append(parts[n], row.row)
	}
	columns, first, err := joinChunks(chunks, parts)
	if err != nil {
		return nodestate.Table{}, err
	}
	for i := range places {
		places[i] += first[part[i]]
	}
	incarnations := array.NewUint64Builder(memory.DefaultAllocator)
	low, high := array.NewInt64Builder(memory.DefaultAllocator), array.NewInt64Builder(memory.DefaultAllocator)
	for i := range rows {
		incarnations.Append(keys[i].Life())
		low.Append(rows[i].low)
		high.Append(rows[i].high)
	}
	all := []arrow.Array{savedIncarnation: incarnations.NewArray(), savedLow: low.NewArray(), savedHigh: high.NewArray()}
	return nodestate.Table{Schema: s.shape, Columns: append(all, columnar.TakeAll(columns, places)...)}, nil
}
