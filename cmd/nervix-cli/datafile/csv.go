package datafile

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/text/charset"
)

// delimited scans CSV as RFC 4180 has it, with any line end and with quotes inside of unquoted cells.
// Package encoding/csv does not tell "" from no value, and cannot stop at the last whole row of a pipe.
type delimited struct {
	separator byte
	// padded tells that a blank behind a separator belongs to it.
	padded bool
	// unquoted holds the cells of the row whose quotes were doubled.
	unquoted []byte
}

func (d *delimited) scan(text []byte, ended bool, to []cell) ([]cell, int, error) {
	d.unquoted = d.unquoted[:0]
	at, filled := len(text)-len(charset.TrimMark(text)), false
	for {
		var c cell
		if at < len(text) && text[at] == '"' {
			closed := false
			if c, at, closed = d.quotedCell(text, at+1); !closed || at < len(text) && !d.ends(text[at]) {
				if !closed && !ended {
					return to[:0], 0, nil
				}
				// The next line is likelier a row than the rest of this one.
				_, size := firstLine(text, ended)
				return to[:0], size, &failure.MalformedPayload{Format: "CSV", Reason: "a quoted cell does not end with its quote"}
			}
		} else {
			from := at
			for at < len(text) && !d.ends(text[at]) {
				at++
			}
			c.text = text[from:at]
		}
		c.text = unguarded(c.text)
		to, filled = append(to, c), filled || c.quoted || len(bytes.TrimSpace(c.text)) > 0
		switch {
		case at < len(text) && text[at] == d.separator:
			if at++; d.padded && at < len(text) && text[at] == ' ' {
				at++
			}
			continue
		case !ended && (at == len(text) || at == len(text)-1 && text[at] == '\r'):
			return to[:0], 0, nil
		case bytes.HasPrefix(text[at:], []byte("\r\n")):
			at++
		}
		if !filled {
			to = to[:0]
		}
		return to, min(at+1, len(text)), nil
	}
}

func (d *delimited) ends(b byte) bool { return b == d.separator || b == '\n' || b == '\r' }

// quotedCell scans from behind an opening quote to behind the closing one.
func (d *delimited) quotedCell(text []byte, at int) (c cell, end int, closed bool) {
	begin, from := at, len(d.unquoted)
	for {
		size := bytes.IndexByte(text[at:], '"')
		if size < 0 {
			return c, len(text), false
		}
		end = at + size + 1
		if end < len(text) && text[end] == '"' {
			d.unquoted, at = append(d.unquoted, text[at:end]...), end+1
			continue
		}
		if at == begin {
			return cell{text[at : end-1], true}, end, true
		}
		d.unquoted = append(d.unquoted, text[at:end-1]...)
		return cell{d.unquoted[from:], true}, end, true
	}
}

// header is a row that may name the columns.
type header struct {
	separator byte
	padded    bool // every separator has a blank behind it
	names     []string
	size      int // of the text up to its end
	titles    int // rows before it
	// fit tells how well it does: by the wanted names that it has, the rows of its width behind it, and its width.
	fit [3]int
}

var (
	commaNumber   = regexp.MustCompile(`(?m)(?:^|;) *"?-?[\d.]+,\d+"? *(?:;|\r|$)`)
	noName        = regexp.MustCompile(`^[0-9<[]|\d\d:\d\d|: `)
	groupedNumber = regexp.MustCompile(`^[-+]?(?:\d+|[1-9]\d{0,2}(?:\.\d{3})+)(?:,\d+)?(?:[eE][-+]?\d+)?$`)
)

// table returns the table of a header. The text at hand tells whether its numbers have decimal commas.
func (h *header) table(text []byte) *textTable {
	taken, written := map[string]bool{"": true}, slices.Clone(h.names)
	for i, name := range h.names {
		if taken[name] {
			h.names[i] = fmt.Sprintf("%s_%d", strings.TrimPrefix(name+"_column", "_"), i+1)
		}
		taken[h.names[i]] = true
	}
	return &textTable{scanner: &delimited{separator: h.separator, padded: h.padded}, names: h.names, header: written, decimalComma: h.separator == ';' && commaNumber.Match(text)}
}

// noNumber stands for a cell that the decoder must refuse.
var noNumber = []byte("?")

// isCode reports whether digits would not come back the same from a number, as 007, +49 and 12E5 do not.
func isCode(text []byte) bool {
	digits := bytes.TrimPrefix(text, []byte("-"))
	whole, rest := leadingDigits(digits)
	return text[0] == '+' || len(whole) > 1 && (whole[0] == '0' || len(rest) > 1 && rest[0]|0x20 == 'e' && rest[1]-'0' <= 9)
}

