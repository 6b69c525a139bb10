package json

import (
	"bytes"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/text/charset"
	"nervix/runtime/text/instant"
	"nervix/runtime/text/jsonpath"
)

// White space outside of strings, as bit masks by character. A newline ends a record of lines.
const (
	blanks        = 1<<' ' | 1<<'\t' | 1<<'\r'
	blanksAndLine = blanks | 1<<'\n'
)

// Decoder turns JSON records into columns; it implements codec.Decoder.
type Decoder struct {
	fields  []codec.Field
	index   map[string]int // of a field by its name
	strict  bool
	columns *codec.Columns
	// vectors tells that scanUsual goes first.
	vectors bool
	// unread tells of each field that it may stay empty; it is nil without any.
	unread []bool

	// start stands for the brace that opens a record, members for the fields, and unknown for the last key that is not kept.
	start, unknown member
	members        []member
	// passed are undeclared members that records have had, by name, so that their keys can be expected too.
	passed map[string]*member
	// others is the member that takes undeclared ones; nil without it.
	others   *member
	serial   uint64
	scratch  []byte
	instants instant.Reader
	// instantLength is that of the last instant, which the next one mostly has too.
	instantLength int
	// room takes the plain bytes of a string that is passed over.
	room [128]byte
	// long tells of a float that was not short.
	long bool

	// paths are those of the nested fields, and places where each field's leads; both are nil without one.
	paths  *Paths
	places []Place
	// found has 1 more than the index of each node that the text has.
	found []int
	// lenient passes over a member that a path has met before.
	lenient bool
	// cell is nil unless strings may hold values of other types, and cells makes one for another decoder.
	cell  Cell
	cells func([]codec.Field, *codec.Columns) Cell

	// text is what is scanned now, blank its white space, path the element that is scanned, err why
	// scanning failed.
	text  []byte
	blank uint64
	path  codec.Path
	err   error
	// failed is the member in whose value scanning failed, if any.
	failed *member
}

// member is what a decoder knows of one field, or of a member that has none.
type member struct {
	key    key
	field  *codec.Field
	column *codec.Column
	index  int
	// seen is the serial of the last record that held the field.
	seen uint64
	// after came behind this one the last time. Records mostly repeat the order of those before.
	after *member
	// below is nil unless a path leads through its key.
	below  *node
	usual  usual
	minute minute
}

// NewDecoder compiles a decoder. The failure is CodecMismatch when the codec is not of this format
// or does not fit the schema.
func NewDecoder(from *revision.Codec, schema *revision.Schema) (*Decoder, error) {
	columns, err := codec.NewColumns(schema)
	if err != nil {
		return nil, err
	}
	wire, fields, err := compile(from, schema)
	if err != nil {
		return nil, err
	}
	return DecoderOf(from, fields, wire.Strict, columns)
}

// DecoderOf is NewDecoder for fields that need no wire schema.
func DecoderOf(from *revision.Codec, fields []codec.Field, strict bool, columns *codec.Columns) (*Decoder, error) {
	d := &Decoder{fields: fields, index: memberIndex(fields), strict: strict, columns: columns, vectors: hasVectors()}
	for i := range fields {
		if !fields[i].Nested {
			continue
		}
		path, fault := jsonpath.Parse(fields[i].Name)
		if fault != nil || path.Every() >= 0 && fields[i].Items == nil {
			return nil, &failure.CodecMismatch{Codec: from.Name, Name: fields[i].Name}
		}
		if d.paths == nil {
			d.paths, d.places = new(Paths), make([]Place, len(fields))
		}
		d.places[i] = d.paths.Add(path)
	}
	d.begin()
	return d, nil
}

// Another implements codec.Decoder.
func (d *Decoder) Another() codec.Decoder {
	made := &Decoder{fields: d.fields, index: d.index, strict: d.strict, columns: d.columns.Another(), vectors: d.vectors, paths: d.paths, places: d.places}
	made.begin()
	made.LeaveOut(d.unread)
	if d.cells != nil {
		made.ReadCells(d.cells)
	}
	return made
}

