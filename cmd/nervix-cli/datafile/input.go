package datafile

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"sync/atomic"
	"time"
	"unicode/utf8"

	"nervix/generated/failure"
	"nervix/runtime/text/charset"
)

const (
	// pieceBytes is how much text is decoded together.
	pieceBytes = 256 << 10
	// MaximumRecord bounds the bytes of one record.
	MaximumRecord = 64 << 20
	// MaximumWhole bounds a file that is read as a whole.
	MaximumWhole = 1 << 30

	// A pipe is idle when it has been silent this long. Its records then go on, although their piece is not full.
	// The first lines decide on format and schema, and are waited for longer.
	patience      = 50 * time.Millisecond
	firstPatience = time.Second
)

// Input is an open file, or standard input.
type Input struct {
	// Name is that of messages.
	Name   string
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
	// threads is 0 until the input is read ahead. cutting is then the piece that is being cut, if any.
	threads int
	cutting *prepared

	file   *os.File // nil for standard input
	pipe   *pipe    // nil for a regular file
	read   atomic.Int64
	reader io.Reader
	// unpacked tells that the bytes are not those of the file.
	unpacked bool

	// text is read and not done with. It lies in buffer.
	buffer, text []byte
	ended, idle  bool
	// lines counts those before text.
	lines int

	// inference has guessed the types, so that 007 is not taken for 7; nil where they are declared.
	inference *Inference

	table   *textTable  // nil until its header is read
	batches *arrowTable // nil until it is opened
	closers []func()
}

// Open opens a file of which all but the format is guessed.
func Open(ctx context.Context, path string, standard io.Reader, format Format) (*Input, error) {
	return Options{Format: format}.Open(ctx, path, standard)
}

// Open opens a file, and reads as much as tells its compression and its format. The context ends every later read.
func (o Options) Open(ctx context.Context, path string, standard io.Reader) (_ *Input, err error) {
	o.nullNumbers = numbersOf(o.Nulls)
	in := &Input{Name: path, reader: standard, options: o, told: map[string]bool{}}
	if path == Standard {
		in.Name = "<standard input>"
	} else if in.file, err = os.Open(path); err != nil {
		return nil, in.failed(err)
	} else {
		in.reader = in.file
	}
	in.options.Times.doubt, in.options.Times.counted = func(text string) { in.notice("%s", text) }, in.tellCount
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
	if in.Format = cmp.Or(o.Format, binaryFormat(in.text), named); o.Each != nil && cmp.Or(in.Format, JSON) != JSON {
		return nil, unusable(in.Name, "--each names a list in JSON, and this is "+string(in.Format))
	} else if in.Format == Arrow || in.Format == Parquet {
		return in, nil
	}
	if in.unicode = charset.Marked(in.text) || o.Encoding != nil; charset.Marked(in.text) {
		in.layer(charset.Reader(in.rest()))
	} else if o.Encoding != nil {
		in.layer(o.Encoding.NewDecoder().Reader(in.rest()))
	}
	if err := in.skipLines(); err != nil {
		return nil, err
	}
	if o.Each != nil {
		in.each = newElements(in.Name, o.Each, in.rest())
		in.layer(in.each)
		in.Format, in.lines = JSON, 0
	}
	if err := in.fillLines(sniffedLines); err != nil {
		return nil, err
	}
	if in.Format == "" && (o.Header != nil || o.Separator != 0 || o.NoQuotes) {
		in.Format = CSV
	}
	if in.Declared = in.Format != ""; !in.Declared {
		in.Format = in.textFormat()
	}
	in.legacy = in.Format == JSON && !utf8.Valid(in.text[:bytes.LastIndexByte(in.text, '}')+1]) && !isUTF8(in.text)
	return in, nil
}

