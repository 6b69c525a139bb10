package dedup

import (
	"cmp"
	"math"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/generated/failure"
	"nervix/runtime/ack"
	"nervix/runtime/store/nodestate"
)

// savedRecent is what recent keys know of their saved form: the keys of rows that nobody may deliver
// again, with the times at which they were first seen.
type savedRecent struct {
	checkpointed bool   // a checkpointer saves the keys
	next         uint64 // entries from this number on are not saved yet
	// confirmed are entries below next whose rows have succeeded since, and the shares that wait until
	// they are saved.
	confirmed []uint64
	waiting   []ack.Share
	// unwritten tells that captured keys are not durable: their write is under way, or has failed.
	unwritten bool
	// lost tells why no key is saved any more, although the state goes on.
	lost error
}

// settle ends the way of a reserved key's row. It reports whether the row's share was taken over, to wait until
// the key is saved; those of its repetitions go the same way, or are given to the caller with their outcome.
func (k *Keys) settle(r *Reservation, row int32, err error, share ack.Share) (taken bool, followers []ack.Share, outcome error) {
	at, known := slices.BinarySearch(r.rows, row)
	if !known {
		return false, nil, err
	}
	number := r.first + uint64(at)
	k.mu.Lock()
	defer k.mu.Unlock()
	followers = r.followers[at]
	delete(r.followers, at)
	k.release(r)
	if err != nil {
		k.remove(number)
		return false, followers, err
	}
	if !k.lives(number) || k.entry(number).is(removed) {
		return false, followers, nil
	}
	*k.entry(number) &^= open
	if !k.saved.checkpointed {
		return false, followers, k.saved.lost
	}
	if number < k.saved.next {
		k.saved.confirmed = append(k.saved.confirmed, number)
	}
	k.saved.waiting = append(append(k.saved.waiting, share), followers...)
	k.urge()
	return true, nil, nil
}

// awaitSave lets the share of a repetition wait until the key of an entry is saved, and reports whether it
// does. Otherwise a source whose save failed would be acknowledged for simply trying again.
func (k *Keys) awaitSave(number uint64, share ack.Share) bool {
	durable := number < k.saved.next && len(k.saved.confirmed) == 0 && !k.saved.unwritten
	if durable || !k.saved.checkpointed || k.entry(number).is(open) {
		return false
	}
	k.saved.waiting = append(k.saved.waiting, share)
	k.urge()
	return true
}

// savedKeys are the columns of saved keys.
var savedKeys = arrow.NewSchema([]arrow.Field{
	{Name: "seen", Type: arrow.PrimitiveTypes.Int64},
	{Name: "key", Type: arrow.ListOfNonNullable(arrow.PrimitiveTypes.Uint8)},
}, nil)

// Saving lets sources wait until their keys are saved, or wait no more. The cause is that of nodestate.Part.Released.
func (k *Keys) Saving(on bool, cause error) {
	k.mu.Lock()
	waiting := k.saved.waiting
	k.saved = savedRecent{checkpointed: on, lost: cause}
	k.mu.Unlock()
	for _, share := range waiting {
		share.Resolve(cause)
	}
}

// Capture returns the keys whose rows were forwarded for good since the previous call.
func (k *Keys) Capture(whole bool) nodestate.Changes {
	k.mu.Lock()
	defer k.mu.Unlock()
	from := max(k.saved.next, k.oldest)
	confirmed := k.saved.confirmed
	if whole {
		from, confirmed = k.oldest, nil
	}
	var keys capturedKeys
	if most := int(k.next-from) + len(confirmed); most > 0 {
		keys.seen, keys.offsets = make([]int64, 0, most), make([]int32, 0, most+1)
	}
	if whole && from < k.next {
		size := 0
		for _, p := range k.pages {
			size += p.savedText()
		}
		keys.text = make([]byte, 0, min(size, math.MaxInt32))
	}
	for _, number := range confirmed {
		if k.lives(number) {
			keys.add(k.page(number), number)
		}
	}
	for number := from; number < k.next; number++ {
		keys.add(k.page(number), number)
	}
	changes := nodestate.Changes{Live: k.live()}
	if len(keys.seen) > 0 {
		changes.Tables = func() (nodestate.Table, nodestate.Table, error) { return keys.table() }
	}
	if waiting := k.saved.waiting; len(waiting) > 0 || len(keys.seen) > 0 {
		changes.Settled = func(err error) {
			k.mu.Lock()
			k.saved.unwritten = err != nil
			k.mu.Unlock()
			for _, share := range waiting {
				share.Resolve(err)
			}
		}
	}
	k.saved = savedRecent{checkpointed: true, next: k.next, unwritten: len(keys.seen) > 0}
	return changes
}

