package table

import (
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
)

// Ledger is what the rows of one state share. The zero value has none.
type Ledger struct {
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
func (l *Ledger) Serial() int64 { return l.serial }

func (l *Ledger) enter(key *branch.Key) int32 {
	number, known := l.numbers[key]
	if known {
		return number
	}
	if last := len(l.free) - 1; last >= 0 {
		number, l.free = l.free[last], l.free[:last]
	} else {
		number, l.branches = int32(len(l.branches)), append(l.branches, branchUse{})
	}
	if l.numbers == nil {
		l.numbers = map[*branch.Key]int32{}
	}
	key.Pin()
	l.numbers[key], l.branches[number], l.emptied = number, branchUse{key: key, used: true}, append(l.emptied, number)
	return number
}

// Settle ends a change: it unpins the branches without rows. They must live until the results of their last rows are stored.
func (l *Ledger) Settle() {
	for _, number := range l.emptied {
		if use := &l.branches[number]; use.used && use.rows == 0 {
			use.key.Unpin()
			delete(l.numbers, use.key)
			*use, l.free = branchUse{}, append(l.free, number)
		}
	}
	if l.emptied = l.emptied[:0]; len(l.numbers) == 0 && len(l.branches) > chunkRows {
		l.branches, l.numbers, l.free, l.emptied = nil, nil, nil, nil
	}
}

// Pinned returns the number of branches that have rows.
func (l *Ledger) Pinned() int { return len(l.numbers) }

// Evicted lists the branches that have ended and still have rows.
func (l *Ledger) Evicted() []*branch.Key { return branch.Ended(l.numbers) }

// Discard unpins the branches of a state that is not used any more.
func (l *Ledger) Discard() {
	for key := range l.numbers {
		key.Unpin()
	}
	l.numbers = nil
}

func (l *Ledger) logNumber(id uint64) uint32 {
	if l.lastLog > 0 && l.logs[l.lastLog-1].id == id {
		return l.lastLog
	}
	if l.lastLog = l.logNumbers[id]; l.lastLog == 0 {
		if l.logNumbers == nil {
			l.logNumbers = map[uint64]uint32{}
		}
		l.logs = append(l.logs, log{id: id})
		l.lastLog = uint32(len(l.logs))
		l.logNumbers[id] = l.lastLog
	}
	return l.lastLog
}

// Locate gives a row of a table its position.
func (l *Ledger) Locate(row *Row, at ack.Position) {
	if at.Log != nil {
		row.log, row.Detail = l.logNumber(at.Log.ID), at.Offset
		l.logs[row.log-1].source = at.Log
	}
}

// Match gives a row the flag Matched.
func (l *Ledger) Match(row *Row) {
	if row.Flags&Matched == 0 && row.Serial <= l.saved {
		l.matched = append(l.matched, int64(l.branches[row.branch].key.Life()), row.Serial)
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