// withDecimalPoint rewrites 1.234,5 as 1234.5. What is no such number becomes none of any kind.
func withDecimalPoint(text []byte) []byte {
	if !groupedNumber.Match(text) {
		return noNumber
	}
	return bytes.Replace(bytes.ReplaceAll(text, []byte("."), nil), []byte(","), []byte("."), 1)
}

// bestHeader finds the separator and the row that names the columns. Titles and the line sep=; of spreadsheets may stand before it.
func bestHeader(text []byte, ended bool, format Format, wanted []revision.WireField) header {
	separators, skipped := ",;\t|", 0
	if line, size := firstLine(text, ended); len(line) == len("sep=;") && bytes.EqualFold(line[:4], []byte("sep=")) {
		separators, skipped = string(line[4:]), size
	} else if format == TSV {
		separators = "\t"
	}
	best := header{separator: separators[0], size: skipped}
	for _, separator := range []byte(separators) {
		rows := firstRows(text, skipped, ended, separator)
		for i, row := range rows[:min(len(rows), sniffedLines)] {
			for _, field := range wanted {
				if find(row.names, field.Name) >= 0 {
					row.fit[0]++
				}
			}
			if row.titles = i; row.fit[0] == 0 && !mayBeHeader(rows, i) {
				continue
			}
			if row.fit[2] = len(row.filled()); row.fit[2] > 1 {
				row.fit[1] = row.alike(rows[i:])
			}
			if slices.Compare(row.fit[:], best.fit[:]) > 0 {
				best = row
			}
		}
	}
	return best
}

// mayBeHeader reports whether the rows before one can be titles. A spreadsheet fills a title up with empty cells.
// A row of several cells is one only if no other has its width, and the header has no number.
func mayBeHeader(rows []header, index int) bool {
	return !slices.ContainsFunc(rows[:index], func(title header) bool {
		return len(title.filled()) > 1 && (title.alike(rows) > 1 || slices.ContainsFunc(rows[index].names, isNumber))
	})
}

// alike counts the rows of the same width.
func (h *header) alike(rows []header) (count int) {
	for _, row := range rows {
		if width := len(h.names); len(row.names) >= width && strings.Join(row.names[width:], "") == "" {
			count++
		}
	}
	return count
}

func (h *header) filled() []string {
	return slices.DeleteFunc(slices.Clone(h.names), func(name string) bool { return name == "" })
}

func isNumber(text string) bool {
	_, is := appendNumber(nil, []byte(text))
	return is
}

// firstRows returns the first rows from an index on, without empty ones.
func firstRows(text []byte, at int, ended bool, separator byte) []header {
	var rows []header
	scanner := &delimited{separator: separator}
	for len(rows) < 2*sniffedLines {
		cells, size, err := scanner.scan(text[at:], ended, nil)
		if at += size; size == 0 {
			break
		}
		if err != nil || len(cells) == 0 {
			continue
		}
		tight := func(c cell) bool { return c.quoted || !bytes.HasPrefix(c.text, space) }
		row := header{separator: separator, size: at, padded: len(cells) > 1 && !slices.ContainsFunc(cells[1:], tight)}
		for _, c := range cells {
			row.names = append(row.names, strings.TrimSpace(string(c.text)))
		}
		rows = append(rows, row)
	}
	return rows
}

// looksLikeTable reports whether a text has a header of short names without numbers, and rows of its width.
func looksLikeTable(text []byte) bool {
	best := bestHeader(text, true, CSV, nil)
	rows := firstRows(text, best.size, true, best.separator)
	alone := len(rows) == 0 && best.titles == 0 && best.fit[2] > 1 && !bytes.Contains(bytes.TrimSpace(text), space)
	return (best.fit[1] > 1 || alone) && 2*(best.fit[1]-1) >= min(len(rows), sniffedLines) && !slices.ContainsFunc(best.names, func(name string) bool {
		return len(name) > 64 || noName.MatchString(name)
	})
}

// A spreadsheet runs a cell that begins like a formula. An apostrophe in front keeps it text, and reading takes the
// apostrophe away again.

// isFormula reports whether a text needs the apostrophe. Signed numbers and telephone numbers do not.
func isFormula[Text string | []byte](text Text) bool {
	for len(text) > 0 && text[0] == '\'' {
		text = text[1:]
	}
	if len(text) == 0 {
		return false
	}
	switch text[0] {
	case '=', '@', '\t', '\r':
		return true
	case '+', '-':
		return strings.Trim(string(text), "+-0123456789., ()") != "" && !isNumber(string(text))
	}
	return false
}

func unguarded(text []byte) []byte {
	if len(text) > 0 && text[0] == '\'' && isFormula(text) {
		return text[1:]
	}
	return text
}
