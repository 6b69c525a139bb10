package datafile

import (
	"regexp"
	"slices"

	"nervix/runtime/text/csv"
)

// rowOfSums finds the row with which a spreadsheet opens or closes its table. Summed with the others, it doubles every total.
type rowOfSums struct {
	// line is that of the last row with such a label, and else 0. row is its number among the rows.
	line, row, rows int
	// labels are those of the last rows. One that comes again is a value like any other, unless it names a subtotal.
	labels []string
	// unjudged are the labels behind those. Most only seem to be the last ones, because the file is read in pieces.
	unjudged []rowLabel
	// opening is the label of the first row if it names a sum, and no other row has it. openingLine is its line.
	opening     string
	openingLine int
	// blanks counts the rows whose first cell is empty. bareLine is the line of the latest row, if it is one of them
	// and begins with a number, and else 0. firstBareLine is the same for the first row.
	blanks, bareLine, firstBareLine int
}

type rowLabel struct {
	text      string
	line, row int
}

const (
	// A row of sums has few rows and bytes behind it, such as a source. Only those within closingBytes are looked at.
	footerRows, closingBytes = 3, 1024
	longestLabel             = 40
)

// sumLabel has the words of spreadsheets in their common languages.
var sumLabel = regexp.MustCompile(`(?i)(?:^|\PL)(sub|sous-|zwischen|teil)?(?:gesamt|end|eind)?` +
	`(?:total[est]?|totalen|totaal|sum|summ[ae]|suma|somm[ae]|soma|gesamt|ergebnis|razem|toplam|celkem|итого?|всего)(?:\PL|$)|[合总總][计計]`)

// amount is a number with its marks and its sign of a currency.
var amount = regexp.MustCompile(`^\PL*\d\PL*$`)

// note takes each row that has cells, with the bytes that are read behind it.
func (r *rowOfSums) note(table *textTable, cells []cell, line, behind int) {
	if table.known != nil {
		return
	}
	r.rows, r.bareLine = r.rows+1, 0
	at := 0
	if !csv.HasText(cells[0].Text) {
		at = slices.IndexFunc(cells, func(c cell) bool { return csv.HasText(c.Text) })
		r.blanks++
	}
	closing := behind <= closingBytes
	if !closing {
		r.line, r.labels, r.unjudged = 0, r.labels[:0], r.unjudged[:0]
	}
	if at < 0 || len(cells[at].Text) > longestLabel {
		return
	}
	switch text := cells[at].Text; {
	case r.rows == 1 && sumLabel.Match(text):
		r.opening, r.openingLine = string(text), line
	case r.rows == 1 && at > 0 && amount.Match(text):
		r.firstBareLine = line
	case string(text) == r.opening:
		r.opening = ""
	case closing && at > 0 && amount.Match(text):
		r.bareLine = line
	}
	if !closing {
		return
	}
	if r.unjudged = append(r.unjudged, rowLabel{string(cells[at].Text), line, r.rows}); len(r.unjudged) == closingBytes {
		r.judge()
	}
}

func (r *rowOfSums) judge() {
	for _, label := range r.unjudged {
		switch found := sumLabel.FindStringSubmatch(label.text); {
		case found == nil:
		case found[1] == "" && slices.Contains(r.labels, label.text):
			r.line = 0
		default:
			r.line, r.row, r.labels = label.line, label.row, append(r.labels[max(0, len(r.labels)-closingBytes):], label.text)
		}
	}
	r.unjudged = r.unjudged[:0]
}

// tell comes at the end of the table.
func (r *rowOfSums) tell(in *Input) {
	r.judge()
	if r.rows < 2 || len(in.table.names) < 2 {
		return
	}
	if r.opening != "" {
		in.notice(signLabelOfSums, r.openingLine, r.opening)
	}
	if r.line > 0 && r.row > 1 && r.rows-r.row <= footerRows {
		in.notice(signLabelOfSums, r.line, r.labels[len(r.labels)-1])
	}
	if r.bareLine > 0 && r.blanks == 1 && r.rows > 2 {
		in.notice(signBareLastRow, r.bareLine, in.table.names[0])
	}
	if r.firstBareLine > 0 && r.blanks == 1 && r.rows > 2 {
		in.notice(signBareFirstRow, r.firstBareLine, in.table.names[0])
	}
	*r = rowOfSums{}
}
