// Command guest is the filter of the benchmarks as a WASM guest. In a branch it also counts its rows, so that each has a save.
package main

import (
	"bytes"
	"encoding/binary"
	"unicode/utf8"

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
		if text := value.Bytes(row); bytes.IndexByte(text, 'x') >= 0 {
			to.Emit(in.Row(row))
			upper.AppendBytes(toUpper(text))
		}
	}
	f.seen += uint64(in.Len())
	return nil
}

var (
	capitals [256]byte
	buffer   []byte
)

func init() {
	for b := range capitals {
		capitals[b] = byte(b)
	}
	copy(capitals['a':], "ABCDEFGHIJKLMNOPQRSTUVWXYZ")
}

// toUpper returns a text in capitals, in a buffer that the next call overwrites. bytes.ToUpper is slower, because it
// allocates and branches on each letter.
func toUpper(text []byte) []byte {
	buffer = append(buffer[:0], text...)
	upper, bits := buffer, byte(0)
	for i, b := range upper {
		upper[i], bits = capitals[b], bits|b
	}
	if bits >= utf8.RuneSelf {
		return bytes.ToUpper(text)
	}
	return upper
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
