package wasm

import (
	"maps"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/generated/datatype"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/guest"
	"nervix/runtime/store/nodestate"
)

// The saved form is a row for each branch, of which the last counts, and one for the processor.
const (
	savesTable = "saves"
	headTable  = "guest"
)

var (
	savedHead   = nodestate.IntegerSchema("applied", "acknowledged", "reset at", "reset by")
	savedNumber = nodestate.IntegerSchema("incarnation", "generation", "token", "handle")
	savedBranch = arrow.NewSchema(append(savedNumber.Fields(), listOf("save", datatype.KindU8), listOf("timers", datatype.KindI64)), nil)
)

func listOf(name string, kind datatype.Kind) arrow.Field {
	return arrow.Field{Name: name, Type: columnar.ArrowType(datatype.Type{Kind: datatype.KindVec, Element: &datatype.Type{Kind: kind}})}
}

// saved is what has changed since the last capture. Nothing is noted before the first, which is whole.
type saved struct {
	captured bool
	head     [4]int64
	changed  []*Branch
	gone     []uint64
}

func (s *saved) change(b *Branch) {
	if s.captured && !b.unsaved {
		b.unsaved, s.changed = true, append(s.changed, b)
	}
}

func (s *saved) remove(b *Branch) {
	if b.unsaved = false; s.captured && b.Key != nil {
		s.gone = append(s.gone, b.Key.Life())
	}
}

// Saving does nothing: no source waits for the saves alone.
func (*Set) Saving(bool, error) {}

// tableBytes is the size from which saves go into a further table.
const tableBytes = 16 << 20

// Capture returns what changed since the previous call, or everything.
func (s *Set) Capture(whole bool) nodestate.Changes {
	last := s.saved
	s.saved = saved{captured: true, head: [4]int64{int64(s.Applied), nodestate.Flag(s.Acknowledged), s.last.At, int64(s.last.Cause)}}
	changes := nodestate.Changes{Live: 1 + 2*len(s.branches)}
	if whole {
		last.changed = slices.Collect(maps.Values(s.branches))
	} else {
		changes.Gone = last.gone
	}
	if whole || last.head != s.saved.head {
		changes.AddIntegers(headTable, savedHead, slices.Clone(s.saved.head[:]))
	}
	var keys []*branch.Key
	var table *capturedSaves
	for _, b := range last.changed {
		wanted := b.unsaved
		if whole {
			wanted = len(b.Save) > 0 || b.Generation > 0 || s.Reusable && len(b.Timers) > 0
		}
		if b.unsaved = false; !wanted {
			continue
		}
		if table == nil || table.bytes > tableBytes {
			table = &capturedSaves{}
			changes.Named = append(changes.Named, table.table)
		}
		table.add(b, s.Reusable)
		keys = append(keys, b.Key)
	}
	branch.Cite(&changes, keys)
	return changes
}

// capturedSaves refers to saves, which never change and are copied beside the flow.
type capturedSaves struct {
	cells  []int64
	saves  [][]byte
	timers [][]int64
	bytes  int
}

func (c *capturedSaves) add(b *Branch, withTimers bool) {
	var timers []int64
	for i := 0; i < len(b.Timers) && withTimers; i++ {
		timers = append(timers, b.Timers[i].Handle, b.Timers[i].Due)
	}
	c.cells = append(c.cells, int64(b.Key.Life()), int64(b.Generation), int64(b.Tokens.Next), b.LastHandle)
	c.saves, c.timers, c.bytes = append(c.saves, b.Save), append(c.timers, timers), c.bytes+len(b.Save)+8*len(timers)
}

func (c *capturedSaves) table() (nodestate.Named, error) {
	numbers := savedNumber.NumFields()
	saves := array.NewBuilder(memory.DefaultAllocator, savedBranch.Field(numbers).Type).(*array.ListBuilder)
	timers := array.NewBuilder(memory.DefaultAllocator, savedBranch.Field(numbers+1).Type).(*array.ListBuilder)
	for i := range c.saves {
		saves.Append(true)
		saves.ValueBuilder().(*array.Uint8Builder).AppendValues(c.saves[i], nil)
		timers.Append(true)
		timers.ValueBuilder().(*array.Int64Builder).AppendValues(c.timers[i], nil)
	}
	columns := append(nodestate.IntegerColumns(numbers, c.cells), saves.NewArray(), timers.NewArray())
	return nodestate.Named{Name: savesTable, Table: nodestate.Table{Schema: savedBranch, Columns: columns}}, nil
}

// Restoring collects a saved set.
type Restoring struct {
	set      *Set
	branches map[uint64]*Branch // by the incarnations of the chain
}

// NewRestoring begins with nothing.
func NewRestoring() *Restoring { return &Restoring{NewSet(), map[uint64]*Branch{}} }

// Shape returns the columns of the named tables.
func (*Restoring) Shape() (nodestate.Shape, map[string]*arrow.Schema) {
	return nodestate.Shape{}, map[string]*arrow.Schema{savesTable: savedBranch, headTable: savedHead}
}

// Add applies one section.
func (r *Restoring) Add(from nodestate.Section) {
	for _, incarnation := range from.Gone {
		delete(r.branches, incarnation)
	}
	for _, table := range from.Named {
		for row := range table.Rows() {
			cell := func(column int) int64 { return table.Integers(column)[row] }
			switch table.Name {
			case headTable:
				r.set.Applied, r.set.Acknowledged, r.set.last = uint64(cell(0)), cell(1) != 0, LastReset{cell(2), Cause(cell(3))}
			case savesTable:
				b := &Branch{Generation: uint64(cell(1)), Tokens: Tokens{Next: uint64(cell(2))}, LastHandle: cell(3)}
				saves, timers := table.Columns[4].(*array.List), table.Columns[5].(*array.List)
				first, end := saves.ValueOffsets(row)
				b.Save = slices.Clone(saves.ListValues().(*array.Uint8).Uint8Values()[first:end])
				numbers := timers.ListValues().(*array.Int64)
				for at, end := timers.ValueOffsets(row); at+1 < end; at += 2 {
					b.Timers = append(b.Timers, guest.Timer{Handle: numbers.Value(int(at)), Due: numbers.Value(int(at + 1))})
				}
				r.branches[uint64(cell(0))] = b
			}
		}
	}
}

// Finish returns the set, and brings its branches to life.
func (r *Restoring) Finish(cited *branch.Cited) *Set {
	s := r.set
	for _, incarnation := range slices.Sorted(maps.Keys(r.branches)) {
		key, known := cited.Key(incarnation)
		if !known {
			continue
		}
		// Of two lives of one key the later counts.
		if earlier := s.branches[key]; earlier != nil {
			s.Remove(earlier)
		}
		b := r.branches[incarnation]
		b.Key, s.branches[key], s.saves = key, b, s.saves+int64(len(b.Save))
		if s.Update(b); len(b.Save) > 0 {
			s.Fed(b) // nobody knows whether it was flushed
		}
	}
	return s
}
