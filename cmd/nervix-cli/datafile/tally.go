package datafile

import (
	"bytes"
	"cmp"
	"math"
	"regexp"
	"strconv"

	"github.com/go-json-experiment/json/jsontext"

	"nervix/generated/datatype"
	textcodec "nervix/runtime/codec/text"
	"nervix/runtime/text/instant"
)

// sort is what a value says about the type of its column.
type sort uint8

const (
	// other is a text, an object, or a list that no VEC holds.
	other sort = iota
	// number, truth and list are what their names say.
	number
	truth
	list
	// blank is a text such as NA.
	blank
	// quoted is a number in a string of JSON, and signed one with a plus.
	quoted
	signed
	// code is a number that would not come back the same, such as 007. inexact is one that no type holds.
	code
	inexact
	sorts
)

// tally counts the values of a column.
type tally struct {
	// all holds every value, numbers those that are or spell numbers, and lists the lists.
	all, numbers, lists Column
	count               [sorts]int
	// first is the first value of each sort.
	first                                         [sorts]*place
	texts, instants, days, dates, clocks, slashed int
	largest, smallest                             float64
	lifted, respelled, wide, points, tabled       bool
	// zone is a word behind the times that names none for certain.
	zone string
	// marked counts the texts that are numbers with the marks of another country.
	marked int
	// figured counts the texts that are no numbers and have one in them, such as $9 and 9:30.
	figured int
	// impossible is the first text that is no time, although the order of its parts is plain. unordered tells of a date
	// whose order is not.
	impossible *place
	unordered  bool
	versions   versions
	// padded is the first cell with blanks around its value.
	padded *place
	// fixed tells that a file declares the type.
	fixed bool
	// dated tells that the first text is an instant.
	dated bool
	// addresses tells of one such as 10.0.0.1. Beside decimal commas, 192.168.100.200 would pass for a number.
	addresses bool
	// late tells that the records of the sample had no value.
	late bool
}

func newTally(name string) *tally {
	return &tally{all: Column{Name: name, Type: text, open: true}, numbers: Column{Type: text, open: true}, lists: Column{Type: text, open: true}}
}

// values counts those that are not null.
func (t *tally) values() (sum int) {
	for _, count := range t.count {
		sum += count
	}
	return sum - t.count[blank]
}

// sight is where a value is seen.
type sight struct {
	in   *Input
	line int
}

func (t *tally) note(s sort, value []byte, at sight) {
	if t.count[s]++; t.first[s] == nil {
		t.first[s] = &place{at.in.Name, at.line, shown(value)}
	}
}

// number counts a number of JSON, which is written as value.
func (t *tally) number(s sort, plain, value []byte, at sight) {
	seen := numberColumn(plain)
	if seen.Verbatim {
		s, seen = max(s, inexact), Column{Type: float, Largest: seen.Largest}
	}
	if s != inexact || bytes.ContainsAny(plain, ".eE") {
		t.numbers.merge(seen, true)
	}
	t.measure(seen.Largest)
	t.note(s, value, at)
}

func (t *tally) measure(magnitude float64) {
	if magnitude > 0 {
		t.largest, t.smallest = max(t.largest, magnitude), min(cmp.Or(t.smallest, magnitude), magnitude)
	}
}

// json counts a value of JSON.
func (t *tally) json(value jsontext.Value, at sight) {
	seen := jsonColumn(value)
	switch t.all.merge(seen, true); {
	case seen.open:
	case value.Kind() == '0':
		t.number(number, value, value, at)
	case value.Kind() == '"':
		_, is := instant.Parse(value[1 : len(value)-1])
		t.respelled, t.texts = t.respelled || !is, t.texts+1
		t.spelled(bytes.TrimSpace(unquoted(value)), quoted, 0, at)
	case seen.Type.Kind == datatype.KindVec:
		t.lists.merge(seen, true)
		t.count[list]++
	case seen.Type.Kind == datatype.KindBool:
		t.note(truth, value, at)
	default:
		t.note(other, value, at)
	}
}

// trimmed returns a cell without its outer blanks, and notes them.
func (t *tally) trimmed(cell []byte, at sight) []byte {
	value := bytes.TrimSpace(cell)
	if t.padded == nil && len(value) > 0 && len(value) < len(cell) {
		t.padded = &place{at.in.Name, at.line, shown(cell)}
	}
	return value
}