// Cell writes what a text spells into a field of the current row.
type Cell func(field int, text []byte) error

// ReadCells lets a member that is a string hold the value of a field of another type.
func (d *Decoder) ReadCells(cells func([]codec.Field, *codec.Columns) Cell) {
	d.cell, d.cells = cells(d.fields, d.columns), cells
}

// cellValue scans a string into a field of another type.
func (d *Decoder) cellValue(at int, m *member) (int, bool) {
	end, ok := d.skipValue(at, 1)
	if !ok {
		return end, false
	}
	d.scratch, _ = unescape(d.scratch[:0], d.text[at:end]) // it was just checked
	if d.err = d.cell(m.index, d.scratch); d.err != nil {
		return at, false
	}
	return end, true
}

// begin makes the members, and expects them in the order of the fields.
func (d *Decoder) begin() {
	d.members = make([]member, len(d.fields))
	keys, last := keys(d.fields), &d.start
	for i := range d.members {
		m := &d.members[i]
		m.key, m.field, m.column, m.index = keys[i], &d.fields[i], d.columns.Column(i), i
		if m.field.Others {
			d.others, d.strict = m, false
		} else if !m.field.Nested {
			m.below = d.through([]byte(m.field.Name))
			m.usual = d.usualOf(m)
			last.after, last = m, m
		}
	}
	if d.paths != nil {
		d.found = make([]int, d.paths.last+1)
	}
}

// through returns the node of a member of the record; nil unless a path leads through it.
func (d *Decoder) through(name []byte) *node {
	if d.paths == nil {
		return nil
	}
	return d.paths.root.find(jsonpath.Member, name)
}

// Rows is the number of decoded records that wait for Finish.
func (d *Decoder) Rows() int { return d.columns.Rows() }

// Swelling implements codec.Decoder.
func (d *Decoder) Swelling() *codec.Swelling { return d.columns.Swelling() }

// TakeLong implements codec.FloatReader.
func (d *Decoder) TakeLong() (long bool) {
	long, d.long = d.long, false
	return long
}

// Finish hands over the decoded columns in schema order and starts an empty batch.
func (d *Decoder) Finish() (columns []arrow.Array, rows int) { return d.columns.Finish() }

// Append implements codec.Decoder.
func (d *Decoder) Append(payload []byte) error {
	d.text, d.blank = payload, blanksAndLine
	at := d.skipBlank(0)
	if at == len(payload) {
		return &failure.MalformedPayload{Format: format, Reason: "the payload is empty"}
	}
	row, _ := d.columns.Begin()
	end, ok := d.record(at, row)
	if ok {
		if end = d.skipBlank(end); end != len(payload) {
			d.fail(end, "unexpected bytes behind the value")
		} else {
			d.columns.Commit()
			return nil
		}
	}
	d.columns.Rollback()
	// A byte order mark is looked for only now, so that other records pay nothing for it.
	if startsWith(payload, charset.Mark) {
		return d.Append(bytes.TrimLeft(payload, charset.Mark))
	}
	return d.explain(0, at, end)
}

// AppendLines implements codec.Decoder in one pass over the body.
func (d *Decoder) AppendLines(body []byte, onError func(record int, err error)) (records int) {
	d.text, d.blank = body, blanks
	line, counted := 1, 0 // line is that of the index counted; only failures move them
	for at := 0; ; {
		for at < len(body) && (body[at] == '\n' || body[at] <= ' ' && blanks>>body[at]&1 != 0) {
			at++
		}
		if at == len(body) {
			return records
		}
		row, _ := d.columns.Begin()
		end, ok := d.record(at, row)
		if ok {
			if end = d.skipBlank(end); end < len(body) && body[end] != '\n' {
				ok = d.fail(end, "unexpected bytes behind the value")
			}
		}
		if ok {
			d.columns.Commit()
			at = end
		} else {
			d.columns.Rollback()
			if startsWith(body[at:], charset.Mark) { // on any line: files are joined with their marks
				at += len(charset.Mark)
				continue
			}
			from := bytes.LastIndexByte(body[:at], '\n') + 1
			line, counted = line+bytes.Count(body[counted:from], []byte("\n")), from
			located := d.explain(from, at, end)
			located.Line = line
			onError(records, located)
			at = nextLine(body, at)
		}
		records++
	}
}

