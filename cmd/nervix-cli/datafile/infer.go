package datafile

import (
	"bytes"
	"fmt"
	"math"
	"strconv"

	"github.com/go-json-experiment/json/jsontext"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/instant"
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
	// Instants tells that the first value can be read as a DATETIME.
	Instants bool
	// Largest is the largest magnitude of a number.
	Largest float64

	// open tells that there was no value yet. With a VEC, no element.
	open     bool
	negative bool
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
	Columns []Column
	index   map[string]int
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
func (in *Input) sampleMore(found int) (bool, error) {
	if in.ended || found > 0 && (in.idle || len(in.text) > MaximumRecord) {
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
			more, err := in.sampleMore(found)
			if err != nil {
				return err
			}
			if more {
				continue
			}
			break
		}
		if found++; record[0] == '{' && jsontext.Value(record).IsValid() {
			objects++
			decoder.Reset(bytes.NewBuffer(record))
			f.object(decoder)
		}
	}
	if found > 0 && objects == 0 {
		return unusable(in.Name, "none of its first records is a JSON object in UTF-8; --in-format names another format")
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
		_, is := instant.Parse(value[1 : len(value)-1])
		return Column{Type: text, Instants: is}
	case '[':
		items := Column{Type: text, open: true}
		decoder := jsontext.NewDecoder(bytes.NewBuffer(value))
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

// numberColumn judges a number of JSON. One that no type holds is kept as it is written.
func numberColumn(number []byte) Column {
	value, err := strconv.ParseFloat(string(number), 64)
	column := Column{Type: float, Largest: math.Abs(value), negative: value < 0}
	if err == nil && bytes.ContainsAny(number, ".eE") {
		return column
	}
	if _, err := strconv.ParseInt(string(number), 10, 64); err == nil {
		column.Type = integer
	} else if _, err := strconv.ParseUint(string(number), 10, 64); err == nil {
		column.Type = unsigned
	} else {
		return Column{Type: text, Verbatim: true}
	}
	return column
}

func (f *Inference) sampleTable(in *Input, records int) error {
	table, err := in.openTable(nil)
	if err != nil {
		return err
	}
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
			if more, err := in.sampleMore(found); !more || err != nil {
				return err
			}
		}
		if at += size; err == nil && len(cells) > 0 {
			found++
			for i, c := range cells {
				f.add(table.names[i], table.cellColumn(bytes.TrimSpace(c.text)), false)
			}
		}
	}
	return nil
}

// cellColumn judges a cell. Digits that would not come back the same, such as 007 or +49, are text.
func (t *textTable) cellColumn(value []byte) Column {
	if len(value) == 0 {
		return Column{Type: text, open: true}
	}
	if _, is := parseTruth(value); is && len(value) > 1 {
		return Column{Type: boolean}
	}
	number, is := appendNumber(nil, value, t.decimalComma)
	digits := bytes.TrimPrefix(value, []byte("-"))
	if is && digits[0] != '+' && (digits[0] != '0' || len(digits) == 1 || digits[1]-'0' > 9) {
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
	c.Largest, c.negative = max(c.Largest, seen.Largest), c.negative || seen.negative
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
		return float, true
	case numeric && a.Kind != datatype.KindU64 && b.Kind != datatype.KindU64:
		return integer, true
	}
	return unsigned, numeric && !c.negative
}