// cell counts a cell of a table, whose numbers have a decimal mark.
func (t *tally) cell(value []byte, mark byte, guessed bool, at sight) {
	if t.tabled = true; len(value) == 0 || at.in.options.namesNull(value) || at.in.options.equalsNull(value, mark) {
		return
	}
	t.all.merge(Column{Type: text}, t.all.Type.Kind <= datatype.KindF64) // no STRING takes the numbers of another file
	if _, is := textcodec.Truth(value); is && len(value) > 1 {
		t.note(truth, value, at)
		return
	}
	if guessed && isNumber(string(value)) && bytes.Equal(textcodec.PlainNumber(value, mark), textcodec.NoNumber) {
		t.points = true // 1.10 may be a version
		t.spelled(value, code, 0, at)
		return
	}
	t.spelled(value, number, mark, at)
	t.versions.note(value, mark, at)
}

var address = regexp.MustCompile(`^\d{1,3}(?:\.\d{1,3}){3}$`)

// spelled counts a text, which is of a sort if it is a number.
func (t *tally) spelled(value []byte, s sort, mark byte, at sight) {
	if at.in.options.isNull(value, mark) {
		t.note(blank, value, at)
		return
	}
	plain, is := textcodec.AppendNumber(nil, textcodec.PlainNumber(value, mark))
	switch {
	case textcodec.Infinity(value) != "":
		t.numbers.merge(Column{Type: float}, true)
		t.note(s, value, at)
	case is && value[0] == '+' && s == number && !isCode(value[1:]):
		t.number(signed, plain, value, at)
	case is && isCode(value):
		t.number(code, plain, value, at)
	case is:
		t.number(s, plain, value, at)
	default:
		if bytes.ContainsAny(value, "0123456789") {
			t.figured++
		}
		t.addresses = t.addresses || mark == ',' && address.Match(value)
		if t.note(other, value, at); textcodec.GroupedNumber.Match(value) || textcodec.Thousands.Match(value) {
			t.marked++
		}
	}
	if when, is := at.in.options.Times.spelled(value); is {
		t.instant(when, !bytes.ContainsAny(value, ":T") && (at.in.options.Times.Pattern == nil || isMidnight(when)))
	} else if _, is := wholeClock(value); is {
		t.clocks++
	} else if written, is := wholeStamp(value); is && written.unclear != nil {
		t.slashed, t.zone = t.slashed+1, string(written.unclear)
	} else if anyDate.Match(value) {
		if t.slashed++; !hasPlainOrder(value) {
			t.unordered = true
		} else if t.impossible == nil {
			t.impossible = &place{at.in.Name, at.line, shown(value)}
		}
	}
}

func (t *tally) instant(at int64, dateOnly bool) {
	if t.instants, t.dated = t.instants+1, t.dated || t.values() == 1; dateOnly || isMidnight(at) {
		t.days++
	}
	if dateOnly {
		t.dates++
	}
}

// declared counts a type that a file declares for some values.
func (t *tally) declared(column Column) {
	t.all.merge(column, true)
	if t.fixed = true; column.Type.Kind == datatype.KindVec {
		t.lists = column
		t.count[list]++
		return
	}
	if column.Type.Kind > datatype.KindF64 {
		t.count[other]++
		t.dated = t.dated || column.Instants
		return
	}
	t.numbers.merge(column, true)
	t.count[number]++
}

