package correlate

import (
	"errors"
	"slices"
	"sort"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/program"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/store/statename"
)

// saved is what a set knows of its saved form: the rows of each side, and the serials of those that
// have ended since they were saved.
type saved struct {
	checkpointed bool
	serial       int64 // later rows are not saved
	fresh        []*Waiting
	ended        []int64
}

// EndedTable has the serials of the rows that have ended. A join saves it too.
const EndedTable = "ended"

var (
	// SideTables have the rows, which begin with an incarnation and a serial.
	SideTables = [2]string{Left: "left", Right: "right"}
	// SavedEnded are the columns of EndedTable.
	SavedEnded = nodestate.IntegerSchema("serial")
	// savedHead begins the columns of a side; those of its relays follow.
	savedHead = nodestate.IntegerSchema("incarnation", "serial", "low", "high", "pinned")
)

func savedSide(schema *revision.Schema) *arrow.Schema {
	return arrow.NewSchema(append(savedHead.Fields(), columnar.ArrowSchema(schema).Fields()...), nil)
}

// Saving does nothing: no source waits for the rows alone.
func (*Set) Saving(bool, error) {}

// Capture returns what changed since the previous call, or everything.
func (s *Set) Capture(whole bool) nodestate.Changes {
	last := s.saved
	s.saved = saved{checkpointed: true, serial: s.serial}
	if whole {
		last = saved{}
		for _, sides := range s.branches {
			last.fresh = append(last.fresh, sides[:]...)
		}
	}
	changes := nodestate.Changes{Live: s.rows + 2*len(s.branches)}
	changes.AddIntegers(EndedTable, SavedEnded, last.ended)
	var sides [2]capturedSide
	for _, w := range last.fresh {
		w.unsaved = false
		sides[w.Side].add(w, last.serial)
	}
	branch.Cite(&changes, slices.Concat(sides[Left].keys, sides[Right].keys))
	for side := range sides {
		if captured := &sides[side]; captured.cells != nil {
			changes.Named = append(changes.Named, func() (nodestate.Named, error) {
				table, err := captured.table(savedSide(s.schemas[side]))
				return nodestate.Named{Name: SideTables[side], Table: table}, err
			})
		}
	}
	return changes
}

// capturedSide refers to rows of many branches. Their columns never change, and are copied beside the flow.
type capturedSide struct {
	cells []int64
	keys  []*branch.Key
	parts []Waiting
	rows  [][]int32
}

// add captures the waiting rows that came after a serial.
func (s *capturedSide) add(w *Waiting, after int64) {
	var rows []int32
	for row := sort.Search(len(w.rows), func(i int) bool { return w.rows[i].serial > after }); row < len(w.rows); row++ {
		if waits := &w.rows[row]; !waits.ended {
			rows = append(rows, int32(row))
			s.cells = append(s.cells, int64(w.Key.Life()), waits.serial, waits.low, waits.high, nodestate.Flag(w.pinned))
		}
	}
	if rows != nil {
		s.parts, s.rows = append(s.parts, Waiting{parts: slices.Clone(w.parts)}), append(s.rows, rows)
		s.keys = append(s.keys, w.Key)
	}
}

func (s *capturedSide) table(schema *arrow.Schema) (nodestate.Table, error) {
	var all Waiting
	for i := range s.parts {
		columns, err := s.parts[i].Take(s.rows[i])
		if err != nil {
			return nodestate.Table{}, err
		}
		all.parts = append(all.parts, waitingPart{columns: columns})
	}
	err := all.join(0)
	return nodestate.Table{Schema: schema, Columns: append(nodestate.IntegerColumns(savedHead.NumFields(), s.cells), all.parts[0].columns...)}, err
}

// Restoring collects saved rows. They wait again only once their keys are hashed, which takes a program.
type Restoring struct {
	shapes map[string]*arrow.Schema
	tables []nodestate.Named
	ended  map[int64]bool
}

// NewRestoring begins to restore rows that have the schemas of their sides.
func NewRestoring(left, right *revision.Schema) *Restoring {
	return &Restoring{ended: map[int64]bool{}, shapes: map[string]*arrow.Schema{
		SideTables[Left]: savedSide(left), SideTables[Right]: savedSide(right), EndedTable: SavedEnded,
	}}
}

// Shape returns the columns of the named tables.
func (r *Restoring) Shape() (nodestate.Shape, map[string]*arrow.Schema) {
	return nodestate.Shape{}, r.shapes
}

// From returns what gives the rows of other schemas the present columns.
func (r *Restoring) From(statename.Carry) func(string, nodestate.Table) nodestate.Table {
	return func(name string, saved nodestate.Table) nodestate.Table {
		if !slices.Contains(SideTables[:], name) {
			return saved
		}
		return saved.As(r.shapes[name], savedHead.NumFields())
	}
}

// Add applies one section.
func (r *Restoring) Add(from nodestate.Section) {
	for _, table := range from.Named {
		switch table.Name {
		case SideTables[Left], SideTables[Right]:
			r.tables = append(r.tables, table)
		case EndedTable:
			for _, serial := range table.Integers(0) {
				r.ended[serial] = true
			}
		}
	}
}

// waiting lists the rows of a table that still wait, by branch.
func (r *Restoring) waiting(table nodestate.Named, cited *branch.Cited) map[*branch.Key][]int32 {
	found, serials := map[*branch.Key][]int32{}, table.Integers(1)
	for row, incarnation := range table.Integers(0) {
		if r.ended[serials[row]] {
			continue
		}
		if key, known := cited.Key(uint64(incarnation)); known {
			found[key] = append(found[key], int32(row))
		}
	}
	return found
}

// Size returns the rows that still wait, and the bytes of all.
func (r *Restoring) Size(cited *branch.Cited) (count int, bytes int64) {
	for _, table := range r.tables {
		bytes += columnar.Bytes(table.Columns)
		for _, rows := range r.waiting(table, cited) {
			count += len(rows)
		}
	}
	return count, bytes
}

// Hash computes the hashes of the keys of some rows of a side. It returns program.ErrSplit when they are too large together.
type Hash func(side, rows int, columns []arrow.Array) ([]uint64, error)

// Into lets the rows wait in a set from now on. Their hashes are no part of the saved form. failed
// learns of the rows that have none.
func (r *Restoring) Into(s *Set, cited *branch.Cited, now int64, hash Hash, failed func(err error, rows int)) {
	for tables := slices.Clone(r.tables); len(tables) > 0; {
		table := tables[0]
		tables = tables[1:]
		side := slices.Index(SideTables[:], table.Name)
		table.Table = table.As(savedSide(s.schemas[side]), savedHead.NumFields()) // a stopped domain may have been changed since the load
		columns := table.Columns[savedHead.NumFields():]
		switch hashes, err := hash(side, table.Rows(), columns); {
		case errors.Is(err, program.ErrSplit):
			for i, selected := range (&program.Frame{Rows: table.Rows()}).Halves() {
				half := table
				half.Columns = columnar.TakeAll(table.Columns, selected)
				tables = slices.Insert(tables, i, half)
			}
		case err != nil:
			failed(err, table.Rows())
		default:
			rows, pinned := Arrivals{columns, table.Integers(2), table.Integers(3), hashes, now, nil}, table.Integers(4)
			for key, selected := range r.waiting(table, cited) {
				s.Wait(s.Sides(key)[side], rows, selected, slices.ContainsFunc(selected, func(row int32) bool { return pinned[row] != 0 }))
			}
		}
	}
}
