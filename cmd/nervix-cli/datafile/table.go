package datafile

import (
	"bytes"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec/file"
	"nervix/runtime/text/csv"
)

// scanner finds the rows of a table of text.
type scanner interface {
	// scan appends the cells of the first row, and returns its bytes: 0 when the text does not hold all of it. An empty
	// line has no cells. The cells are valid until the next call.
	scan(text []byte, ended bool, to []cell) (cells []cell, size int, err error)
}

// textTable is a table of text whose header is done with.
type textTable struct {
	scanner
	names []string
	// header holds the cells of the header. It comes again where files were joined.
	header []string
	// lengths has a bit for that of each of them.
	lengths uint64
	// repeated tells that the last row was the header.
	repeated bool
	// surplus counts the empty cells that the last row had beyond the columns.
	surplus int
	// known are the columns of a format that fixes them. The first lines have no value for the rare ones.
	known []Column
	rare  map[string]bool
	// commas tells that numbers are guessed to have decimal commas. doubtful tells that the first ones leave room for the
	// other mark: they have both marks, or none that cannot group thousands.
	commas, doubtful bool
	// grouped tells of each column that its own numbers do, whatever the others have.
	grouped []bool
	joins   joins
}

// openTable reads the header. wanted are the fields that tell it from a title.
func (in *Input) openTable(wanted []revision.WireField) (*textTable, error) {
	if in.table != nil {
		return in.table, nil
	}
	if first, _ := file.FirstLine(in.Text, true); bytes.IndexByte(first, 0) >= 0 {
		return nil, in.Unusable("it is binary, or UTF-16 without a byte order mark; save it as UTF-8 text, or add --encoding utf-16le")
	}
	in.unicode = in.unicode || isUTF8(in.Text)
	switch in.Format {
	case Access:
		in.table = in.accessTable()
	case Text:
		if in.table = in.linesTable(); in.tabular {
			in.notice(signTabularLines)
		}
	default:
		l, err := in.layout(wanted)
		if err != nil {
			return nil, err
		}
		in.table = in.delimitedTable(&l, wanted)
	}
	return in.table, nil
}

// layout reads on until the table has begun, or the input ends.
func (in *Input) layout(wanted []revision.WireField) (layout, error) {
	for {
		l := findLayout(in.Text, in.Ended || in.Idle, in.Format, wanted, &in.options)
		if l.fault > 0 {
			return l, in.Unusable(fmt.Sprintf("line %d has a quoted cell whose closing quote is missing, or is not followed by the separator %s; "+
				"--separator names another separator, --no-quotes reads quotes as text, and --skip N passes a title", in.Passed+l.fault, shown([]byte{l.separator})))
		}
		if len(l.rows) > 0 || in.Ended {
			return l, nil
		}
		if err := in.More(file.FirstPatience); err != nil {
			return l, err
		}
	}
}

func (in *Input) delimitedTable(l *layout, wanted []revision.WireField) *textTable {
	first := l.firstRow()
	table := &textTable{scanner: &delimited{csv.Scanner{Separator: l.separator, Padded: first.padded, NoQuotes: in.options.NoQuotes}}, header: first.cells}
	if !in.options.NoQuotes {
		table.joins = joins{separator: l.separator, width: len(first.cells), padded: first.padded}
	}
	if !l.headless {
		row := in.Text[first.from:first.end]
		cells, _, err := table.scan(row, true, nil)
		table.joins.note(in, row, cells, err, in.Passed+countLines(in.Text[:first.from]))
	}
	if l.headless {
		table.header, first.end, first.cells = nil, first.from, make([]string, len(first.cells))
		// A graph names the columns by their order, but never by a guess.
		for i := range min(len(wanted), len(first.cells)) {
			if in.options.Header != nil {
				first.cells[i] = wanted[i].Name
			}
		}
	}
	for _, name := range first.cells {
		table.names = append(table.names, string(in.recoded([]byte(name))))
	}
	table.names = distinct(table.names, map[string]bool{"": true})
	for _, doubt := range l.doubts {
		in.once(doubt)
	}
	points := hasDecimalPoint(in.Text[first.end:], l.separator)
	if table.commas, table.doubtful = l.separator == ';' && commaNumber.Match(in.Text), !points; table.commas {
		table.doubtful = points || !decimalComma.Match(in.Text)
	}
	for column := range table.names {
		table.grouped = append(table.grouped, groupsThousands(l.rows[l.first:], column))
	}
	in.Text, in.Passed = in.Text[first.end:], in.Passed+countLines(in.Text[:first.end])
	return table
}

