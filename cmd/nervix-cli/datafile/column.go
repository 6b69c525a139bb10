package datafile

import (
	"fmt"
	"slices"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/datatype"
	"nervix/generated/revision"
)

var (
	text     = datatype.Type{Kind: datatype.KindString}
	integer  = datatype.Type{Kind: datatype.KindI64}
	unsigned = datatype.Type{Kind: datatype.KindU64}
	float    = datatype.Type{Kind: datatype.KindF64}
	boolean  = datatype.Type{Kind: datatype.KindBool}
	datetime = datatype.Type{Kind: datatype.KindDatetime}
)

// Column is what the first records tell of one key or column. Type and Verbatim carry all of its values unchanged.
type Column struct {
	Name string
	Type datatype.Type
	// Verbatim tells that the values have no type of NSPL, or several. They are kept in a STRING as JSON text.
	Verbatim bool
	// Readings are the types in which expressions may see the values, the likeliest first; none if that is only Type.
	Readings []datatype.Type
	// Converted tells that values get Type however they are spelled, and fail where they cannot.
	Converted bool
	// Instants tells that most values can be read as a DATETIME, Days that all of those are at midnight, and Dates
	// that they are written without a time of day.
	// Respelled tells that a value of JSON is not RFC 3339.
	Instants, Days, Dates, Respelled bool
	// Clocks tells that most values are times of day. Ambiguous tells that most are dates such as 03/01/2026.
	Clocks, Ambiguous bool
	// Zone is the word that makes them so, such as IST; empty if it is their order.
	Zone string
	// Numbers tells that most values are or spell numbers.
	Numbers bool
	// Codes tells of numbers that would not come back the same from a type, such as 007.
	Codes bool
	// Sparse tells that some records of text have no value.
	Sparse bool
	// Lifted tells that the name is a path into nested objects.
	Lifted bool
	// Largest and Smallest are magnitudes of the numbers that are not 0.
	Largest, Smallest float64
	// Carries is the type whose values a carrier has; nil for any other column.
	Carries arrow.DataType

	// own is the type of its files, if it can be carried.
	own arrow.DataType
	// open tells that there was no value yet. With a VEC, no element.
	open bool
	// negative and long tell of a number below zero, and of an integer that a float would round.
	negative, long bool
	// rounded tells that the column has both such an integer and fractions.
	rounded bool
	// stray tells that all values but a few have the first of the Readings. wide tells of an instant that DATETIME cannot hold.
	stray, wide bool
	// points tells of decimal points in a file that has decimal commas.
	// marked tells that values are no numbers only because of their commas.
	points, marked bool
	// figured tells that most values have a number in them, and some more than that.
	figured bool
	// typed tells that no value comes from a table of text, and declared that a file names the type.
	typed, declared bool
	// odd is the first value that keeps the column from having one type.
	// example is the first value that is no number and no truth.
	// null is the first text such as NA.
	odd, example, null *place
	// number is the first plain number, and noNumber a value that is none, with or without the quotes of JSON.
	number, noNumber *place
	// version is a number such as 1.10 beside 1.9. impossible is a time such as 2026-02-30, where no date is ambiguous.
	version, impossible *place
	// padded is the first cell with blanks around its value.
	padded *place
}

// Keyed reports whether each record names the column by itself, as in JSON, and no header or schema does for all.
func (c *Column) Keyed() bool { return c.typed && !c.declared }

// place is a value, and where it stands.
type place struct {
	file  string
	line  int
	value string
}

func (p *place) String() string { return fmt.Sprintf("%s, line %d has %s", p.file, p.line, p.value) }

// Usual returns the column as expressions see it, unless they need another of its Readings.
func (c Column) Usual() Column {
	if len(c.Readings) == 0 {
		return c
	}
	return c.As(c.Readings[0])
}

// As returns the column with its values converted to a type.
func (c Column) As(t datatype.Type) Column {
	if c.Verbatim || !c.Type.Equal(&t) {
		c.Type, c.Verbatim, c.Converted = t, false, true
	}
	return c
}

// Passed returns the column as it is written. stored tells that an output gives each column one type; a few odd values
// then fail, so that the others keep theirs.
func (c Column) Passed(stored bool) Column {
	if stored && c.stray {
		return c.Usual()
	}
	return c
}

// Loose returns a column that nothing reads, so that no later value fails if the outputs can hold it.
func (c Column) Loose(stored bool) Column {
	switch kind := c.Type.Kind; {
	case !c.typed || c.Converted || c.Lifted:
	case !stored && kind == datatype.KindDatetime,
		!c.declared && (kind == datatype.KindString || !stored && (kind <= datatype.KindI64 || kind == datatype.KindBool)):
		c.Type, c.Verbatim = text, true
	}
	return c.Passed(stored)
}

// KeptByText reports whether the second of the Readings, text, has the same nulls as the first, and keeps the rows of
// the odd values as well.
func (c Column) KeptByText() bool { return c.stray && c.null == nil }

// Nulled tells of texts such as NA that an expression reads, and that are still written as null; empty without any.
func (c Column) Nulled(read *Column) string {
	if c.null == nil || c.Verbatim || c.Type.Kind == datatype.KindString || read.Type.Kind != datatype.KindString {
		return ""
	}
	return signNullAsText.with(c.Name, c.Type.Kind, c.null)
}

