package datafile

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"sync/atomic"
	"time"
	"unicode/utf8"

	"github.com/ulikunitz/xz"

	"nervix/runtime/codec/file"
	"nervix/runtime/text/charset"
)

// MaximumWhole bounds a file that is read as a whole.
const MaximumWhole = 1 << 30

// Input is an open file, or standard input.
type Input struct {
	file.Stream
	Format Format
	// Declared tells that the format is not guessed from the content.
	Declared bool
	// Size is that of a regular file, and 0 for anything else.
	Size int64

	options Options
	each    *elements // nil without --each
	// told are the notices that were given.
	told   map[string]bool
	counts []counts
	// members are the keys and paths that the sample of JSON has.
	members map[string]bool
	// unicode tells that the text is known to be UTF-8.
	unicode bool
	legacy  bool
	// tabular tells that a text which is taken for lines may be a table without a header.
	tabular bool
	// day is the column of dates that get their zone only with the time of day of another; empty for none.
	day string
	// folders are the columns that the path of the file has.
	folders []folder
	// carried are the fields that get the carriers of their columns.
	carried []string
	// cutting is the piece that is being cut, if the input is read ahead.
	cutting *prepared

	file *os.File // nil for standard input
	pipe *pipe    // nil for a regular file
	read atomic.Int64
	// unpacked tells that the bytes are not those of the file.
	unpacked bool

	// inference has guessed the types, so that 007 is not taken for 7; nil where they are declared.
	inference *Inference

	table   *textTable  // nil until its header is read
	batches *file.Table // nil until it is opened
	closers []func()
}

// Open opens a file of which all but the format is guessed.
func Open(ctx context.Context, path string, standard io.Reader, format Format) (*Input, error) {
	return Options{Format: format}.Open(ctx, path, standard)
}

// Open opens a file, and reads as much as tells its compression and its format. The context ends every later read.
func (o Options) Open(ctx context.Context, path string, standard io.Reader) (_ *Input, err error) {
	o.nullNumbers = numbersOf(o.Nulls)
	in := &Input{options: o, told: map[string]bool{}}
	in.Stream = file.Stream{Name: path, From: standard, Silent: in.silent}
	if path == Standard {
		in.Name = "<standard input>"
	} else if in.file, err = os.Open(path); err != nil {
		return nil, in.Failed(err)
	} else {
		in.From = in.file
	}
	in.options.Times.doubt, in.options.Times.counted = in.notice, in.tellCount
	defer func() {
		if err != nil {
			in.Close()
		}
	}()
	in.watch(ctx)
	if err := in.unwrap(); err != nil {
		return nil, err
	}
	named, _ := byName(path)
	if in.Empty() {
		in.Format = JSON // it has no record, whatever its name says
		return in, nil
	}
	if in.Format = cmp.Or(o.Format, Format(file.Binary(in.Text)), named); o.Each != nil && cmp.Or(in.Format, JSON) != JSON {
		return nil, in.Unusable("--each names a list in JSON, and this is " + string(in.Format))
	} else if in.Format == Arrow || in.Format == Parquet {
		return in, nil
	}
	if in.unicode = charset.Marked(in.Text) || o.Encoding != nil; charset.Marked(in.Text) {
		in.layer(charset.Reader(in.Rest()))
	} else if o.Encoding != nil {
		in.layer(o.Encoding.NewDecoder().Reader(in.Rest()))
	}
	if err := in.skipLines(); err != nil {
		return nil, err
	}
	if o.Each != nil {
		in.each = newElements(in.Name, o.Each, in.Rest())
		in.layer(in.each)
		in.Format, in.Passed = JSON, 0
	}
	if err := in.fillLines(file.SniffedLines); err != nil {
		return nil, err
	}
	if in.Format == "" && (o.Header != nil || o.Separator != 0 || o.NoQuotes) {
		in.Format = CSV
	}
	if in.Declared = in.Format != ""; !in.Declared {
		in.Format = in.textFormat()
	}
	in.legacy = in.Format == JSON && !utf8.Valid(in.Text[:bytes.LastIndexByte(in.Text, '}')+1]) && !isUTF8(in.Text)
	return in, nil
}

