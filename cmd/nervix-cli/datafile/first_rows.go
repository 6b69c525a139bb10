package datafile

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strings"

	"nervix/generated/revision"
	"nervix/runtime/codec/file"
	textcodec "nervix/runtime/codec/text"
	"nervix/runtime/text/csv"
)

// row is one of the first rows of a table.
type row struct {
	cells  []string
	kinds  []cellKind
	padded bool // every separator has a blank behind it
	// from and end are its place in the text. parted tells that an empty line stands before it.
	from, end int
	parted    bool
}

// cellKind is what a cell looks like, whatever the conventions of its file.
type cellKind uint8

const (
	noKind cellKind = iota
	textKind
	numberKind
	timeKind
	truthKind
	mixedKind
)

var (
	anyNumber = regexp.MustCompile(`^[-+]?[$€£]?\d[\d.,]* ?[%€]?$`)
	anyDate   = regexp.MustCompile(`^\d{1,4}[-/.]\d{1,2}[-/.]\d{1,4}(?:$|[ T]\d)|^\d\d?:\d\d`)
)

func kindOf(cell string) cellKind {
	_, isInstant := wholeStamp([]byte(cell))
	switch _, isTruth := textcodec.Truth([]byte(cell)); {
	case new(Options).isNull([]byte(cell), 0):
		return noKind
	case isInstant || anyDate.MatchString(cell):
		return timeKind
	case isNumber(cell) || anyNumber.MatchString(cell) || textcodec.Infinity([]byte(cell)) != "":
		return numberKind
	case isTruth:
		return truthKind
	}
	return textKind
}

// commonKind returns the kind of the values of a column.
func commonKind(rows []row, column int) (common cellKind) {
	for _, r := range rows {
		if column >= len(r.cells) {
			continue
		}
		kind := r.kinds[column]
		if common = cmp.Or(common, kind); kind != noKind && kind != common {
			return mixedKind
		}
	}
	return common
}

// mostly reports whether at least half of the values of a column have a kind.
func mostly(rows []row, column int, kind cellKind) bool {
	counts := map[bool]int{}
	for _, r := range rows {
		if column < len(r.cells) && r.kinds[column] != noKind {
			counts[r.kinds[column] == kind]++
		}
	}
	return counts[true] > 0 && counts[true] >= counts[false]
}

// names counts the fields that a row names.
func (r *row) names(fields []revision.WireField) (count int) {
	cells := map[string]bool{}
	for i := 0; i < len(r.cells) && len(fields) > 0; i++ {
		cells[r.cells[i]], cells[csv.Identifier(r.cells[i])], cells[csv.Latin(r.cells[i])] = true, true, true
	}
	delete(cells, "")
	for _, field := range fields {
		if cells[field.Name] || cells[csv.Identifier(field.Name)] {
			count++
		}
	}
	return count
}

// hasValue reports whether a cell is a number, a time or a truth.
func (r *row) hasValue() bool {
	return slices.ContainsFunc(r.kinds, func(kind cellKind) bool { return kind > textKind })
}

// splits reports whether a cell has another separator.
func (r *row) splits(separator byte) bool {
	return slices.ContainsFunc(r.cells, func(cell string) bool { return strings.IndexByte(cell, separator) >= 0 })
}

// resembles reports whether two rows have the same kinds in the same places.
func (r *row) resembles(other row) bool {
	return slices.EqualFunc(r.kinds, other.kinds, func(a, b cellKind) bool { return a == b || a == noKind || b == noKind })
}

// alike counts the rows of the same width.
func (r *row) alike(rows []row) (count int) {
	for _, other := range rows {
		if width := len(r.cells); len(other.cells) >= width && strings.Join(other.cells[width:], "") == "" {
			count++
		}
	}
	return count
}

func (r *row) filled() (count int) {
	for _, cell := range r.cells {
		if cell != "" {
			count++
		}
	}
	return count
}

// head is the text with which a table begins.
type head struct {
	text            []byte
	ended, noQuotes bool
}

// fault returns the first line between two indexes that has a fault in its quotes, and its index; nil without one.
func (h head) fault(at, end int, separator byte) (int, []byte) {
	scanner := &delimited{csv.Scanner{Separator: separator, NoQuotes: h.noQuotes}}
	for size := 1; at < end && size > 0; at += size {
		var err error
		if _, size, err = scanner.scan(h.text[at:], h.ended, nil); err != nil && size > 0 {
			return at, h.text[at : at+size]
		}
	}
	return 0, nil
}

// rows returns the first ones from an index on, without empty and faulty ones.
func (h head) rows(at int, separator byte) []row {
	var rows []row
	scanner := &delimited{csv.Scanner{Separator: separator, NoQuotes: h.noQuotes}}
	for parted := false; len(rows) < 3*file.SniffedLines; {
		cells, size, err := scanner.scan(h.text[at:], h.ended, nil)
		if at += size; size == 0 {
			break
		}
		if err != nil || len(cells) == 0 {
			parted = err == nil
			continue
		}
		tight := func(c cell) bool { return c.Quoted || !bytes.HasPrefix(c.Text, space) }
		r := row{from: at - size, end: at, parted: parted, padded: len(cells) > 1 && !slices.ContainsFunc(cells[1:], tight)}
		for _, c := range cells {
			cell := strings.TrimSpace(string(c.Text))
			r.cells, r.kinds = append(r.cells, cell), append(r.kinds, kindOf(cell))
		}
		rows, parted = append(rows, r), false
	}
	return rows
}