// skipLines passes the lines that the options name.
func (in *Input) skipLines() error {
	for in.options.Skip != nil && in.lines < *in.options.Skip {
		switch _, size := firstLine(in.text, in.ended); {
		case size > 0:
			in.text, in.lines = in.text[size:], in.lines+1
		case in.ended:
			in.notice("--skip %d leaves nothing of its %d line(s)", *in.options.Skip, in.lines)
			return nil
		default:
			if err := in.more(firstPatience); err != nil {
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
	if file, is := in.reader.(*os.File); is {
		if info, err := file.Stat(); err == nil && (info.Mode().IsRegular() || info.IsDir()) {
			in.Size, in.reader = info.Size(), counted{ctx, file, &in.read}
			return
		}
	}
	in.pipe = newPipe(ctx, counted{ctx, in.reader, &in.read})
	in.reader, in.closers = in.pipe, append(in.closers, in.pipe.cancel)
}

// unwrap reads the first bytes, through the compression that they name.
func (in *Input) unwrap() error {
	if err := in.fill(len(arrowFileMagic), firstPatience); err != nil {
		return err
	}
	packed := compressionOf(in.text)
	if packed == nil {
		return nil
	}
	unpacked, err := packed.read(in.rest())
	if err != nil {
		return in.failed(err)
	}
	in.layer(unpacked)
	in.unpacked, in.pipe = true, nil // what an unpacker holds back cannot be told from silence
	return in.fill(len(arrowFileMagic), firstPatience)
}

// rest returns all bytes that are not done with.
func (in *Input) rest() io.Reader {
	return io.MultiReader(bytes.NewReader(slices.Clone(in.text)), in.reader)
}

func (in *Input) layer(reader io.Reader) {
	in.reader, in.text, in.ended = reader, nil, false
	if in.pipe != nil {
		in.pipe = newPipe(in.pipe.ctx, reader)
		in.reader = in.pipe
	}
}

// Empty reports whether an input that was just opened has no byte.
func (in *Input) Empty() bool { return in.ended && len(in.text) == 0 }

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

func (in *Input) failed(err error) error {
	var typed failure.Failure
	if errors.Is(err, context.Canceled) || errors.As(err, &typed) {
		return err
	}
	if path, is := errors.AsType[*fs.PathError](err); is {
		err = path.Err
	} else if errors.Is(err, io.ErrUnexpectedEOF) {
		err = errors.New("it is cut short")
	}
	return (&failure.ReadFailed{Path: in.Name}).WithCause(failure.Safe(err))
}

// fill reads until the text has a size, the input ends, or a pipe that has given something is silent.
func (in *Input) fill(size int, patience time.Duration) error {
	if cap(in.text) < size {
		if cap(in.buffer) < size {
			in.buffer = make([]byte, max(size, 2*cap(in.buffer)))
		}
		in.text = append(in.buffer[:0], in.text...)
	}
	for in.idle = false; len(in.text) < size && !in.ended && !in.idle; {
		n, err := in.reader.Read(in.text[len(in.text):size])
		in.text, in.ended = in.text[:len(in.text)+n], errors.Is(err, io.EOF)
		if err != nil && !in.ended {
			return in.failed(err)
		}
		in.idle = in.pipe != nil && n > 0 && !in.pipe.ready(patience)
	}
	in.each.tell(in)
	return nil
}

// more reads on because the text holds no whole record. It doubles a long text, so that searching it again costs linear time.
func (in *Input) more(patience time.Duration) error {
	if len(in.text) > MaximumRecord {
		return unusable(in.Name, fmt.Sprintf("the record behind line %d has more than %d MiB", in.lines, MaximumRecord>>20))
	}
	return in.fill(max(pieceBytes, min(2*len(in.text), MaximumRecord+pieceBytes)), patience)
}

// sampleBytes bounds the text that is read for a format or a schema, unless it holds no line.
const sampleBytes = 16 << 20

// fillLines reads until the text has some lines, and keeps all of it.
func (in *Input) fillLines(lines int) error {
	for !in.ended {
		count := countLines(in.text)
		if count >= lines || count > 0 && in.idle || len(in.text) >= sampleBytes {
			break
		}
		if err := in.more(firstPatience); err != nil {
			return err
		}
	}
	return nil
}

// Whole returns all bytes of the input.
func (in *Input) Whole() ([]byte, error) {
	for !in.ended {
		if len(in.text) > MaximumWhole || in.Size > MaximumWhole {
			return nil, unusable(in.Name, fmt.Sprintf("its codec reads it as a whole, and it has more than %d GiB", MaximumWhole>>30))
		}
		if err := in.fill(max(pieceBytes, 2*len(in.text)), time.Hour); err != nil {
			return nil, err
		}
	}
	return in.text, nil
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
