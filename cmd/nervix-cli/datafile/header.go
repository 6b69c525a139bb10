package datafile

import (
	"bytes"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"nervix/generated/revision"
	"nervix/runtime/codec/file"
	textcodec "nervix/runtime/codec/text"
)

// layout is how a table begins.
type layout struct {
	separator byte
	// rows are the first ones; that at the index first is the header, or the first record if the table is headless.
	rows     []row
	first    int
	headless bool
	// start is the index in the text behind comments and the line sep=; of spreadsheets.
	start int
	// fit tells how well the first row does: by the wanted names that it has, the rows of its width behind it, and its width.
	fit [3]int
	// single tells that the table has one column, although its rows have a separator.
	single bool
	// doubts are the guesses that could be wrong.
	doubts []string
	// fault is the number of a line whose quotes hide how the table begins; 0 without one.
	fault int
}

// findLayout finds the separator and the row that names the columns. wanted are the fields that tell it from a title.
func findLayout(text []byte, ended bool, format Format, wanted []revision.WireField, o *Options) layout {
	separators, start := ",;\t|", 0
	if line, size := file.FirstLine(text, ended); len(line) == len("sep=;") && bytes.EqualFold(line[:4], []byte("sep=")) {
		separators, start = string(line[4:]), size
	} else if format == TSV {
		separators = "\t"
	}
	if o.Separator != 0 {
		separators = string([]byte{o.Separator})
	}
	top := head{text, ended, o.NoQuotes}
	attached, last, end := start, start, start
	if o.Skip == nil {
		attached, last, end = top.comments(start)
	}
	l := top.bestLayout(end, separators, wanted, o.Skip != nil)
	if end > last {
		if commented := top.bestLayout(last, separators, wanted, true); commented.beginsWithHash(&l) {
			if l = commented; attached < last && l.fit[0] == 0 && !l.evident(0) {
				l = top.bestLayout(attached, separators, wanted, false)
			}
		}
	}
	if len(l.rows) > 0 && l.fit[0] == 0 && o.Skip == nil {
		l.passTitles()
		if o.Separator == 0 && len(separators) > 1 && l.isOneColumn() {
			if l.separator != ',' || l.fit[1] == len(l.rows)-1 { // 1,5 and 3 are numbers for certain
				l.doubt(signOneColumn, shown([]byte{l.separator}))
			}
			l.separator, l.single, l.first, l.fit = unusedSeparator(l.separator), true, 0, [3]int{0, 0, 1}
			l.rows = top.rows(l.start, l.separator)
		}
	}
	if len(l.rows) > 2 && o.Skip == nil && l.mayHaveTitle() {
		l.doubt(signLoneFirstLine)
	}
	if o.Header != nil {
		l.headless = !*o.Header
	} else if len(l.rows) > 0 && l.fit[0] == 0 {
		l.judgeHeader()
	}
	l.judgeFault(top, o.Skip == nil)
	// No line is left out in silence.
	if before := text[:l.firstRow().from]; len(bytes.Trim(before[start:], " \t\r\n"+separators)) > 0 && o.Skip == nil {
		l.doubt(signTitle, countLines(bytes.TrimRight(before, "\r\n"))+1)
	}
	return l
}

// firstRow returns the header or the first record; an empty row if there is none.
func (l *layout) firstRow() row {
	if len(l.rows) == 0 {
		return row{from: l.start, end: l.start}
	}
	return l.rows[l.first]
}

// judgeFault decides on a line with a fault in its quotes that stands right before the first row. Above records it is
// one of them, and fails as any other would. Above a sure header it may be a title. Else it may be the header itself.
func (l *layout) judgeFault(top head, titles bool) {
	from, end := l.start, len(top.text)
	if l.first > 0 {
		from = l.rows[l.first-1].end
	}
	if len(l.rows) > 0 {
		end = l.rows[l.first].from
	}
	at, line := top.fault(from, end, l.separator)
	switch narrower := bytes.Count(line, []byte{l.separator})+1 < len(l.firstRow().cells); {
	case line == nil:
	case len(l.rows) > 0 && l.headless:
		l.rows[l.first].from = at
	case len(l.rows) == 0 || !titles || !narrower && l.fit[0] == 0 && !l.evident(l.first) && !l.plausible(l.first):
		l.fault = countLines(top.text[:at]) + 1
	}
}

func (l *layout) doubt(g guess, arguments ...any) { l.doubts = append(l.doubts, g.with(arguments...)) }

func unusedSeparator(used byte) byte {
	if used == ',' {
		return ';'
	}
	return ','
}

// comments returns the places at which the last of the leading lines with # begins and ends. From attached on, they
// all could be rows.
func (h head) comments(at int) (attached, last, end int) {
	for attached, last, end = at, at, at; ; {
		line, size := file.FirstLine(h.text[at:], h.ended)
		if size == 0 || len(bytes.TrimSpace(line)) > 0 && line[0] != '#' {
			return attached, last, end
		}
		if at += size; len(line) > 0 && line[0] == '#' {
			if last, end = at-size, at; !isAttached(string(line)) {
				attached = end
			}
		}
	}
}

