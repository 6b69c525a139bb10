package dedup

import (
	"encoding/binary"
	"iter"
	"math/bits"
)

// Index finds the numbers of keys by their hashes. It keeps 32 bits of a number, which tell apart more keys than
// can be saved. Its length is a power of two.
type Index []bucket

// bucket fills one cache line. A key lies in the first one from its home on that had room.
type bucket struct {
	// tags have a byte of each hash, which spares most looks at other keys; 0 is a free slot.
	tags    [slots]byte
	numbers [slots]uint32
	// passed counts the keys that found it full and lie further on. So a key leaves without moving another.
	passed uint32
}

const (
	slots = 12
	// usedSlots is the mean for a bucket at which an index is full.
	usedSlots = 9
)

// NewIndex returns the smallest index that has room for more than a number of keys.
func NewIndex(keys int) Index { return make(Index, 1<<bits.Len(uint(keys/usedSlots))) }

// Room returns the number of keys at which it is full.
func (x Index) Room() int { return len(x) * usedSlots }

func (x Index) bucket(at uint64) *bucket { return &x[at&uint64(len(x)-1)] }

func tagOf(hash uint64) byte { return max(byte(hash>>56), 1) }

// tagged returns a bit for each slot with a tag.
func (b *bucket) tagged(tag byte) uint {
	all := uint64(tag) * 0x0101010101010101
	return zeros(binary.LittleEndian.Uint64(b.tags[:])^all) | zeros(binary.LittleEndian.Uint64(b.tags[slots-8:])^all)<<(slots-8)
}

// zeros returns a bit for each byte of a word that is zero.
func zeros(word uint64) uint {
	const low, gather = 0x7f7f7f7f7f7f7f7f, 0x0002040810204081
	return uint(^(word&low + low | word | low) * gather >> 56)
}

// Candidates yields where it has the numbers of all keys with a hash, and of a few others.
func (x Index) Candidates(hash uint64) iter.Seq[*uint32] {
	return func(yield func(*uint32) bool) {
		for step := range uint64(len(x)) {
			b := x.bucket(hash + step)
			for found := b.tagged(tagOf(hash)); found != 0; found &= found - 1 {
				if !yield(&b.numbers[bits.TrailingZeros(found)]) {
					return
				}
			}
			if b.passed == 0 {
				return
			}
		}
	}
}

// Touch reads from where the search for a hash begins. The caller must use the result, or nothing is read.
func (x Index) Touch(hash uint64) uint32 { return x.bucket(hash).passed }

// All yields where it has the numbers of all keys.
func (x Index) All(yield func(*uint32) bool) {
	for i := range x {
		for slot, tag := range x[i].tags {
			if tag != 0 && !yield(&x[i].numbers[slot]) {
				return
			}
		}
	}
}

// Bytes returns its memory.
func (x Index) Bytes() int64 { return sizeOf(x) }

// Add takes a key for which there is room.
func (x Index) Add(hash, number uint64) {
	for at := hash; ; at++ {
		b := x.bucket(at)
		if free := b.tagged(0); free != 0 {
			slot := bits.TrailingZeros(free)
			b.tags[slot], b.numbers[slot] = tagOf(hash), uint32(number)
			return
		}
		b.passed++
	}
}

// Drop undoes Add.
func (x Index) Drop(hash, number uint64) {
	for at := hash; ; at++ {
		b := x.bucket(at)
		for found := b.tagged(tagOf(hash)); found != 0; found &= found - 1 {
			if slot := bits.TrailingZeros(found); b.numbers[slot] == uint32(number) {
				b.tags[slot] = 0
				return
			}
		}
		b.passed--
	}
}
