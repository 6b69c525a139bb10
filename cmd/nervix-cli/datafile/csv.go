package datafile

import (
	"fmt"
	"strings"

	"nervix/runtime/codec/file"
	textcodec "nervix/runtime/codec/text"
	"nervix/runtime/text/csv"
)

// cell is one value of a row of any table.
type cell = csv.Cell

// delimited scans the rows of a CSV file. A blank row has no cells.
type delimited struct{ csv.Scanner }

func (d *delimited) scan(text []byte, ended bool, to []cell) ([]cell, int, error) {
	to, size, err := d.Scan(text, ended, to)
	if err != nil {
		// The next line is likelier a row than the rest of this one.
		_, size = file.FirstLine(text, ended)
	}
	if csv.Blank(to) {
		return to[:0], size, err
	}
	for i := range to {
		if text := to[i].Text; len(text) > 0 && text[0] == '\'' && isFormula(text) {
			to[i].Text = text[1:]
		}
	}
	return to, size, nil
}

// distinct adds the number of its column to each name that is taken, or that an earlier column has.
func distinct(names []string, taken map[string]bool) []string {
	for i := range names {
		for taken[names[i]] {
			names[i] = fmt.Sprintf("%s_%d", strings.TrimPrefix(names[i]+"_column", "_"), i+1)
		}
		taken[names[i]] = true
	}
	return names
}

func isNumber(text string) bool {
	_, is := textcodec.AppendNumber(nil, []byte(text))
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
