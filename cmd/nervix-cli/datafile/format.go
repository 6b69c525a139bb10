package datafile

import (
	"bytes"
	"compress/bzip2"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"
	"github.com/ulikunitz/xz"

	"nervix/generated/failure"
)

// Format is the layout of a file. The empty one is found from the name or the content.
type Format string

// The formats.
const (
	JSON    Format = "json"
	CSV     Format = "csv"
	TSV     Format = "tsv"
	Arrow   Format = "arrow"
	Parquet Format = "parquet"
	// Access is the common or combined log format of web servers.
	Access Format = "access"
	// Text makes a row of each line.
	Text Format = "text"
)

// Written are the formats that can be written, and Read those that can be read.
var (
	Written = []Format{JSON, CSV, TSV, Arrow, Parquet}
	Read    = append(slices.Clone(Written), Access, Text)
)

// Standard is the name of standard input and output.
const Standard = "-"

var byExtension = map[string]Format{
	".json": JSON, ".jsonl": JSON, ".ndjson": JSON, ".csv": CSV, ".tsv": TSV,
	".arrow": Arrow, ".arrows": Arrow, ".feather": Arrow, ".ipc": Arrow, ".parquet": Parquet, ".pq": Parquet,
}

// compression is read by its first bytes, and written by the extension.
type compression struct {
	extension string
	magic     []string
	read      func(io.Reader) (io.Reader, error)
	write     func(io.Writer) (io.WriteCloser, error) // nil if it is only read
}

var compressions = []compression{
	{
		".gz",
		[]string{"\x1f\x8b"},
		func(r io.Reader) (io.Reader, error) { return gzip.NewReader(r) },
		func(w io.Writer) (io.WriteCloser, error) { return gzip.NewWriter(w), nil },
	},
	{
		".zst",
		[]string{"\x28\xb5\x2f\xfd", "\x50\x2a\x4d\x18"}, // pzstd begins with a skippable frame
		func(r io.Reader) (io.Reader, error) { return zstd.NewReader(r, zstd.WithDecoderConcurrency(1)) },
		func(w io.Writer) (io.WriteCloser, error) { return zstd.NewWriter(w, zstd.WithEncoderConcurrency(1)) },
	},
	{
		".xz",
		[]string{"\xfd7zXZ\x00"},
		func(r io.Reader) (io.Reader, error) { return xz.NewReader(r) },
		func(w io.Writer) (io.WriteCloser, error) { return xz.NewWriter(w) },
	},
	{
		".lz4",
		[]string{"\x04\x22\x4d\x18"},
		func(r io.Reader) (io.Reader, error) { return lz4.NewReader(r), nil },
		func(w io.Writer) (io.WriteCloser, error) { return lz4.NewWriter(w), nil },
	},
	{".bz2", []string{"BZh91AY", "BZh81AY", "BZh71AY", "BZh61AY", "BZh51AY", "BZh41AY", "BZh31AY", "BZh21AY", "BZh11AY"}, func(r io.Reader) (io.Reader, error) { return bzip2.NewReader(r), nil }, nil},
}

// byName returns what the name of a file tells: its format, and its compression or nil.
func byName(path string) (Format, *compression) {
	path = strings.ToLower(path)
	for i := range compressions {
		if rest, is := strings.CutSuffix(path, compressions[i].extension); is {
			return byExtension[filepath.Ext(rest)], &compressions[i]
		}
	}
	return byExtension[filepath.Ext(path)], nil
}

// compressionOf returns the compression that a file begins with; nil for none.
func compressionOf(head []byte) *compression {
	for i := range compressions {
		if slices.ContainsFunc(compressions[i].magic, func(magic string) bool { return bytes.HasPrefix(head, []byte(magic)) }) {
			return &compressions[i]
		}
	}
	return nil
}

const (
	parquetMagic     = "PAR1\x15"
	arrowFileMagic   = "ARROW1\x00\x00"
	arrowStreamMagic = "\xff\xff\xff\xff"
	// sniffedLines are looked at for the format: a title may stand before the first record.
	sniffedLines = 10
)

// binaryFormat returns the format that the first bytes of a file name; empty for text.
func binaryFormat(head []byte) Format {
	switch {
	case bytes.HasPrefix(head, []byte(parquetMagic)):
		return Parquet
	case bytes.HasPrefix(head, []byte(arrowFileMagic)), bytes.HasPrefix(head, []byte(arrowStreamMagic)):
		return Arrow
	}
	return ""
}

// textFormat guesses the format from the first lines.
func (in *Input) textFormat() Format {
	count := 0
	for text := in.text; len(text) > 0 && count < sniffedLines; {
		line, size := firstLine(text, true)
		if text, line = text[size:], bytes.TrimSpace(line); len(line) == 0 {
			continue
		}
		rest := bytes.TrimLeft(line, "[ \t")
		if len(rest) == 0 || rest[0] == '{' || string(rest) == "]" {
			return JSON
		}
		if _, _, err := new(accessLog).scan(line, true, nil); err == nil {
			return Access
		}
		count++
	}
	if count == 0 {
		return JSON
	}
	switch l := findLayout(in.text, true, CSV, nil, &in.options); {
	case l.isTable(in.text):
		return CSV
	case l.mayBeTable():
		in.tabular = true
	}
	return Text
}

func unusable(name, reason string) *failure.UnusableFile {
	return &failure.UnusableFile{Path: name, Reason: reason}
}