// column concludes. Where all values but a few are numbers or truths, the few do not decide for the others.
func (t *tally) column() Column {
	c, values := t.all, t.values()
	usual, fitting := t.numbers, t.count[number]
	if t.count[quoted] <= fitting {
		fitting += t.count[quoted]
	}
	codes := t.count[code] + t.count[signed]
	if usual.negative { // then a plus is a sign, and begins no telephone number
		fitting, codes = fitting+t.count[signed], t.count[code]
	}
	if t.count[truth] > fitting {
		usual, fitting = Column{Type: boolean}, t.count[truth]
	}
	if t.count[list] > fitting && c.Verbatim {
		usual, fitting = t.lists, t.count[list]
	}
	odd := values - fitting
	switch few := odd < fitting && odd <= max(1, values/50); {
	case values == 0:
		if c.open = true; c.Type.Kind == datatype.KindString {
			c.Readings = []datatype.Type{text, float, boolean, datetime, integer}
		}
	case t.wide && c.Type.Kind == datatype.KindDatetime:
		c.Type, c.Verbatim, c.wide, c.Readings, c.odd = text, true, true, []datatype.Type{datetime, text}, t.first[inexact]
	case odd == 0 && !usual.Verbatim && (t.texts == 0 || t.count[blank]+t.count[quoted] == 0):
		c.Type, c.Verbatim, c.Converted = usual.Type, false, t.count[signed] > 0
		if t.count[blank]+t.count[signed] > 0 {
			c.Readings = []datatype.Type{usual.Type, text}
		}
	case few && codes == 0 && !t.addresses && !usual.Verbatim:
		c.Type, c.Verbatim, c.Readings, c.odd = text, true, []datatype.Type{usual.Type, text}, t.firstOdd(usual.Type.Kind > datatype.KindF64)
		c.marked = t.marked > 0
		// A float would round an inexact number, and not fail. A list with a null is no mistake, so its row is kept too.
		c.stray = (t.count[inexact] == 0 || usual.Type.Kind != datatype.KindF64) && usual.Type.Kind != datatype.KindVec
	default:
		t.mixed(&c, values)
	}
	c.example, c.declared, c.Codes = t.first[other], t.fixed, t.count[code]+t.count[signed]+t.count[inexact] > 0
	c.Numbers, c.Zone, c.null = 2*(t.count[number]+t.count[quoted]) > values, t.zone, t.first[blank]
	c.number, c.noNumber, c.rounded = t.first[number], t.firstOdd(false), t.numbers.long && t.numbers.Type.Kind == datatype.KindF64
	if c.version, c.padded = t.versions.found, t.padded; !t.unordered {
		c.impossible = t.impossible
	}
	c.Instants = t.dated || 2*t.instants > values
	c.Days, c.Clocks, c.Ambiguous = c.Instants && t.days > 0 && t.days == t.instants, t.clocks > 0 && 2*t.clocks >= values, t.slashed > 0 && 2*t.slashed >= values
	c.figured = t.figured > 0 && 2*(t.figured+t.count[number]+t.count[quoted]) >= values
	if c.Dates = c.Days && t.dates == t.instants; c.Instants && c.Readings == nil && c.Type.Kind == datatype.KindString {
		c.Readings = []datatype.Type{text, datetime}
	}
	c.Largest, c.Smallest, c.Lifted, c.Respelled, c.points, c.typed = t.largest, t.smallest, t.lifted, t.respelled, t.points, !t.tabled
	return c
}

// mixed concludes on a column that is text, or has no type.
func (t *tally) mixed(c *Column, values int) {
	numbers := t.count[number] + t.count[signed] + t.count[code] + t.count[inexact]
	if c.Verbatim && t.texts+numbers+t.count[truth] > 0 || t.tabled && numbers+t.count[truth] > 0 {
		c.Readings = []datatype.Type{text}
	}
	if c.Readings != nil && numbers > 0 {
		if t.numbers.Verbatim || t.numbers.open {
			t.numbers.Type = float
		}
		c.Readings = append(c.Readings, t.numbers.Type)
	}
	if c.Readings != nil && t.count[truth] > 0 {
		c.Readings = append(c.Readings, boolean)
	}
	switch plain := t.count[number] + t.count[inexact]; {
	case t.addresses:
	case t.marked > 0 && t.marked == t.count[other] && t.tabled:
		c.odd, c.marked, c.Readings = t.first[other], true, nil
	case 2*plain >= values && (plain > t.count[code] || t.count[other] > 0):
		c.odd = cmp.Or(t.firstOdd(false), t.first[number])
	case c.Verbatim && t.texts > 0:
		c.odd = cmp.Or(t.first[code], t.first[number], t.first[truth], t.first[inexact])
	}
}

// firstOdd returns a value that is no plain number, or else no truth or list.
func (t *tally) firstOdd(numbersAreOdd bool) *place {
	if numbersAreOdd {
		return cmp.Or(t.first[other], t.first[number], t.first[quoted], t.first[inexact])
	}
	return cmp.Or(t.first[other], t.first[truth], t.first[code], t.first[inexact], t.first[signed])
}

// unquoted returns the text of a string of JSON.
func unquoted(value []byte) []byte {
	if bytes.IndexByte(value, '\\') < 0 {
		return value[1 : len(value)-1]
	}
	text, _ := jsontext.AppendUnquote(nil, value) // what is damaged becomes U+FFFD
	return text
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
		return Column{Type: text}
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
			items.Type = datatype.Type{Kind: datatype.KindVec, Element: new(items.Type)}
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
	if err == nil && bytes.ContainsAny(number, ".eE") && len(significantDigits(number)) <= floatDigits && !underflows(number, value) {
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

// underflows reports whether a number is so near zero that its float has lost digits, as 1e-400 loses all.
func underflows(number []byte, value float64) bool {
	if math.Abs(value) >= 0x1p-1022 {
		return false
	}
	return !bytes.Equal(significantDigits(number), significantDigits(strconv.AppendFloat(nil, value, 'e', -1, 64)))
}

// significantDigits returns the digits of a number, without the zeros at both ends.
func significantDigits(number []byte) []byte {
	mantissa, _, _ := bytes.Cut(bytes.ToLower(number), []byte("e"))
	return bytes.Trim(bytes.ReplaceAll(mantissa, []byte("."), nil), "-0")
}