// skipLines passes the lines that the options name.
func (in *Input) skipLines() error {
	for in.options.Skip != nil && in.Passed < *in.options.Skip {
		switch _, size := file.FirstLine(in.Text, in.Ended); {
		case size > 0:
			in.Text, in.Passed = in.Text[size:], in.Passed+1
		case in.Ended:
			in.notice(signAllSkipped, *in.options.Skip, in.Passed)
			return nil
		default:
			if err := in.More(file.FirstPatience); err != nil {
				return err
			}
		}
	}
	return nil
}

// Regular reports whether the input is a file, and thus ends without waiting for anybody.
func (in *Input) Regular() bool { return in.pipe == nil }

// watch counts what is read, and lets the context end a read that waits.
func (in *Input) watch(ctx context.Context) {
	if opened, is := in.From.(*os.File); is {
		if info, err := opened.Stat(); err == nil && (info.Mode().IsRegular() || info.IsDir()) {
			in.Size, in.From = info.Size(), counted{ctx, opened, &in.read}
			return
		}
	}
	in.pipe = newPipe(ctx, counted{ctx, in.From, &in.read})
	in.From, in.closers = in.pipe, append(in.closers, in.pipe.cancel)
}

// silent follows each read. It reports whether a pipe that has given something has nothing more within a time.
func (in *Input) silent(got int, patience time.Duration) bool {
	in.each.tell(in)
	return in.pipe != nil && got > 0 && !in.pipe.ready(patience)
}

// unwrap reads the first bytes, through the compression that they name.
func (in *Input) unwrap() error {
	if err := in.Fill(file.MagicBytes, file.FirstPatience); err != nil {
		return err
	}
	packed := file.CompressionOf(in.Text)
	if packed == nil {
		return nil
	}
	unpack := packed.Read
	if unpack == nil {
		unpack = func(r io.Reader) (io.Reader, error) { return xz.NewReader(r) }
	}
	unpacked, err := unpack(in.Rest())
	if err != nil {
		return in.Failed(err)
	}
	in.layer(unpacked)
	in.unpacked, in.pipe = true, nil // what an unpacker holds back cannot be told from silence
	return in.Fill(file.MagicBytes, file.FirstPatience)
}

func (in *Input) layer(reader io.Reader) {
	in.From, in.Text, in.Ended = reader, nil, false
	if in.pipe != nil {
		in.pipe = newPipe(in.pipe.ctx, reader)
		in.From = in.pipe
	}
}

// Empty reports whether an input that was just opened has no byte.
func (in *Input) Empty() bool { return in.Ended && len(in.Text) == 0 }

// Position returns the bytes of the file that were read. Any goroutine may call it.
func (in *Input) Position() int64 { return in.read.Load() }

// Close releases the file.
func (in *Input) Close() {
	for _, end := range slices.Backward(in.closers) {
		end()
	}
	if in.file != nil {
		_ = in.file.Close() // it was only read
	}
}

// sampleBytes bounds the text that is read for a format or a schema, unless it holds no line.
const sampleBytes = 16 << 20

// fillLines reads until the text has some lines, and keeps all of it.
func (in *Input) fillLines(lines int) error {
	for !in.Ended {
		count := countLines(in.Text)
		if count >= lines || count > 0 && in.Idle || len(in.Text) >= sampleBytes {
			break
		}
		if err := in.More(file.FirstPatience); err != nil {
			return err
		}
	}
	return nil
}

// Whole returns all bytes of the input.
func (in *Input) Whole() ([]byte, error) {
	for !in.Ended {
		if len(in.Text) > MaximumWhole || in.Size > MaximumWhole {
			return nil, in.Unusable(fmt.Sprintf("its codec reads it as a whole, and it has more than %d GiB", MaximumWhole>>30))
		}
		if err := in.Fill(max(file.PieceBytes, 2*len(in.Text)), time.Hour); err != nil {
			return nil, err
		}
	}
	return in.Text, nil
}

var newline = []byte("\n")

// counted counts the bytes that are read.
type counted struct {
	ctx   context.Context
	from  io.Reader
	total *atomic.Int64
}

func (c counted) Read(to []byte) (int, error) {
	if err := c.ctx.Err(); err != nil {
		return 0, err
	}
	n, err := c.from.Read(to)
	c.total.Add(int64(n))
	return n, err
}
