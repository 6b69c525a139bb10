package position

import (
	"encoding/binary"
	"slices"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/ack"
	"nervix/runtime/store/nodestate"
)

// Set has the positions of the rows that a state has taken over or a sink has written, until their source has committed them.
type Set struct {
	tracks map[trackID]*track
	last   *track // that of the previous row of the batch
}

type trackID struct {
	log  uint64
	path uint32
	// items tells that the rows are elements of the records' lists.
	items bool
}

// wordID names 64 positions: neighbouring offsets, or neighbouring items of the record at one offset.
type wordID struct {
	// index is the offset of the items, or the first of the offsets divided by 64.
	index int64
	items uint64
}

// track holds the offsets that came from one log along one path, as bits in words of 64. A highest offset would not
// do: filters leave gaps, and branches overtake each other.
type track struct {
	trackID
	source *ack.Log // nil after a restart, until a row comes
	// floor is the committed offset; no earlier one is remembered.
	floor int64
	// opened is the latest ack.Log.Opened, and used when the track was last saved with a change, in Unix seconds.
	opened, used int64
	words        map[wordID]*uint64
	changed      bool
	// grown are the words that have got bits since the last save, and shrunk tells that any has lost some.
	grown  []wordID
	shrunk bool
	// word is the one that was used last, and id its name.
	word *uint64
	id   wordID
}

func (p *Set) track(id trackID) *track {
	if p.tracks == nil {
		p.tracks = map[trackID]*track{}
	}
	if p.tracks[id] == nil {
		p.tracks[id] = &track{trackID: id, words: map[wordID]*uint64{}}
	}
	return p.tracks[id]
}

// BeginBatch makes the next Add look at what its source has committed.
func (p *Set) BeginBatch() { p.last = nil }

// Add remembers a position and reports whether it is new.
func (p *Set) Add(at ack.Position) bool {
	if at.Log == nil {
		return true
	}
	t, bit := p.locate(at)
	if t == nil {
		return false // another consumer has brought it through since
	}
	before := *t.word
	*t.word, t.changed = before|bit, true
	if last := len(t.grown) - 1; last < 0 || t.grown[last] != t.id {
		t.grown = append(t.grown, t.id)
	}
	return *t.word != before
}

// AddAll is Add for a batch. It appends the indexes of the new positions.
func (p *Set) AddAll(positions []ack.Position, fresh []int32) []int32 {
	p.BeginBatch()
	for i, at := range positions {
		if p.Add(at) {
			fresh = append(fresh, int32(i))
		}
	}
	return fresh
}

// Remove takes an Add back.
func (p *Set) Remove(at ack.Position) {
	if at.Log == nil {
		return
	}
	// An empty word must not stay: saved, it would empty its track.
	if t, bit := p.locate(at); t != nil {
		t.shrunk = true
		if *t.word &^= bit; *t.word == 0 {
			delete(t.words, t.id)
			t.word = nil
		}
	}
}

// locate returns the track of a position with its word chosen, and its bit; nil for a position below the floor.
func (p *Set) locate(at ack.Position) (*track, uint64) {
	t := p.last
	if t == nil || t.source != at.Log || t.path != at.Path || t.items != (at.Item != 0) {
		t = p.track(trackID{at.Log.ID, at.Path, at.Item != 0})
		t.source, p.last = at.Log, t
		t.prune()
	}
	if at.Offset < t.floor {
		return nil, 0
	}
	id, bit := wordOf(at)
	if t.word == nil || t.id != id {
		t.word, t.id = t.words[id], id
		if t.word == nil {
			t.word = new(uint64)
			t.words[id] = t.word
		}
	}
	return t, bit
}

func wordOf(at ack.Position) (id wordID, bit uint64) {
	if at.Item != 0 {
		return wordID{at.Offset, at.Item >> 6}, 1 << (at.Item & 63)
	}
	return wordID{index: at.Offset >> 6}, 1 << (at.Offset & 63)
}

