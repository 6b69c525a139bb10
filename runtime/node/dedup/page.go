package dedup

import (
	"encoding/binary"
	"sort"
	"unsafe"

	"github.com/zeebo/xxh3"
)

// digest names a branch.
type digest = [16]byte

// The first byte of a saved key tells whether a digest follows.
const unbranched, branched = 0, 1

// key is a saved key in two parts, because many share the first.
type key struct {
	branch *digest // nil without one; rest is the whole key then
	rest   []byte
}

func split(saved []byte) key {
	if len(saved) > len(digest{}) && saved[0] == branched {
		return key{(*digest)(saved[1:]), saved[1+len(digest{}):]}
	}
	return key{rest: saved}
}

// appendTo undoes split.
func (k key) appendTo(saved []byte) []byte {
	if k.branch != nil {
		saved = append(append(saved, branched), k.branch[:]...)
	}
	return append(saved, k.rest...)
}

func (k key) hash() uint64 {
	if k.branch == nil {
		return xxh3.Hash(k.rest)
	}
	return xxh3.Hash(k.rest) ^ binary.LittleEndian.Uint64(k.branch[:])
}

func (k key) equal(other key) bool {
	return string(k.rest) == string(other.rest) && (k.branch == other.branch || k.branch != nil && other.branch != nil && *k.branch == *other.branch)
}

// entry tells where the text of a key begins in its page, which branch of the page it has (from 1), and two flags.
type entry uint32

const (
	pageText     = 1 << 18
	pageBranches = 1 << 12

	removed entry = pageText * pageBranches
	// open tells that the row of the key is on its way, and awaited by a source.
	open = removed << 1
)

func (e entry) is(flags entry) bool { return e&flags != 0 }

// page holds consecutive keys. It has each of their branches and times once, and they all go with it.
type page struct {
	first    uint64 // the number of entries[0]
	entries  []entry
	text     []byte
	branches []digest
	moments  []moment
}

// moment is when the keys between the moment before and the number end were first seen.
type moment struct {
	end  uint64
	seen int64
}

// branchTable finds the branches of the last page by open addressing.
type branchTable [2 * pageBranches]uint16

func (p *page) full() bool { return len(p.text) >= pageText || len(p.branches) == pageBranches-1 }

// end is the number behind the last key.
func (p *page) end() uint64 { return p.first + uint64(len(p.entries)) }

// successor returns the next page, which expects keys like those of this one.
func (p *page) successor() *page {
	return &page{first: p.end(), entries: roomLike(p.entries), text: roomLike(p.text), branches: roomLike(p.branches)}
}

func roomLike[T any](values []T) []T {
	size := min(len(values), pageText)
	return make([]T, 0, size+size/32)
}

// add appends a key to a page that is not full.
func (p *page) add(k key, now int64, known *branchTable) {
	e := entry(len(p.text))
	if k.branch != nil {
		at := int(binary.LittleEndian.Uint16(k.branch[:])) % len(known)
		for known[at] != 0 && p.branches[known[at]-1] != *k.branch {
			at = (at + 1) % len(known)
		}
		if known[at] == 0 {
			p.branches = append(p.branches, *k.branch)
			known[at] = uint16(len(p.branches))
		}
		e += entry(known[at]) * pageText
	}
	p.entries = append(p.entries, e)
	p.text = append(p.text, k.rest...)
	if len(p.moments) == 0 || p.moments[len(p.moments)-1].seen != now {
		p.moments = append(p.moments, moment{seen: now})
	}
	p.moments[len(p.moments)-1].end = p.end()
}

func (p *page) entry(number uint64) *entry { return &p.entries[number-p.first] }

func (p *page) key(number uint64) (k key) {
	e, end := *p.entry(number), len(p.text)
	if number+1 < p.end() {
		end = int(*p.entry(number + 1) % pageText)
	}
	if branch := e / pageText % pageBranches; branch != 0 {
		k.branch = &p.branches[branch-1]
	}
	k.rest = p.text[e%pageText : end]
	return k
}

func (p *page) moment(number uint64) moment {
	return p.moments[sort.Search(len(p.moments), func(i int) bool { return p.moments[i].end > number })]
}

// savedText bounds the bytes that its keys have when they are saved.
func (p *page) savedText() int {
	return len(p.text) + min(len(p.branches), 1)*len(p.entries)*(1+len(digest{}))
}

func (p *page) size() int64 {
	return sizeOf(p.entries) + sizeOf(p.text) + sizeOf(p.branches) + sizeOf(p.moments)
}

func sizeOf[T any](values []T) int64 { return int64(cap(values)) * int64(unsafe.Sizeof(values[0])) }
