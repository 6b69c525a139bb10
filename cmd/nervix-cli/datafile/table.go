package datafile

import (
	"bytes"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// cell is one value of a table of text.
type cell struct {
	text []byte
	// quoted tells an empty text from no value.
	quoted bool
}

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
	// inferred tells that the types are guesses, so that 007 is not taken for 7.
	inferred bool
	// known are the columns of a format that fixes them.
	known []Column
	// decimalComma tells that numbers have one, so that a point can only group thousands.
	decimalComma bool
}

// openTable reads the header. wanted are the fields that tell it from a title.
func (in *Input) openTable(wanted []revision.WireField) (*textTable, error) {
	if in.table != nil {
		return in.table, nil
	}
	if first, _ := firstLine(in.text, true); bytes.IndexByte(first, 0) >= 0 {
		return nil, unusable(in.Name, "it is binary, or UTF-16 without a byte order mark; save it as UTF-8 text")
	}
	switch in.Format {
	case Access:
		in.table = fixedTable(new(accessLog), accessColumns)
	case Text:
		lines, columns := new(plainLines), []Column{{Name: lineColumn, Type: text}}
		if lines.dated = leadingInstant(bytes.TrimSpace(in.text)) != nil; lines.dated {
			columns = append(columns, Column{Name: "time", Type: datetime, Instants: true})
		}
		in.table = fixedTable(lines, columns)
	default:
		header := bestHeader(in.text, in.ended || in.idle, in.Format, wanted)
		in.table, in.Titles = header.table(in.text), header.titles
		in.text, in.lines = in.text[header.size:], countLines(in.text[:header.size])
	}
	return in.table, nil
}

func fixedTable(rows scanner, columns []Column) *textTable {
	table := &textTable{scanner: rows, known: columns}
	for _, column := range columns {
		table.names = append(table.names, column.Name)
	}
	return table
}

// countLines counts line ends of any system.
func countLines(text []byte) int {
	if lines := bytes.Count(text, newline); lines > 0 {
		return lines
	}
	return bytes.Count(text, []byte("\r"))
}

// row scans one row and checks its width.
func (t *textTable) row(text []byte, ended bool, to []cell) ([]cell, int, error) {
	cells, size, err := t.scan(text, ended, to[:0])
	for len(cells) > len(t.names) && len(cells[len(cells)-1].text) == 0 {
		cells = cells[:len(cells)-1]
	}
	if len(cells) > 1 && slices.EqualFunc(cells, t.header, func(c cell, name string) bool { return string(bytes.TrimSpace(c.text)) == name }) {
		return cells[:0], size, err
	}
	if err == nil && len(cells) > 0 && len(cells) != len(t.names) {
		err = &failure.MalformedPayload{Format: "CSV", Reason: fmt.Sprintf("the row has %d cells and the header %d", len(cells), len(t.names))}
	}
	return cells, size, err
}

// textObjects turns the rows into JSON objects.
func (in *Input) textObjects(fields []revision.WireField) (Cutter, error) {
	table, err := in.openTable(fields)
	if err != nil {
		return nil, err
	}
	if len(table.names) == 0 {
		return Records(nil, nil), nil
	}
	members, err := in.match(table.names, fields)
	if err != nil {
		return nil, err
	}
	var group records
	var cells []cell
	return func() (Piece, error) {
		group.reset()
		for full := false; ; {
			var size int
			var err error
			if !full {
				cells, size, err = table.row(in.text, in.ended, cells)
			}
			switch {
			case size == 0 && len(group.list)+len(group.refused) > 0:
				return group.piece(!full && in.idle), nil
			case size == 0 && in.ended:
				return Piece{}, io.EOF
			case size == 0:
				if err := in.more(patience); err != nil {
					return Piece{}, err
				}
				continue
			case err != nil:
				full = group.refuse(in.lines, err)
			case len(cells) > 0:
				from := len(group.made)
				group.made = table.appendObject(group.made, members, cells)
				full = group.add(group.made[from:], connector.Start{Lines: in.lines})
			}
			in.text, in.lines = in.text[size:], in.lines+countLines(in.text[:size])
		}
	}, nil
}

