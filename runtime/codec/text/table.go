package text

import (
	"bytes"
	"slices"
	"strconv"
	"strings"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/text/charset"
	"nervix/runtime/text/csv"
)

const (
	// MaximumColumns bounds the cells of a row. Spreadsheets have no more.
	MaximumColumns = 16384
	// maximumHeader bounds the bytes of a header, each of which is compared with every field.
	maximumHeader = 256 << 10
	// fieldBytes is about what a field takes in a row, however little its cell has.
	fieldBytes = 8
)

// Table decodes CSV. It is a codec.Sequencer of one file, whose header counts for all of its rows.
type Table struct {
	cells
	wire    *revision.TextWire
	scanner csv.Scanner
	row     []csv.Cell
	// header is the text of the last header that fitted. places has the column of each field under it, -1 for none,
	// and width the number of its columns.
	header []byte
	names  []string
	places []int
	width  int
	// optional tells that a row of nulls is a row.
	optional bool
	// headed tells that the header of the file is read, and lines counts those that are.
	headed bool
	lines  int
}

func newTable(cells cells, wire *revision.TextWire) *Table {
	t := &Table{
		cells: cells, wire: wire, scanner: csv.Scanner{Separator: wire.Separator, Most: MaximumColumns + 1}, width: len(cells.fields),
		optional: !slices.ContainsFunc(cells.fields, func(field codec.Field) bool { return !field.Optional }),
	}
	for i := range cells.fields {
		t.places = append(t.places, i)
	}
	return t
}

// Another implements codec.Decoder.
func (t *Table) Another() codec.Decoder { return newTable(t.another(), t.wire) }

// Header returns the names of the columns of the last header.
func (t *Table) Header() []string { return t.names }

// AppendLines implements codec.Decoder: every line is a payload.
func (t *Table) AppendLines(body []byte, onError func(record int, err error)) int {
	return codec.Lines(t, body, onError)
}

// Append implements codec.Decoder.
func (t *Table) Append(payload []byte) (err error) {
	if len(bytes.TrimSpace(payload)) == 0 {
		return malformed("the payload is empty")
	}
	t.headed, t.lines = false, 0
	before := t.Rows()
	for text := charset.UTF8(payload); len(text) > 0 && err == nil; {
		var size int
		if size, err = t.AppendFirst(text); err == nil && t.Rows()-before > codec.MaximumRecords {
			err = &failure.TooManyRecords{Limit: codec.MaximumRecords}
		}
		text = text[size:]
	}
	if err != nil {
		t.columns.Keep(before)
		return err
	}
	t.Swelling().Bytes += (t.Rows() - before) * len(t.fields) * fieldBytes
	return nil
}

// AppendFirst implements codec.Sequencer. The header and blank rows count for the row behind them.
func (t *Table) AppendFirst(sequence []byte) (size int, err error) {
	for before := t.Rows(); size < len(sequence) && t.Rows() == before; {
		var length int
		t.row, length, err = t.scanner.Scan(sequence[size:], true, t.row[:0])
		text := sequence[size : size+length]
		switch awaitsHeader := t.wire.Header && !t.headed; {
		case err != nil:
		case t.lines == 0 && Announced(text) != 0:
			if separator := Announced(text); separator != t.wire.Separator {
				err = malformed("the line sep= names another separator; the codec needs SEPARATOR " + strconv.QuoteRune(rune(separator)))
			}
		case len(t.row) > MaximumColumns:
			err = malformed("a row has more than " + strconv.Itoa(MaximumColumns) + " cells")
		case csv.Blank(t.row) && (awaitsHeader || !t.optional || len(t.row) == 1):
		case awaitsHeader:
			t.headed, err = true, t.match(text)
		default:
			t.columns.Begin()
			err = t.end(t.record(t.row))
		}
		if err != nil {
			return 0, (&failure.InPayload{Line: t.lines + 1}).WithCause(err)
		}
		size, t.lines = size+length, t.lines+max(1, bytes.Count(text, []byte("\n")))
	}
	return size, nil
}

// Announced returns the separator that a line such as sep=; names, which spreadsheets write first; 0 for any other line.
func Announced(line []byte) byte {
	line = bytes.TrimRight(line, "\r\n")
	if len(line) != len("sep=;") || !bytes.EqualFold(line[:4], []byte("sep=")) || !strings.Contains(separators, string(line[4:])) {
		return 0
	}
	return line[4]
}

// separators are those that tables usually have.
const separators = ",;\t|"

func malformed(reason string) error { return &failure.MalformedPayload{Format: "CSV", Reason: reason} }

// match finds the columns of the fields in the row, which is the header with a text. Payloads mostly repeat it.
func (t *Table) match(text []byte) error {
	switch {
	case bytes.Equal(text, t.header):
		return nil
	case charset.Wide(text):
		return malformed(codec.WideText)
	case len(text) > maximumHeader:
		return malformed("the header has more than " + strconv.Itoa(maximumHeader) + " bytes")
	}
	names := make([]string, len(t.row))
	for i, cell := range t.row {
		names[i] = string(bytes.TrimSpace(cell.Text))
	}
	t.header, t.names, t.width = t.header[:0], names, len(names)
	for i := range t.fields {
		field := &t.fields[i]
		switch t.places[i] = csv.Find(names, field.Name); {
		case t.places[i] < 0 && !field.Optional:
			advice := SeparatorAdvice(names)
			if spelling := spellingAdvice(field.Name, names...); spelling != "" {
				advice = "; " + spelling
			}
			return malformed("the header has no column for field '" + field.Name + "'" + advice)
		case t.places[i] >= 0 && slices.Contains(names[t.places[i]+1:], names[t.places[i]]):
			return &failure.DuplicateKey{Name: field.Name}
		}
	}
	if slices.Max(t.places) < 0 {
		return malformed("the header has no column for any field" + SeparatorAdvice(names))
	}
	t.header = append(t.header, text...)
	return nil
}

// SeparatorAdvice ends the failure of a first row that seems to have another separator.
func SeparatorAdvice(names []string) string {
	at := strings.IndexAny(names[0], separators)
	if len(names) > 1 || at < 0 {
		return ""
	}
	return "; the codec may need SEPARATOR " + strconv.QuoteRune(rune(names[0][at]))
}

// spellingAdvice helps with a field that one of some names would mean but for its underscores, as message_sid and MessageSid.
func spellingAdvice(field string, names ...string) string {
	joined := func(name string) string { return strings.ReplaceAll(name, "_", "") }
	for _, name := range names {
		if len(name) <= longestName && joined(csv.Identifier(name)) == joined(field) {
			return "its name has other underscores there; call the field '" + csv.Identifier(name) + "'"
		}
	}
	return ""
}

// AppendCells decodes a row that is cut already, under the last header. It reports false, and leaves no row, for one
// about which only Append can tell.
func (t *Table) AppendCells(row []csv.Cell) bool {
	t.columns.Begin()
	return !csv.Blank(row) && t.end(t.record(row)) == nil
}

// record writes a row. Cells that are missing at its end have no value. Further ones are refused even if they are empty:
// a separator within a value may have shifted the row.
func (t *Table) record(row []csv.Cell) error {
	if len(row) > t.width && !csv.Blank(row) {
		return malformed("the row has " + strconv.Itoa(len(row)) + " cells instead of " + strconv.Itoa(t.width))
	}
	for i, place := range t.places {
		var err error
		if place < 0 || place >= len(row) {
			err = t.absent(i)
		} else {
			err = t.set(i, row[place])
		}
		if err != nil {
			return err
		}
	}
	return nil
}
