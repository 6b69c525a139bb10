package dedup

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"sync"

	"nervix/runtime/ack"
)

// Keys remembers keys with the time at which they were first seen, oldest first. Because a
// repetition never refreshes a key, expiry order is insertion order: the keys form a queue with an
// index over it. The queue lies in pages, so that it grows without being copied and
// shrinks from its old end; nothing is allocated per key.
type Keys struct {
	// mu is held by users: failed rows take their key back from other goroutines. It goes with the
	// keys to the next task, because rows of the previous one may still fail then.
	mu sync.Mutex
	// oldest and next bound the numbers of the entries that have not expired.
	oldest, next uint64
	pages        []*page // at least one
	filled       int64   // the bytes of all pages but the last
	branches     branchTable
	index        Index
	// reserved are the batches of rows on their way that sources await, in the order of their entries.
	reserved []*Reservation
	saved    savedRecent
	urge     func() // asks for a write
	scratch  []byte
}

// Reservation are consecutive entries for the ascending rows of a batch.
type Reservation struct {
	first uint64
	rows  []int32
	acks  ack.Set // of the batch
	open  int     // rows that have not settled
	// followers are the shares of repetitions that wait for a row, by its place in rows.
	followers map[int][]ack.Share
}

// keptIndex is the number of buckets that are not worth giving back: a few batches fill them again.
const keptIndex = 1 << 10

// NewKeys returns an empty history.
func NewKeys() *Keys { return &Keys{pages: []*page{{}}, index: NewIndex(0), urge: func() {}} }

// Urge sets what asks for a write.
func (k *Keys) Urge(urge func()) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.urge = urge
}

// Len is the number of keys. Those beyond MAX TIME count until the next rows come.
func (k *Keys) Len() int {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.live()
}

func (k *Keys) live() int { return int(k.next - k.oldest) }

// Size is the memory of the history in bytes.
func (k *Keys) Size() int64 {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.filled + k.last().size() + sizeOf(k.branches[:]) + k.index.Bytes()
}

// insert remembers a key unless it is known, and returns the number of its entry.
func (k *Keys) insert(key key, now int64) (uint64, bool) {
	hash := key.hash()
	for low := range k.index.Candidates(hash) {
		known := k.oldest + uint64(*low-uint32(k.oldest))
		if p := k.page(known); !p.entry(known).is(removed) && p.key(known).equal(key) {
			return known, false
		}
	}
	if k.live() == k.index.Room() {
		k.rehash(k.live())
	}
	if k.last().full() {
		k.turn()
	}
	k.last().add(key, now, &k.branches)
	k.index.Add(hash, k.next)
	k.next++
	return k.next - 1, true
}

// turn begins a page.
func (k *Keys) turn() {
	k.filled += k.last().size()
	k.pages = append(k.pages, k.last().successor())
	clear(k.branches[:])
}

func (k *Keys) last() *page { return k.pages[len(k.pages)-1] }

// page returns that of an entry which has not expired.
func (k *Keys) page(number uint64) *page {
	if last := k.last(); number >= last.first {
		return last
	}
	return k.pages[sort.Search(len(k.pages), func(i int) bool { return k.pages[i].first > number })-1]
}

func (k *Keys) entry(number uint64) *entry { return k.page(number).entry(number) }

// remove forgets one entry; numbers that have expired are ignored.
func (k *Keys) remove(number uint64) {
	if k.lives(number) {
		*k.entry(number) |= removed
	}
}

// reserve marks the latest entries as those of rows on their way.
func (k *Keys) reserve(rows []int32, acks ack.Set) *Reservation {
	r := &Reservation{first: k.next - uint64(len(rows)), rows: rows, acks: acks, open: len(rows)}
	for number := r.first; number < k.next; number++ {
		*k.entry(number) |= open
	}
	k.reserved = append(k.reserved, r)
	return r
}

// find returns the reservation of an entry and the place of its row there; nil when its row is not on its way,
// nobody awaits it, or it is reserved only by the batch in process.
func (k *Keys) find(number uint64) (r *Reservation, at int) {
	if !k.lives(number) || !k.entry(number).is(open) {
		return nil, 0
	}
	index, exact := slices.BinarySearchFunc(k.reserved, number, func(r *Reservation, number uint64) int { return cmp.Compare(r.first, number) })
	if !exact {
		index--
	}
	if index < 0 || number-k.reserved[index].first >= uint64(len(k.reserved[index].rows)) {
		return nil, 0
	}
	r = k.reserved[index]
	return r, int(number - r.first)
}

// abandoned reports whether an entry belongs to a row on its way that nobody waits for any more: its
// record and all repetitions have failed elsewhere, and are redelivered.
func (k *Keys) abandoned(number uint64) bool {
	r, at := k.find(number)
	if r == nil || !r.acks.Row(int(r.rows[at])).Abandoned() {
		return false
	}
	return !slices.ContainsFunc(r.followers[at], func(follower ack.Share) bool { return !follower.Abandoned() })
}

// follow lets the share of a repetition wait for the row of an entry, and reports whether it does. A row
// that has arrived is not waited for, nor is one whose own record the share belongs to: that waits anyway.
func (k *Keys) follow(number uint64, share ack.Share) bool {
	r, at := k.find(number)
	if r == nil || share.Within(r.acks.Row(int(r.rows[at]))) {
		return false
	}
	if r.followers == nil {
		r.followers = map[int][]ack.Share{}
	}
	r.followers[at] = append(r.followers[at], share)
	return true
}

// release forgets a reservation once all of its rows have settled.
func (k *Keys) release(r *Reservation) {
	r.open--
	if r.open == 0 {
		k.reserved = slices.DeleteFunc(k.reserved, func(other *Reservation) bool { return other == r })
	}
}

// lives reports whether an entry has not expired.
func (k *Keys) lives(number uint64) bool {
	return number >= k.oldest && number < k.next
}

// expire forgets the keys that were seen at the horizon or earlier, and returns when the oldest other one was.
func (k *Keys) expire(horizon int64) (oldest int64) {
	oldest = math.MaxInt64
	for k.oldest < k.next {
		p := k.pages[0]
		if k.oldest == p.end() {
			k.filled -= p.size()
			k.pages = slices.Delete(k.pages, 0, 1)
			continue
		}
		m := p.moment(k.oldest)
		if m.seen > horizon {
			oldest = m.seen
			break
		}
		for ; k.oldest < m.end; k.oldest++ {
			k.index.Drop(p.key(k.oldest).hash(), k.oldest)
		}
	}
	if len(k.index) > keptIndex && k.live() < k.index.Room()/8 {
		k.rehash(max(2*k.live(), keptIndex*usedSlots-1))
	}
	return oldest
}

// Rewind clamps the times of the keys, after the domain clock was set back.
func (k *Keys) Rewind(now int64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, p := range slices.Backward(k.pages) {
		for i, m := range slices.Backward(p.moments) {
			if m.seen <= now {
				return
			}
			p.moments[i].seen = now
		}
	}
}

// rehash makes an index for more than a number of keys.
func (k *Keys) rehash(keys int) {
	k.index = NewIndex(keys)
	for _, p := range k.pages {
		for number := max(p.first, k.oldest); number < p.end(); number++ {
			k.index.Add(p.key(number).hash(), number)
		}
	}
}