// isAttached reports whether the # that begins a text may be a part of a value, as in #1001.
func isAttached(text string) bool {
	return !strings.HasPrefix(text, "# ") && !strings.HasPrefix(text, "##")
}

// beginsWithHash reports whether a first row that begins with # belongs to the table, as "#,name", "# x,y" or "#7,5" may.
// rest is the layout of what follows it.
func (l *layout) beginsWithHash(rest *layout) bool {
	if len(l.rows) == 0 || l.fit[0] < rest.fit[0] {
		return false
	}
	first := l.rows[0].cells[0]
	attached := isAttached(first) && !strings.Contains(first, ":")
	switch {
	case l.fit[0] > rest.fit[0]:
		return true
	case len(l.rows) == 1:
		return attached
	case rest.fit[0] > 0, rest.fit[2] > len(l.rows[0].cells), l.rows[0].alike(l.rows[1:2]) == 0:
		return false
	}
	return l.rows[1].hasValue() && l.evident(0) || attached && !l.evident(1) && !l.plausible(1)
}

// bestLayout tries each separator, and each of the first rows as the header unless it is fixed.
func (h head) bestLayout(start int, separators string, wanted []revision.WireField, fixed bool) layout {
	best, rival := layout{separator: separators[0], start: start}, layout{}
	for _, separator := range []byte(separators) {
		own := layout{separator: separator, start: start, rows: h.rows(start, separator)}
		for i, r := range own.rows[:min(len(own.rows), file.SniffedLines)] {
			fit := [3]int{r.names(wanted)}
			if i > 0 && fixed || fit[0] == 0 && !mayBeHeader(own.rows, i) {
				continue
			}
			if fit[2] = r.filled(); len(r.cells) == 2 && r.cells[0] == "" && fit[2] == 1 {
				fit[2]++ // pandas and R give the column of their index no name
			}
			if fit[2] > 1 {
				fit[1] = r.alike(own.rows[i:])
			}
			if slices.Compare(fit[:], own.fit[:]) > 0 {
				own.first, own.fit = i, fit
			}
		}
		// Where commas part the digits of numbers, they can outnumber the separators.
		outnumbered := separator != ',' && best.separator == ',' && len(best.rows) > 0 && own.fit[1] > 1 && own.fit[0] == best.fit[0] &&
			own.fit[1] >= best.fit[1] && best.rows[best.first].splits(separator) && own.rows[own.first].hasValue()
		if slices.Compare(own.fit[:], best.fit[:]) > 0 || outnumbered {
			best, own = own, best
		}
		if slices.Compare(own.fit[:], rival.fit[:]) > 0 {
			rival = own
		}
	}
	if rival.fit[1] > 1 && rival.fit[0] == best.fit[0] && rival.fit[1] == best.fit[1] {
		best.doubt(signRivalSeparator, shown([]byte{best.separator}), shown([]byte{rival.separator}))
	}
	return best
}

// mayBeHeader reports whether the rows before one can be titles. A spreadsheet fills a title up with empty cells.
// A row of several cells is one only if no other has its width, and the header has no number.
func mayBeHeader(rows []row, index int) bool {
	return !slices.ContainsFunc(rows[:index], func(title row) bool {
		return title.filled() > 1 && (title.alike(rows) > 1 || slices.ContainsFunc(rows[index].cells, isNumber))
	})
}

// passTitles moves on from a first row that is no evident header to a later one that is, as behind "Account,12345".
func (l *layout) passTitles() {
	if l.evident(l.first) {
		return
	}
	for i := l.first + 1; i < len(l.rows)-1; i++ {
		header, above, below := &l.rows[i], l.rows[l.first:i], l.rows[i+1:]
		if header.hasValue() || header.filled() < 2 || header.alike(below[:1]) == 0 {
			continue
		}
		otherWidth := header.alike(above) == 0 && header.alike(below) == len(below)
		unlike := !slices.ContainsFunc(above, below[0].resembles) && (otherWidth || above[0].hasValue())
		sparse := !slices.ContainsFunc(above, func(r row) bool { return r.hasValue() || r.filled() >= header.filled() })
		if l.evident(i) && (header.parted || unlike || sparse) || header.parted && (otherWidth || l.plausible(i) && !l.plausible(l.first)) {
			l.first, l.fit = i, [3]int{0, header.alike(l.rows[i:]), header.filled()}
			return
		}
	}
}

