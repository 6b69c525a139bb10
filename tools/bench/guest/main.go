// Command guest is the filter of the benchmarks as a WASM guest. In a branch it also counts its rows, so that each has a save.
package main

import (
	"bytes"
	"encoding/binary"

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
			upper.AppendBytes(bytes.ToUpper(text))
		}
	}
	f.seen += uint64(in.Len())
	return nil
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
