// Command guest is the filter of the benchmarks as a WASM guest. In a branch it also counts its rows, so that each has a save.
package main

import (
	"bytes"
	"encoding/binary"
	"slices"

	"nervix/cmd/nervix-cli/scaffold/guest"
)

type filter struct {
	branched bool
	seen     uint64
}

func init() {
	guest.Register(func(b guest.Branch) *filter { return &filter{branched: b.Key != ""} })
}

func main() {}

func (f *filter) Process(in *guest.Batch, out *guest.Output) error {
	value, to := in.String("value"), out.Route("kept")
	upper := to.String("value")
	for row := range in.Len() {
		if text := value.Bytes(row); hasX(text) {
			to.Emit(in.Row(row))
			upper.AppendBytes(toUpper(text))
		}
	}
	f.seen += uint64(in.Len())
	return nil
}

// A guest has no vector instructions and pays fuel for each turn of a loop, so these go by words, as NSPL's own
// functions do. The last word of a text may begin within the one before it.
const ones, highs = 0x0101010101010101, 0x8080808080808080

func hasX(text []byte) bool {
	if len(text) < 8 {
		return bytes.IndexByte(text, 'x') >= 0
	}
	others := binary.LittleEndian.Uint64(text[len(text)-8:]) ^ 'x'*ones
	for ; (others-ones)&^others&highs == 0; text = text[8:] {
		if len(text) < 8 {
			return false
		}
		others = binary.LittleEndian.Uint64(text) ^ 'x'*ones
	}
	return true
}

var buffer []byte

// toUpper returns a text in capitals, in a buffer that the next call overwrites. bytes.ToUpper is slower, because it
// allocates and branches on each letter.
func toUpper(text []byte) []byte {
	if len(text) < 8 {
		return bytes.ToUpper(text)
	}
	buffer = slices.Grow(buffer[:0], len(text))
	upper, last := buffer[:len(text)], len(text)-8
	bits := binary.LittleEndian.Uint64(text[last:])
	binary.LittleEndian.PutUint64(upper[last:], capitals(bits))
	for from, to := text, upper; len(from) >= 8 && len(to) >= 8; from, to = from[8:], to[8:] {
		word := binary.LittleEndian.Uint64(from)
		binary.LittleEndian.PutUint64(to, capitals(word))
		bits |= word
	}
	if bits&highs != 0 {
		return bytes.ToUpper(text)
	}
	return upper
}

// capitals takes eight bytes of ASCII.
func capitals(word uint64) uint64 {
	return word ^ ((word+(0x80-'a')*ones)^(word+(0x7f-'z')*ones))&highs>>2
}

func (f *filter) Save() ([]byte, error) {
	if !f.branched {
		return nil, nil
	}
	return binary.AppendUvarint(nil, f.seen), nil
}

func (f *filter) Load(save []byte) error {
	f.seen, _ = binary.Uvarint(save)
	return nil
}
