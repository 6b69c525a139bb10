package datafile

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	textcodec "nervix/runtime/codec/text"
	"nervix/runtime/columnar"
	"nervix/runtime/text/csv"
)

// member is a field with the column of a table that has its values.
type member struct {
	field *revision.WireField
	// index is that of the field.
	index, column int
	// key stands before the value: a comma, the quoted name and a colon.
	key []byte

	// inferred is nil where the type is declared.
	inferred     *Column
	usual        datatype.Kind
	refusesCodes bool
	// versions are those of all inputs, and ownVersions those of this one.
	versions    *versions
	ownVersions versions
	// mark is the decimal mark, and guessed tells that no notice has named it yet.
	mark    byte
	guessed bool
}

// isNullText reports whether the options make null of a cell that goes on as text. Numbers may do so only to be written.
func (m *member) isNullText(o *Options, value []byte) bool {
	return o.namesNull(value) || m.inferred != nil && (m.usual <= datatype.KindF64 || m.inferred.open) && o.equalsNull(value, m.mark)
}

// match finds the column of each field.
func (in *Input) match(names []string, fields []revision.WireField) ([]member, error) {
	var members []member
	var absent []string
	for i := range fields {
		field := &fields[i]
		name := strings.TrimPrefix(field.Name, Original)
		switch column := csv.Find(names, name); {
		case in.inFolder(field.Name):
		case column >= 0:
			if in.inference != nil && csv.Signs(names[column]) != csv.Signs(name) {
				in.notice(signRespelledColumn, names[column], name)
			}
			members = append(members, member{field: field, index: i, column: column, key: append(textcodec.AppendString([]byte{','}, []byte(field.Name)), ':')})
		case !field.Optional && in.table != nil && in.table.header == nil && in.table.known == nil && in.options.Header == nil:
			return nil, in.Unusable(fmt.Sprintf("it has no header that names '%s'; --no-header takes its columns in the order of the fields", field.Name))
		case !field.Optional:
			return nil, in.Unusable(fmt.Sprintf("it has no column '%s' among its %d; it was read as %s", field.Name, len(names), in.Format))
		case in.inference != nil && in.inference.named(field.Name):
			in.notice(signFlagWithoutColumn, field.Name)
		case slices.ContainsFunc(foldersOf(in.Name, func(string) bool { return false }), func(f folder) bool { return strings.EqualFold(f.name, field.Name) }):
			in.notice(signOnlyInFolder, field.Name)
		case in.inference == nil:
			absent = append(absent, field.Name)
		}
	}
	if len(members) == 0 && len(in.folders) == 0 {
		return nil, in.Unusable(fmt.Sprintf("none of its columns is a field of the schema; it was read as %s", in.Format))
	}
	in.tellTwins(members)
	unread := slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		return slices.ContainsFunc(members, func(m member) bool { return names[m.column] == name })
	})
	for _, name := range absent {
		in.notice(signFieldWithoutColumn, name, nearest(unread, name))
	}
	return members, nil
}

func (in *Input) appendObject(to []byte, members []member, cells []cell) []byte {
	from := len(to)
	for i := range members {
		m, before := &members[i], len(to)
		if to = in.appendValue(append(to, m.key...), m, cells[m.column]); len(to) == before+len(m.key) {
			to = to[:before]
		}
	}
	return closeObject(to, from)
}

// appendValue appends a cell as JSON in UTF-8, or nothing if it has no value.
func (in *Input) appendValue(to []byte, m *member, c cell) []byte {
	from := len(to)
	if to = in.appendBytes(to, m, c); in.unicode {
		return to
	}
	return append(to[:from], in.recoded(to[from:])...)
}

// appendBytes is appendValue in the encoding of the file.
func (in *Input) appendBytes(to []byte, m *member, c cell) []byte {
	options := &in.options
	if isText(m.field) {
		if len(c.Text) == 0 && !c.Quoted && m.field.Optional || options.Nulls != nil && m.isNullText(options, bytes.TrimSpace(c.Text)) {
			return to
		}
		return textcodec.AppendString(to, c.Text)
	}
	value := bytes.TrimSpace(c.Text)
	if len(value) == 0 || (value[0]-'0' > 9 || options.Nulls != nil) && options.isNull(value, m.mark) {
		return to
	}
	switch in.noteVersion(m, value); {
	case m.field.Type == revision.WireTypeObject && m.inferred != nil:
		return in.appendAny(to, m, c.Text)
	case m.field.Type != revision.WireTypeNumber && m.field.Type != revision.WireTypeInteger:
	case m.refusesCodes && isCode(value):
		value = textcodec.NoNumber
	case m.mark != 0 || m.guessed:
		value = in.plain(m, value)
	}
	return options.Times.appendCell(to, m.field, value)
}

// plain returns a number without the marks of its country, and tells where those could mean something else.
func (in *Input) plain(m *member, value []byte) []byte {
	plain := textcodec.PlainNumber(value, m.mark)
	if !m.guessed || bytes.Equal(plain, textcodec.NoNumber) {
		return plain
	}
	switch name, comma := in.table.names[m.column], bytes.IndexByte(value, ',') >= 0; {
	case m.mark == 0 && !comma && bytes.IndexByte(value, '.') >= 0:
		if m.guessed = false; textcodec.GroupedNumber.Match(value) {
			in.notice(signDecimalPoints, name)
		}
	case m.mark == ',' && (comma && in.table.doubtful || !comma && len(plain) < len(value)):
		example := ""
		if m.inferred != nil { // a graph may declare the field sensitive
			example = fmt.Sprintf(", so %s is %s", value, plain)
		}
		in.notice(signDecimalCommas, name, example)
		m.guessed = false
	}
	return plain
}

// appendAny appends a cell of a column that has odd values: as the others would be without them, or else as text.
func (in *Input) appendAny(to []byte, m *member, text []byte) []byte {
	value, usual := bytes.TrimSpace(text), m.usual
	if truth, is := textcodec.Truth(value); is && usual == datatype.KindBool {
		return append(to, truth...)
	}
	if usual > datatype.KindF64 || isCode(value) {
		return textcodec.AppendString(to, text)
	}
	number, is := textcodec.AppendNumber(to, in.plain(m, value))
	switch {
	case !is:
		return textcodec.AppendString(to, text)
	case usual == datatype.KindF64 && len(significantDigits(number[len(to):])) <= decimalDigits:
		if float, err := strconv.ParseFloat(string(number[len(to):]), 64); err == nil {
			return columnar.AppendFloat(to, float, 64)
		}
	}
	return number
}

// closeObject ends the object at an index, whose members each begin with a comma.
func closeObject(to []byte, from int) []byte {
	if len(to) == from {
		return append(to, '{', '}')
	}
	to[from] = '{'
	return append(to, '}')
}
