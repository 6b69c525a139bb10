package table

import (
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
)

// Shared is what all sets of rows of one state have in common. The zero value has no rows.
type Shared struct {
	serial int64 // of the latest row

	// branches are pinned. Rows name them by their places, which numbers has. Those in emptied may have no row any more.
	branches      []branchUse
	numbers       map[*branch.Key]int32
	free, emptied []int32

	// logs are those that rows came from. A row names its own by its place plus 1, which logNumbers has by the ID.
	logs       []log
	logNumbers map[uint64]uint32
	lastLog    uint32

	// Once there was a capture, the rows up to the serial saved are stored. Of those, ended has the serials of the ones that have
	// gone since, and matched the incarnations and serials of the ones that have got that flag.
	captured       bool
	saved          int64
	ended, matched []int64
}

type branchUse struct {
	key  *branch.Key
	rows int
	used bool
	// ordinal is its place plus 1 among the keys that Branches is making.
	ordinal uint32
}

type log struct {
	id     uint64
	source *ack.Log // nil after a restart, until a row comes
}

// Serial returns that of the latest row. Serials ascend from 1 in the order of arrival.
func (s *Shared) Serial() int64 { return s.serial }

func (s *Shared) enter(key *branch.Key) int32 {
	number, known := s.numbers[key]
	if known {
		return number
	}
	if last := len(s.free) - 1; last >= 0 {
		number, s.free = s.free[last], s.free[:last]
	} else {
		number, s.branches = int32(len(s.branches)), append(s.branches, branchUse{})
	}
	if s.numbers == nil {
		s.numbers = map[*branch.Key]int32{}
	}
	key.Pin()
	s.numbers[key], s.branches[number], s.emptied = number, branchUse{key: key, used: true}, append(s.emptied, number)
	return number
}

// Settle ends a change: it unpins the branches without rows. They must live until the results of their last rows are stored.
func (s *Shared) Settle() {
	for _, number := range s.emptied {
		if use := &s.branches[number]; use.used && use.rows == 0 {
			use.key.Unpin()
			delete(s.numbers, use.key)
			*use, s.free = branchUse{}, append(s.free, number)
		}
	}
	s.emptied = s.emptied[:0]
	if len(s.numbers) == 0 && len(s.branches) > chunkRows {
		s.branches, s.numbers, s.free, s.emptied = nil, nil, nil, nil
	}
}

// Pinned returns the number of branches that have rows.
func (s *Shared) Pinned() int { return len(s.numbers) }

// Evicted lists the branches that have ended and still have rows.
func (s *Shared) Evicted() []*branch.Key { return branch.Ended(s.numbers) }

// Discard unpins the branches of a state that is not used any more.
func (s *Shared) Discard() {
	for key := range s.numbers {
		key.Unpin()
	}
	s.numbers = nil
}

func (s *Shared) logNumber(id uint64) uint32 {
	if s.lastLog > 0 && s.logs[s.lastLog-1].id == id {
		return s.lastLog
	}
	s.lastLog = s.logNumbers[id]
	if s.lastLog == 0 {
		if s.logNumbers == nil {
			s.logNumbers = map[uint64]uint32{}
		}
		s.logs = append(s.logs, log{id: id})
		s.lastLog = uint32(len(s.logs))
		s.logNumbers[id] = s.lastLog
	}
	return s.lastLog
}

// Locate gives a row of a table its position.
func (s *Shared) Locate(row *Row, at ack.Position) {
	if at.Log != nil {
		row.log, row.Detail = s.logNumber(at.Log.ID), at.Offset
		s.logs[row.log-1].source = at.Log
	}
}

// Match gives a row the flag Matched.
func (s *Shared) Match(row *Row) {
	if row.Flags&Matched == 0 && row.Serial <= s.saved {
		s.matched = append(s.matched, int64(s.branches[row.branch].key.Life()), row.Serial)
	}
	row.Flags |= Matched
}

// Branches returns those of some rows.
func (r *Rows) Branches(ids []ID) (keys batch.Keys) {
	if len(ids) == 0 || r.branches[r.At(ids[0]).branch].key == nil {
		return keys
	}
	keys.Row = make([]uint32, len(ids))
	for i, id := range ids {
		use := &r.branches[r.At(id).branch]
		if use.ordinal == 0 {
			keys.Table = append(keys.Table, use.key)
			use.ordinal = uint32(len(keys.Table))
		}
		keys.Row[i] = use.ordinal - 1
	}
	for _, id := range ids {
		r.branches[r.At(id).branch].ordinal = 0
	}
	if len(keys.Table) == 1 {
		keys.Row = nil
	}
	return keys
}

// Drop removes the rows of some branches, and returns their number. If those have any, it looks at every row.
func (r *Rows) Drop(keys []*branch.Key) int {
	var dropped []bool
	for _, key := range keys {
		if number, known := r.numbers[key]; known {
			if dropped == nil {
				dropped = make([]bool, len(r.branches))
			}
			dropped[number] = true
		}
	}
	if dropped == nil {
		return 0
	}
	before := r.live
	for id, row := range r.All {
		if dropped[row.branch] {
			r.Remove(id)
		}
	}
	return before - r.live
}
