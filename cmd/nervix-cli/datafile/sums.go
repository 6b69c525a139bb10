package datafile

import (
	"bytes"
	"slices"
)

// rowOfSums finds the row with which a spreadsheet closes its table. Summed with the others, it doubles every total.
type rowOfSums struct {
	// line is that of the last row if it has such a label, and else 0.
	line  int
	label string
	// labelled counts the rows with such a label. Where several have one, it is a value like any other.
	rows, labelled int
}

var sumLabels = []string{"total", "totals", "grand total", "sum", "summe", "gesamt"}

// note takes each row that has cells.
func (r *rowOfSums) note(table *textTable, cells []cell, line int) {
	r.rows, r.line = r.rows+1, 0
	first := cells[0].Text
	if len(first) == 0 || table.known != nil || first[0]|0x20 != 't' && first[0]|0x20 != 's' && first[0]|0x20 != 'g' {
		return
	}
	word := bytes.TrimRight(first, ": ")
	if slices.ContainsFunc(sumLabels, func(label string) bool { return len(label) == len(word) && bytes.EqualFold(word, []byte(label)) }) {
		r.line, r.label, r.labelled = line, string(first), r.labelled+1
	}
}

// tell comes at the end of the table.
func (r *rowOfSums) tell(in *Input) {
	if r.line > 0 && r.labelled == 1 && r.rows > 1 && len(in.table.names) > 1 {
		in.notice("the last row, in line %d, begins with '%s' and counts like any other; if it holds sums, --where can leave it out", r.line, r.label)
		r.line = 0
	}
}
