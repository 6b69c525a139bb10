package csv

import (
	"bytes"
	"slices"

	"nervix/generated/failure"
	"nervix/runtime/text/charset"
)

// Cell is one value of a row.
type Cell struct {
	Text []byte
	// Quoted tells an empty text from no value.
	Quoted bool
}

// Filled reports whether a cell holds more than blanks.
func (c Cell) Filled() bool { return c.Quoted || HasText(c.Text) }

// HasText reports whether a text holds more than blanks.
func HasText(text []byte) bool {
	return len(text) > 0 && (text[0]-'!' <= '~'-'!' || len(bytes.TrimSpace(text)) > 0)
}

// Blank reports whether no cell of a row is filled.
func Blank(row []Cell) bool { return !slices.ContainsFunc(row, Cell.Filled) }

// Scanner reads CSV as RFC 4180 has it, with any line end and with quotes inside of unquoted cells.
// Package encoding/csv does not tell "" from no value, and cannot stop at the last whole row of a pipe.
type Scanner struct {
	Separator byte
	// Padded tells that a blank behind a separator belongs to it.
	Padded bool
	// NoQuotes tells that a quote is a character like any other.
	NoQuotes bool
	// Most bounds the cells that a row gives, unless it is 0. Further ones are passed over.
	Most int
	// unquoted holds the cells of the row whose quotes were doubled.
	unquoted []byte
	stops    stops
}

type stops [mostStops]int32

const mostStops = 256

// ErrQuote is the only failure of Scan. It is shared, and must not be changed.
var ErrQuote = &failure.MalformedPayload{Format: "CSV", Reason: "a quoted cell does not end with its quote"}

// Scan appends the cells of the first row of a text, which are valid until the next call, and returns the size of the row.
// That is 0 if the text has not ended and the row may go on.
func (s *Scanner) Scan(text []byte, ended bool, to []Cell) ([]Cell, int, error) {
	if count := findStops(text[:min(len(text), longestPlain)], s.Separator, &s.stops); count > 0 {
		if size := s.plainSize(text, int(s.stops[count-1])); size > 0 {
			known, from := len(to), int32(0)
			to = slices.Grow(to, count)[:known+count]
			for i, stop := range s.stops[:count] {
				to[known+i], from = Cell{Text: text[from:stop]}, stop+1
			}
			return to, size, nil
		}
	} else if line, size := s.plainLine(text); size > 0 {
		for end := bytes.IndexByte(line, s.Separator); end >= 0; end = bytes.IndexByte(line, s.Separator) {
			to, line = append(to, Cell{Text: line[:end]}), line[end+1:]
		}
		return append(to, Cell{Text: line}), size, nil
	}
	s.unquoted = s.unquoted[:0]
	at := len(text) - len(charset.TrimMark(text))
	for {
		var c Cell
		if at < len(text) && text[at] == '"' && !s.NoQuotes {
			closed := false
			if c, at, closed = s.quotedCell(text, at+1); !closed && !ended {
				return to[:0], 0, nil
			} else if !closed || at < len(text) && !s.Ends(text[at]) {
				return to[:0], 0, ErrQuote
			}
		} else {
			from := at
			at = s.cellEnd(text, at)
			c.Text = text[from:at]
		}
		if s.Most == 0 || len(to) < s.Most {
			to = append(to, c)
		}
		switch {
		case at < len(text) && text[at] == s.Separator:
			if at++; s.Padded && at < len(text) && text[at] == ' ' {
				at++
			}
			continue
		case !ended && (at == len(text) || at == len(text)-1 && text[at] == '\r'):
			return to[:0], 0, nil
		case at+1 < len(text) && text[at] == '\r' && text[at+1] == '\n':
			at++
		}
		return to, min(at+1, len(text)), nil
	}
}

// longestPlain bounds the search for a line feed, which a text with other line ends would repeat for each row.
const longestPlain = 2048

// plainLine returns the first line and its size with its end, if only separators have a meaning in it; else 0.
func (s *Scanner) plainLine(text []byte) (line []byte, size int) {
	end := bytes.IndexByte(text[:min(len(text), longestPlain)], '\n')
	if end <= 0 || !s.mayBePlain(text) {
		return nil, 0
	}
	if line = text[:end]; line[end-1] == '\r' {
		line = line[:end-1]
	}
	if bytes.IndexByte(line, '"') >= 0 || bytes.IndexByte(line, '\r') >= 0 {
		return nil, 0
	}
	return line, end + 1
}

// plainSize is the size that plainLine returns, given the place of the first quote or line end.
func (s *Scanner) plainSize(text []byte, stop int) int {
	switch {
	case !s.mayBePlain(text):
	case text[stop] == '\n':
		return stop + 1
	case text[stop] == '\r' && stop+1 < len(text) && text[stop+1] == '\n':
		return stop + 2
	}
	return 0
}

func (s *Scanner) mayBePlain(text []byte) bool {
	return !s.Padded && (s.Most == 0 || s.Most > longestPlain) && text[0] != charset.Mark[0]
}

// Ends reports whether a byte ends a cell that has no quotes.
func (s *Scanner) Ends(b byte) bool { return b == s.Separator || b == '\n' || b == '\r' }

// quotedCell scans from behind an opening quote to behind the closing one.
func (s *Scanner) quotedCell(text []byte, at int) (c Cell, end int, closed bool) {
	begin, from := at, len(s.unquoted)
	for {
		size := bytes.IndexByte(text[at:], '"')
		if size < 0 {
			return c, len(text), false
		}
		end = at + size + 1
		if end < len(text) && text[end] == '"' {
			s.unquoted, at = append(s.unquoted, text[at:end]...), end+1
			continue
		}
		if at == begin {
			return Cell{text[at : end-1], true}, end, true
		}
		s.unquoted = append(s.unquoted, text[at:end-1]...)
		return Cell{s.unquoted[from:], true}, end, true
	}
}

// SeparatorOf reads a separator as people write it: one character of ASCII, or a tab as \t or by its name.
func SeparatorOf(text string) (separator byte, valid bool) {
	if text == "tab" || text == `\t` {
		return '\t', true
	}
	if len(text) != 1 {
		return 0, false
	}
	return text[0], text[0] < 0x80 && text[0] != '"' && text[0] != '\r' && text[0] != '\n'
}