func (t *textTable) appendObject(to []byte, members []member, cells []cell) []byte {
	from := len(to)
	for i := range members {
		m := &members[i]
		c := cells[m.column]
		if isText := m.field.Type == revision.WireTypeString && !m.field.RFC3339; !isText {
			if c.text = bytes.TrimSpace(c.text); len(c.text) == 0 {
				continue
			}
			switch {
			case m.field.Type != revision.WireTypeNumber && m.field.Type != revision.WireTypeInteger:
			case t.inferred && isCode(c.text):
				c.text = noNumber
			case t.decimalComma:
				c.text = withDecimalPoint(c.text)
			}
		} else if len(c.text) == 0 && !c.quoted && m.field.Optional {
			continue
		}
		to = AppendCell(append(to, m.key...), m.field, c.text)
	}
	return closeObject(to, from)
}

// closeObject ends the object at an index, whose members each begin with a comma.
func closeObject(to []byte, from int) []byte {
	if len(to) == from {
		return append(to, '{', '}')
	}
	to[from] = '{'
	return append(to, '}')
}

// member is a field with the column of a table that has its values.
type member struct {
	field  *revision.WireField
	column int
	// key stands before the value: a comma, the quoted name and a colon.
	key []byte
}

// match finds the column of each field. Capitals and punctuation do not matter, unless they tell two columns apart.
func (in *Input) match(names []string, fields []revision.WireField) ([]member, error) {
	var members []member
	for i := range fields {
		field := &fields[i]
		switch column := find(names, field.Name); {
		case column >= 0:
			members = append(members, member{field, column, append(appendText([]byte{','}, []byte(field.Name)), ':')})
		case !field.Optional:
			return nil, unusable(in.Name, fmt.Sprintf("it has no column '%s' among its %d; it was read as %s", field.Name, len(names), in.Format))
		}
	}
	if len(members) == 0 {
		return nil, unusable(in.Name, fmt.Sprintf("none of its columns is a field of the schema; it was read as %s", in.Format))
	}
	return members, nil
}

func find(names []string, name string) int {
	if column := slices.Index(names, name); column >= 0 {
		return column
	}
	plain := Identifier(name)
	return slices.IndexFunc(names, func(other string) bool { return plain != "" && Identifier(other) == plain })
}

// Identifier returns a name in lower case, with one underscore for each run of characters that NSPL has not in names.
func Identifier(name string) string {
	return strings.Join(strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return !inIdentifier(r) }), "_")
}

func inIdentifier(r rune) bool { return r == '_' || r >= 'a' && r <= 'z' || r >= '0' && r <= '9' }

const lineColumn = "line"

// TakesLines reports whether fields have one for the only column of the format Text.
func TakesLines(fields []revision.WireField) bool {
	return slices.ContainsFunc(fields, func(field revision.WireField) bool { return field.Name == lineColumn })
}

// plainLines is the table whose rows are the lines of a text. If the text begins with an instant, each line also has
// a time: its own, or that of the line before, as those of a stack trace do.
type plainLines struct {
	dated bool
	time  []byte
}

func (p *plainLines) scan(text []byte, ended bool, to []cell) ([]cell, int, error) {
	line, size := firstLine(text, ended)
	if len(bytes.TrimSpace(line)) == 0 {
		return to, size, nil
	}
	if to = append(to, cell{text: line}); !p.dated {
		return to, size, nil
	}
	if own := leadingInstant(line); own != nil {
		p.time = append(p.time[:0], own...)
	}
	return append(to, cell{text: p.time}), size, nil
}

var datedLine = regexp.MustCompile(`^\[?(\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z| ?[-+]\d\d:?\d\d\b)?)`)

// leadingInstant returns the instant that a line begins with; nil without one.
func leadingInstant(line []byte) []byte {
	if parts := datedLine.FindSubmatch(line[:min(len(line), longestInstant)]); parts != nil {
		return parts[1]
	}
	return nil
}

// firstLine returns the first line without its end, and its size with it; 0 when it may go on.
func firstLine(text []byte, ended bool) (line []byte, size int) {
	if size = bytes.IndexByte(text, '\n') + 1; size == 0 && ended {
		size = len(text)
	}
	return bytes.TrimRight(text[:size], "\r\n"), size
}
