package file

import (
	"bytes"
	"compress/bzip2"
	"io"
	"slices"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"
)

// The formats that have types of their own.
const (
	Arrow   = "arrow"
	Parquet = "parquet"
)

const (
	parquetMagic     = "PAR1\x15"
	arrowFileMagic   = "ARROW1\x00\x00"
	arrowStreamMagic = "\xff\xff\xff\xff"
	// MagicBytes tell a format or a compression.
	MagicBytes = len(arrowFileMagic)
)

// Binary returns the format that the first bytes of a file name; empty for text.
func Binary(head []byte) string {
	switch {
	case begins(head, parquetMagic):
		return Parquet
	case begins(head, arrowFileMagic, arrowStreamMagic):
		return Arrow
	}
	return ""
}

func begins(head []byte, magics ...string) bool {
	return slices.ContainsFunc(magics, func(magic string) bool { return bytes.HasPrefix(head, []byte(magic)) })
}

// Compression is known by the first bytes of a file.
type Compression struct {
	Extension string
	magic     []string
	// Read is nil for xz, which only the client reads: a few bytes can make its reader ask for gigabytes.
	Read func(io.Reader) (io.Reader, error)
}

// Compressions are all that are known.
var Compressions = []Compression{
	{".gz", []string{"\x1f\x8b"}, func(r io.Reader) (io.Reader, error) { return gzip.NewReader(r) }},
	{
		".zst",
		[]string{"\x28\xb5\x2f\xfd", "\x50\x2a\x4d\x18"}, // pzstd begins with a skippable frame
		func(r io.Reader) (io.Reader, error) { return zstd.NewReader(r, zstd.WithDecoderConcurrency(1)) },
	},
	{".xz", []string{"\xfd7zXZ\x00"}, nil},
	{".lz4", []string{"\x04\x22\x4d\x18"}, func(r io.Reader) (io.Reader, error) { return lz4.NewReader(r), nil }},
	{
		".bz2",
		[]string{"BZh91AY", "BZh81AY", "BZh71AY", "BZh61AY", "BZh51AY", "BZh41AY", "BZh31AY", "BZh21AY", "BZh11AY"},
		func(r io.Reader) (io.Reader, error) { return bzip2.NewReader(r), nil },
	},
}

// CompressionOf returns the compression that a file begins with; nil for none.
func CompressionOf(head []byte) *Compression {
	for i := range Compressions {
		if begins(head, Compressions[i].magic...) {
			return &Compressions[i]
		}
	}
	return nil
}
