package mysql

import (
	"bytes"
	"encoding/hex"
	"regexp"
	"slices"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/connector/table"
)

// family groups the types of columns that take their values in the same form.
type family uint8

const (
	texts family = iota
	integers
	fractions
	instants
	choices
)

var families = map[string]family{
	"tinyint": integers, "smallint": integers, "mediumint": integers, "int": integers, "bigint": integers, "bit": integers, "year": integers,
	"decimal": fractions, "float": fractions, "double": fractions,
	"datetime": instants, "timestamp": instants, "date": instants, "time": instants,
	"enum": choices, "set": choices,
}

// numericMember finds the members that look like numbers in the definition of an enum or a set.
var numericMember = regexp.MustCompile(`[(,]'(\s*[-+]?\d+)'`)

// decimal is a number as SQL writes it.
var decimal = regexp.MustCompile(`^-?\d+(\.\d+)?$`)

// outdated is the variable in which a statement counts the rows that IF NEWER skips. The number of affected rows cannot
// tell: an update and a skipped row add up to two new ones.
const outdated = "@nervix_outdated"

// column is one column of VALUES.
type column struct {
	name   string
	quoted string
	kind   datatype.Kind
	family family
	// documents tells of the type JSON, or of a collection of it.
	documents bool
	// stamps tells of a timestamp NOT NULL. MariaDB stores the present time there for a null, as MySQL may be set to.
	stamps bool
	// dates tells of an instant with a year, and bits of the type bit, in which a negative number would wrap around.
	dates, bits bool
	// numbers are the members of an enum or a set that look like numbers. The server reads any other number as a position.
	numbers [][]byte
	// stored is what a deletion makes of a value.
	stored storing
	nulls  table.Nulls // of the batch that is written
}

// statement writes the INSERT of a chunk.
type statement struct {
	table      string
	head, tail string
	mark       string // begins head
	columns    []column
	// key and newer are the columns that a deletion compares; newer is -1 without IF NEWER.
	key   []int
	newer int
	// buffer holds the statement and value the text of one value.
	buffer, value []byte
}

func newStatement(plan *revision.MySQLSink, fields []revision.Field) statement {
	s := statement{table: plan.Table, mark: newMark(), newer: -1}
	var names, updates []string
	for i, field := range fields {
		if plan.Conflict != nil && plan.Conflict.Newer == field.Name {
			s.newer = i
		}
		name := quote(field.Name)
		s.columns = append(s.columns, column{name: field.Name, quoted: name, kind: field.Type.Kind, documents: field.Document})
		names, updates = append(names, name), append(updates, name+" = VALUES("+name+")")
	}
	s.head = s.mark + "INSERT INTO " + tableName(plan.Table) + " (" + strings.Join(names, ", ") + ") VALUES "
	switch {
	case plan.Conflict == nil:
	case s.newer >= 0: // an assignment sees those before it, so that of the compared column comes last
		newer := names[s.newer]
		for i, name := range append(slices.Delete(slices.Clone(names), s.newer, s.newer+1), newer) {
			takes := newer + " IS NULL OR " + newer + " <= VALUES(" + newer + ")"
			if name == newer {
				takes = "IF(" + takes + ", TRUE, (" + outdated + " := " + outdated + " + 1) < 0)"
			}
			updates[i] = name + " = IF(" + takes + ", VALUES(" + name + "), " + name + ")"
		}
		fallthrough
	case plan.Conflict.Update:
		s.tail = " ON DUPLICATE KEY UPDATE " + strings.Join(updates, ", ")
	default: // INSERT IGNORE would also store values that do not fit
		s.tail = " ON DUPLICATE KEY UPDATE " + names[0] + " = " + names[0]
	}
	return s
}

// define notes the type of a column of the table, such as "int(10) unsigned".
func (s *statement) define(name, definition string, nullable bool) {
	base := definition[:strings.IndexAny(definition+" ", "( ")]
	for i := range s.columns {
		if c := &s.columns[i]; strings.EqualFold(c.name, name) {
			c.family, c.numbers = families[strings.ToLower(base)], nil
			c.stored = storingOf(strings.ToLower(definition))
			c.dates, c.bits = c.family == instants && !strings.EqualFold(base, "time"), strings.EqualFold(base, "bit")
			c.stamps = !nullable && strings.EqualFold(base, "timestamp")
			for _, found := range numericMember.FindAllSubmatch([]byte(definition), -1) {
				c.numbers = append(c.numbers, found[1])
			}
		}
	}
}