func fixedTable(rows scanner, columns []Column) *textTable {
	table := &textTable{scanner: rows, known: columns}
	for _, column := range columns {
		table.names = append(table.names, column.Name)
	}
	return table
}

// row scans one row and checks its width.
func (t *textTable) row(text []byte, ended bool, to []cell) ([]cell, int, error) {
	cells, size, err := t.scan(text, ended, to[:0])
	for t.surplus = 0; len(cells) > len(t.names) && len(cells[len(cells)-1].Text) == 0; t.surplus++ {
		cells = cells[:len(cells)-1]
	}
	t.repeated = len(cells) > 1 && len(t.header) > 0 && mayEqual(cells[0].Text, t.header[0]) &&
		slices.EqualFunc(cells, t.header, func(c cell, name string) bool { return strings.EqualFold(string(bytes.TrimSpace(c.Text)), name) })
	if t.repeated {
		return cells[:0], size, err
	}
	if err == nil && len(cells) > 0 && len(cells) != len(t.names) {
		model := "the header"
		if t.header == nil {
			model = "the first one"
		}
		err = &failure.MalformedPayload{Format: "CSV", Reason: wrongWidth + fmt.Sprintf("%d cells and %s %d", len(cells), model, len(t.names))}
	}
	return cells, size, err
}

// linesOf is countLines for a row with its cells. Only quotes make several lines of one in CSV.
func (t *textTable) linesOf(row []byte, cells []cell) int {
	single := t.known == nil && len(cells) > 0 && len(row) > 0 && row[len(row)-1] == '\n'
	for i := 0; single && i < len(cells); i++ {
		single = !cells[i].Quoted
	}
	if single {
		return 1
	}
	return countLines(row)
}

// mayEqual spares most cells the comparison with a name in any capitals, by their first characters.
func mayEqual(text []byte, name string) bool {
	return len(text) == 0 || name == "" || text[0] <= ' ' || text[0]|name[0] >= utf8.RuneSelf || text[0]|0x20 == name[0]|0x20
}

// shufflesHeader reports whether a row has the cells of the header in another order. Their lengths spare most rows the comparison.
func (t *textTable) shufflesHeader(cells []cell) bool {
	if t.lengths == 0 {
		for _, name := range t.header {
			t.lengths |= 1 << (len(name) % 64)
		}
	}
	for _, c := range cells {
		if t.lengths&(1<<(len(c.Text)%64)) == 0 {
			return false
		}
	}
	return len(cells) > 1 && !slices.ContainsFunc(t.header, func(name string) bool {
		return !slices.ContainsFunc(cells, func(c cell) bool { return strings.EqualFold(string(c.Text), name) })
	})
}

// isEmptyRow reports whether a line has a cell for each column, and nothing in them.
func (t *textTable) isEmptyRow(line []byte) bool {
	d, is := t.scanner.(*delimited)
	if !is {
		return false
	}
	separator := []byte{d.Separator}
	return bytes.Count(line, separator)+1 >= len(t.names) && len(bytes.TrimSpace(bytes.ReplaceAll(line, separator, nil))) == 0
}

// mark returns the decimal mark of a column, and whether it is a guess. 0 is a point without marks between thousands.
func (in *Input) mark(column int) (mark byte, guessed bool) {
	for name, mark := range in.options.Decimals {
		if name != "" && csv.Find(in.table.names, name) == column {
			return mark, false
		}
	}
	if mark, given := in.options.Decimals[""]; given || !in.table.commas {
		return mark, !given && (in.table.doubtful || column < len(in.table.grouped) && in.table.grouped[column])
	}
	return ',', true
}

