package window

import (
	"cmp"
	"math"
	"math/bits"
	"slices"

	"github.com/zeebo/xxh3"
)

// sketch stands for any number of values in bounded memory. It either counts how often each key occurs, or estimates how
// many different hashes there are. What it holds follows from its values alone, whatever their order, and however they
// were divided among sketches that were merged.
//
// Keys, hashes and registers are saved, so the functions that make them never change.
type sketch struct {
	// keys is an open hash table, in which 0 is a free place. Its size is a power of two. Hashes have no counts.
	keys   []uint64
	counts []int64
	used   int
	// registers take the place of more than exactHashes hashes, as in HyperLogLog. The first bits of a hash choose one. It
	// has the greatest position of the first 1 among the other bits.
	registers []uint8
	// unsaved has what came since the last capture; it may be nil.
	unsaved *sketch
}

const (
	// registerBits gives a standard error of 1.04 / sqrt(4096), which is 1.6 %.
	registerBits  = 12
	registerCount = 1 << registerBits
	// exactHashes take as much memory as the registers.
	exactHashes = 256
	// roundedBits are those that a float loses. It keeps seven significant ones, and changes by less than 0.8 %.
	roundedBits = 46

	golden = 0x9e3779b97f4a7c15
)

func hashOfText(text string) uint64 { return max(xxh3.HashString(text), 1) }

// hashOfBits is the output function of SplitMix64.
func hashOfBits(value uint64) uint64 {
	value += golden
	value = (value ^ value>>30) * 0xbf58476d1ce4e5b9
	value = (value ^ value>>27) * 0x94d049bb133111eb
	return max(value^value>>31, 1)
}

// roundedKey returns the key of a value of APPROX_PERCENTILE. Keys are ordered as their values, with NaN as the greatest.
func roundedKey(value float64) uint64 {
	exact := identity(realForm, math.Float64bits(value))
	rounded := (exact + 1<<(roundedBits-1)) >> roundedBits << roundedBits
	if !finite(math.Float64frombits(rounded)) {
		rounded = exact >> roundedBits << roundedBits
	}
	return orderOf(realForm, rounded)
}

// find returns the place of a key, or the free one where it belongs.
func (s *sketch) find(key uint64) int {
	mask := len(s.keys) - 1
	at := int((key ^ key>>roundedBits) * golden >> 40)
	for at &= mask; s.keys[at] != key && s.keys[at] != 0; {
		at = (at + 1) & mask
	}
	return at
}

// place returns that of a key, and whether the key is new.
func (s *sketch) place(key uint64, counted bool) (at int, fresh bool) {
	if 4*s.used >= 3*len(s.keys) {
		keys, counts := s.keys, s.counts
		s.keys = make([]uint64, max(4, 2*len(keys)))
		if counted {
			s.counts = make([]int64, len(s.keys))
		}
		for from, known := range keys {
			if known == 0 {
				continue
			}
			to := s.find(known)
			if s.keys[to] = known; counted {
				s.counts[to] = counts[from]
			}
		}
	}
	at = s.find(key)
	if fresh = s.keys[at] == 0; fresh {
		s.keys[at], s.used = key, s.used+1
	}
	return at, fresh
}

func (s *sketch) count(key uint64, by int64) {
	at, _ := s.place(key, true)
	s.counts[at] += by
}

// note adds a hash, and reports whether that has changed anything.
func (s *sketch) note(hash uint64) bool {
	if s.registers == nil {
		_, fresh := s.place(hash, false)
		if s.used > exactHashes {
			s.condense()
		}
		return fresh
	}
	register, position := &s.registers[hash>>(64-registerBits)], uint8(bits.LeadingZeros64(hash<<registerBits|1<<(registerBits-1))+1)
	if position <= *register {
		return false
	}
	*register = position
	return true
}

// condense puts the hashes into registers.
func (s *sketch) condense() {
	hashes := s.keys
	s.keys, s.used, s.registers = nil, 0, make([]uint8, registerCount)
	for _, hash := range hashes {
		if hash != 0 {
			s.note(hash)
		}
	}
}

// merge adds another sketch, whose keys may be a plain list. Counts can be taken out again with the sign -1.
func (s *sketch) merge(more *sketch, sign int64) {
	for at, key := range more.keys {
		switch {
		case key == 0:
		case len(more.counts) > 0:
			s.count(key, sign*more.counts[at])
		default:
			s.note(key)
		}
	}
	if len(more.registers) > 0 && s.registers == nil {
		s.condense()
	}
	for i, position := range more.registers {
		s.registers[i] = max(s.registers[i], position)
	}
}

// distinct returns the number of different hashes. It uses the improved estimator of Otmar Ertl, which needs no tables to
// correct a bias. The term for registers that are full is left out: it takes some 10^18 values to fill one.
func (s *sketch) distinct() int64 {
	if s.registers == nil {
		return int64(s.used)
	}
	var registers [256]int
	for _, position := range s.registers {
		registers[position]++
	}
	sum := 0.0
	for position := 64 - registerBits + 1; position > 0; position-- {
		sum = (sum + float64(registers[position])) / 2
	}
	empty := float64(registers[0]) / registerCount
	sum += registerCount * empty
	for weight := 1.0; empty > 0 && empty < 1; weight *= 2 {
		empty *= empty
		sum += registerCount * empty * weight
	}
	return max(exactHashes+1, int64(math.Round(registerCount*registerCount/(2*math.Ln2)/sum)))
}

// counter is a key with its count.
type counter struct {
	key   uint64
	count int64
}

// counters appends those of a sketch, which may be nil, and sums up their counts.
func (s *sketch) counters(list []counter) (_ []counter, total int64) {
	for at := 0; s != nil && at < len(s.counts); at++ {
		if count := s.counts[at]; count > 0 {
			list, total = append(list, counter{s.keys[at], count}), total+count
		}
	}
	return list, total
}

// approximate returns what quantile does for the rounded values; false without any.
func (w *aggregator) approximate(s *sketch, percent float64) (float64, bool) {
	list, total := s.counters(w.counters[:0])
	if w.counters = list; total == 0 {
		return 0, false
	}
	slices.SortFunc(list, func(a, b counter) int { return cmp.Compare(a.key, b.key) })
	valueAt := func(rank int64) float64 {
		at := 0
		for ; rank >= list[at].count && at < len(list)-1; at++ {
			rank -= list[at].count
		}
		return math.Float64frombits(valueOf(realForm, list[at].key))
	}
	rank, fraction := math.Modf(percent * float64(total-1) / 100)
	return between(valueAt(int64(rank)), valueAt(int64(rank)+1), fraction), true
}

// size returns the memory of a sketch, which may be nil.
func (s *sketch) size() int64 {
	const itself = 96
	if s == nil {
		return 0
	}
	return itself + int64(8*len(s.keys)+8*len(s.counts)+len(s.registers))
}

// entries returns how many rows of 64 bytes are as large as its saved form.
func (s *sketch) entries() int {
	if s == nil {
		return 0
	}
	return 1 + (16*s.used+len(s.registers))/64
}