// has reports whether VALUES names a column.
func (s *statement) has(name string) bool {
	return slices.ContainsFunc(s.columns, func(c column) bool { return strings.EqualFold(c.name, name) })
}

// write returns the statement of the rows, or the outcome of rows that cannot be written in the room.
func (s *statement) write(values []arrow.Array, rows []int32, room int) (string, error) {
	for i := range s.columns {
		s.columns[i].nulls = table.NullsOf(values[i])
	}
	defer s.release()
	s.buffer = append(s.buffer[:0], s.head...)
	for _, row := range rows {
		s.buffer = append(s.buffer, '(')
		for i := range s.columns {
			if c := &s.columns[i]; c.nulls.Has(row) {
				if c.stamps {
					return "", table.Refused(s.table, nullValue+" (column '"+c.name+"')")
				}
				s.buffer = append(s.buffer, "NULL"...)
			} else if unfit := s.add(c, values[i], int(row)); unfit != "" {
				return "", table.Refused(s.table, unfit+" (column '"+c.name+"')")
			}
			s.buffer = append(s.buffer, ',')
		}
		if s.buffer = append(s.buffer[:len(s.buffer)-1], "),"...); len(s.buffer)+len(s.tail) > room {
			return "", table.TooLarge()
		}
	}
	s.buffer = append(s.buffer[:len(s.buffer)-1], s.tail...)
	return string(s.buffer), nil
}

// release lets go of the batch, and of buffers that one large row has grown.
func (s *statement) release() {
	for i := range s.columns {
		s.columns[i].nulls = table.Nulls{}
	}
	if cap(s.buffer) > 2*chunkBytes {
		s.buffer, s.value = nil, nil
	}
}

// add appends a value, or returns why its column cannot take it.
func (s *statement) add(c *column, values arrow.Array, row int) (unfit string) {
	s.value = table.AppendText(s.value[:0], values, row, table.Form{Microseconds: c.family == instants, Documents: c.documents})
	text, numeric := s.value, c.family == integers || c.family == fractions
	float := c.kind == datatype.KindF32 || c.kind == datatype.KindF64
	switch {
	case c.bits && bytes.HasPrefix(text, []byte("-")) && string(text) != "-0":
		return "a number is out of the range of its column"
	case c.dates && !beginsWithYear(text):
		return "a date does not begin with a year of four digits"
	case numeric && (c.kind <= datatype.KindI64 || c.kind == datatype.KindBool):
		s.buffer = append(s.buffer, text...)
	case c.family == integers && !isInteger(text):
		return "a value is no whole number"
	case c.family == fractions && float && text[len(text)-1] > '9': // NaN or Infinity
		return "a number is not finite"
	case c.family == integers, c.family == fractions && float:
		s.buffer = append(s.buffer, text...)
	case c.family == choices && c.isPosition(text):
		return "a value is no member of its enum or set"
	case c.family == instants && c.kind == datatype.KindDatetime:
		text[len("2006-01-02")] = ' '
		s.buffer = append(append(append(s.buffer, '\''), text[:len(text)-len("Z")]...), '\'')
	default:
		s.buffer = appendLiteral(s.buffer, text)
	}
	return ""
}

// beginsWithYear reports whether the server reads the first four digits as a year. Otherwise it takes two, and so makes
// a wrong date of 01.02.03 and of many a number of seconds since 1970.
func beginsWithYear(text []byte) bool {
	text = bytes.TrimSpace(text)
	digits := len(text) - len(bytes.TrimLeft(text, "0123456789"))
	return digits == len("2006") || digits == len("20060102") || digits == len("20060102150405")
}

// isPosition reports whether the server would take a text for the position of a member, and store that member.
func (c *column) isPosition(text []byte) bool {
	text = bytes.TrimRight(text, " ")
	return isInteger(bytes.TrimPrefix(bytes.TrimSpace(text), []byte("+"))) &&
		!slices.ContainsFunc(c.numbers, func(member []byte) bool { return bytes.Equal(member, text) })
}

// isInteger reports whether a text is digits with at most a minus before them.
func isInteger(text []byte) bool {
	text = bytes.TrimPrefix(text, []byte("-"))
	for _, c := range text {
		if c < '0' || c > '9' {
			return false
		}
	}
	return len(text) > 0
}

func appendLiteral(to, text []byte) []byte {
	return append(hex.AppendEncode(append(to, "_utf8mb4 X'"...), text), '\'')
}