// prune forgets what the source has committed. A source that was rewound means its records to count again.
func (t *track) prune() {
	if t.source == nil {
		return
	}
	committed, opened := t.source.State()
	rewound := opened == 0 || opened > t.opened
	// A repeating reader has no time of its own, but its peers must tell it from the readers of a deleted group.
	if taken := t.source.Takeover.Load(); taken != nil && opened == ack.Repeating {
		opened = taken.Since
	}
	if opened > t.opened {
		t.opened, t.changed = opened, true
	}
	if committed == t.floor || committed < t.floor && !rewound {
		return
	}
	t.forget(committed)
	t.floor, t.word, t.changed, t.shrunk = committed, nil, true, true
}

// forget removes the positions before a committed offset, or all if that offset lies below the floor.
func (t *track) forget(committed int64) {
	first := committed >> 6
	if t.items {
		first = committed
	}
	for id, word := range t.words {
		if id.index == first && !t.items {
			*word &^= 1<<(committed&63) - 1
		}
		if id.index < first || *word == 0 || committed < t.floor {
			delete(t.words, id)
		}
	}
}

// A track is saved as a row without bits, which empties it, and a row for each of its words. One that has only grown
// adds the words that have: a Redis stream has one for each millisecond, and a commit of files keeps them for minutes.
// The tracks of items have a table of their own, with one more column.
const (
	positionsTable = "positions"
	itemsTable     = "items"
	tracksTable    = "tracks"
)

var (
	savedPositions = nodestate.IntegerSchema("log", "path", "floor", "word", "bits")
	savedItems     = nodestate.IntegerSchema("log", "path", "floor", "offset", "bits", "word")
	savedTracks    = nodestate.IntegerSchema("log", "path", "items", "opened", "used")
)

// memory is how long a track without positions keeps its floor. A former owner that was frozen may deliver a row from
// below the floor when it goes on. A reader that can go back may lose its offset much later: Kafka keeps it for a week.
func (t *track) memory() time.Duration {
	const day = 24 * time.Hour
	if t.opened > 0 {
		return 365 * day
	}
	return day
}

// Capture adds the tracks that have changed, or all.
func (p *Set) Capture(changes *nodestate.Changes, whole bool) {
	tracks, records, items, live := p.capture(whole)
	changes.Live += live
	changes.AddIntegers(tracksTable, savedTracks, tracks)
	changes.AddIntegers(positionsTable, savedPositions, records)
	changes.AddIntegers(itemsTable, savedItems, items)
}

// capture returns the cells of the three tables, and the rows that they would have as a whole.
func (p *Set) capture(whole bool) (tracks, records, items []int64, live int) {
	now := time.Now().Unix()
	for id, t := range p.tracks {
		if t.prune(); t.changed {
			t.used = now
		}
		if len(t.words) == 0 && now-t.used > int64(t.memory().Seconds()) {
			delete(p.tracks, id)
			continue
		}
		live += 2 + len(t.words)
		if !t.changed && !whole {
			continue
		}
		if t.changed = false; t.items {
			items = t.appendRows(items, whole)
		} else {
			records = t.appendRows(records, whole)
		}
		tracks = append(tracks, int64(t.log), int64(t.path), nodestate.Flag(t.items), t.opened, t.used)
	}
	return tracks, records, items, live
}

func (t *track) appendRows(cells []int64, whole bool) []int64 {
	add := func(id wordID, bits uint64) {
		cells = append(cells, int64(t.log), int64(t.path), t.floor, id.index, int64(bits))
		if t.items {
			cells = append(cells, int64(id.items))
		}
	}
	if whole || t.shrunk {
		add(wordID{}, 0)
		for id, word := range t.words {
			add(id, *word)
		}
	} else {
		for _, id := range t.grown {
			add(id, *t.words[id])
		}
	}
	t.grown, t.shrunk = t.grown[:0], false
	return cells
}

// Shape returns the columns of a table of positions; nil for any other table.
func Shape(name string) *arrow.Schema {
	return map[string]*arrow.Schema{positionsTable: savedPositions, itemsTable: savedItems, tracksTable: savedTracks}[name]
}

