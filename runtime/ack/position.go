package ack

import (
	"sync/atomic"
	"time"
)

// Log is a sequence of records that its source can deliver again: a partition in one life of its topic, or the
// results of a node with state.
type Log struct {
	// ID is the same in every process, and is stored.
	ID uint64
	// Committed is the offset of the first record that may come again, also after a crash. It goes back only when
	// somebody has rewound the source on purpose, or when the reader is Repeating.
	Committed atomic.Int64
	// Opened is when the reader was given the log, in Unix nanoseconds. A former reader may still deliver rows with an
	// old Committed, so a lower one is a rewind only if it comes with a later Opened. 0 is a reader that does not tell.
	Opened atomic.Int64
	// Takeover is nil unless the reader shares the log with other servers, as in a consumer group. It stays on the reader's node.
	Takeover atomic.Pointer[Takeover]
	// Unannounced tells that such a reader has failed to commit anything, so that a successor would find no sign of the reader.
	Unannounced atomic.Bool
}

// Takeover tells how a reader has got a log that another server may have read before. It never changes.
type Takeover struct {
	At time.Time
	// Committed is the offset from which the reader continues.
	Committed int64
	// Since is the earliest Opened of the readers that it continues. Before that, somebody may have set the log back.
	Since int64
}

// NeverRewound is the Opened of a log whose Committed never goes back.
const NeverRewound = -1

// Repeating is the Opened of a reader that may have gone back only because its offset was lost. It lies before every real
// opening, so a lower Committed is no rewind.
const Repeating = 1

// Open begins to read the log from an offset.
func (l *Log) Open(committed int64) { l.Set(committed, max(time.Now().UnixNano(), l.Opened.Load()+1)) }

// Set stores both values in the order that State needs.
func (l *Log) Set(committed, opened int64) {
	l.Committed.Store(committed)
	l.Opened.Store(opened)
}

// State returns both values. An Opened never comes with the Committed of an earlier opening, which would hide a rewind.
func (l *Log) State() (committed, opened int64) {
	opened = l.Opened.Load()
	return l.Committed.Load(), opened
}

// Position identifies a row across deliveries.
type Position struct {
	// Log is nil for a row without a position.
	Log    *Log
	Offset int64
	// Path is a hash of the routes that the row took. One record may reach a node along several paths, and
	// counts once on each.
	Path uint32
	// Item tells the rows apart that were made from the lists of one record; 0 for the record itself.
	Item uint64
}

// Locate gives the records their positions, before any share is handed out.
func (r *Root) Locate(positions func(record int) (*Log, int64)) { r.positions = positions }

// Position returns the position of the share's row.
func (s Share) Position() (p Position) {
	switch {
	case s.root == nil:
	case s.root.above != nil:
		p = s.root.above(int(s.index)).Position()
		if s.root.items != nil {
			p.Item = itemOf(p.Item, s.root.items[s.index])
		}
	case s.root.forwarded != nil:
		p = s.root.forwarded(int(s.index))
	case s.root.positions != nil:
		p.Log, p.Offset = s.root.positions(int(s.index))
	}
	p.Path += s.path
	return p
}

// Pass adds a route, given by a hash, to the path of every row.
func (s Set) Pass(route uint32) {
	for i := range s.shares {
		if s.shares[i].root != nil {
			s.shares[i].path += route
		}
	}
}
