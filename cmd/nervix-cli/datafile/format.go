package datafile

import (
	"bytes"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"
	"github.com/ulikunitz/xz"

	"nervix/generated/failure"
	"nervix/runtime/codec/file"
)

// Format is the layout of a file. The empty one is found from the name or the content.
type Format string

// The formats.
const (
	JSON    Format = "json"
	CSV     Format = "csv"
	TSV     Format = "tsv"
	Arrow   Format = file.Arrow
	Parquet Format = file.Parquet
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

// packers write the compressions, by their extensions.
var packers = map[string]func(io.Writer) (io.WriteCloser, error){
	".gz":  func(w io.Writer) (io.WriteCloser, error) { return gzip.NewWriter(w), nil },
	".zst": func(w io.Writer) (io.WriteCloser, error) { return zstd.NewWriter(w, zstd.WithEncoderConcurrency(1)) },
	".xz":  func(w io.Writer) (io.WriteCloser, error) { return xz.NewWriter(w) },
	".lz4": func(w io.Writer) (io.WriteCloser, error) { return lz4.NewWriter(w), nil },
}

// byName returns what the name of a file tells: its format, and the extension of its compression, if any.
func byName(path string) (_ Format, packed string) {
	path = strings.ToLower(path)
	if last := filepath.Ext(path); slices.ContainsFunc(file.Compressions, func(c file.Compression) bool { return c.Extension == last }) {
		packed = last
	}
	return byExtension[filepath.Ext(strings.TrimSuffix(path, packed))], packed
}

// textFormat guesses the format from the first lines.
func (in *Input) textFormat() Format {
	count := 0
	for text := in.Text; len(text) > 0 && count < file.SniffedLines; {
		line, size := file.FirstLine(text, true)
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
	switch l := findLayout(in.Text, true, CSV, nil, &in.options); {
	case l.isTable(in.Text):
		return CSV
	case l.mayBeTable():
		in.tabular = true
	}
	return Text
}

func unusable(name, reason string) *failure.UnusableFile {
	return &failure.UnusableFile{Path: name, Reason: reason}
}