func nextLine(body []byte, at int) int {
	if length := bytes.IndexByte(body[at:], '\n'); length >= 0 {
		return at + length
	}
	return len(body)
}

// skipBlank returns the index of what comes behind white space.
func (d *Decoder) skipBlank(at int) int {
	if at < len(d.text) && d.text[at] > ' ' {
		return at
	}
	return d.skipBlanks(at)
}

func (d *Decoder) skipBlanks(at int) int {
	for at < len(d.text) && d.text[at] <= ' ' && d.blank>>d.text[at]&1 != 0 {
		at++
	}
	return at
}

// record scans the object of one record into a row and returns the index behind it.
func (d *Decoder) record(at, row int) (int, bool) {
	text := d.text
	if text[at] != '{' {
		return at, d.notAnObject(at)
	}
	d.serial++
	d.path.Reset()
	if d.paths != nil {
		clear(d.found)
		d.found[d.paths.root.id] = at + 1
	}
	found, last := 0, &d.start
	if at = d.skipBlank(at + 1); at < len(text) && text[at] == '}' {
		return d.complete(at+1, found, row)
	}
	for {
		if last.after != nil && last.after.usual != usualNone {
			end, reached, fields, closed := scanUsual(d, last, at, row)
			if found += fields; closed {
				return d.complete(end, found, row)
			}
			at, last = d.skipBlank(end), reached
		}
		next, ok, began := last.after, true, at
		if next != nil && (next.key.opensWords(text[at:]) || startsWith(text[at:], next.key.text)) {
			at += len(next.key.text)
		} else if next, at, ok = d.key(at); !ok {
			return at, false
		} else if next != &d.unknown {
			last.after = next
		}
		if at = d.skipBlank(at); at == len(text) {
			return at, d.fail(at, "the value is missing")
		}
		if last = next; next.field == nil {
			if at, ok = d.undeclared(next.below, began, at, row); !ok {
				return at, false
			}
		} else {
			if next.seen == d.serial {
				d.err = &failure.DuplicateKey{Name: next.field.Name}
				return at, false
			}
			next.seen = d.serial
			found++
			if next.below != nil {
				if end, ok := d.walk(next.below, at, 1); !ok {
					return end, false
				}
			}
			value := at
			spelled := d.cell != nil && text[at] == '"' && next.field.Kind != datatype.KindString
			if spelled {
				at, ok = d.cellValue(at, next)
			} else {
				at, ok = d.value(at, row, next.field, next.column)
			}
			if !ok {
				d.failed = next
				return at, false
			}
			if next.usual == usualInstant && !spelled {
				next.minute.remember(text[value:at], next.column, row)
			}
		}
		if at = d.skipBlank(at); at == len(text) {
			return at, d.fail(at, missingComma)
		}
		switch text[at] {
		case ',':
			at = d.skipBlank(at + 1)
		case '}':
			return d.complete(at+1, found, row)
		default:
			return at, d.fail(at, missingComma)
		}
	}
}

// undeclared scans the value of a member that began at an index and that no field names.
func (d *Decoder) undeclared(below *node, began, at, row int) (int, bool) {
	end, ok := d.walk(below, at, 1)
	m := d.others
	if !ok || m == nil {
		return end, ok
	}
	if m.seen == d.serial {
		m.column.Text = append(m.column.Text, ',')
	} else if m.field.Document {
		m.column.Text = append(m.column.Text, '{')
	}
	m.seen = d.serial
	return end, d.keep(d.text[began:end], row, m.field, m.column)
}

