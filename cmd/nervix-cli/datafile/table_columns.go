package datafile

import (
	"math"
	"unicode/utf8"

	"nervix/generated/datatype"
	"nervix/runtime/codec"
	"nervix/runtime/connector"
	"nervix/runtime/text/instant"
)

// textRows collects the rows of one piece of a table of text: in columns if it has a filler, and else as JSON objects.
type textRows struct {
	records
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
	plain    bool
	instants instant.Reader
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
	return s.member != nil && s.converted == nil && !s.field.Verbatim && !s.field.Decimal && !s.field.Date && s.field.Epoch == 0
}

// addRow adds a row of some bytes, and reports whether the piece is full.
func (t *textRows) addRow(cells []cell, size int) bool {
	if from := len(t.made); t.filler == nil {
		t.made = t.in.appendObject(t.made, t.members, cells)
		t.add(t.made[from:], connector.Start{Lines: t.in.lines})
	} else {
		t.fill(cells)
	}
	t.count, t.size = t.count+1, t.size+size
	return t.count >= pieceRecords || max(t.size, t.bytes) >= pieceBytes
}

func (t *textRows) finish(idle bool) Piece {
	piece := t.piece(idle)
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
			if r := &t.readers[i]; r.plain && r.read(t.in, m, cells[m.column].Text, &columns[i], row) {
				continue
			}
			if f.value = t.in.appendValue(f.value[:0], m, cells[m.column]); len(f.value) > 0 {
				value = f.value
			}
		}
		sound = f.spelled(s, value, t.in.lines+1, t.columns, &columns[i]) && sound
	}
	if sound {
		t.columns.Commit()
		return
	}
	t.columns.Rollback()
	f.refuse(t.in.appendObject(nil, t.members, cells), t.in.lines)
}

// read writes a cell that leaves no doubt, and reports whether it was one.
func (r *cellReader) read(in *Input, m *member, text []byte, to *codec.Column, row int) bool {
	switch {
	case len(text) == 0:
	case to.Kind == datatype.KindString:
		if utf8.Valid(text) {
			to.Text = append(to.Text, text...)
			return to.EndText(row)
		}
	case to.Kind <= datatype.KindI64:
		magnitude, places, is := shortNumber(text)
		return is && places == 0 && to.SetInteger(row, magnitude, text[0] == '-')
	case to.Kind == datatype.KindF64:
		magnitude, places, is := shortNumber(text)
		if !is || places > 0 && (m.guessed || m.mark == ',') {
			return false
		}
		value := float64(magnitude) / math.Pow10(places) // both are exact, so it is rounded once
		if text[0] == '-' {
			value = -value
		}
		to.Set64(row, math.Float64bits(value))
		in.noteVersion(m, text)
		return true
	case to.Kind == datatype.KindDatetime:
		at, is := r.instants.Parse(text)
		to.Set64(row, uint64(at))
		return is
	}
	return false
}

// shortNumber reads the digits of a number as JSON spells it, if it has no exponent and a float gives all of them back.
func shortNumber(text []byte) (magnitude uint64, places int, is bool) {
	if text[0] == '-' {
		text = text[1:]
	}
	if len(text) == 0 || len(text) > decimalDigits || text[0] == '0' && len(text) > 1 && text[1] != '.' {
		return 0, 0, false
	}
	for at, b := range text {
		switch {
		case b-'0' <= 9:
			magnitude = magnitude*10 + uint64(b-'0')
		case b != '.' || places > 0 || at == 0 || at == len(text)-1:
			return 0, 0, false
		default:
			places = len(text) - at - 1
		}
	}
	return magnitude, places, true
}
