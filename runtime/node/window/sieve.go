package window

import "nervix/runtime/store/nodestate"

// Replaces reports whether only the last saved table of a name counts.
func Replaces(table string) bool {
	return table == clockTable || table == sourcesTable || table == versionTable
}

// Sieve finds what later sections of a chain have ended, so that the rest can be restored as one write. The start of a
// branch ends only the rows that were saved before it: it goes back when a row opens an earlier window.
type Sieve struct {
	// starts has for each incarnation those that no later one has reached, in the order of the chain.
	starts map[int64][]savedStart
}

type savedStart struct {
	section int32
	start   int64
}

func hasStarts(table nodestate.Named) bool {
	return table.Name == branchesTable && table.Schema.Equal(savedBranches)
}

// Note takes the named table of a section.
func (s *Sieve) Note(section int32, table nodestate.Named) {
	if !hasStarts(table) {
		return
	}
	if s.starts == nil {
		s.starts = map[int64][]savedStart{}
	}
	for row, incarnation := range table.Integers(0) {
		list, start := s.starts[incarnation], table.Integers(1)[row]
		for len(list) > 0 && list[len(list)-1].start <= start {
			list = list[:len(list)-1]
		}
		s.starts[incarnation] = append(list, savedStart{section, start})
	}
}

// Ended reports whether a row that was saved in a section counts no more. The table begins with the incarnation.
func (s *Sieve) Ended(section int32, table nodestate.Named, row int) bool {
	if s.starts == nil {
		return false
	}
	aligned := table.Numbers(savedTime) != nil &&
		(table.Name == "" && table.Schema.Field(len(table.Columns)-1).Name == firstWindow || table.Schema.Field(savedTime).Name == windowColumn)
	for _, later := range s.starts[table.Numbers(savedIncarnation)[row]] {
		if later.section > section {
			return table.Name == branchesTable || aligned && table.Numbers(savedTime)[row] < later.start
		}
	}
	return false
}