// cutText cuts the rows into columns, or without a filler into JSON objects.
func (in *Input) cutText(fields []revision.WireField, f *filler) (Cutter, error) {
	table, err := in.openTable(fields)
	if err != nil {
		return nil, err
	}
	if len(table.names) == 0 {
		return file.Records(nil, nil), nil
	}
	members, err := in.match(table.names, fields)
	if err != nil {
		return nil, err
	}
	unread := in.prepare(members)
	group, err := newTextRows(in, members, f)
	if err != nil {
		return nil, err
	}
	var cells []cell
	empty := 0 // the line of the first row without a value; -1 once that is told
	var repeats recurrence
	var sums rowOfSums
	var widths widths
	return func() (Piece, error) {
		group.Reset()
		for full := false; ; {
			var size int
			var err error
			if !full {
				if len(in.Text) > 0 && in.Text[0] == 0 {
					in.notice(signNULBytes, in.Passed+1)
					in.Text = bytes.TrimLeft(in.Text, "\x00")
				}
				cells, size, err = table.row(in.Text, in.Ended, cells)
			}
			lines := table.linesOf(in.Text[:size], cells)
			if lines > 1 || size > 0 && (err != nil || size == len(in.Text)) {
				table.joins.note(in, in.Text[:size], cells, err, in.Passed)
			}
			if size > 0 && table.repeated {
				repeats.add(in.Passed + 1)
			} else if size == 0 && !full && (in.Ended || in.Idle) && repeats.due(in.Ended) {
				in.notice(signRepeatedHeader, repeats.count, repeats.line)
			}
			if size > 0 && len(cells) == 0 && table.isEmptyRow(in.Text[:size]) {
				if in.options.namesNull(nil) {
					cells = append(cells, make([]cell, len(table.names))...)
				} else if empty == 0 {
					empty = in.Passed + 1
				}
			}
			// Empty lines at the end of a file are no rows of one column.
			if empty > 0 && size > 0 && (len(cells) > 0 || len(table.names) > 1) {
				in.notice(signEmptyRow, empty)
				empty = -1
			}
			switch {
			case size == 0 && group.count+len(group.Refused) > 0:
				return group.finish(!full && in.Idle), nil
			case size == 0 && in.Ended:
				sums.tell(in)
				return Piece{}, io.EOF
			case size == 0:
				if err := in.More(file.Patience); err != nil {
					return Piece{}, err
				}
				continue
			case err != nil:
				full = group.Refuse(in.Passed, err)
			case len(cells) > 0:
				sums.note(table, cells, in.Passed+1, len(in.Text)-size)
				widths.note(in, table.surplus)
				if table.shufflesHeader(cells) {
					in.notice(signShuffledHeader, in.Passed+1)
				}
				full = group.addRow(cells, size)
				for i, column := range unread {
					if len(cells[column].Text) > 0 {
						in.notice(signRareColumn, in.Passed+1, table.names[column])
						unread = slices.Delete(unread, i, i+1)
						break
					}
				}
			}
			in.Text, in.Passed = in.Text[size:], in.Passed+lines
		}
	}, nil
}

// widths compares the empty cells that rows have beyond the columns. Some programs end every row with a separator. Where
// only some rows have one, it may stand within a value.
type widths struct {
	surplus, line int // of the first row
	told          bool
}

func (w *widths) note(in *Input, surplus int) {
	switch line := in.Passed + 1; {
	case w.line == 0:
		w.surplus, w.line = surplus, line
	case surplus != w.surplus && !w.told:
		wider, other := line, w.line
		if w.told = true; surplus < w.surplus {
			wider, other = other, wider
		}
		in.notice(signSurplusCells, wider, other)
	}
}

// prepare tells the members how their cells are read. It returns the rare columns that an inference has left out.
func (in *Input) prepare(members []member) (unread []int) {
	table := in.table
	for i := range members {
		m := &members[i]
		if m.mark, m.guessed = in.mark(m.column); m.mark == 0 && m.field.Type == revision.WireTypeInteger {
			m.guessed = false // a point fails its row there
		}
		if in.inference == nil || table.known != nil {
			continue
		}
		m.inferred = in.inference.column(strings.TrimPrefix(m.field.Name, Original))
		m.usual = m.inferred.Usual().Type.Kind
		if m.inferred.points && m.guessed {
			m.mark, m.guessed = 0, false
		}
		// A flag that asks for a number of a column that has codes gets their values.
		m.refusesCodes = m.inferred.Type.Kind <= datatype.KindF64 && !m.inferred.Converted
		m.versions = in.inference.versionsOf(m)
	}
	if lines, is := table.scanner.(*plainLines); is {
		lines.unread = !slices.ContainsFunc(members, func(m member) bool { return m.column > 0 })
	}
	for column, name := range table.names {
		if in.inference != nil && len(members) >= usualColumns && table.rare[name] && in.inference.column(name) == nil {
			unread = append(unread, column)
		}
	}
	return unread
}
