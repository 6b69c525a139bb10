package datafile

import (
	"bytes"
	"fmt"
	"math"
	"strconv"
	"strings"

	"github.com/go-json-experiment/json/jsontext"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/text/instant"
)

// MaximumColumns bounds the columns of an inferred schema.
const MaximumColumns = 1000

var (
	text     = datatype.Type{Kind: datatype.KindString}
	integer  = datatype.Type{Kind: datatype.KindI64}
	unsigned = datatype.Type{Kind: datatype.KindU64}
	float    = datatype.Type{Kind: datatype.KindF64}
	boolean  = datatype.Type{Kind: datatype.KindBool}
	datetime = datatype.Type{Kind: datatype.KindDatetime}
)

// Column is what the first records tell of one key or column.
type Column struct {
	Name string
	Type datatype.Type
	// Verbatim tells that the values have no type of NSPL, or several. They are kept in a STRING as JSON text.
	Verbatim bool
	// Instants tells that the first value can be read as a DATETIME. Respelled tells that a value of JSON is not RFC 3339.
	Instants, Respelled bool
	// Lifted tells that the name is a path into nested objects.
	Lifted bool
	// Largest is the largest magnitude of a number.
	Largest float64

	// open tells that there was no value yet. With a VEC, no element.
	open bool
	// negative and long tell of a number below zero, and of an integer that a float would round.
	negative, long bool
}

// Wire returns the external side of a column.
func (c *Column) Wire() revision.WireField {
	field := WireOf(c.Name, &c.Type)
	if c.Verbatim {
		field.Type = revision.WireTypeObject
	}
	return field
}

// WireOf returns the optional JSON field that carries a type.
func WireOf(name string, t *datatype.Type) revision.WireField {
	field := revision.WireField{Name: name, Optional: true, RFC3339: t.Kind == datatype.KindDatetime}
	switch t.Kind {
	case datatype.KindString, datatype.KindDatetime:
		field.Type = revision.WireTypeString
	case datatype.KindF32, datatype.KindF64:
		field.Type = revision.WireTypeNumber
	case datatype.KindBool:
		field.Type = revision.WireTypeBoolean
	case datatype.KindArray, datatype.KindVec:
		field.Type = revision.WireTypeArray
	default:
		field.Type = revision.WireTypeInteger
	}
	return field
}

// Inference collects the columns of inputs, in the order in which they first appear.
type Inference struct {
	// Paths lead into nested objects, as request.host does. Those at which records have values become columns.
	Paths []string
	// Patient waits for the whole sample while a pipe is silent.
	Patient bool
	Columns []Column
	// Sampled counts the records of text that were looked at.
	Sampled int
	index   map[string]int
	finder  finder
}

// Sample looks at the first records of an input. They are still read afterwards.
func (f *Inference) Sample(in *Input, records int) error {
	var err error
	switch in.Format {
	case Arrow, Parquet:
		err = f.sampleArrow(in)
	case JSON:
		err = f.sampleJSON(in, records)
	default:
		err = f.sampleTable(in, records)
	}
	if err == nil && len(f.Columns) > MaximumColumns {
		return unusable(in.Name, fmt.Sprintf("its records have more than %d different fields", MaximumColumns))
	}
	return err
}

// sampleMore reads on for a sample, and reports whether there was more.
func (f *Inference) sampleMore(in *Input, found int) (bool, error) {
	if in.ended || found > 0 && (in.idle && !f.Patient || len(in.text) > MaximumRecord) {
		return false, nil
	}
	return true, in.more(firstPatience)
}

func (f *Inference) sampleJSON(in *Input, records int) error {
	split, decoder := connector.Splitter{Elements: true}, new(jsontext.Decoder)
	objects, found := 0, 0
	for found < records && len(f.Columns) <= MaximumColumns {
		record, _ := split.Next(in.text, in.ended)
		if record == nil {
			more, err := f.sampleMore(in, found)
			if err != nil {
				return err
			}
			if more {
				continue
			}
			break
		}
		if found, f.Sampled = found+1, f.Sampled+1; record[0] == '{' && jsontext.Value(record).IsValid(lenient...) {
			objects++
			decoder.Reset(bytes.NewBuffer(record), lenient...)
			f.object(decoder)
		}
	}
	if found > 0 && objects == 0 {
		return unusable(in.Name, "none of its first records is a valid JSON object; --in-format names another format")
	}
	return nil
}

// object looks at the members of a valid object.
func (f *Inference) object(decoder *jsontext.Decoder) {
	_, _ = decoder.ReadToken()
	for decoder.PeekKind() == '"' {
		token, _ := decoder.ReadToken()
		name := token.String()
		value, _ := decoder.ReadValue()
		f.add(name, jsonColumn(value), true)
		f.lift(name, value)
	}
}

// lift looks at the values that the paths lead to through a member.
func (f *Inference) lift(name string, value []byte) {
	for _, path := range f.Paths {
		if first, rest, _ := strings.Cut(path, "."); first == Identifier(name) {
			if nested := f.finder.path(value, rest); nested != nil {
				column := jsonColumn(nested)
				column.Lifted = true
				f.add(path, column, true)
			}
		}
	}
}

