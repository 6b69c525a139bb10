package table

import (
	"math"
	"time"

	"nervix/runtime/clock"
	"nervix/runtime/node/correlate"
)

// Table has the newest row of each key, or the newest one of each key and time. A deletion stays for a while like any row, so
// that an older row which comes again cannot revive its key.
type Table struct {
	*Rows
	// Dated tells that the later time wins. It is so for versions in any case.
	Dated    bool
	versions bool

	// ending has the versions that make an earlier one or themselves needless, by time. Without versions it has the deletions,
	// by arrival, and uncommitted has them too for each log, by offset.
	ending      Queue
	uncommitted []Queue
	// No row that can expire is earlier than oldest. The last search for such rows went up to the time expired.
	oldest, expired int64
}

// A table without versions keeps a deletion for DeletionMemory at most. While one waits for a commit, its owner calls Forget
// after each CommitPause.
const DeletionMemory, CommitPause = time.Hour, time.Second

// NewTable returns an empty table.
func NewTable(shared *Shared, layout *Layout, versions bool) *Table {
	return &Table{Rows: NewRows(shared, correlate.SideTables[correlate.Right], layout), versions: versions, oldest: math.MaxInt64, expired: math.MinInt64}
}

// Put links a new row, unless its key has a newer one. It returns the one of the two that does not count, which the caller
// must remove; 0 if there was no other.
func (t *Table) Put(id ID) (loser ID) {
	row, root, until := t.At(id), t.rootOf(t.Rows, id), int64(math.MaxInt64)
	if t.versions {
		until = row.Time
	}
	if loser, _ = t.around(root, until, math.MaxInt64); loser != 0 && t.versions && t.At(loser).Time != row.Time {
		loser = 0
	}
	if loser != 0 && t.newer(t.At(loser), row) {
		return id
	}
	before := t.link(root, id)
	if loser != 0 {
		t.unlink(root, loser)
	}
	if row.Flags&Deleted == 0 {
		t.oldest = min(t.oldest, row.Time)
	}
	switch {
	case t.versions && loser != 0:
		before, _ = t.around(root, row.Time, 0)
	case t.versions && before == 0 && row.next != 0:
		t.ending.Push(t.Rows, t.At(row.next).Time, row.next)
	}
	switch deleted := row.Flags&Deleted != 0; {
	case t.versions && (before != 0 || deleted):
		t.ending.Push(t.Rows, row.Time, id)
	case deleted:
		t.noteDeletion(id, row)
	}
	return loser
}

// newer reports whether a stored row wins against one that has come later.
func (t *Table) newer(stored, row *Row) bool {
	if t.Dated && stored.Time != row.Time {
		return stored.Time > row.Time
	}
	return stored.log != 0 && stored.log == row.log && stored.Detail > row.Detail
}

func (t *Table) noteDeletion(id ID, row *Row) {
	if t.ending.Push(t.Rows, row.Arrival, id); row.log == 0 || t.Dated {
		return
	}
	for len(t.uncommitted) < int(row.log) {
		t.uncommitted = append(t.uncommitted, Queue{})
	}
	t.uncommitted[row.log-1].Push(t.Rows, row.Detail, id)
}

// Find returns the row that counts at a time for the key of a row of any set of the same state. It returns 0 if there is
// none, or if that is a deletion.
func (t *Table) Find(of *Rows, id ID, time int64) ID {
	if !t.versions {
		time = math.MaxInt64
	}
	found, _ := t.Around(of, id, time, math.MaxInt64)
	if found == 0 || t.At(found).Flags&Deleted != 0 {
		return 0
	}
	return found
}

// NextEnding returns the time of the first version that Prune waits for, or the arrival of the first deletion that Forget does.
func (t *Table) NextEnding() (int64, bool) {
	id, at := t.ending.First(t.Rows)
	return at, id != 0
}

// Prune leaves only the last of the versions of a key that are dated before a horizon, and none if that is a deletion.
func (t *Table) Prune(horizon int64) {
	for id, at := t.ending.First(t.Rows); id != 0 && at < horizon; id, at = t.ending.First(t.Rows) {
		t.ending.Pop()
		root := t.rootOf(t.Rows, id)
		for before, _ := t.around(root, at, 0); before != 0; before, _ = t.around(root, at, 0) {
			t.unlink(root, before)
			t.Remove(before)
		}
		if t.At(id).Flags&Deleted != 0 {
			t.Remove(id)
		}
	}
}

// Forget removes the deletions of a table without versions that have arrived up to a time, and those that only a position
// could undo if their log has committed them. It reports whether any still waits for such a commit.
func (t *Table) Forget(arrived int64) (waits bool) {
	for id, at := t.ending.First(t.Rows); id != 0 && at <= arrived; id, at = t.ending.First(t.Rows) {
		t.Remove(id)
	}
	if t.Dated {
		t.uncommitted = nil
	}
	for i := range t.uncommitted {
		deletions, source := &t.uncommitted[i], t.logs[i].source
		if source == nil {
			continue
		}
		id, offset := deletions.First(t.Rows)
		for committed := source.Committed.Load(); id != 0 && offset < committed; id, offset = deletions.First(t.Rows) {
			t.Remove(id)
		}
		waits = waits || id != 0
	}
	return waits
}

// NextExpiry returns the least time at which Expire looks at the rows. That takes all of them, so for many rows it happens only
// eight times in a TTL.
func (t *Table) NextExpiry(ttl int64) int64 {
	if t.last <= keptFree {
		return clock.Add(t.oldest, ttl)
	}
	return clock.Add(max(t.oldest, clock.Add(t.expired, ttl/8)), ttl)
}

// Expire removes the rows that are dated a TTL or more before a time, unless NextExpiry is later. It leaves the deletions.
func (t *Table) Expire(time, ttl int64) {
	if time < t.NextExpiry(ttl) {
		return
	}
	t.oldest, t.expired = math.MaxInt64, clock.Sub(time, ttl)
	for id, row := range t.All {
		switch {
		case row.Flags&Deleted != 0:
		case row.Time <= t.expired:
			t.Remove(id)
		default:
			t.oldest = min(t.oldest, row.Time)
		}
	}
}

// Memory is that of the rows and of the queue.
func (t *Table) Memory() int64 { return t.Rows.Memory() + t.ending.Bytes() }

// Compact is that of the rows, and keeps them dense.
func (t *Table) Compact() []ID {
	renamed := t.Rows.Compact(8)
	if renamed != nil {
		t.ending.Rename(t.Rows, renamed)
		for i := range t.uncommitted {
			t.uncommitted[i].Rename(t.Rows, renamed)
		}
	}
	return renamed
}
