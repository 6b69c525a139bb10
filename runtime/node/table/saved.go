package table

import (
	"slices"
	"sync"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/correlate"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/store/statename"
)

// A write has the new rows of each set, with the values of their keys, and the serials of the saved rows that have ended or
// matched. Sets and serials are named as those of a correlator are, so that its sieve divides them for a split.
const matchedTable = "matched"

// The columns of savedHead.
const (
	savedIncarnation = iota
	savedSerial
	savedTime
	savedArrival
	savedDetail
	savedLog
	savedFlags
	headColumns
)

var (
	savedHead    = nodestate.IntegerSchema("incarnation", "serial", "time", "arrival", "detail", "log", "flags")
	savedMatched = nodestate.IntegerSchema("incarnation", "serial")
)

// located is a saved flag. It tells that the row has a position.
const located = 1 << 8

func (l *Layout) savedSchema() *arrow.Schema {
	return arrow.NewSchema(append(savedHead.Fields(), l.fields...), nil)
}

// Capture returns what has changed in all sets of the state since the previous call, or everything.
func (s *Shared) Capture(whole bool, sets ...*Rows) nodestate.Changes {
	changes := nodestate.Changes{Live: len(s.numbers)}
	if !whole {
		changes.Extra = -len(s.ended) - len(s.matched)/2 // each row has at most one of either, which is small beside it
		changes.AddIntegers(correlate.EndedTable, correlate.SavedEnded, s.ended)
		changes.AddIntegers(matchedTable, savedMatched, s.matched)
	}
	s.captured, s.saved, s.ended, s.matched = true, s.serial, nil, nil
	var cited []int32
	for _, r := range sets {
		var c *capture
		expected := r.unsaved.len()
		if whole {
			expected = r.live
		}
		add := func(row *Row) {
			if c == nil {
				c = newCapture(r, expected)
			}
			if use := &s.branches[row.branch]; use.ordinal == 0 {
				use.ordinal, cited = 1, append(cited, row.branch)
			}
			if c.add(r, row); c.full(r) {
				c.addTo(&changes, r)
				c, expected = nil, expected-len(c.places)
			}
		}
		if whole {
			r.unsaved = Queue{}
			for _, row := range r.All {
				add(row)
			}
		}
		for id, _ := r.unsaved.First(r); id != 0; id, _ = r.unsaved.First(r) {
			r.unsaved.Pop()
			add(r.At(id))
		}
		if c != nil {
			c.addTo(&changes, r)
		}
		changes.Live += r.live
	}
	keys := make([]*branch.Key, len(cited))
	for i, number := range cited {
		keys[i], s.branches[number].ordinal = s.branches[number].key, 0
	}
	branch.Cite(&changes, keys)
	return changes
}

// A section is copied several times on its way to the disk. With sectionBytes it stays in the cache of the processor, and the
// database uses its buffers again. Wide rows take more, because a chain with too many sections for its rows is written anew.
const sectionBytes, fewestRows = 160 << 10, 64

// capture is a copy of some rows. They become columns beside the flow.
type capture struct {
	*chunk
	head [headColumns][]int64
}

// spareChunks are those of captures that have become columns.
var spareChunks = sync.Pool{New: func() any { return new(chunk) }}

// newCapture has room for the rows of one section, but no more than so many.
func newCapture(r *Rows, rows int) *capture {
	usual := int(r.cells.bytes)/r.live + 1
	rows = min(rows, r.live, max(fewestRows, sectionBytes/(usual+r.layout.nullBytes+8*headColumns)))
	c, cells := &capture{chunk: spareChunks.Get().(*chunk)}, make([]int64, headColumns*rows)
	c.packed, c.places = slices.Grow(c.packed, min(rows*usual, chunkBytes)), slices.Grow(c.places, rows)
	for column := range c.head {
		c.head[column] = cells[column*rows:][:0:rows]
	}
	return c
}

func (c *capture) full(r *Rows) bool {
	return len(c.places) == cap(c.head[0]) || len(c.packed)+len(c.places)*r.layout.nullBytes >= chunkBytes
}

func (c *capture) add(r *Rows, row *Row) {
	log, flags := int64(0), int64(row.Flags&(Deleted|Matched|Late))
	if row.log != 0 {
		log, flags = int64(r.logs[row.log-1].id), flags|located
	}
	for column, cell := range [headColumns]int64{int64(r.branches[row.branch].key.Life()), row.Serial, row.Time, row.Arrival, row.Detail, log, flags} {
		c.head[column] = append(c.head[column], cell)
	}
	c.chunk.add(r.packed(row))
}

