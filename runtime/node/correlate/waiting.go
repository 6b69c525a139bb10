package correlate

import (
	"slices"
	"sort"
	"unsafe"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/timers"
)

// Waiting are the rows of one side and branch that wait for a partner, in the order of their arrival. A
// row is known by its place in that order, which it keeps until compact or Flatten. Rows that ended stay
// until they are as many as those that wait, so that what a batch costs does not depend on how many wait.
type Waiting struct {
	timers.Timer // the end of the oldest row
	Key          *branch.Key
	Side         int
	rows         []waitingRow
	oldest       int // those before have ended
	live         int // rows that have not
	parts        []waitingPart
	index        hashIndex // of the rows by the hashes of their keys; empty without keys
	bytes        int64     // as they are counted
	// pinned tells that some row was taken over from its source.
	pinned, unsaved bool
}

// waitingRow is what a waiting row has beside its columns.
type waitingRow struct {
	low, high, since int64
	serial           int64 // ascends over all rows of the correlator
	hash             uint64
	next             int32 // behind it in the chain of its hash; see hashIndex
	ended            bool
}

// waitingPart holds the columns of consecutive rows.
type waitingPart struct {
	first, rows int
	columns     []arrow.Array
	bytes       int64
	widest      int // see columnar.Widest
}

func newPart(first, rows int, columns []arrow.Array) waitingPart {
	return waitingPart{first: first, rows: rows, columns: columns, bytes: columnar.Bytes(columns), widest: columnar.Widest(columns)}
}

// Arrivals are the rows of a batch. Hashes are those of their keys; nil without keys.
type Arrivals struct {
	Columns   []arrow.Array
	Low, High []int64
	Hashes    []uint64
	// Now is when the rows begin to wait, unless they have Turns.
	Now   int64
	Turns []batch.Turn
}

// add lets the selected rows wait; their serials follow the given one.
func (w *Waiting) add(r Arrivals, selected []int32, serial int64) {
	w.append(newPart(len(w.rows), len(selected), columnar.TakeAll(r.Columns, selected)))
	for _, row := range selected {
		serial++
		made := waitingRow{low: r.Low[row], high: r.High[row], since: r.Now, serial: serial}
		if r.Turns != nil {
			made.since = r.Turns[row].At
		}
		if r.Hashes != nil {
			made.hash = r.Hashes[row]
		}
		w.rows = append(w.rows, made)
		w.live++
		if r.Hashes != nil {
			w.index.add(w.rows, len(w.rows)-1)
		}
	}
}

// append adds a part, joined with those before it that are no larger than what follows them: there are
// few parts, and a row is copied few times.
func (w *Waiting) append(part waitingPart) {
	joined, rows := len(w.parts), part.rows
	for joined > 0 && w.parts[joined-1].rows <= rows {
		joined--
		rows += w.parts[joined].rows
	}
	w.parts = append(w.parts, part)
	_ = w.join(joined) // or else there are more of them
}

// join makes one part of those from a number on. They stay when it fails, as it does for text beyond what
// one column can hold.
func (w *Waiting) join(from int) error {
	parts := w.parts[from:]
	if len(parts) < 2 {
		return nil
	}
	rows := 0
	columns, pieces := make([]arrow.Array, len(parts[0].columns)), make([]arrow.Array, len(parts))
	for column := range columns {
		for i := range parts {
			pieces[i] = parts[i].columns[column]
		}
		whole, err := columnar.Concat(pieces)
		if err != nil {
			return err
		}
		columns[column] = whole
	}
	for i := range parts {
		rows += parts[i].rows
	}
	whole := newPart(parts[0].first, rows, columns)
	clear(parts)
	w.parts = append(w.parts[:from], whole)
	return nil
}

