package nodestate

import (
	"bytes"
	"encoding/binary"
	"sync"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/zeebo/xxh3"

	"nervix/generated/canonical"
	"nervix/generated/checkpoint"
	"nervix/generated/message"
)

// Section is a change of a state: the entries of some branch incarnations no longer count, then rows
// come. Departed belongs to windows alone.
type Section struct {
	Gone           []uint64
	Rows, Departed Table
	// Named are applied last, in their order.
	Named []Named
}

// Named is rows of a further table of a state. A load may bring them in several pieces.
type Named struct {
	Name string
	Table
}

// Shape is the columns of the sections of a state.
type Shape struct {
	Rows, Departed *arrow.Schema
	// Named returns the columns that a table must have, given those that it has; nil for an unknown table.
	Named func(name string, found *arrow.Schema) *arrow.Schema
	// Convert gives a table that was saved under another name its present columns; it may be nil. The name of Rows is empty.
	Convert func(name string, saved Table) Table
}

// Bounds of one section. A record may have canonical.MaxBytes; sections that turn out longer are
// divided.
const (
	sectionRows  = 1 << 14
	sectionBytes = canonical.MaxBytes / 2
	sectionGone  = canonical.MaxElements / 2
)

// checksumBytes end every stored section.
const checksumBytes = 8

// Encode returns the stored form of sections, as Write and Piece have it.
func Encode(sections ...Section) (chunks []message.Chunk, _ error) {
	for _, section := range sections {
		encoded, err := section.encode()
		if err != nil {
			return nil, err
		}
		for _, part := range encoded {
			chunks = append(chunks, message.Chunk{Bytes: part})
		}
	}
	return chunks, nil
}

// encode returns the stored forms of a section that may be larger than one record.
func (s Section) encode() ([][]byte, error) {
	var list [][]byte
	for len(s.Gone) > sectionGone {
		part, err := encodeSection(checkpoint.Section{Gone: s.Gone[:sectionGone]})
		if err != nil {
			return nil, err
		}
		list, s.Gone = append(list, part), s.Gone[sectionGone:]
	}
	if len(s.Gone) > 0 {
		part, err := encodeSection(checkpoint.Section{Gone: s.Gone})
		if err != nil {
			return nil, err
		}
		list = append(list, part)
	}
	rows, err := encodeRows(s.Rows, func(stream []byte) checkpoint.Section { return checkpoint.Section{Rows: stream} })
	if err != nil {
		return nil, err
	}
	departed, err := encodeRows(s.Departed, func(stream []byte) checkpoint.Section { return checkpoint.Section{Departed: stream} })
	if err != nil {
		return nil, err
	}
	list = append(append(list, rows...), departed...)
	for _, named := range s.Named {
		rows, err := encodeRows(named.Table, func(stream []byte) checkpoint.Section { return checkpoint.Section{Table: named.Name, Rows: stream} })
		if err != nil {
			return nil, err
		}
		list = append(list, rows...)
	}
	return list, nil
}

// streams hold rows until their section has copied them.
var streams = sync.Pool{New: func() any { return new(bytes.Buffer) }}

// encodeRows divides rows into sections that are short enough.
func encodeRows(t Table, wrap func(stream []byte) checkpoint.Section) ([][]byte, error) {
	var list [][]byte
	buffer := streams.Get().(*bytes.Buffer)
	defer streams.Put(buffer)
	for from, size := 0, sectionRows; from < t.Rows(); {
		to := min(from+size, t.Rows())
		if err := t.slice(from, to).encode(buffer); err != nil {
			return nil, err
		}
		stream := buffer.Bytes()
		if len(stream) > sectionBytes && to-from > 1 {
			size = (to - from) / 2
			continue
		}
		for from = to; len(stream) > 0; {
			piece := min(len(stream), sectionBytes)
			section := wrap(stream[:piece])
			stream = stream[piece:]
			section.Continued = len(stream) > 0
			part, err := encodeSection(section)
			if err != nil {
				return nil, err
			}
			list = append(list, part)
		}
	}
	return list, nil
}

func encodeSection(s checkpoint.Section) ([]byte, error) {
	data, err := s.Encode()
	if err != nil {
		return nil, err
	}
	return binary.LittleEndian.AppendUint64(data, xxh3.Hash(data)), nil
}

// decoder reads the stored sections of a place in order.
type decoder struct {
	shape    Shape
	salvages bool   // tables of other shapes are left out
	takesAll bool   // tables that the shape does not know have the columns that they have
	begun    []byte // the rows of sections that are continued
}

// expected returns the columns that a table must have, given those of the shape.
func (d *decoder) expected(known, found *arrow.Schema) *arrow.Schema {
	if known == nil && d.takesAll {
		return found
	}
	return known
}

// section reads a stored section. One that is continued is empty.
func (d *decoder) section(data []byte) (Section, error) {
	body, err := checked(data)
	if err != nil {
		return Section{}, err
	}
	return d.body(body)
}

// checked returns a stored section without its checksum.
func checked(data []byte) ([]byte, error) {
	end := len(data) - checksumBytes
	if end < 0 || xxh3.Hash(data[:end]) != binary.LittleEndian.Uint64(data[end:]) {
		return nil, checksumError{}
	}
	return data[:end], nil
}

// body reads a section without its checksum.
func (d *decoder) body(body []byte) (Section, error) {
	stored, err := checkpoint.DecodeSection(body)
	if err != nil {
		return Section{}, err
	}
	if d.begun != nil {
		stored.Rows, d.begun = append(d.begun, stored.Rows...), nil
	}
	if stored.Continued {
		d.begun = stored.Rows
		return Section{}, nil
	}
	s := Section{Gone: stored.Gone}
	var convert func(Table) Table
	if d.shape.Convert != nil {
		convert = func(saved Table) Table { return d.shape.Convert(stored.Table, saved) }
	}
	if stored.Table != "" {
		if d.shape.Named == nil {
			return Section{}, shapeError{}
		}
		table, err := decodeTable(stored.Rows, convert, func(found *arrow.Schema) *arrow.Schema {
			return d.expected(d.shape.Named(stored.Table, found), found)
		})
		if table.Rows() > 0 {
			s.Named = []Named{{stored.Table, table}}
		}
		return s, err
	}
	if s.Rows, err = decodeTable(stored.Rows, convert, func(found *arrow.Schema) *arrow.Schema { return d.expected(d.shape.Rows, found) }); err != nil {
		return Section{}, err
	}
	s.Departed, err = decodeTable(stored.Departed, nil, func(found *arrow.Schema) *arrow.Schema { return d.expected(d.shape.Departed, found) })
	return s, err
}

// checksumError tells that a section is not what was written.
type checksumError struct{}

func (checksumError) Error() string { return "its checksum does not match" }
