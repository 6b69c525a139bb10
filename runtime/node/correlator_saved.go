package node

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
)

// savedWaiting is what a correlator knows of its saved form: the rows of each side, and the serials of those that
// have ended since they were saved.
type savedWaiting struct {
	kept   bool
	serial int64 // later rows are not saved
	fresh  []*waiting
	ended  []int64
}

const endedTable = "ended"

var (
	sideTables = [2]string{left: "left", right: "right"}
	savedEnded = nodestate.IntegerSchema("serial")
	// savedHead begins the columns of a side; those of its relays follow.
	savedHead = nodestate.IntegerSchema("incarnation", "serial", "low", "high", "pinned")
)

func savedSide(schema *revision.Schema) *arrow.Schema {
	return arrow.NewSchema(append(savedHead.Fields(), columnar.ArrowSchema(schema).Fields()...), nil)
}

// flag returns the saved form of a truth value.
func flag(set bool) int64 {
	if set {
		return 1
	}
	return 0
}

func (c *correlator) savedPart() savedTransform { return c }
func (c *correlator) saving(bool)               {}

func (c *correlator) capture(whole bool) nodestate.Changes {
	saved := c.saved
	c.saved = savedWaiting{kept: true, serial: c.serial}
	if whole {
		saved = savedWaiting{}
		for _, sides := range c.branches {
			saved.fresh = append(saved.fresh, sides[:]...)
		}
	}
	changes := nodestate.Changes{Live: c.rows}
	changes.AddIntegers(endedTable, savedEnded, saved.ended)
	var sides [2]capturedSide
	for _, w := range saved.fresh {
		w.unsaved = false
		sides[w.side].add(w, saved.serial)
	}
	for side := range sides {
		if captured := &sides[side]; captured.cells != nil {
			changes.Named = append(changes.Named, func() (nodestate.Named, error) {
				table, err := captured.table(savedSide(c.schemas[side]))
				return nodestate.Named{Name: sideTables[side], Table: table}, err
			})
		}
	}
	return changes
}

// capturedSide refers to rows of many branches. Their columns never change, and are copied beside the flow.
type capturedSide struct {
	cells []int64
	parts []waiting
	rows  [][]int32
}

// add captures the waiting rows that came after a serial.
func (s *capturedSide) add(w *waiting, after int64) {
	var rows []int32
	for row := sort.Search(len(w.rows), func(i int) bool { return w.rows[i].serial > after }); row < len(w.rows); row++ {
		if waits := &w.rows[row]; !waits.ended {
			rows = append(rows, int32(row))
			s.cells = append(s.cells, int64(w.key.Life()), waits.serial, waits.low, waits.high, flag(w.pinned))
		}
	}
	if rows != nil {
		s.parts, s.rows = append(s.parts, waiting{parts: slices.Clone(w.parts)}), append(s.rows, rows)
	}
}

func (s *capturedSide) table(schema *arrow.Schema) (nodestate.Table, error) {
	var all waiting
	for i := range s.parts {
		columns, err := s.parts[i].take(s.rows[i])
		if err != nil {
			return nodestate.Table{}, err
		}
		all.parts = append(all.parts, waitingPart{columns: columns})
	}
	err := all.join(0)
	return nodestate.Table{Schema: schema, Columns: append(nodestate.IntegerColumns(savedHead.NumFields(), s.cells), all.parts[0].columns...)}, err
}

// restoredWaiting collects the saved rows of a correlator, and is its state until a task takes them.
type restoredWaiting struct {
	meaning string
	shapes  map[string]*arrow.Schema
	tables  []nodestate.Named
	ended   map[int64]bool
	live    map[uint64]*branch.Key
}

func (r restorers) VisitCorrelator(plan *revision.Correlator) restoredTransform {
	return &restoredWaiting{meaning: meaningOf(r.planned), ended: map[int64]bool{}, shapes: map[string]*arrow.Schema{
		sideTables[left]:  savedSide(&r.revision.Schemas[r.planned.Plan.(*revision.Processor).Schema]),
		sideTables[right]: savedSide(&r.revision.Schemas[plan.RightSchema]),
		endedTable:        savedEnded,
	}}
}

func (r *restoredWaiting) shape() (nodestate.Shape, map[string]*arrow.Schema) {
	return nodestate.Shape{}, r.shapes
}

func (r *restoredWaiting) add(from nodestate.Section) {
	for _, table := range from.Named {
		switch table.Name {
		case sideTables[left], sideTables[right]:
			r.tables = append(r.tables, table)
		case endedTable:
			for _, serial := range table.Integers(0) {
				r.ended[serial] = true
			}
		}
	}
}

func (r *restoredWaiting) finish(live map[uint64]*branch.Key) keptTransform {
	r.live = live
	return r
}

// waiting lists the rows of a table that still wait, by branch.
func (r *restoredWaiting) waiting(table nodestate.Named) map[*branch.Key][]int32 {
	found, serials := map[*branch.Key][]int32{}, table.Integers(1)
	for row, incarnation := range table.Integers(0) {
		if key, alive := r.live[uint64(incarnation)]; alive && !r.ended[serials[row]] {
			found[key] = append(found[key], int32(row))
		}
	}
	return found
}

func (r *restoredWaiting) size() (size Size) {
	for _, table := range r.tables {
		size.Bytes += columnar.Bytes(table.Columns)
		for _, rows := range r.waiting(table) {
			size.Rows += len(rows)
		}
	}
	return size
}

func (r *restoredWaiting) discard() {}

// passTo computes the hashes of the keys anew, so that they are no part of the stored format.
func (r *restoredWaiting) passTo(t *Task) bool {
	c, same := transformOf[*correlator](t)
	if !same || t.meaning != r.meaning {
		return false
	}
	for _, table := range r.tables {
		r.passTable(c, table)
	}
	c.resuming = c.pins > 0
	return true
}

// passTable lets the rows of a table wait again. It holds many batches, so their keys may be too large together.
func (r *restoredWaiting) passTable(c *correlator, table nodestate.Named) {
	c.side = slices.Index(sideTables[:], table.Name)
	restored := &rows{low: table.Integers(2), high: table.Integers(3)}
	restored.frame.Rows, restored.frame.Now = table.Rows(), c.task.clock.Now()
	*sideOf(&restored.frame.Columns, c.side) = table.Columns[savedHead.NumFields():]
	switch err := c.hash(restored); {
	case errors.Is(err, program.ErrSplit):
		for _, selected := range restored.frame.Halves() {
			half := table
			half.Columns = columnar.TakeAll(table.Columns, selected)
			r.passTable(c, half)
		}
	case err != nil:
		c.task.internal(err, table.Rows())
	default:
		pinned := table.Integers(4)
		for key, selected := range r.waiting(table) {
			c.wait(c.sidesOf(key)[c.side], restored, selected, pinned[selected[0]] != 0)
		}
	}
}
