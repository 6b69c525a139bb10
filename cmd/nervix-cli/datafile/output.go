package datafile

import (
	"bufio"
	"cmp"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"nervix/generated/failure"
	"nervix/runtime/codec/file"
	"nervix/runtime/connector"
)

// Output is a file that is being written, or standard output.
type Output struct {
	Name   string
	Format Format

	// file is nil for standard output. A regular file is written under another name, and becomes final when it is complete.
	file   *os.File
	final  string
	packer io.WriteCloser // nil without compression
	to     *bufio.Writer
	rows   rowWriter // nil for messages
	writes writes
}

// unwritten are extensions that people try, and under which JSON lines would mislead.
var unwritten = []string{".xlsx", ".xls", ".ods", ".orc", ".avro", ".zip", ".db", ".sqlite", ".duckdb"}

// FormatOf returns the format in which a file is written; format overrules its name.
func FormatOf(path string, format Format) Format {
	named, _ := byName(path)
	return cmp.Or(format, named, JSON)
}

// Create begins a file. Its name tells format and compression; without a format it holds JSON lines.
func Create(path string, standard io.Writer, format Format) (*Output, error) {
	_, packed := byName(path)
	out := &Output{Name: path, Format: FormatOf(path, format)}
	if packed != "" && packers[packed] == nil {
		return nil, unusable(path, packed+" is only read; write .gz, .zst, .xz or .lz4")
	}
	if extension := strings.ToLower(filepath.Ext(path)); format == "" && slices.Contains(unwritten, extension) {
		return nil, unusable(path, extension+" is not written; spreadsheets and databases read .csv or .parquet")
	}
	to := standard
	if path == Standard {
		out.Name = "<standard output>"
	} else if err := out.open(path); err != nil {
		return nil, out.failed(err)
	} else {
		to = out.file
	}
	if packed != "" {
		var err error
		if out.packer, err = packers[packed](to); err != nil {
			out.Abandon()
			return nil, out.failed(err)
		}
		to = out.packer
	}
	out.to = bufio.NewWriterSize(to, file.PieceBytes/4) // the text of a whole piece then needs no copy
	return out, nil
}

func (o *Output) open(path string) (err error) {
	if target, err := filepath.EvalSymlinks(path); err == nil {
		path = target
	}
	mode := fs.FileMode(0o666)
	if info, err := os.Stat(path); err == nil {
		// Opening it also shows that an existing file may be replaced.
		if o.file, err = os.OpenFile(path, os.O_WRONLY, 0); err != nil || !info.Mode().IsRegular() {
			return err
		}
		_ = o.file.Close() // nothing was written
		mode = info.Mode().Perm()
	}
	partial := filepath.Join(filepath.Dir(path), ".nervix-"+rand.Text()+".partial")
	o.file, err = os.OpenFile(partial, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	o.final = path
	return err
}

func (o *Output) failed(err error) error {
	if err == nil {
		return nil
	}
	if path, is := errors.AsType[*fs.PathError](err); is {
		err = path.Err
	}
	return (&failure.WriteFailed{Path: o.Name}).WithCause(failure.Safe(err))
}

// Messages writes a line for each message of an emitter; in base64 unless they are text.
func (o *Output) Messages(messages []connector.Message, textual bool) error {
	for i := range messages {
		line := o.to.AvailableBuffer()
		if textual {
			line = append(line, messages[i].Payload...)
		} else {
			line = base64.StdEncoding.AppendEncode(line, messages[i].Payload)
		}
		if len(line) == 0 || line[len(line)-1] != '\n' {
			line = append(line, '\n')
		}
		if _, err := o.to.Write(line); err != nil {
			return o.failed(err)
		}
	}
	return nil
}

// Flush hands on the text that is written so far.
func (o *Output) Flush() error {
	if _, joins := o.rows.(*batchWriter); joins && len(o.writes.places) > 0 {
		return nil // it would wait for the batch that is under way
	}
	return o.failed(o.writes.then(o.to.Flush))
}

// Close completes the file and gives it its name. After a failure nothing of it is left.
func (o *Output) Close() error {
	err := CloseAll([]*Output{o})
	if err != nil {
		o.remove()
	}
	return err
}

// CloseAll gives files their names once all are complete, because a write may fail as late as that. After a failure the
// caller abandons them.
func CloseAll(outputs []*Output) error {
	for _, o := range outputs {
		if err := o.complete(); err != nil {
			return o.failed(err)
		}
	}
	for _, o := range outputs {
		if o.final != "" {
			if err := os.Rename(o.file.Name(), o.final); err != nil {
				return o.failed(err)
			}
		}
		o.file = nil
	}
	return nil
}

func (o *Output) complete() (err error) {
	if o.rows != nil {
		err = o.rows.close()
	}
	if err = cmp.Or(err, o.writes.wait(), o.to.Flush()); err == nil && o.packer != nil {
		err = o.packer.Close()
	}
	if err == nil && o.file != nil {
		err = o.file.Close()
	}
	return err
}

// Abandon removes what was written of a file that is not closed. An earlier file of its name stays. A stream gets
// what is written so far.
func (o *Output) Abandon() {
	if o.writes.wait() == nil && o.final == "" && o.to != nil {
		_ = o.to.Flush() // the failure that led here is reported
	}
	o.remove()
}

func (o *Output) remove() {
	if o.file == nil {
		return
	}
	_ = o.file.Close()
	if o.final != "" {
		_ = os.Remove(o.file.Name())
	}
}
