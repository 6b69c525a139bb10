package dedup

import (
	"bytes"
	"cmp"
	"slices"
	"sync"
	"unsafe"

	"github.com/zeebo/xxh3"

	"nervix/runtime/ack"
	"nervix/runtime/branch"
)

// Keys remembers keys with the time at which they were first seen, oldest first. Because a
// repetition never refreshes a key, expiry order is insertion order: the keys form a queue with an
// open-addressing index over it. The queue lies in blocks, so that it grows without being copied and
// shrinks from its old end; nothing is allocated per key.
type Keys struct {
	// mu is held by users: failed rows take their key back from other goroutines. It goes with the
	// keys to the next task, because rows of the previous one may still fail then.
	mu sync.Mutex
	// oldest and next bound the numbers of the entries that have not expired.
	oldest, next uint64
	entries      blocks[recentEntry]
	text         blocks[byte]
	textAt       uint64   // where the next key's bytes go
	index        []uint64 // open-addressing table of slots; see slotOf
	live         int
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

type recentEntry struct {
	hash    uint64
	seen    int64
	offset  uint64 // of its bytes in text
	length  uint32
	removed bool
	open    bool // its row is on its way, and awaited by a source
}

const (
	smallestIndex = 64
	keptIndex     = 1 << 13 // slots that are not worth giving back: a few batches fill them again
	entryBits     = 12      // entries of a block
	textBits      = 17      // bytes of a block
	// A slot holds the number of an entry + 1, and above it a part of the hash that spares most looks
	// at entries of other keys. No process gets to 2^48 entries.
	slotBits = 48
	slotMask = 1<<slotBits - 1
)

// NewKeys returns an empty history.
func NewKeys() *Keys {
	return &Keys{
		index: make([]uint64, smallestIndex), entries: blocks[recentEntry]{bits: entryBits}, text: blocks[byte]{bits: textBits},
		urge: func() {},
	}
}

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
	return k.live
}

// Size is the memory of the history in bytes.
func (k *Keys) Size() int64 {
	k.mu.Lock()
	defer k.mu.Unlock()
	return int64(k.entries.room)*int64(unsafe.Sizeof(recentEntry{})) + int64(k.text.room) + 8*int64(len(k.index))
}

// prefix starts a key with its branch.
func (k *Keys) prefix(buffer []byte, key *branch.Key) []byte {
	if key == nil {
		return append(buffer, 0)
	}
	return append(append(buffer, 1), key.Digest[:]...)
}

// insert remembers a key unless it is known, and returns the number of its entry.
func (k *Keys) insert(key []byte, now int64) (uint64, bool) {
	if (k.live+1)*4 > len(k.index)*3 {
		k.rehash(len(k.index) * 2)
	}
	hash := xxh3.Hash(key)
	mask, mark := uint64(len(k.index)-1), hash&^slotMask
	at := hash & mask
	for ; k.index[at] != 0; at = (at + 1) & mask {
		if k.index[at]&^slotMask != mark {
			continue
		}
		known := k.index[at]&slotMask - 1
		entry := k.entry(known)
		if entry.hash == hash && !entry.removed && bytes.Equal(k.key(entry), key) {
			return known, false
		}
	}
	number := k.next
	k.next++
	*k.entries.extend(number) = recentEntry{hash: hash, seen: now, offset: k.write(key), length: uint32(len(key))}
	k.index[at] = slotOf(hash, number)
	k.live++
	return number, true
}

func slotOf(hash, number uint64) uint64 { return hash&^slotMask | number + 1 }

func (k *Keys) entry(number uint64) *recentEntry { return k.entries.at(number) }

// write appends the bytes of a key, which lie in one block, and gives their place.
func (k *Keys) write(key []byte) uint64 {
	if room := k.text.left(k.textAt); room < len(key) {
		k.textAt = k.text.open(k.textAt, len(key))
	}
	start := k.textAt
	copy(k.text.from(start), key)
	k.textAt = k.text.after(start, len(key))
	return start
}

func (k *Keys) key(entry *recentEntry) []byte {
	return k.text.from(entry.offset)[:entry.length]
}

// remove forgets one entry; numbers that have expired are ignored.
func (k *Keys) remove(number uint64) {
	if k.lives(number) {
		// The slot stays occupied until the entry expires, so that probing passes over it.
		k.entry(number).removed = true
	}
}

// reserve marks the latest entries as those of rows on their way.
func (k *Keys) reserve(rows []int32, acks ack.Set) *Reservation {
	r := &Reservation{first: k.next - uint64(len(rows)), rows: rows, acks: acks, open: len(rows)}
	for number := r.first; number < k.next; number++ {
		k.entry(number).open = true
	}
	k.reserved = append(k.reserved, r)
	return r
}

// find returns the reservation of an entry and the place of its row there; nil when its row is not on its way,
// nobody awaits it, or it is reserved only by the batch in process.
func (k *Keys) find(number uint64) (r *Reservation, at int) {
	if !k.lives(number) || !k.entry(number).open {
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

// expire forgets the keys that were seen at the horizon or earlier.
func (k *Keys) expire(horizon int64) {
	before := k.oldest
	for k.oldest < k.next && k.entry(k.oldest).seen <= horizon {
		k.free(k.oldest)
		k.oldest++
	}
	if k.oldest == before {
		return
	}
	k.live -= int(k.oldest - before)
	text := k.textAt
	if k.oldest < k.next {
		text = k.entry(k.oldest).offset
	}
	k.entries.release(k.oldest)
	k.text.release(text)
	k.shrink()
}

// shrink halves an index while less than an eighth of it is used; it grows again at three quarters.
func (k *Keys) shrink() {
	size := len(k.index)
	for size > keptIndex && k.live*8 < size {
		size /= 2
	}
	if size < len(k.index) {
		k.rehash(size)
	}
}

// Rewind clamps the times of the keys, after the domain clock was set back.
func (k *Keys) Rewind(now int64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for number := k.next; number > k.oldest && k.entry(number-1).seen > now; number-- {
		k.entry(number - 1).seen = now
	}
}

// free empties the slot of an entry by shifting later entries of its probe run back.
func (k *Keys) free(number uint64) {
	mask := uint64(len(k.index) - 1)
	at := k.entry(number).hash & mask
	for k.index[at]&slotMask != number+1 {
		at = (at + 1) & mask
	}
	for next := (at + 1) & mask; k.index[next] != 0; next = (next + 1) & mask {
		home := k.entry(k.index[next]&slotMask-1).hash & mask
		if (next-home)&mask >= (next-at)&mask {
			k.index[at] = k.index[next]
			at = next
		}
	}
	k.index[at] = 0
}

func (k *Keys) rehash(size int) {
	k.index = make([]uint64, size)
	mask := uint64(size - 1)
	for number := k.oldest; number < k.next; number++ {
		hash := k.entry(number).hash
		at := hash & mask
		for k.index[at] != 0 {
			at = (at + 1) & mask
		}
		k.index[at] = slotOf(hash, number)
	}
}
