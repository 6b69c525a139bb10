package table

import (
	"bytes"

	"nervix/runtime/node/dedup"
)

// The linked rows of a key are a splay tree and a chain, both in the order of time and serial. Such a tree needs no memory
// beside its rows, and a step costs next to nothing where the previous one was near: at either end, or along a backlog.

// spread makes the hash of the index, which reads both of its ends.
func spread(hash uint32) uint64 { return uint64(hash)<<32 | uint64(hash) }

// rootOf returns where the index has the root of the key of a row, which may lie in another set of the same state. It is nil
// for a key without rows.
func (r *Rows) rootOf(of *Rows, id ID) *uint32 {
	row := of.At(id)
	for root := range r.index.Candidates(spread(row.hash)) {
		other := r.At(ID(*root))
		if other == row || other.hash == row.hash && other.branch == row.branch && bytes.Equal(keyOf(r.packed(other)), keyOf(of.packed(row))) {
			return root
		}
	}
	return nil
}

// Nearly each search of a large index misses the cache of the processor. It can wait for many such misses at once, if no
// other work lies between them. So the index is touched for lookAhead keys before they are searched.
const lookAhead = 64

// Expect prepares the searches for the keys of some rows, in a loop that has come to the one at a place. They may be of any
// set of the same state.
func (r *Rows) Expect(of *Rows, ids []ID, at int) {
	if at%lookAhead == 0 {
		for _, id := range ids[at:min(at+lookAhead, len(ids))] {
			r.touched += r.index.Touch(spread(of.At(id).hash))
		}
	}
}

// ExpectQueue is Expect for a loop that empties a queue.
func (r *Rows) ExpectQueue(of *Rows, q *Queue) {
	if q.head%lookAhead == 0 && !q.heapFirst() {
		for _, e := range q.run[q.head:min(q.head+lookAhead, len(q.run))] {
			r.touched += r.index.Touch(spread(of.At(e.id).hash))
		}
	}
}

func (r *Rows) rehash() {
	before := r.index
	r.index = dedup.NewIndex(r.keys)
	for root := range before.All {
		r.index.Add(spread(r.At(ID(*root)).hash), uint64(*root))
	}
}

func (row *Row) follows(time, serial int64) bool {
	return row.Time > time || row.Time == time && row.Serial > serial
}

func (row *Row) precedes(time, serial int64) bool {
	return row.Time < time || row.Time == time && row.Serial < serial
}

// splay returns the new root of a tree: the row with a time and a serial, or a neighbour of that place.
func (r *Rows) splay(root ID, time, serial int64) ID {
	var lesser, greater ID
	lesserEnd, greaterEnd, row := &lesser, &greater, r.At(root)
	for {
		if row.earlier != 0 && row.follows(time, serial) {
			if id, child := row.earlier, r.At(row.earlier); child.follows(time, serial) {
				row.earlier, child.later = child.later, root
				if root, row = id, child; row.earlier == 0 {
					break
				}
			}
			*greaterEnd = root
			greaterEnd, root = &row.earlier, row.earlier
		} else if row.later != 0 && row.precedes(time, serial) {
			if id, child := row.later, r.At(row.later); child.precedes(time, serial) {
				row.later, child.earlier = child.earlier, root
				if root, row = id, child; row.later == 0 {
					break
				}
			}
			*lesserEnd = root
			lesserEnd, root = &row.later, row.later
		} else {
			break
		}
		row = r.At(root)
	}
	*lesserEnd, *greaterEnd = row.earlier, row.later
	row.earlier, row.later = lesser, greater
	return root
}

// Around returns the last row up to a time and a serial, and the first one behind, among the linked ones with the key of a
// row of any set of the same state.
func (r *Rows) Around(of *Rows, id ID, time, serial int64) (last, next ID) {
	return r.around(r.rootOf(of, id), time, serial)
}

func (r *Rows) around(root *uint32, time, serial int64) (last, next ID) {
	if root == nil {
		return 0, 0
	}
	id := r.splay(ID(*root), time, serial)
	*root = uint32(id)
	row := r.At(id)
	if !row.follows(time, serial) {
		return id, row.next
	}
	if row.earlier != 0 {
		row.earlier = r.splay(row.earlier, time, serial)
	}
	return row.earlier, id
}

// Next returns the row of the same key that follows a linked one.
func (row *Row) Next() ID { return row.next }

// Link lets a row be found by its key. It must have its time.
func (r *Rows) Link(id ID) { r.link(r.rootOf(r, id), id) }

// link returns the row before the new one.
func (r *Rows) link(root *uint32, id ID) (before ID) {
	row := r.At(id)
	if row.Flags |= linked; root == nil {
		if r.keys == r.index.Room() {
			r.rehash()
		}
		r.index.Add(spread(row.hash), uint64(id))
		r.keys++
		return 0
	}
	if before, row.next = r.around(root, row.Time, row.Serial); before != 0 {
		r.At(before).next = id
	}
	if top := r.At(ID(*root)); before == ID(*root) {
		row.earlier, row.later, top.later = before, top.later, 0
	} else {
		row.earlier, row.later, top.earlier = top.earlier, row.next, 0
	}
	*root = uint32(id)
	return before
}

func (r *Rows) unlink(root *uint32, id ID) {
	row := r.At(id)
	r.splay(ID(*root), row.Time, row.Serial)
	switch row.Flags &^= linked; {
	case row.earlier != 0:
		before := r.splay(row.earlier, row.Time, row.Serial)
		r.At(before).later, r.At(before).next, *root = row.later, row.next, uint32(before)
	case row.later != 0:
		*root = uint32(row.later)
	default:
		r.index.Drop(spread(row.hash), uint64(id))
		r.keys--
	}
	row.earlier, row.later, row.next = 0, 0, 0
}