func jsonColumn(value jsontext.Value) Column {
	switch value.Kind() {
	case 'n':
		return Column{Type: text, open: true}
	case 't', 'f':
		return Column{Type: boolean}
	case '0':
		return numberColumn(value)
	case '"':
		if _, is := instant.Parse(value[1 : len(value)-1]); is {
			return Column{Type: text, Instants: true}
		}
		_, is := ParseInstant(bytes.ReplaceAll(value[1:len(value)-1], []byte(`\/`), []byte("/")))
		return Column{Type: text, Instants: is, Respelled: true}
	case '[':
		items := Column{Type: text, open: true}
		decoder := jsontext.NewDecoder(bytes.NewBuffer(value), lenient...)
		for _, _ = decoder.ReadToken(); decoder.PeekKind() != ']'; {
			item, _ := decoder.ReadValue()
			if kind := item.Kind(); kind == 'n' || kind == '[' || kind == '{' {
				return Column{Type: text, Verbatim: true}
			}
			items.merge(jsonColumn(item), true)
		}
		if !items.Verbatim {
			items.Type, items.Instants = datatype.Type{Kind: datatype.KindVec, Element: new(items.Type)}, false
		}
		return items
	}
	return Column{Type: text, Verbatim: true}
}

// floatDigits are the most that a float is written with.
const floatDigits = 17

// numberColumn judges a number of JSON. One that no type holds is kept as it is written.
func numberColumn(number []byte) Column {
	value, err := strconv.ParseFloat(string(number), 64)
	column := Column{Type: float, Largest: math.Abs(value), negative: value < 0}
	if err == nil && bytes.ContainsAny(number, ".eE") && significant(number) <= floatDigits {
		return column
	}
	column.long = column.Largest >= 1<<53
	if _, err := strconv.ParseInt(string(number), 10, 64); err == nil {
		column.Type = integer
	} else if _, err := strconv.ParseUint(string(number), 10, 64); err == nil {
		column.Type = unsigned
	} else {
		column.Type, column.Verbatim = text, true
	}
	return column
}

// significant counts the digits of a number, without the zeros at both ends.
func significant(number []byte) int {
	mantissa, _, _ := bytes.Cut(bytes.ToLower(number), []byte("e"))
	return len(bytes.Trim(bytes.ReplaceAll(mantissa, []byte("."), nil), "-0"))
}

func (f *Inference) sampleTable(in *Input, records int) error {
	table, err := in.openTable(nil)
	if err != nil {
		return err
	}
	table.inferred = table.known == nil
	for i, name := range table.names {
		if table.known != nil {
			f.add(name, table.known[i], false)
		} else {
			f.add(name, Column{Type: text, open: true}, false)
		}
	}
	var cells []cell
	for at, found := 0, 0; table.known == nil && found < records; {
		var size int
		if cells, size, err = table.row(in.text[at:], in.ended, cells); size == 0 {
			if more, err := f.sampleMore(in, found); !more || err != nil {
				return err
			}
		}
		if at += size; err == nil && len(cells) > 0 {
			found, f.Sampled = found+1, f.Sampled+1
			for i, c := range cells {
				f.add(table.names[i], table.cellColumn(bytes.TrimSpace(c.text)), false)
			}
		}
	}
	return nil
}

// cellColumn judges a cell.
func (t *textTable) cellColumn(value []byte) Column {
	if len(value) == 0 {
		return Column{Type: text, open: true}
	}
	if _, is := parseTruth(value); is && len(value) > 1 {
		return Column{Type: boolean}
	}
	plain := value
	if t.decimalComma {
		plain = withDecimalPoint(value)
	}
	number, is := appendNumber(nil, plain)
	if is && !isCode(value) {
		column := numberColumn(number)
		column.Verbatim = false
		return column
	}
	_, is = ParseInstant(value)
	return Column{Type: text, Instants: is}
}

func (f *Inference) add(name string, seen Column, typed bool) {
	at, known := f.index[name]
	if known {
		f.Columns[at].merge(seen, typed)
		return
	}
	if f.index == nil {
		f.index = map[string]int{}
	}
	seen.Name, f.index[name] = name, len(f.Columns)
	f.Columns = append(f.Columns, seen)
}

// merge widens a column so that it holds a further value. Values of different types become verbatim if they are
// typed, and text otherwise.
func (c *Column) merge(seen Column, typed bool) {
	bothLists := c.Type.Kind == datatype.KindVec && seen.Type.Kind == datatype.KindVec
	switch {
	case seen.open && (bothLists || seen.Type.Kind != datatype.KindVec), c.Verbatim:
		return
	case c.open && (bothLists || c.Type.Kind != datatype.KindVec):
		seen.Name = c.Name
		*c = seen
		return
	}
	c.Largest, c.negative, c.long = max(c.Largest, seen.Largest), c.negative || seen.negative, c.long || seen.long
	c.Respelled = c.Respelled || seen.Respelled
	if wider, fits := c.widened(c.Type, seen.Type); fits && !seen.Verbatim {
		c.Type = wider
	} else {
		c.Type, c.Verbatim, c.open = text, typed, false
	}
}

func (c *Column) widened(a, b datatype.Type) (datatype.Type, bool) {
	numeric := a.Kind <= datatype.KindF64 && b.Kind <= datatype.KindF64
	switch {
	case a.Equal(&b):
		return a, true
	case a.Kind == datatype.KindVec && b.Kind == datatype.KindVec:
		element, fits := c.widened(*a.Element, *b.Element)
		return datatype.Type{Kind: datatype.KindVec, Element: &element}, fits
	case numeric && max(a.Kind, b.Kind) >= datatype.KindF32:
		return float, !c.long
	case numeric && a.Kind != datatype.KindU64 && b.Kind != datatype.KindU64:
		return integer, true
	}
	return unsigned, numeric && !c.negative
}