// isOneColumn reports whether a title is rather the header of cells such as a|b or 1,5.
func (l *layout) isOneColumn() bool {
	if l.first != 1 || l.rows[1].parted || len(l.rows[0].cells) > 1 || l.evident(1) || l.plausible(1) {
		return false
	}
	if l.separator == ',' {
		return !slices.ContainsFunc(l.rows[1:], func(r row) bool { return !textcodec.GroupedNumber.MatchString(strings.Join(r.cells, ",")) })
	}
	return l.separator != '\t' && (l.separator == '|' || !strings.Contains(l.rows[0].cells[0], " ") || l.fit[1] < len(l.rows)-1)
}

// mayHaveTitle reports whether only an empty line sets the first row of one column apart, where no width can tell a title.
func (l *layout) mayHaveTitle() bool {
	return l.first == 0 && len(l.rows[0].cells) == 1 && l.rows[1].parted && !l.rows[2].parted && !l.rows[1].hasValue()
}

// judgeHeader decides whether the first row is a record: it is one if it has the types of the others.
func (l *layout) judgeHeader() {
	first, below := &l.rows[l.first], l.rows[l.first+1:]
	like, null := first.hasValue(), false
	for column, own := range first.kinds {
		others := commonKind(below, column)
		null = null || own == noKind && first.cells[column] != "" && others > textKind
		like = like && (own == others || own == noKind || others == noKind || own != textKind && others == mixedKind && mostly(below, column, own) ||
			own == textKind && others == mixedKind && !mostly(below, column, numberKind))
	}
	switch {
	case like && (len(below) == 0 || !first.numbersColumns(&below[0])):
		l.headless = true
		l.doubt(signTypedFirstRow)
	case first.hasValue(), null, !first.provesHeader(below):
		l.doubt(signUnprovenHeader)
	}
}

// numbersColumns reports whether the numbers of a row are years, or count from 0, as those of the next one do not.
func (r *row) numbersColumns(next *row) bool {
	all := func(r *row, fits func(i, value int) bool) (count int) {
		for _, cell := range r.cells {
			if value, err := strconv.Atoi(cell); err == nil && fits(count, value) {
				count++
			} else if kind := kindOf(cell); kind != textKind && kind != noKind {
				return 0
			}
		}
		return count
	}
	isYear := func(_, value int) bool { return value >= 1800 && value <= 2200 }
	return all(r, isYear) > 0 && all(next, isYear) == 0 || all(r, func(i, value int) bool { return i == value }) > 1
}

// evident reports whether a row has only names, and one stands above a column of numbers, dates or truths.
func (l *layout) evident(index int) bool {
	r := &l.rows[index]
	for column, own := range r.kinds {
		if kind := commonKind(l.rows[index+1:], column); own == textKind && kind > textKind && kind != mixedKind {
			return !r.hasValue()
		}
	}
	return false
}

// nameLike tells a name from an odd value such as <5, ? or 5 kg.
var nameLike = regexp.MustCompile(`^[^\pL\pN]*\pL`)

// contrasts reports whether a row has a name above a column that is mostly numbers, dates or truths.
func (l *layout) contrasts(index int) bool {
	for column, own := range l.rows[index].kinds {
		for kind := numberKind; kind < mixedKind && own == textKind; kind++ {
			if mostly(l.rows[index+1:], column, kind) && nameLike.MatchString(l.rows[index].cells[column]) {
				return true
			}
		}
	}
	return false
}

// plausible reports whether a row of texts is spelled like a header: with a usual name, or unlike all values below it.
func (l *layout) plausible(index int) bool {
	for column, cell := range l.rows[index].cells {
		if isUsualName(cell) || spelledUnlike(cell, l.rows[index+1:], column) {
			return true
		}
	}
	return false
}

var noName = regexp.MustCompile(`^[0-9<[]|\d\d:\d\d|: `)

// isTable reports whether a text of an unknown format has a header of short names without numbers, and rows of its width.
func (l *layout) isTable(text []byte) bool {
	if len(l.rows) == 0 || l.fault > 0 {
		return false
	}
	below := len(l.rows) - l.first - 1
	// Files of a system have comments, and then lines of several widths that no header names.
	if text[0] == '#' && l.firstRow().from > 0 && l.fit[1] <= below && !l.single && !l.contrasts(l.first) && !l.plausible(l.first) {
		return false
	}
	alone := len(l.rows) == 1 && l.fit[2] > 1 && !bytes.Contains(bytes.TrimSpace(text), space)
	wide := (l.fit[1] > 1 || alone) && 2*(l.fit[1]-1) >= min(below, file.SniffedLines)
	return (wide || l.single && !bytes.Contains(text[:l.rows[0].end], space)) && !slices.ContainsFunc(l.rows[l.first].cells, func(name string) bool {
		return len(name) > 64 || noName.MatchString(name)
	})
}

// mayBeTable reports whether the lines of a text that has no header are rows of values rather than sentences.
func (l *layout) mayBeTable() bool {
	return l.fit[1] > 1 && l.fit[1] == len(l.rows)-l.first && !slices.ContainsFunc(l.rows[l.first].cells, func(cell string) bool { return strings.Count(cell, " ") > 1 })
}
