package jaq

import (
	"cmp"
	"encoding/json"
	"math/big"
	"reflect"
	"slices"
	"sort"
	"unsafe"
)

// Bounds of the memory of a run. Sizes follow from the values alone, so a record fails on every machine or on none.
const (
	// maximumString bounds a string that a program joins or repeats.
	maximumString = 64 << 20
	// maximumHeld bounds what a run holds at one time, beyond twice its input.
	maximumHeld = 128 << 20
	// maximumNesting bounds the values that built-in functions descend into by recursion.
	maximumNesting = 10_000
)

// Sizes of the parts of values, about as Go keeps them.
const (
	itemBytes   = 16
	memberBytes = 48
	objectBytes = 128
	// instructionBytes is what an instruction may add outside of built-in functions.
	instructionBytes = 48
	// blockBytes is the least size of a block, and of a string that counts once however often it is held.
	blockBytes = 256
)

// shallow returns the size of a value without its items.
func shallow(value any) int {
	switch value := value.(type) {
	case string:
		return len(value)
	case json.Number:
		return len(value)
	case *big.Int:
		return value.BitLen() / 8
	case []any:
		return itemBytes * len(value)
	case map[string]any:
		return objectBytes + memberBytes*len(value)
	}
	return 0
}

// expanded returns the size of a value in which each part counts as often as it occurs: [., .] doubles it at no cost in
// memory. It stops counting above most.
func expanded(value any, most int) int { return most - leftOf(value, most, 0) }

func leftOf(value any, left, depth int) int {
	if left -= shallow(value); left < 0 || depth > maximumNesting {
		return -1
	}
	switch value := value.(type) {
	case []any:
		for i := 0; i < len(value) && left >= 0; i++ {
			left = leftOf(value[i], left, depth+1)
		}
	case map[string]any:
		for key, item := range value {
			if left = leftOf(item, left-len(key), depth+1); left < 0 {
				break
			}
		}
	}
	return left
}

// address returns where the content of a string or a collection begins; 0 for other values.
func address(value any) uintptr {
	switch value := value.(type) {
	case string:
		return uintptr(unsafe.Pointer(unsafe.StringData(value)))
	case []any, map[string]any, *big.Int:
		return reflect.ValueOf(value).Pointer()
	}
	return 0
}

// block is a string or an array that a built-in function made or cut. Any slice keeps all of it alive.
type block struct {
	from, to uintptr
	value    any
	held     bool
}

// census measures the memory of values. Each part counts once.
type census struct {
	bytes  int
	blocks []block // by address, without overlaps
	// seen has the largest size that was counted at an address. Strings and arrays go by their last byte, which they
	// share with their tails.
	seen map[uintptr]int
	open []any // collections whose items are not counted yet
}

func newCensus(blocks []block) *census {
	slices.SortFunc(blocks, func(a, b block) int { return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(b.to, a.to)) })
	c := &census{blocks: blocks[:0], seen: map[uintptr]int{}}
	end := uintptr(0)
	for _, b := range blocks {
		if b.to > end {
			b.held, end = false, b.to
			c.blocks = append(c.blocks, b)
		}
	}
	clear(blocks[len(c.blocks):])
	return c
}

// count adds a value with all its parts. It does not recurse, because a program can nest values without bound.
func (c *census) count(value any) {
	c.bytes += pending(value)
	for c.note(value); len(c.open) > 0; {
		last := len(c.open) - 1
		value, c.open = c.open[last], c.open[:last]
		switch value := value.(type) {
		case []any:
			for _, item := range value {
				c.note(item)
			}
		case map[string]any:
			for key, item := range value {
				c.note(key)
				c.note(item)
			}
		}
	}
}

func (c *census) note(value any) {
	at := address(value)
	if at == 0 {
		c.bytes += shallow(value)
		return
	}
	if i := sort.Search(len(c.blocks), func(i int) bool { return c.blocks[i].to > at }); i < len(c.blocks) && c.blocks[i].from <= at {
		value, at, c.blocks[i].held = c.blocks[i].value, c.blocks[i].from, true
	}
	size := shallow(value)
	switch value := value.(type) {
	case string:
		if size >= blockBytes {
			c.news(at+uintptr(size-1), size)
		} else {
			c.bytes += itemBytes + size
		}
	case []any:
		if fresh := c.news(at+uintptr(size-1), size); fresh > 0 {
			c.bytes, c.open = c.bytes+2*itemBytes, append(c.open, value[:fresh/itemBytes])
		}
	default:
		if c.news(at, size) > 0 {
			c.open = append(c.open, value)
		}
	}
}

// news counts and returns the bytes of a value that were not seen before.
func (c *census) news(key uintptr, size int) int {
	fresh := size - c.seen[key]
	if fresh > 0 {
		c.bytes, c.seen[key] = c.bytes+fresh, size
	}
	return fresh
}

// holding follows what a run holds. It adds up what may have been allocated, and takes a census only when that could
// matter, so that garbage never fails a run and an ordinary one pays nothing.
type holding struct {
	// held is the result of the last census, and made what came since.
	held, made int
	// allowed is the bound for this input; 0 until it is needed.
	allowed int
	blocks  []block
	// topBytes is the size of the value on top of the stack before the last instruction, and saved what the stack kept.
	topBytes, saved int
}

// most returns how much the run may hold.
func (m *meter) most() int {
	if m.allowed == 0 {
		c := newCensus(nil)
		c.count(m.input)
		m.allowed = maximumHeld + 2*c.bytes
	}
	return m.allowed
}

// reserve counts bytes that are about to be allocated, and ends the run if they do not fit.
func (m *meter) reserve(bytes int) bool {
	// A census takes time in proportion to what is held, so half as much is made between two of them.
	if m.made += bytes; m.made > max(maximumHeld/4, m.held/2) {
		c := newCensus(m.blocks)
		m.inside().roots(c.count)
		m.held, m.made = c.bytes+m.inside().bytes(), bytes
		m.blocks = slices.DeleteFunc(c.blocks, func(b block) bool { return !b.held })
		if total := m.held + bytes; total > maximumHeld && total > m.most() {
			return m.end(errMemory)
		}
	}
	m.work.Hold(m.held + m.made)
	return m.step(bytes / itemBytes)
}

var errMemory = failed("needs more than 128 MiB of memory")

// track notes a value that may outlive itself in its slices.
func (m *meter) track(value any) {
	switch value.(type) {
	case string, []any:
		size, from := shallow(value), address(value)
		if last := len(m.blocks) - 1; size >= blockBytes && (last < 0 || m.blocks[last].from != from) {
			m.blocks = append(m.blocks, block{from: from, to: from + uintptr(size), value: value})
		}
	}
}

// watchIteration counts the copy that the last instruction made if it began to iterate over a large collection.
func (m *meter) watchIteration() {
	in := m.inside()
	if m.topBytes >= 16*blockBytes && *in.saved > m.saved {
		m.reserve(min(pending(in.cell(*in.saved)), 2*m.topBytes))
	}
	m.topBytes, m.saved = shallow(in.cell(*in.top)), *in.saved
}
