package datafile

import (
	"bytes"
	"regexp"
	"slices"
)

// rowOfSums finds the row with which a spreadsheet closes its table. Summed with the others, it doubles every total.
type rowOfSums struct {
	// line is that of the last row with such a label, and else 0. row is its number among the rows.
	line, row, rows int
	// labels are those of the last rows. One that comes again is a value like any other, unless it names a subtotal.
	labels []string
}

const (
	// A row of sums has few rows and bytes behind it, such as a source. Only those within closingBytes are looked at.
	footerRows, closingBytes = 3, 1024
	longestLabel             = 40
)

// sumLabel has the words of spreadsheets in their common languages.
var sumLabel = regexp.MustCompile(`(?i)(?:^|\PL)(sub|sous-|zwischen|teil)?(?:gesamt|end|eind)?` +
	`(?:total[est]?|totalen|totaal|sum|summ[ae]|suma|somm[ae]|soma|gesamt|ergebnis|razem|toplam|celkem|итого?|всего)(?:\PL|$)|[合总總][计計]`)

// note takes each row that has cells, with the bytes that are read behind it.
func (r *rowOfSums) note(table *textTable, cells []cell, line, behind int) {
	if r.rows++; behind > closingBytes || table.known != nil {
		r.line, r.labels = 0, r.labels[:0]
		return
	}
	at := slices.IndexFunc(cells, func(c cell) bool { return len(bytes.TrimSpace(c.Text)) > 0 })
	if at < 0 || len(cells[at].Text) > longestLabel {
		return
	}
	label := string(cells[at].Text)
	switch found := sumLabel.FindStringSubmatch(label); {
	case found == nil:
	case found[1] == "" && slices.Contains(r.labels, label):
		r.line = 0
	default:
		r.line, r.row, r.labels = line, r.rows, append(r.labels[max(0, len(r.labels)-closingBytes):], label)
	}
}

// tell comes at the end of the table.
func (r *rowOfSums) tell(in *Input) {
	if r.line > 0 && r.row > 1 && r.rows-r.row <= footerRows && len(in.table.names) > 1 {
		in.notice("the row in line %d begins with '%s' and counts like any other; if it holds sums, --where can leave it out", r.line, r.labels[len(r.labels)-1])
		r.line = 0
	}
}