const missingComma = "a comma or closing brace is missing"

func startsWith(text []byte, prefix string) bool {
	return len(text) >= len(prefix) && string(text[:len(prefix)]) == prefix
}

// name scans a key and its colon. The name is valid until the next string is scanned.
func (d *Decoder) name(at int) (name []byte, next int, ok bool) {
	text := d.text
	if at == len(text) || text[at] != '"' {
		return nil, at, d.fail(at, "a key is missing")
	}
	end, plain, ok := scanString(text, at+1)
	if !ok {
		return nil, end, d.failString(end)
	}
	name = text[at+1 : end]
	if !plain {
		if d.scratch, ok = unescape(d.scratch[:0], text[at:end+1]); !ok {
			return nil, at, d.fail(at, "the key has an invalid escape or is not UTF-8")
		}
		name = d.scratch
	}
	colon := d.skipBlank(end + 1)
	if colon == len(text) || text[colon] != ':' {
		return nil, colon, d.fail(colon, "a colon is missing")
	}
	return name, colon + 1, true
}

// The bounds of Decoder.passed, whose names a sender chooses.
const mostPassed, longestPassed = 64, 64

// key scans a key and its colon.
func (d *Decoder) key(at int) (which *member, next int, ok bool) {
	name, next, ok := d.name(at)
	if !ok {
		return nil, next, false
	}
	if which, declared := d.index[string(name)]; declared {
		return &d.members[which], next, true
	}
	if which = d.passed[string(name)]; which != nil {
		return which, next, true
	}
	below := d.through(name)
	switch {
	case d.strict && below == nil:
		d.err = codec.Undeclared(name)
		return nil, at, false
	case len(d.passed) == mostPassed || len(name) > longestPassed:
		d.unknown.below = below
		return &d.unknown, next, true
	case d.passed == nil:
		d.passed = map[string]*member{}
	}
	which = &member{key: keyOf(string(name)), below: below}
	which.usual = d.usualOf(which)
	d.passed[string(name)] = which
	return which, next, true
}

// complete gives a value to the fields that are no member of a record with an end: the nested ones, the rest, and null
// to the optional ones that it lacks.
func (d *Decoder) complete(end, found, row int) (int, bool) {
	if found == len(d.members) {
		return end, true
	}
	for i := range d.members {
		switch m := &d.members[i]; {
		case m.field.Others && m.field.Document:
			if m.seen != d.serial {
				m.column.Text = append(m.column.Text, '{')
			}
			if m.column.Text = append(m.column.Text, '}'); !m.column.EndText(row) {
				return end, d.full()
			}
		case m.seen == d.serial:
		case m.field.Nested && d.found[d.places[i].node.id] != 0:
			if at, ok := d.placed(&d.places[i], d.found[d.places[i].node.id]-1, row, m.field, m.column); !ok {
				d.failed = m
				return at, false
			}
		case !m.field.Optional:
			d.err = &failure.MissingField{Name: m.field.Name}
			return end, false
		case !d.columns.Null(m.column, row):
			return end, d.full()
		}
	}
	return end, true
}

// notAnObject tells another JSON value at the top from bytes that are no JSON.
func (d *Decoder) notAnObject(at int) bool {
	end, ok := d.skipValue(at, 1)
	if !ok {
		return false
	}
	if end = d.skipBlank(end); end < len(d.text) && (d.text[end] != '\n' || d.blank != blanks) {
		return d.fail(end, "unexpected bytes behind the value")
	}
	d.err = &failure.NotAnObject{}
	return false
}

func (d *Decoder) failString(at int) bool {
	switch {
	case at >= len(d.text):
		return d.fail(at, "a string has no end")
	case d.text[at] < 0x20:
		return d.fail(at, "a string holds a control character")
	}
	return d.fail(at, "a string is not UTF-8")
}
