package archive

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"io"

	"github.com/zeebo/blake3"

	"nervix/generated/failure"
)

// File has the entries of an archive while it is written, and for as long as it is read.
type File interface {
	io.ReaderAt
	io.WriterAt
}

// Writer puts entries into a file. The manifest must come first and is known last, so the file never has it.
type Writer struct {
	file    File
	entries []Entry
	end     int64
}

// NewWriter begins an archive in an empty file.
func NewWriter(file File) *Writer { return &Writer{file: file} }

// Mark returns a function that takes back all entries which are added after the call.
func (w *Writer) Mark() (rewind func()) {
	count, end := len(w.entries), w.end
	return func() { w.entries, w.end = w.entries[:count], end }
}

// add returns the length of the entry. After an error the archive is as it was.
func (w *Writer) add(path string, write func(io.Writer) error) (int64, error) {
	if !fits(path) {
		return 0, &failure.ArchiveTooLarge{Reason: "the name of a domain is too long"}
	}
	hash, at := blake3.New(), io.NewOffsetWriter(w.file, w.end+block)
	to := bufio.NewWriterSize(io.MultiWriter(hash, at), bufferBytes)
	if err := write(to); err != nil {
		return 0, err
	}
	if err := to.Flush(); err != nil {
		return 0, err
	}
	length, _ := at.Seek(0, io.SeekCurrent)
	filled, err := at.Write(padding(length))
	if err == nil {
		_, err = w.file.WriteAt(header(path, length), w.end)
	}
	if err == nil {
		w.entries, w.end = append(w.entries, Entry{path, length, hash.Sum(nil)}), w.end+block+length+int64(filled)
	}
	return length, err
}

func (w *Writer) copy(path string, from io.Reader) error {
	_, err := w.add(path, func(to io.Writer) error {
		_, err := io.Copy(to, from)
		return err
	})
	return err
}

func encode(document any) ([]byte, error) {
	text, err := json.MarshalIndent(document, "", "  ")
	return append(text, '\n'), err
}

func (w *Writer) document(path string, document any) error {
	text, err := encode(document)
	if err != nil {
		return err
	}
	return w.copy(path, bytes.NewReader(text))
}

// Users adds those of a cluster.
func (w *Writer) Users(users []User) error { return w.document(usersPath, users) }

// Domain adds a domain without the state of its places.
func (w *Writer) Domain(d *Domain) error {
	return errors.Join(w.document(domainPath(d.Cut.Domain), d), w.copy(modelsPath(d.Cut.Domain), bytes.NewBufferString(d.Models)))
}

// Content adds that of resource versions.
func (w *Writer) Content(root []byte, from io.Reader) error { return w.copy(contentPath(root), from) }

// State adds the sections of the place that has a number in Domain.Places, and returns their bytes.
func (w *Writer) State(domain string, place int, sections func(add func(section []byte) error) error) (int64, error) {
	return w.add(statePath(domain, place), func(to io.Writer) error {
		return sections(func(section []byte) error {
			err := binary.Write(to, binary.BigEndian, uint32(len(section)))
			if err == nil {
				_, err = to.Write(section)
			}
			return err
		})
	})
}

// Finish returns the whole archive. It fills in the format and the entries of the manifest.
func (w *Writer) Finish(m Manifest) (*io.SectionReader, error) {
	m.Format, m.Entries = Format, w.entries
	text, err := encode(m)
	if err != nil {
		return nil, err
	}
	head, hash := framed(manifestPath, text), blake3.New()
	parts := joined{inMemory(head), io.NewSectionReader(w.file, 0, w.end)}
	if _, err := io.CopyBuffer(hash, parts.whole(), make([]byte, bufferBytes)); err != nil {
		return nil, err
	}
	return append(parts, inMemory(ending(hash.Sum(nil)))).whole(), nil
}

func inMemory(data []byte) *io.SectionReader {
	return io.NewSectionReader(bytes.NewReader(data), 0, int64(len(data)))
}

// joined reads parts as one.
type joined []*io.SectionReader

func (j joined) whole() *io.SectionReader {
	var size int64
	for _, part := range j {
		size += part.Size()
	}
	return io.NewSectionReader(j, 0, size)
}

func (j joined) ReadAt(p []byte, at int64) (read int, _ error) {
	for _, part := range j {
		if wanted := min(int64(len(p)-read), part.Size()-at); wanted > 0 {
			n, err := part.ReadAt(p[read:read+int(wanted)], at)
			if read += n; int64(n) < wanted {
				return read, err
			}
		}
		at = max(0, at-part.Size())
	}
	if read < len(p) {
		return read, io.EOF
	}
	return read, nil
}
