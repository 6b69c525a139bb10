package table

import (
	"slices"
	"sort"
)

// Queue orders some rows of one set by a number, and then by arrival. A row that is removed leaves it by itself. The zero
// value is empty.
type Queue struct {
	// run has the entries that came almost in order, sorted from head on. The others are a heap.
	run, heap []entry
	head      int
	// swept is the length at which the entries of removed rows were last taken out.
	swept int
}

type entry struct {
	at int64
	id ID
	// serial is enough of it to order equal numbers, and to tell the row from the next one with its ID.
	serial int32
}

func (e entry) before(other entry) bool {
	return e.at < other.at || e.at == other.at && e.serial-other.serial < 0
}

func (r *Rows) lacks(e entry) bool {
	serial := r.At(e.id).Serial
	return serial == 0 || int32(serial) != e.serial
}

func (q *Queue) len() int { return len(q.run) - q.head + len(q.heap) }

// Bytes returns the memory of the queue.
func (q *Queue) Bytes() int64 { return 16 * int64(cap(q.run)+cap(q.heap)) }

// Push adds a row.
func (q *Queue) Push(r *Rows, at int64, id ID) {
	if q.len() > 2*q.swept+keptFree {
		q.keep(func(e *entry) bool { return !r.lacks(*e) })
	}
	q.push(entry{at, id, int32(r.At(id).Serial)})
}

// mostOvertaken is how many entries are moved at less cost than a heap has.
const mostOvertaken = 256

func (q *Queue) push(e entry) {
	if q.head > len(q.run)/2 {
		q.run, q.head = q.run[:copy(q.run, q.run[q.head:])], 0
	}
	end := len(q.run)
	if end == q.head || !e.before(q.run[end-1]) {
		q.run = append(q.run, e)
		return
	}
	if from := max(q.head, end-mostOvertaken); from == q.head || !e.before(q.run[from-1]) {
		at := from + sort.Search(end-from, func(i int) bool { return e.before(q.run[from+i]) })
		q.run = append(q.run, e)
		copy(q.run[at+1:], q.run[at:end])
		q.run[at] = e
		return
	}
	q.heap = append(q.heap, e)
	at := len(q.heap) - 1
	for ; at > 0 && e.before(q.heap[(at-1)/2]); at = (at - 1) / 2 {
		q.heap[at] = q.heap[(at-1)/2]
	}
	q.heap[at] = e
}

// keep leaves the entries that a function accepts, which may change their IDs.
func (q *Queue) keep(accepts func(*entry) bool) {
	run, heap := q.run[q.head:], q.heap
	q.run, q.heap, q.head = q.run[:0], q.heap[:0], 0
	for _, list := range [2][]entry{run, heap} {
		for i := range list {
			if accepts(&list[i]) {
				q.push(list[i])
			}
		}
	}
	q.swept = q.len()
}

// Rename must follow a Compact of the rows that has returned new IDs.
func (q *Queue) Rename(r *Rows, renamed []ID) {
	q.keep(func(e *entry) bool {
		e.id = renamed[e.id]
		return e.id != 0 && !r.lacks(*e)
	})
	q.run, q.heap = slices.Clone(q.run), slices.Clone(q.heap)
}

func (q *Queue) heapFirst() bool {
	return len(q.heap) > 0 && (len(q.run) == q.head || q.heap[0].before(q.run[q.head]))
}

// First returns the first row and its number; 0 when there is none.
func (q *Queue) First(r *Rows) (id ID, at int64) {
	for ; q.len() > 0; q.Pop() {
		var e entry
		if q.heapFirst() {
			e = q.heap[0]
		} else {
			e = q.run[q.head]
		}
		if !r.lacks(e) {
			return e.id, e.at
		}
	}
	if q.swept = 0; q.Bytes() > chunkBytes {
		*q = Queue{}
	}
	return 0, 0
}

// Pop takes out the row that First has returned.
func (q *Queue) Pop() {
	if !q.heapFirst() {
		q.head++
		return
	}
	last := len(q.heap) - 1
	e, at := q.heap[last], 0
	for child := 1; child < last; at, child = child, 2*child+1 {
		if child+1 < last && q.heap[child+1].before(q.heap[child]) {
			child++
		}
		if !q.heap[child].before(e) {
			break
		}
		q.heap[at] = q.heap[child]
	}
	q.heap[at] = e
	q.heap = q.heap[:last]
}