// capturedKeys are copies of keys, ready for their columns.
type capturedKeys struct {
	seen    []int64
	offsets []int32
	text    []byte
	over    bool // more text than one column holds
}

func (c *capturedKeys) add(from *page, number uint64) {
	if from.entry(number).is(removed | open) {
		return
	}
	key := from.key(number)
	c.over = c.over || len(c.text)+len(digest{})+len(key.rest) >= math.MaxInt32
	if c.over {
		return
	}
	c.seen = append(c.seen, from.moment(number).seen)
	c.offsets = append(c.offsets, int32(len(c.text)))
	c.text = key.appendTo(c.text)
}

func (c *capturedKeys) table() (rows, none nodestate.Table, err error) {
	if c.over {
		return rows, none, &failure.RecordTooLarge{Record: "the keys of a deduplicator", Size: uint64(len(c.text)), Limit: math.MaxInt32}
	}
	count := len(c.seen)
	text := dataOf(arrow.PrimitiveTypes.Uint8, len(c.text), c.text)
	keys := dataOf(savedKeys.Field(1).Type, count, arrow.GetBytes(append(c.offsets, int32(len(c.text)))), text)
	seen := dataOf(arrow.PrimitiveTypes.Int64, count, arrow.GetBytes(c.seen))
	return nodestate.Table{Schema: savedKeys, Columns: []arrow.Array{array.MakeFromData(seen), array.MakeFromData(keys)}}, none, nil
}

// dataOf makes a column without nulls of its bytes.
func dataOf(kind arrow.DataType, rows int, values []byte, children ...arrow.ArrayData) arrow.ArrayData {
	return array.NewData(kind, rows, []*memory.Buffer{nil, memory.NewBufferBytes(values)}, children, 0, 0)
}

// Restoring collects saved keys.
type Restoring struct {
	tables []nodestate.Table
	count  int
}

// restoredKey is where a key stands. It has no pointer, so that the collector passes over a million of them.
type restoredKey struct {
	seen       int64
	table, row int32
}

// Shape returns the columns of saved keys.
func (r *Restoring) Shape() (nodestate.Shape, map[string]*arrow.Schema) {
	return nodestate.Shape{Rows: savedKeys}, nil
}

// Add applies one section.
func (r *Restoring) Add(from nodestate.Section) {
	if rows := from.Rows.Rows(); rows > 0 {
		r.tables, r.count = append(r.tables, from.Rows), r.count+rows
	}
}

// Keys returns all saved keys, which outlive their branches. A key that was saved twice has expired in between.
func (r *Restoring) Keys() *Keys {
	list, texts := make([]restoredKey, 0, r.count), make([][]byte, len(r.tables))
	for at, table := range r.tables {
		texts[at] = table.Columns[1].(*array.List).ListValues().(*array.Uint8).Uint8Values()
		for row, seen := range table.Integers(0) {
			list = append(list, restoredKey{seen, int32(at), int32(row)})
		}
	}
	slices.SortFunc(list, func(a, b restoredKey) int {
		if a.seen != b.seen {
			return cmp.Compare(a.seen, b.seen)
		}
		return cmp.Or(cmp.Compare(a.table, b.table), cmp.Compare(a.row, b.row))
	})
	k := NewKeys()
	k.rehash(r.count)
	for _, saved := range list {
		start, end := r.tables[saved.table].Columns[1].(*array.List).ValueOffsets(int(saved.row))
		key := split(texts[saved.table][start:end])
		if earlier, isNew := k.insert(key, saved.seen); !isNew {
			k.remove(earlier)
			k.insert(key, saved.seen)
		}
	}
	return k
}