func (c *capture) addTo(changes *nodestate.Changes, r *Rows) {
	name, layout := r.name, r.layout
	changes.Named = append(changes.Named, func() (nodestate.Named, error) {
		var columns []arrow.Array
		for _, cells := range c.head {
			columns = append(columns, columnar.Fixed(arrow.PrimitiveTypes.Int64, len(cells), nil, arrow.GetBytes(cells)))
		}
		columns = append(columns, layout.unpack(c.chunk, nil)...)
		c.reset()
		spareChunks.Put(c.chunk)
		*c = capture{}
		return nodestate.Named{Name: name, Table: nodestate.Table{Schema: layout.savedSchema(), Columns: columns}}, nil
	})
}

// Restoring collects the saved rows of the sets of one state.
type Restoring struct {
	shapes         map[string]*arrow.Schema
	tables         map[string][]nodestate.Table
	ended, matched []int64
}

// NewRestoring begins to restore rows into empty sets.
func NewRestoring(sets ...*Rows) *Restoring {
	r := &Restoring{
		shapes: map[string]*arrow.Schema{correlate.EndedTable: correlate.SavedEnded, matchedTable: savedMatched}, tables: map[string][]nodestate.Table{},
	}
	for _, set := range sets {
		r.shapes[set.name], r.tables[set.name] = set.layout.savedSchema(), nil
	}
	return r
}

// Shape returns the columns of the named tables. The caller may add its own.
func (r *Restoring) Shape() (nodestate.Shape, map[string]*arrow.Schema) {
	return nodestate.Shape{}, r.shapes
}

// From returns what gives the rows of other schemas the present columns.
func (r *Restoring) From(statename.Carry) func(string, nodestate.Table) nodestate.Table {
	return func(name string, saved nodestate.Table) nodestate.Table {
		if !slices.Contains(correlate.SideTables[:], name) || r.shapes[name] == nil {
			return saved
		}
		return saved.As(r.shapes[name], headColumns)
	}
}

// Add applies one section.
func (r *Restoring) Add(from nodestate.Section) {
	for _, table := range from.Named {
		switch list, known := r.tables[table.Name]; {
		case known:
			r.tables[table.Name] = append(list, table.Table)
		case table.Name == correlate.EndedTable:
			r.ended = append(r.ended, table.Integers(0)...)
		case table.Name == matchedTable:
			r.matched = append(r.matched, table.Integers(savedSerial)...)
		}
	}
}

// Into adds the rows that are left to their set, in no particular order, and passes each to a function that may link it.
func (r *Restoring) Into(set *Rows, cited *branch.Cited, restored func(ID)) {
	slices.Sort(r.ended)
	slices.Sort(r.matched)
	tables, latest := r.tables[set.name], set.serial
	for i, table := range tables {
		tables[i] = nodestate.Table{}
		var head [headColumns][]int64
		for column := range head {
			head[column] = table.Integers(column)
		}
		rows, branches := r.left(head[savedIncarnation], head[savedSerial], cited)
		if len(rows) == 0 {
			continue
		}
		columns, keys := table.Columns[headColumns:], set.layout.keys
		for n, id := range set.Add(Arrivals{Columns: columns[keys:], Branches: branches, Selection: rows, Key: columnar.TakeAll(columns[:keys], rows)}) {
			row, at := set.At(id), rows[n]
			row.Serial, row.Time, row.Arrival, row.Detail = head[savedSerial][at], head[savedTime][at], head[savedArrival][at], head[savedDetail][at]
			if row.Flags |= Flags(head[savedFlags][at]) & (Deleted | Matched | Late); head[savedFlags][at]&located != 0 {
				row.log = set.logNumber(uint64(head[savedLog][at]))
			}
			if _, matched := slices.BinarySearch(r.matched, row.Serial); matched {
				row.Flags |= Matched
			}
			latest = max(latest, row.Serial)
			restored(id)
		}
	}
	set.serial = latest
	set.Settle()
}

// left lists the rows of a table that have not ended, with the branches of all its rows.
func (r *Restoring) left(incarnations, serials []int64, cited *branch.Cited) (rows []int32, branches batch.Keys) {
	branches.Row = make([]uint32, len(serials))
	ordinals := map[*branch.Key]uint32{}
	for row, serial := range serials {
		if _, ended := slices.BinarySearch(r.ended, serial); ended {
			continue
		}
		key, known := cited.Key(uint64(incarnations[row]))
		if !known {
			continue
		}
		ordinal, seen := ordinals[key]
		if !seen {
			ordinal, branches.Table = uint32(len(branches.Table)), append(branches.Table, key)
			ordinals[key] = ordinal
		}
		rows, branches.Row[row] = append(rows, int32(row)), ordinal
	}
	return rows, branches
}

// Restore adds the saved rows to an empty table.
func (t *Table) Restore(from *Restoring, cited *branch.Cited) {
	from.Into(t.Rows, cited, func(id ID) { t.Put(id) }) // a row that has lost has ended
}

// Succeed prepares for another owner, whose first capture is whole.
func (s *Shared) Succeed(sets ...*Rows) {
	s.captured, s.saved, s.ended, s.matched = false, 0, nil, nil
	for _, r := range sets {
		r.unsaved = Queue{}
	}
}
