package window

import (
	"hash/maphash"
	"math"
	"math/bits"
	"math/rand/v2"
	"slices"
)

// The seeds differ between processes, so that no sender can choose keys that collide. No order depends on them.
var (
	seed  = maphash.MakeSeed()
	seeds = [...]uint64{rand.Uint64(), rand.Uint64()}
)

// The lowest byte of the first word of a key tells a text that its words hold in full from one of which they have a hash.
const (
	longText  = 3
	shortText = 0x80 // plus its length
)

// textWords returns the words of a text. Most keys are short, and are then compared without following a pointer.
func textWords(text string) (first, second uint64) {
	size := len(text)
	switch {
	case size >= 16:
		return longText, maphash.String(seed, text)
	case size >= 8:
		first, second = fourAt(text, size-8)|fourAt(text, size-4)<<32, fourAt(text, 0)|fourAt(text, 4)<<32
	case size >= 4:
		second = fourAt(text, 0) | fourAt(text, size-4)<<32
	case size > 0:
		second = uint64(text[0]) | uint64(text[size/2])<<8 | uint64(text[size-1])<<16
	}
	return first&^0xff | shortText | uint64(size), second
}

func fourAt(text string, at int) uint64 {
	text = text[at : at+4]
	return uint64(uint32(text[0]) | uint32(text[1])<<8 | uint32(text[2])<<16 | uint32(text[3])<<24)
}

// stirred adds the words of a key to the hash of those before it.
func stirred(hash, first, second uint64) uint64 {
	high, low := bits.Mul64(hash^first^seeds[0], second^seeds[1])
	high, low = bits.Mul64(high^low, golden)
	return high ^ low
}

// sameKeys reports whether two records have the same words for their keys, and whether their texts could still differ.
func sameKeys(own, other []uint64) (same, unsure bool) {
	for i := keyWords; i+1 < len(other); i += 2 {
		if own[i] != other[i] || own[i+1] != other[i+1] {
			return false, false
		}
		unsure = unsure || other[i] == longText
	}
	return true, unsure
}

// roomyIndex is the size up to which an index is kept a quarter full, so that most groups lie in the first place that is tried.
const roomyIndex = 1 << 16

// locate returns the group with the hash and the keys of a record. It adds one if there is none.
func (s *summary) locate(record []uint64, texts []string) int {
	if len(s.keys) == 0 {
		if s.groups == 0 {
			s.grow()
		}
		return 0
	}
	if 2*s.groups >= len(s.index) || 4*s.groups >= len(s.index) && len(s.index) < roomyIndex {
		s.reindex()
	}
	record = record[:keyWords+2*len(s.keys)]
	mask := uint64(len(s.index) - 1)
	at := record[hashWord] & mask
	for ; s.index[at] != 0; at = (at + 1) & mask {
		group := int(s.index[at] - 1)
		if same, unsure := sameKeys(s.record(group), record); same && (!unsure || slices.Equal(s.textsOf(group)[:s.keyTexts], texts[:s.keyTexts])) {
			return group
		}
	}
	group := s.grow()
	s.index[at], s.record(group)[hashWord] = int32(group+1), record[hashWord]
	copy(s.record(group)[keyWords:], record[keyWords:])
	copy(s.textsOf(group), texts[:s.keyTexts])
	return group
}

// match is locate for a group of another summary.
func (s *summary) match(from *summary, other int) int {
	return s.locate(from.record(other), from.textsOf(other))
}

func (s *summary) reindex() {
	s.index = make([]int32, max(8, 2*len(s.index)))
	mask := uint64(len(s.index) - 1)
	for group := range s.groups {
		at := s.record(group)[hashWord] & mask
		for s.index[at] != 0 {
			at = (at + 1) & mask
		}
		s.index[at] = int32(group + 1)
	}
}

// probedRows are hashed before any is looked up, so that the processor can wait for several records at once.
const probedRows = 128

// number returns the group of each of some rows, until the next call on any summary of the set.
func (s *summary) number(p *pane, from, to int) []int32 {
	s.numbers = slices.Grow(s.numbers[:0], to-from)[:to-from]
	if len(s.keys) == 0 && to > from {
		s.locate(nil, nil)
		clear(s.numbers)
		return s.numbers
	}
	width := keyWords + 2*len(s.keys)
	for first := from; first < to; first += probedRows {
		numbers := s.numbers[first-from : min(to, first+probedRows)-from]
		s.probes = slices.Grow(s.probes[:0], width*len(numbers))[:width*len(numbers)]
		clear(s.probes)
		for _, key := range s.keys {
			probeKey(s.probes, width, key, &p.values[key.Argument], first)
		}
		for i := s.findKnown(numbers, 0); i < len(numbers); i = s.findKnown(numbers, i+1) {
			probe := s.probes[i*width:][:width]
			for _, key := range s.keys {
				if key.value == textForm {
					s.probeTexts[key.text] = ""
					if probe[key.word] != 0 {
						s.probeTexts[key.text] = p.values[key.Argument].texts[first+i]
					}
				}
			}
			numbers[i] = int32(s.locate(probe, s.probeTexts))
		}
	}
	return s.numbers
}

// findKnown numbers the probes from one on, and returns the first that is new or has a long text.
func (s *summary) findKnown(numbers []int32, i int) int {
	index, words, each, width := s.index, s.words, s.wordsEach, keyWords+2*len(s.keys)
	for ; i < len(numbers) && len(index) > 0; i++ {
		probe := s.probes[i*width:][:width]
		for at := probe[hashWord]; ; at++ {
			group := index[at&uint64(len(index)-1)] - 1
			if group < 0 || probe[keyWords] == longText {
				return i
			}
			own := words[int(group)*each:][:width]
			if own[keyWords] != probe[keyWords] || own[keyWords+1] != probe[keyWords+1] {
				continue
			}
			if width > keyWords+2 {
				if same, unsure := sameKeys(own, probe); !same || unsure {
					return i
				}
			}
			numbers[i] = group
			break
		}
	}
	return i
}

// probeKey adds one key of the rows from one on to the beginnings of records, which have a width.
func probeKey(probes []uint64, width int, key *slot, values *series, row int) {
	for ; len(probes) >= width; probes, row = probes[width:], row+1 {
		var first, second uint64
		switch {
		case values.isNull(row):
		case key.value == textForm:
			first, second = textWords(values.texts[row])
		default:
			first, second = 1, identity(key.value, values.bits(row))
		}
		probes[hashWord], probes[key.word], probes[key.word+1] = stirred(probes[hashWord], first, second), first, second
	}
}

// rehash gives a record the hash and the words that number finds for its keys.
func (s *summary) rehash(group int) {
	record, hash := s.record(group), uint64(0)
	for _, key := range s.keys {
		if key.value == textForm && record[key.word] != 0 {
			record[key.word], record[key.word+1] = textWords(s.textsOf(group)[key.text])
		}
		hash = stirred(hash, record[key.word], record[key.word+1])
	}
	record[hashWord] = hash
}

// identity gives equal values equal bits: both zeros are one value, and so are all NaNs.
func identity(of form, value uint64) uint64 {
	switch real := math.Float64frombits(value); {
	case of != realForm:
	case real == 0:
		return 0
	case math.IsNaN(real):
		return math.Float64bits(math.NaN())
	}
	return value
}
