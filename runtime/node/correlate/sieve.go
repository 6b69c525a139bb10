package correlate

import (
	"slices"

	"nervix/runtime/store/nodestate"
)

// Sieve finds the saved rows of a correlator or a join that have ended.
type Sieve struct{ ended map[int64]bool }

// Takes reports whether a table only ends rows, and notes which.
func (s *Sieve) Takes(table nodestate.Named) bool {
	if table.Name != EndedTable || !table.Schema.Equal(SavedEnded) {
		return false
	}
	if s.ended == nil {
		s.ended = map[int64]bool{}
	}
	for _, serial := range table.Integers(0) {
		s.ended[serial] = true
	}
	return true
}

// Ended reports whether a row of any table is one of those.
func (s *Sieve) Ended(table nodestate.Named, row int) bool {
	return slices.Contains(SideTables[:], table.Name) && table.Numbers(1) != nil && s.ended[table.Numbers(1)[row]]
}
