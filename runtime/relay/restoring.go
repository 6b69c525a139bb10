package relay

import (
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/store/nodestate"
)

// Restoring collects the saved rows of a relay.
type Restoring struct {
	into   *Saved
	cited  *branch.Cited
	tables []nodestate.Table
	// latest has the table and the row that count for each incarnation.
	latest map[uint64][2]int32
}

// Restore begins a restore, which changes nothing before Finish.
func (s *Saved) Restore(cited *branch.Cited) *Restoring {
	return &Restoring{into: s, cited: cited, latest: map[uint64][2]int32{}}
}

// Shape returns the columns of saved rows. Those of an earlier schema find theirs by name.
func (r *Restoring) Shape() nodestate.Shape {
	return nodestate.Shape{Rows: r.into.shape, Named: r.cited.Shape, Convert: func(name string, saved nodestate.Table) nodestate.Table {
		if name != "" {
			return saved
		}
		return saved.As(r.into.shape, savedRow)
	}}
}

// Add applies one section. It never fails.
func (r *Restoring) Add(from nodestate.Section) error {
	r.cited.Add(from)
	for _, incarnation := range from.Gone {
		delete(r.latest, incarnation)
	}
	if from.Rows.Rows() > 0 {
		for row, incarnation := range incarnationsOf(from.Rows) {
			r.latest[incarnation] = [2]int32{int32(len(r.tables)), int32(row)}
		}
		r.tables = append(r.tables, from.Rows)
	}
	return nil
}

func incarnationsOf(table nodestate.Table) []uint64 {
	return table.Columns[savedIncarnation].(*array.Uint64).Uint64Values()
}

// Finish gives the rows to the state. It may have rows already, which came later and so win a tie.
func (r *Restoring) Finish() {
	s := r.into.state
	for at, table := range r.tables {
		var rows []int32
		var keys []*branch.Key
		for row, incarnation := range incarnationsOf(table) {
			if latest, lives := r.latest[incarnation]; !lives || latest != [2]int32{int32(at), int32(row)} {
				continue
			}
			if key, known := r.cited.Key(incarnation); known {
				rows, keys = append(rows, int32(row)), append(keys, key)
			}
		}
		if rows != nil {
			s.restore(table, rows, keys)
		}
	}
}

func (s *State) restore(table nodestate.Table, rows []int32, keys []*branch.Key) {
	s.mu.Lock()
	defer s.mu.Unlock()
	low, high := table.Integers(savedLow), table.Integers(savedHigh)
	restored := s.newChunk(columnar.TakeAll(table.Columns[savedRow:], rows), len(rows))
	for i, key := range keys {
		row := kept{restored, int32(i), low[rows[i]], high[rows[i]]}
		if old, exists := s.latest[key]; key.Evicted() || exists && replaces(old.high, old.low, row.high, row.low) {
			s.leave(restored)
		} else {
			s.put(key, row)
		}
	}
	s.retired += len(rows)
	s.changed()
}
