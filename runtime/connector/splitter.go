package connector

import (
	"bytes"
	"encoding/json"
	"strings"

	"nervix/runtime/text/charset"
)

// Splitter finds the records of a JSON text that arrives in parts: values one behind the other, and the
// elements of arrays at the top. It follows brackets and strings; the decoder judges the rest.
//
// A valid value is never cut. A damaged one ends before the first line that looks like the next record, so
// that it costs no neighbour. No byte is scanned more than twice.
type Splitter struct {
	// Elements tells that an array at the top holds records.
	Elements bool
	inArray  bool
	cursor
	// damaged is the index up to which a damaged value was scanned.
	damaged int
	// open tells that the cursor is inside of value.
	open  bool
	value value
}

// cursor is an index in the text, with its place in the body.
type cursor struct {
	at int
	Start
}

// value is the state of the record that is being scanned.
type value struct {
	begin cursor
	// restart is the first later line that looks like a record; its index is 0 without one.
	restart cursor
	depth   int
	objects uint64 // a bit for each open bracket, the innermost lowest; set for an object
	last    byte   // the last byte outside of strings that is not blank
	line    int    // the line of last
	quoted  bool
	escaped bool
	plain   bool // no JSON container: it ends with its line
}

const blanks = " \t\r\n"

func isBlank(b byte) bool { return b == ' ' || b == '\n' || b == '\r' || b == '\t' }

func (c *cursor) step(b byte) {
	c.at++
	if b == '\n' {
		c.Lines, c.Characters = c.Lines+1, 0
	} else if b&0xc0 != 0x80 {
		c.Characters++
	}
}

// Next returns the next record and its start, or nil if the text holds no further complete record. The caller may append to
// the text between calls, and sets end once the text is complete.
func (s *Splitter) Next(text []byte, end bool) ([]byte, Start) {
	if !s.open && !s.begin(text, end) {
		return nil, s.Start
	}
	v := &s.value
	if !s.scan(text) {
		if !end {
			return nil, s.Start
		}
		if v.depth > 0 && v.restart.at > 0 {
			s.rewind()
		} else if v.depth > 0 {
			s.inArray = false // the failure of this record tells that the body is cut short
		}
	}
	s.open = false
	return bytes.TrimRight(text[v.begin.at:s.at], blanks), v.begin.Start
}

// begin skips what lies between records, and reports whether one begins.
func (s *Splitter) begin(text []byte, end bool) bool {
	for s.at < len(text) {
		b := text[s.at]
		if b == '[' && !s.inArray && s.Elements {
			if label, known := isLabel(text[s.at+1:], end); label || !known {
				s.open, s.value = known, value{begin: s.cursor, line: s.Lines, plain: true}
				return known
			}
		}
		switch {
		case isBlank(b), s.inArray && b == ',':
		case s.inArray && b == ']', !s.inArray && s.Elements && b == '[':
			s.inArray = !s.inArray
		case b == charset.Mark[0] && !end && len(text)-s.at < len(charset.Mark):
			return false
		case bytes.HasPrefix(text[s.at:], []byte(charset.Mark)):
			s.at += len(charset.Mark)
			continue
		default:
			s.open, s.value = true, value{begin: s.cursor, line: s.Lines}
			return true
		}
		s.step(b)
	}
	return false
}

// isLabel reports whether the text behind a bracket is that of a log line, such as [INFO] or [2026-01-01 12:00], and
// no array. known is false while more text is needed.
func isLabel(text []byte, end bool) (label, known bool) {
	const longest = 64
	word := bytes.IndexAny(text[:min(len(text), longest)], blanks+`"{[],`)
	if word < 0 {
		return false, end || len(text) >= longest
	}
	return word > 0 && text[word] != ',' && !json.Valid(text[:word]), true
}

// scan moves to the end of the open record, and reports whether the text holds it.
func (s *Splitter) scan(text []byte) bool {
	v := &s.value
	for _, b := range text[s.at:] {
		switch {
		case b == '\n':
			if v.quoted, v.escaped = false, false; v.depth == 0 {
				return true
			}
		case v.quoted:
			v.quoted, v.escaped = v.escaped || b != '"', !v.escaped && b == '\\'
		case v.plain || isBlank(b):
		case v.depth == 0 && s.endsBefore(b):
			return true
		case v.line != s.Lines && s.breaksAt(b):
			s.rewind()
			return true
		case v.depth == 0 && !s.inArray && b != '{' && b != '[':
			v.plain = true
		default:
			v.follow(b)
			v.line = s.Lines
		}
		s.step(b)
	}
	return false
}

// endsBefore reports whether a byte outside of all brackets is no part of the open record.
func (s *Splitter) endsBefore(b byte) bool {
	if s.inArray {
		return b == ',' || b == ']'
	}
	return s.at > s.value.begin.at && (b == '{' || b == '[')
}

// breaksAt looks at the first byte of a line inside of brackets. It reports whether the line looks like a
// record and cannot continue the open one.
func (s *Splitter) breaksAt(b byte) bool {
	v := &s.value
	if s.Characters > v.begin.Characters || strings.IndexByte(`"}],:`, b) >= 0 {
		return false
	}
	if v.restart.at == 0 {
		v.restart = s.cursor
	}
	valueIsDue := v.last == ':' || v.last == '[' || v.last == ',' && v.objects&1 == 0
	return !valueIsDue || s.at < s.damaged
}

// rewind ends a damaged record at its restart.
func (s *Splitter) rewind() { s.damaged, s.cursor = max(s.damaged, s.at), s.value.restart }

func (v *value) follow(b byte) {
	switch v.last = b; b {
	case '"':
		v.quoted = true
	case '{':
		v.depth, v.objects = v.depth+1, v.objects<<1|1
	case '[':
		v.depth, v.objects = v.depth+1, v.objects<<1
	case '}', ']':
		v.depth, v.objects = max(v.depth-1, 0), v.objects>>1
	}
}

// Discard returns how many leading bytes the splitter no longer needs. The caller must remove them from the text before it
// calls Next again.
func (s *Splitter) Discard() int {
	done := s.at
	if v := &s.value; s.open {
		done = v.begin.at
		v.begin.at, v.restart.at = 0, max(v.restart.at-done, 0)
	}
	s.at, s.damaged = s.at-done, max(s.damaged-done, 0)
	return done
}

// TookLine reports whether the last record had a line to itself, with no array before it.
func (s *Splitter) TookLine(text []byte) bool {
	begin := s.value.begin
	return !s.inArray && begin.Characters == 0 && begin.Lines == s.Lines && (s.at == len(text) || text[s.at] == '\n') &&
		bytes.IndexByte(text[:begin.at], ']') < 0
}

// InArray reports whether an array at the top is open.
func (s *Splitter) InArray() bool { return s.inArray }

// Scanned is the index in the text behind the last record.
func (s *Splitter) Scanned() int { return s.at }

// FirstMessage returns the bytes and the lines before the second syslog message of a text.
func FirstMessage(text []byte) (size, lines int) {
	for line := range bytes.Lines(text) {
		if lines > 0 && beginsWithPriority(line) {
			break
		}
		size, lines = size+len(line), lines+1
	}
	return size, lines
}

// beginsWithPriority reports whether a line begins like "<165>".
func beginsWithPriority(line []byte) bool {
	end := bytes.IndexByte(line[:min(len(line), len("<191>"))], '>')
	return end > 1 && line[0] == '<' && len(bytes.Trim(line[1:end], "0123456789")) == 0
}