// Restore applies such a table.
func (p *Set) Restore(from nodestate.Named) {
	columns, cells := make([][]int64, len(from.Columns)), make([]int64, len(from.Columns))
	for i := range columns {
		columns[i] = from.Integers(i)
	}
	for row := range from.Rows() {
		for i := range cells {
			cells[i] = columns[i][row]
		}
		p.restoreRow(from.Name, cells)
	}
}

func (p *Set) restoreRow(table string, cells []int64) {
	log, path := uint64(cells[0]), uint32(cells[1])
	if table == tracksTable {
		t := p.track(trackID{log, path, cells[2] != 0})
		t.opened, t.used = cells[3], cells[4]
		return
	}
	t, id := p.track(trackID{log, path, table == itemsTable}), wordID{index: cells[3]}
	if t.items {
		id.items = uint64(cells[5])
	}
	t.floor = cells[2]
	if bits := uint64(cells[4]); bits == 0 {
		clear(t.words)
	} else {
		t.words[id] = &bits
	}
}

// Outside a store, the same rows follow each other as bytes: the number of the table, and each cell as a varint.
var packedTables = []struct {
	name  string
	cells int
}{{tracksTable, savedTracks.NumFields()}, {positionsTable, savedPositions.NumFields()}, {itemsTable, savedItems.NumFields()}}

// AppendChanges is Capture for a sink that stores the positions.
func (p *Set) AppendChanges(to []byte, whole bool) []byte {
	tracks, records, items, _ := p.capture(whole)
	for number, cells := range [][]int64{tracks, records, items} {
		for i, cell := range cells {
			if i%packedTables[number].cells == 0 {
				to = append(to, byte(number))
			}
			to = binary.AppendVarint(to, cell)
		}
	}
	return to
}

// Load replaces the positions by what AppendChanges has given, and reports whether that is readable.
func (p *Set) Load(saved []byte) bool {
	*p = Set{}
	var cells []int64
	for len(saved) > 0 {
		if int(saved[0]) >= len(packedTables) {
			return false
		}
		table := packedTables[saved[0]]
		saved, cells = saved[1:], cells[:0]
		for range table.cells {
			cell, size := binary.Varint(saved)
			if size <= 0 {
				return false
			}
			saved, cells = saved[size:], append(cells, cell)
		}
		p.restoreRow(table.name, cells)
	}
	return true
}

// OfPeer implements connector.SinkConfig.OfPeer.
func OfPeer(saved []byte, unannounced bool) func(positions []ack.Position, fresh []int32) []int32 {
	peer := &Set{}
	if !peer.Load(saved) {
		return nil
	}
	return func(positions []ack.Position, fresh []int32) []int32 {
		var run ack.Position
		var t *track
		return slices.DeleteFunc(fresh, func(index int32) bool {
			at := positions[index]
			if at.Log != run.Log || at.Path != run.Path || (at.Item != 0) != (run.Item != 0) {
				run = at
				t = peer.takenOver(at, unannounced)
			}
			if t == nil {
				return false
			}
			id, bit := wordOf(at)
			word := t.words[id]
			return word != nil && *word&bit != 0
		})
	}
}

// takenOver returns the track of a peer that the reader of a position continues; nil for none. Without a takeover, two servers
// may mean different records by the same log, such as the results of their windows.
func (p *Set) takenOver(at ack.Position, unannounced bool) *track {
	if at.Log == nil {
		return nil
	}
	taken := at.Log.Takeover.Load()
	t := p.tracks[trackID{at.Log.ID, at.Path, at.Item != 0}]
	if taken == nil || t == nil || t.floor > taken.Committed {
		return nil
	}
	// A group without offsets was deleted in order to start over, unless the peer could never give it any.
	if t.opened < taken.Since && (!unannounced || at.Log.Opened.Load() != ack.Repeating) {
		return nil
	}
	// Once the reader has committed all that the peer wrote, no row needs a search.
	t.forget(at.Log.Committed.Load())
	if len(t.words) == 0 {
		return nil
	}
	return t
}
