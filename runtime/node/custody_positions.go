package node

import (
	"nervix/runtime/ack"
	"nervix/runtime/nodestate"
)

// positions are those of the rows that a state has taken over, until their source has committed them.
type positions map[trackID]*track

type trackID struct {
	log  uint64
	path uint32
}

// track holds the offsets that came from one log along one path, as bits in words of 64. A highest offset would not
// do: filters leave gaps, and branches overtake each other.
type track struct {
	trackID
	source *ack.Log // nil after a restart, until a row comes
	// floor is the committed offset; no earlier one is remembered.
	floor   int64
	words   map[int64]*uint64
	changed bool
	// word is the one that was used last, and index its number.
	word  *uint64
	index int64
}

func (p positions) track(id trackID) *track {
	if p[id] == nil {
		p[id] = &track{trackID: id, words: map[int64]*uint64{}}
	}
	return p[id]
}

// add remembers a position and reports whether it is new. last caches the track of the previous row.
func (p positions) add(at ack.Position, last **track) bool {
	if at.Log == nil {
		return true
	}
	t := *last
	if t == nil || t.source != at.Log || t.path != at.Path {
		t = p.track(trackID{at.Log.ID, at.Path})
		t.source, *last = at.Log, t
		t.prune()
	}
	if at.Offset < t.floor {
		return false // another consumer has brought it through since
	}
	if index := at.Offset >> 6; t.word == nil || t.index != index {
		if t.word, t.index = t.words[index], index; t.word == nil {
			t.word = new(uint64)
			t.words[index] = t.word
		}
	}
	before := *t.word
	*t.word, t.changed = before|1<<(at.Offset&63), true
	return *t.word != before
}

// prune forgets what the source has committed. A source that was rewound means its records to count again.
func (t *track) prune() {
	if t.source == nil {
		return
	}
	committed := t.source.Committed.Load()
	if committed == t.floor {
		return
	}
	for index, word := range t.words {
		if index == committed>>6 {
			*word &^= 1<<(committed&63) - 1
		}
		if index < committed>>6 || *word == 0 || committed < t.floor {
			delete(t.words, index)
		}
	}
	t.floor, t.word, t.changed = committed, nil, true
}

// A changed track is saved as a row without bits, which empties it, and a row for each of its words.
const positionsTable = "positions"

var savedPositions = nodestate.IntegerSchema("log", "path", "floor", "word", "bits")

func (p positions) capture(changes *nodestate.Changes, whole bool) {
	var cells []int64
	for id, t := range p {
		if t.prune(); t.changed || whole {
			cells = append(cells, int64(id.log), int64(id.path), t.floor, 0, 0)
			for index, word := range t.words {
				cells = append(cells, int64(id.log), int64(id.path), t.floor, index, int64(*word))
			}
		}
		changes.Live += 1 + len(t.words)
		if t.changed = false; len(t.words) == 0 {
			delete(p, id)
		}
	}
	changes.AddIntegers(positionsTable, savedPositions, cells)
}

func (p positions) restore(from nodestate.Table) {
	logs, paths, floors, words, bits := from.Integers(0), from.Integers(1), from.Integers(2), from.Integers(3), from.Integers(4)
	for row := range logs {
		t := p.track(trackID{uint64(logs[row]), uint32(paths[row])})
		if t.floor = floors[row]; bits[row] == 0 {
			clear(t.words)
		} else {
			t.words[words[row]] = new(uint64(bits[row]))
		}
	}
}
