package flush

import (
	"cmp"
	"maps"
	"math"
	"math/bits"
	"slices"

	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
)

// Backlog holds batches from which rows leave branch by branch. Taking a branch costs by its own rows, however
// many others wait. Each batch has a tag that its parts keep. The zero Backlog is empty.
type Backlog[Tag any] struct {
	latest map[*branch.Key]*group[Tag] // the last group of each branch
	added  uint64
	bytes  int64
	marks  []uint64 // a bit for each row of the chunk in process; zero in between
}

// Part is what leaves of one batch.
type Part[Tag any] struct {
	*batch.Batch
	Tag Tag
}

// chunk is a batch in a backlog. Rows that left stay in its columns until they are half of them.
type chunk[Tag any] struct {
	Part[Tag]
	number  uint64 // in the order of arrival
	bytes   int64
	live    int          // rows that have not left
	groups  []group[Tag] // by the ordinals of the keys
	next    []int32      // for each row the next one of its branch, counted from 1; nil until the chunk is divided
	leaving []int32      // ordinals
}

// group stands for the rows of one branch in one chunk.
type group[Tag any] struct {
	chunk          *chunk[Tag] // nil when the rows have left
	earlier, later *group[Tag] // of the same branch
	ordinal        int32
	first          int32  // row, counted from 1; see chunk.next
	renumbered     uint32 // ordinal in the part that is being made
}

// Bytes is the size of the columns that are held.
func (l *Backlog[Tag]) Bytes() int64 { return l.bytes }

// Empty reports whether no row waits.
func (l *Backlog[Tag]) Empty() bool { return len(l.latest) == 0 }

// Last returns the tag of the last batch in which rows of a branch wait; false when none do.
func (l *Backlog[Tag]) Last(key *branch.Key) (tag Tag, waits bool) {
	if g := l.latest[key]; g != nil {
		return g.chunk.Tag, true
	}
	return tag, false
}

// Add appends a batch that has rows.
func (l *Backlog[Tag]) Add(b *batch.Batch, tag Tag) {
	if l.latest == nil {
		l.latest = map[*branch.Key]*group[Tag]{}
	}
	l.added++
	c := &chunk[Tag]{Part: Part[Tag]{Tag: tag}, number: l.added}
	l.fill(c, b)
	for ordinal := range int32(len(c.groups)) {
		l.link(c, ordinal, l.latest[c.key(ordinal)], nil)
	}
}

// fill gives a chunk its rows; the groups are not linked yet.
func (l *Backlog[Tag]) fill(c *chunk[Tag], b *batch.Batch) {
	bytes := columnar.Bytes(b.Columns)
	l.bytes += bytes - c.bytes
	c.Batch, c.bytes, c.live, c.next = b, bytes, b.Rows, nil
	c.groups = make([]group[Tag], max(len(b.Keys.Table), 1))
}

// link puts a group between two others of its branch.
func (l *Backlog[Tag]) link(c *chunk[Tag], ordinal int32, earlier, later *group[Tag]) {
	g := &c.groups[ordinal]
	*g = group[Tag]{chunk: c, ordinal: ordinal, earlier: earlier, later: later}
	if earlier != nil {
		earlier.later = g
	}
	if later != nil {
		later.earlier = g
	} else {
		l.latest[c.key(ordinal)] = g
	}
}

func (c *chunk[Tag]) key(ordinal int32) *branch.Key {
	if len(c.Keys.Table) == 0 {
		return nil
	}
	return c.Keys.Table[ordinal]
}

// Groups returns the branch and the tag once for each batch in which rows of the branch wait.
func (l *Backlog[Tag]) Groups(yield func(*branch.Key, Tag) bool) {
	for key, g := range l.latest {
		for ; g != nil; g = g.earlier {
			if !yield(key, g.chunk.Tag) {
				return
			}
		}
	}
}

// Earliest returns a time that no waiting row is older than.
func (l *Backlog[Tag]) Earliest() int64 {
	earliest, seen := int64(math.MaxInt64), map[*chunk[Tag]]bool{}
	for _, g := range l.latest {
		for ; g != nil; g = g.earlier {
			if !seen[g.chunk] {
				earliest, seen[g.chunk] = min(earliest, slices.Min(g.chunk.Low)), true
			}
		}
	}
	return earliest
}

// Abandoned lists the branches in which a row waits that its source has given up.
func (l *Backlog[Tag]) Abandoned() []*branch.Key {
	var keys []*branch.Key
	for key, g := range l.latest {
		for g != nil && !g.abandoned() {
			g = g.earlier
		}
		if g != nil {
			keys = append(keys, key)
		}
	}
	return keys
}

