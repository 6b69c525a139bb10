package datafile

import (
	"bytes"
	"errors"

	"nervix/runtime/codec/file"
	"nervix/runtime/text/csv"
)

// joins looks for quotes that are meant as text, and make one row of several.
type joins struct {
	// separator is 0 where there is nothing to look for, or it is told.
	separator byte
	width     int
	// padded tells that a blank follows the separators of rows, as it does the commas of sentences.
	padded bool
	// sound counts the cells of several lines that looked like no rows, up to mostSound.
	sound int
}

// mostSound bounds the further lines that must look like rows in a table that has true texts of several lines.
const mostSound = 3

// note takes a row that stands behind some lines, and what its scan gave.
func (j *joins) note(in *Input, row []byte, cells []cell, err error, lines int) {
	if j.separator == 0 {
		return
	}
	tabs := j.separator == '\t' // many writers of such tables know no quoting
	stray := tabs && errors.Is(err, csv.ErrQuote)
	for column, c := range cells {
		if c.Quoted && bytes.ContainsAny(c.Text, "\r\n") {
			stray = stray || tabs || err != nil || j.holdsRows(c.Text, column)
		}
	}
	if stray {
		j.separator = 0
		in.notice(signQuoteAcrossLines, lines+1, countLines(bytes.TrimRight(row, "\r\n"))+1)
	}
}

// holdsRows reports whether most lines of a cell have the separators that they would have as rows.
func (j *joins) holdsRows(text []byte, column int) bool {
	lines, fitting := 0, 0
	for first, last := true, false; !last; first = false {
		line, size := file.FirstLine(text, true)
		text, last = text[size:], size == len(line)
		wanted := j.width - 1
		switch {
		case first:
			wanted -= column
		case last:
			wanted = column
		case len(line) == 0:
			continue
		}
		if lines++; bytes.Count(line, []byte{j.separator}) == wanted && (j.padded || wanted == 0 || bytes.Count(line, []byte{j.separator, ' '}) < wanted) {
			fitting++
		}
	}
	if 2*fitting > lines && fitting > 1+j.sound {
		return true
	}
	j.sound = min(j.sound+1, mostSound)
	return false
}
