package datafile

import (
	"nervix/generated/datatype"
	"nervix/runtime/codec"
	"nervix/runtime/codec/file"
	textcodec "nervix/runtime/codec/text"
	"nervix/runtime/connector"
)

// textRows collects the rows of one piece of a table of text: in columns if it has a filler, and else as JSON objects.
type textRows struct {
	file.Collector
	in      *Input
	members []member
	// count and size are those of the rows that were added.
	count, size int

	filler  *filler
	columns *codec.Columns
	// readers has one for each field.
	readers []cellReader
}

// cellReader reads the usual cells of a field.
type cellReader struct {
	// plain tells that neither a flag nor an encoding has a say in them.
	plain bool
	textcodec.Usual
}

func newTextRows(in *Input, members []member, f *filler) (_ *textRows, err error) {
	t := &textRows{in: in, members: members, filler: f}
	if f == nil {
		return t, nil
	}
	f.bind(members)
	for _, s := range f.sources {
		patterned := s.field.Kind == datatype.KindDatetime && in.options.Times.Pattern != nil
		t.readers = append(t.readers, cellReader{plain: s.plain() && in.options.Nulls == nil && !patterned})
	}
	t.columns, err = codec.NewColumns(f.schema)
	return t, err
}

// plain reports whether a field takes the values of a column by their type alone.
func (s *source) plain() bool {
	return s.member != nil && s.converted == nil && s.field.Plain()
}

// addRow adds a row of some bytes, and reports whether the piece is full.
func (t *textRows) addRow(cells []cell, size int) (full bool) {
	if from := len(t.Made); t.filler == nil {
		t.Made = t.in.appendObject(t.Made, t.members, cells)
		full = t.Add(t.Made[from:], connector.Start{Lines: t.in.Passed})
	} else {
		t.fill(cells)
	}
	t.count, t.size = t.count+1, t.size+size
	return full || t.count >= file.PieceRecords || t.size >= file.PieceBytes
}

func (t *textRows) finish(idle bool) Piece {
	piece := t.Piece(idle)
	if t.count, t.size = 0, 0; t.filler != nil {
		piece.Payloads = t.filler.payloads(t.columns.Finish())
	}
	return piece
}

func (t *textRows) fill(cells []cell) {
	row, columns := t.columns.Begin()
	f, sound := t.filler, true
	for i := range f.sources {
		s := &f.sources[i]
		value := s.constant
		if m := s.member; m != nil {
			if r := &t.readers[i]; r.plain && r.Set(cells[m.column].Text, !m.guessed && m.mark != ',', &columns[i], row) {
				if m.versions != nil && columns[i].Kind == datatype.KindF64 && !m.ownVersions.knows(cells[m.column].Text, r.Whole, r.Places) {
					t.in.noteVersion(m, cells[m.column].Text)
				}
				continue
			}
			if f.value = t.in.appendValue(f.value[:0], m, cells[m.column]); len(f.value) > 0 {
				value = f.value
			}
		}
		sound = f.spelled(s, value, t.in.Passed+1, t.columns, &columns[i]) && sound
	}
	if sound {
		f.lines.Append(row, int64(t.in.Passed)+1)
		t.columns.Commit()
		return
	}
	t.columns.Rollback()
	f.refuse(t.in.appendObject(nil, t.members, cells), t.in.Passed)
}