// Take gathers rows as columns, in the given order.
func (w *Waiting) Take(rows []int32) ([]arrow.Array, error) {
	if len(w.parts) == 1 {
		return columnar.TakeAll(w.parts[0].columns, rows), nil
	}
	lists := make([][]int32, len(w.parts))
	of := make([]int, len(rows)) // the parts of the rows
	for i, row := range rows {
		// The part behind is the first one that begins after the row.
		of[i] = sort.Search(len(w.parts), func(part int) bool { return w.parts[part].first > int(row) }) - 1
		lists[of[i]] = append(lists[of[i]], row-int32(w.parts[of[i]].first))
	}
	starts, total := make([]int32, len(lists)), int32(0)
	for part, list := range lists {
		starts[part], total = total, total+int32(len(list))
	}
	order := make([]int32, len(rows))
	for i, part := range of {
		order[i] = starts[part]
		starts[part]++
	}
	columns, pieces := make([]arrow.Array, len(w.parts[0].columns)), make([]arrow.Array, 0, len(lists))
	for column := range columns {
		pieces = pieces[:0]
		for part, list := range lists {
			if list != nil {
				pieces = append(pieces, columnar.Take(w.parts[part].columns[column], list))
			}
		}
		whole, err := columnar.Concat(pieces)
		if err != nil {
			return nil, err
		}
		columns[column] = columnar.Take(whole, order)
	}
	return columns, nil
}

// Widest returns an upper bound of the bytes of a row.
func (w *Waiting) Widest() (bytes int) {
	for i := range w.parts {
		bytes = max(bytes, w.parts[i].widest)
	}
	return bytes
}

// end marks a row as one that does not wait any more.
func (w *Waiting) end(row int32) {
	w.rows[row].ended = true
	w.live--
	for w.oldest < len(w.rows) && w.rows[w.oldest].ended {
		w.oldest++
	}
}

// waitingSlack is the number of ended rows that may stay beyond as many as wait.
const waitingSlack = 256

// compact forgets the rows that ended, once they are many.
func (w *Waiting) compact() {
	switch ended := len(w.rows) - w.live; {
	case w.live == 0:
		w.rows, w.oldest, w.parts, w.index = nil, 0, nil, hashIndex{}
	case ended > w.live+waitingSlack:
		w.forget()
	}
}

// forget forgets the rows that ended.
func (w *Waiting) forget() {
	kept := make([]waitingRow, 0, w.live+w.live/4)
	parts := w.parts[:0]
	for _, part := range w.parts {
		first := len(kept)
		var list []int32
		for row, waits := range w.rows[part.first : part.first+part.rows] {
			if !waits.ended {
				list, kept = append(list, int32(row)), append(kept, waits)
			}
		}
		if list != nil {
			parts = append(parts, newPart(first, len(list), columnar.TakeAll(part.columns, list)))
		}
	}
	clear(w.parts[len(parts):])
	w.rows, w.oldest, w.parts = kept, 0, parts
	_ = w.join(0) // or else they stay as they are
	if w.index.slots != nil {
		w.index.rebuild(w.rows)
	}
}

// Flatten makes one part of the rows that wait, so that their places are those in its columns; see join.
func (w *Waiting) Flatten() error {
	if w.live < len(w.rows) {
		w.forget()
	}
	return w.join(0)
}

// size is the memory of the rows in bytes.
func (w *Waiting) size() int64 {
	bytes := int64(len(w.rows))*int64(unsafe.Sizeof(waitingRow{})) + int64(len(w.index.slots))*int64(unsafe.Sizeof(hashSlot{}))
	for i := range w.parts {
		bytes += w.parts[i].bytes
	}
	return bytes
}

// Alive appends the rows that wait.
func (w *Waiting) Alive(list []int32) []int32 {
	list = slices.Grow(list, w.live)
	for row := w.oldest; row < len(w.rows); row++ {
		if !w.rows[row].ended {
			list = append(list, int32(row))
		}
	}
	return list
}

// Len returns the number of rows that wait.
func (w *Waiting) Len() int { return w.live }

// Since returns when a row began to wait.
func (w *Waiting) Since(row int32) int64 { return w.rows[row].since }

// Ended reports whether a row waits no more.
func (w *Waiting) Ended(row int32) bool { return w.rows[row].ended }

// Times returns the bounds of the event times of a row.
func (w *Waiting) Times(row int32) (low, high int64) { return w.rows[row].low, w.rows[row].high }

// WithHash appends the rows that wait with a hash, in the order of their arrival.
func (w *Waiting) WithHash(list []int32, hash uint64) []int32 {
	return w.index.appendRows(list, w.rows, hash)
}

// TakeAscending is Take for rows in the order of their arrival. It copies nothing when they are all.
func (w *Waiting) TakeAscending(rows []int32) ([]arrow.Array, error) {
	if len(rows) == len(w.rows) && len(w.parts) == 1 {
		return w.parts[0].columns, nil
	}
	return w.Take(rows)
}
