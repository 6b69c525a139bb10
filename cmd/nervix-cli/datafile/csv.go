package datafile

import (
	"bytes"
	"strings"

	"nervix/generated/failure"
	"nervix/runtime/text/charset"
)

// delimited scans CSV as RFC 4180 has it, with any line end and with quotes inside of unquoted cells.
// Package encoding/csv does not tell "" from no value, and cannot stop at the last whole row of a pipe.
type delimited struct {
	separator byte
	// padded tells that a blank behind a separator belongs to it.
	padded bool
	// noQuotes tells that a quote is a character like any other.
	noQuotes bool
	// unquoted holds the cells of the row whose quotes were doubled.
	unquoted []byte
}

var errQuote = &failure.MalformedPayload{Format: "CSV", Reason: "a quoted cell does not end with its quote"}

func (d *delimited) scan(text []byte, ended bool, to []cell) ([]cell, int, error) {
	d.unquoted = d.unquoted[:0]
	at, filled := len(text)-len(charset.TrimMark(text)), false
	for {
		var c cell
		if at < len(text) && text[at] == '"' && !d.noQuotes {
			closed := false
			if c, at, closed = d.quotedCell(text, at+1); !closed || at < len(text) && !d.ends(text[at]) {
				if !closed && !ended {
					return to[:0], 0, nil
				}
				// The next line is likelier a row than the rest of this one.
				_, size := firstLine(text, ended)
				return to[:0], size, errQuote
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

func isNumber(text string) bool {
	_, is := appendNumber(nil, []byte(text))
	return is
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