// Shortened tells of numbers that may be versions, and lose a zero; empty without any.
func (c Column) Shortened() string {
	if kind := c.Type.Kind; c.version == nil || kind != datatype.KindF64 && (!c.Verbatim || c.Usual().Type.Kind != datatype.KindF64) {
		return ""
	}
	return signVersions.with(c.Name, c.version)
}

// Padded names a cell with blanks around its value; empty if there is none.
func (c Column) Padded() string {
	if c.padded == nil {
		return ""
	}
	return c.padded.String()
}

// Impossible names a text that has the order of a time and is none; empty if there is none, or the order of a date is open.
func (c Column) Impossible() string {
	if c.impossible == nil {
		return ""
	}
	return c.impossible.String()
}

// Undecided reports whether the sample had no value.
func (c Column) Undecided() bool { return c.open }

// Doubt tells what a value does to the column as it is read; empty if there is nothing to tell. used tells that
// an expression reads it, and stored is that of Passed.
func (c Column) Doubt(used, stored bool) string {
	if c.odd == nil && c.points && c.example == nil && c.Type.Kind == datatype.KindString && !c.Converted {
		return signPointsAmongCommas.with(c.Name)
	}
	if c.odd != nil && c.odd == c.number && c.Type.Kind <= datatype.KindF64 && !c.rounded { // it is odd only among texts
		c.odd = c.noNumber
	}
	if c.odd == nil {
		return ""
	}
	at, usual, null := c.odd.String(), "F64' reads numbers", "--null takes such a text for null"
	if strings.ContainsAny(c.odd.value, "0123456789") {
		null = "--null would leave its value out of every result"
	}
	if len(c.Readings) == 2 && slices.ContainsFunc(c.Readings, func(t datatype.Type) bool { return t.Kind == datatype.KindBool }) {
		usual = "BOOL' reads truths"
	}
	switch {
	case c.Verbatim && c.typed && !stored:
		return ""
	case c.marked:
		return signMarkedNumbers.with(c.Name, at)
	case c.wide && c.Verbatim:
		return signWideInstants.with(c.Name, at)
	case c.wide && c.Type.Kind == datatype.KindDatetime:
		return signWideInstantsInUse.with(c.Name, at)
	case c.odd != c.example && c.Codes && c.Type.Kind == datatype.KindString: // --null would lose a sound value
		return signCodes.with(c.Name, at)
	case used && (c.Type.Kind == datatype.KindVec || c.odd != c.example && c.Codes): // and so it would here
		return signUnheldValue.with(c.Name, c.Type.Kind, at)
	case c.Type.Kind != datatype.KindString && used: // as text, the expression would mean something else
		return signOddValueInUse.with(c.Name, c.Type.Kind, at, null)
	case c.Type.Kind != datatype.KindString:
		return signOddValue.with(c.Name, c.Type.Kind, at, null)
	case c.Verbatim && c.stray:
		return signStrayValue.with(c.Name, at, null)
	case c.Verbatim && len(c.Readings) > 0 && c.Readings[0].Kind == datatype.KindVec:
		return signOddList.with(c.Name, at)
	case c.Verbatim || c.typed || used:
		return signMixedValues.with(c.Name, at, usual)
	}
	return signTextAmongValues.with(c.Name, at, null, usual)
}

// OrderedAs returns the type in which the values have their own order, if that of their texts may be another.
func (c Column) OrderedAs() (datatype.Kind, bool) {
	if c.Numbers {
		return datatype.KindF64, true
	}
	declared := c.Converted && c.Readings == nil
	return datatype.KindDatetime, (c.Instants || c.Ambiguous) && !declared
}

// Untimed tells of instants that an output with types gets as text; empty without any.
func (c Column) Untimed() string {
	if kind, _ := c.OrderedAs(); kind != datatype.KindDatetime || !c.Instants || c.Type.Kind != datatype.KindString || c.Converted || c.declared || c.wide {
		return ""
	}
	return signTimesAsText.with(c.Name)
}

// Figured reports whether the values are texts such as $9, 9% and 9:30, which no type orders by their numbers, and
// which no flag has declared as texts.
func (c Column) Figured() bool {
	return c.figured && !c.marked && !c.Instants && !c.Ambiguous && (!c.Converted || c.Readings != nil)
}

// GuessedInteger reports whether only its values make the column one of integers.
func (c Column) GuessedInteger() bool {
	return c.Type.Kind < datatype.KindF32 && !c.declared && (!c.Converted || c.Readings != nil)
}

// Wide tells that DATETIME cannot hold all instants of the column.
func (c Column) Wide() bool { return c.wide }

// Reason tells why a column has the type that an expression was refused for; empty if no value does.
func (c Column) Reason() string {
	if c.odd == nil && c.example != nil && c.Type.Kind == datatype.KindString {
		return fmt.Sprintf("'%s' is text: %s", c.Name, c.example)
	}
	return c.Doubt(true, false)
}

// Wire returns the external side of a column. RFC3339 on one that is verbatim stands for instants of any year.
func (c *Column) Wire() revision.WireField {
	field := WireOf(c.Name, &c.Type)
	if c.Verbatim {
		field.Type, field.RFC3339 = revision.WireTypeObject, c.wide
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
	case datatype.KindJson:
		field.Type = revision.WireTypeObject
	default:
		field.Type = revision.WireTypeInteger
	}
	return field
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
	c.negative, c.long = c.negative || seen.negative, c.long || seen.long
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