func (g *group[Tag]) abandoned() bool {
	c := g.chunk
	if c.Acks.Unobserved() {
		return false
	}
	c.index()
	for row := g.first; row > 0; row = c.next[row-1] {
		if c.Acks.Row(int(row - 1)).Abandoned() {
			return true
		}
	}
	return false
}

// TakeAll removes everything, in the order of arrival.
func (l *Backlog[Tag]) TakeAll() []Part[Tag] { return l.Take(slices.Collect(maps.Keys(l.latest))) }

// Take removes the rows of branches, in the order of arrival.
func (l *Backlog[Tag]) Take(keys []*branch.Key) []Part[Tag] {
	var touched []*chunk[Tag]
	for _, key := range keys {
		for g := l.latest[key]; g != nil; {
			c, earlier := g.chunk, g.earlier
			if c.leaving = append(c.leaving, g.ordinal); len(c.leaving) == 1 {
				touched = append(touched, c)
			}
			g.chunk, g.earlier, g.later = nil, nil, nil
			g = earlier
		}
		delete(l.latest, key)
	}
	slices.SortFunc(touched, func(a, b *chunk[Tag]) int { return cmp.Compare(a.number, b.number) })
	parts := make([]Part[Tag], len(touched))
	for i, c := range touched {
		parts[i] = Part[Tag]{l.gather(c, c.leaving), c.Tag}
		c.live, c.leaving = c.live-parts[i].Rows, c.leaving[:0]
		switch {
		case c.live == 0:
			l.bytes -= c.bytes
		case c.live < c.Rows/2:
			l.compact(c)
		}
	}
	if l.Empty() {
		l.latest = nil // a map keeps the room of everything that it ever held
	}
	return parts
}

// compact forgets the rows that have left a chunk.
func (l *Backlog[Tag]) compact(c *chunk[Tag]) {
	var staying []int32
	before := c.groups
	for i := range before {
		if before[i].chunk != nil {
			staying = append(staying, int32(i))
		}
	}
	l.fill(c, l.gather(c, staying))
	for ordinal, was := range staying {
		l.link(c, int32(ordinal), before[was].earlier, before[was].later)
	}
}

// index chains the rows of each group, unless they are.
func (c *chunk[Tag]) index() {
	if c.next != nil {
		return
	}
	c.next = make([]int32, c.Rows)
	for row := c.Rows - 1; row >= 0; row-- {
		g := &c.groups[0]
		if c.Keys.Row != nil {
			g = &c.groups[c.Keys.Row[row]]
		}
		c.next[row], g.first = g.first, int32(row+1)
	}
}

// gather makes a batch of the rows of some groups, with their shares.
func (l *Backlog[Tag]) gather(c *chunk[Tag], ordinals []int32) *batch.Batch {
	if len(ordinals) == len(c.groups) {
		return c.Batch
	}
	slices.Sort(ordinals)
	rows := l.rows(c, ordinals)
	unkeyed := *c.Batch
	unkeyed.Keys = batch.Keys{} // Split would walk through the whole table
	part := unkeyed.Split(rows)[0]
	part.Keys.Table = make([]*branch.Key, len(ordinals))
	for i, ordinal := range ordinals {
		part.Keys.Table[i], c.groups[ordinal].renumbered = c.key(ordinal), uint32(i)
	}
	if len(ordinals) > 1 {
		part.Keys.Row = make([]uint32, len(rows))
		for i, row := range rows {
			part.Keys.Row[i] = c.groups[c.Keys.Row[row]].renumbered
		}
	}
	return part
}

// rows lists the rows of some groups in ascending order.
func (l *Backlog[Tag]) rows(c *chunk[Tag], ordinals []int32) []int32 {
	c.index()
	words, count := (c.Rows+63)/64, 0
	l.marks = slices.Grow(l.marks[:0], words)[:words]
	for _, ordinal := range ordinals {
		for row := c.groups[ordinal].first; row > 0; row = c.next[row-1] {
			l.marks[(row-1)/64] |= 1 << ((row - 1) % 64)
			count++
		}
	}
	rows := make([]int32, 0, count)
	for i, word := range l.marks {
		for ; word != 0; word &= word - 1 {
			rows = append(rows, int32(i*64+bits.TrailingZeros64(word)))
		}
	}
	clear(l.marks)
	return rows
}
