package program

import (
	"math"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/cases"
	"golang.org/x/text/language"

	"nervix/generated/datatype"
	"nervix/generated/method"
)

// routine is a method with its operands, of which those that it lacks are zero.
type routine func(r *interpreter, a, b, c value) value

// methods makes the routine of one call in a script.
type methods struct {
	// kind is the scalar that the receiver is or holds.
	kind datatype.Kind
	// prefix begins the texts of row errors.
	prefix string
	// literal tells that the last operand is written in the code, so that it holds nothing of a row.
	literal bool
}

var _ method.Engine[routine] = methods{}

// read returns a text that a method goes through.
func (r *interpreter) read(v value) string {
	r.step(int(v.bits) / bytesPerStep)
	return v.text()
}

// walk is read for a method that looks at each character.
func (r *interpreter) walk(v value) string {
	r.step(int(v.bits))
	return v.text()
}

func (methods) StringContains() routine {
	return func(r *interpreter, a, part, _ value) value {
		return truthValue(strings.Contains(r.read(a), part.text()))
	}
}

func bordered(has func(text, part string) bool) routine {
	return func(r *interpreter, a, part, _ value) value { return truthValue(has(a.text(), r.read(part))) }
}

func (methods) StringStartsWith() routine { return bordered(strings.HasPrefix) }
func (methods) StringEndsWith() routine   { return bordered(strings.HasSuffix) }

func trimmed(cut func(string, func(rune) bool) string) routine {
	return func(r *interpreter, a, _, _ value) value {
		rest := cut(a.text(), unicode.IsSpace)
		r.step(int(a.bits) - len(rest))
		return textValue(rest)
	}
}

func (methods) StringTrim() routine      { return trimmed(strings.TrimFunc) }
func (methods) StringTrimStart() routine { return trimmed(strings.TrimLeftFunc) }
func (methods) StringTrimEnd() routine   { return trimmed(strings.TrimRightFunc) }

func recased(simple func(string) string, full func(language.Tag, ...cases.Option) cases.Caser) routine {
	return func(r *interpreter, a, _, _ value) value {
		text := ""
		if ascii(a.bytes()) {
			text = simple(r.walk(a))
		} else {
			r.step(8*int(a.bits) + 64)
			text = full(language.Und).String(a.text())
		}
		r.newText(len(text)) // it is at most three times as long
		return textValue(text)
	}
}

func (methods) StringToLowercase() routine { return recased(strings.ToLower, cases.Lower) }
func (methods) StringToUppercase() routine { return recased(strings.ToUpper, cases.Upper) }

func (methods) StringReplace() routine {
	return func(r *interpreter, a, from, to value) value {
		count := strings.Count(r.read(a), from.text())
		r.step(4 * count)
		r.newText(int(a.bits) + count*(int(to.bits)-int(from.bits)))
		return textValue(strings.ReplaceAll(a.text(), from.text(), to.text()))
	}
}

func (methods) StringRepeat() routine {
	return func(r *interpreter, a, times, _ value) value {
		count := int(min(times.bits, maximumText+1))
		r.newText(count * int(a.bits))
		return textValue(strings.Repeat(a.text(), count))
	}
}

func (methods) StringSplit() routine {
	return func(r *interpreter, a, separator, _ value) value {
		list := r.newList(strings.Count(r.read(a), separator.text()) + 1)
		if separator.bits == 0 { // it also matches at both ends
			*list = append(*list, value{})
		}
		for part := range strings.SplitSeq(a.text(), separator.text()) {
			*list = append(*list, textValue(part))
		}
		if separator.bits == 0 {
			*list = append(*list, value{})
		}
		return value{ref: list}
	}
}

func (methods) StringAppend() routine {
	return func(r *interpreter, a, b, _ value) value {
		r.newText(int(a.bits + b.bits))
		return textValue(a.text() + b.text())
	}
}

func stripped(cut func(text, part string) (string, bool)) routine {
	return func(r *interpreter, a, part, _ value) value {
		if rest, found := cut(a.text(), r.read(part)); found {
			return textValue(rest)
		}
		return noValue
	}
}

func (methods) StringStripPrefix() routine { return stripped(strings.CutPrefix) }
func (methods) StringStripSuffix() routine { return stripped(strings.CutSuffix) }

func itself(_ *interpreter, a, _, _ value) value { return a }

func (methods) StringToString() routine { return itself }
func (methods) StringBytes() routine    { return itself }
func (methods) StringChars() routine    { return itself }

func (methods) BytesLen() routine {
	return func(_ *interpreter, a, _, _ value) value { return value{bits: a.bits} }
}

func (methods) BytesList() routine {
	return func(r *interpreter, a, _, _ value) value {
		list := r.newList(int(a.bits))
		for _, b := range a.bytes() {
			*list = append(*list, value{bits: uint64(b)})
		}
		return value{ref: list}
	}
}

// boundary reports whether a character begins, or the text ends, at a byte.
func boundary(text string, at uint64) bool {
	return at == uint64(len(text)) || at < uint64(len(text)) && utf8.RuneStart(text[at])
}

func characterAt(text string, at uint64) value {
	if at == uint64(len(text)) || !boundary(text, at) {
		return noValue
	}
	found, _ := utf8.DecodeRuneInString(text[at:])
	return value{bits: uint64(found)}
}

func between(text string, start, end uint64) value {
	if start > end || !boundary(text, start) || !boundary(text, end) {
		return noValue
	}
	return textValue(text[start:end])
}

// offset returns the byte at which a character begins; one beyond the text for a character that is so.
func (r *interpreter) offset(text string, index uint64) uint64 {
	r.step(int(min(index, uint64(len(text)))))
	for at := range text {
		if index == 0 {
			return uint64(at)
		}
		index--
	}
	return uint64(len(text)) + min(index, 1)
}

func (methods) BytesGet() routine {
	return func(_ *interpreter, a, at, _ value) value { return characterAt(a.text(), at.bits) }
}

func (methods) BytesSlice() routine {
	return func(_ *interpreter, a, start, end value) value { return between(a.text(), start.bits, end.bits) }
}

func (methods) CharsLen() routine {
	return func(r *interpreter, a, _, _ value) value {
		return value{bits: uint64(utf8.RuneCountInString(r.walk(a)))}
	}
}

func (methods) CharsList() routine {
	return func(r *interpreter, a, _, _ value) value {
		list := r.newList(utf8.RuneCountInString(a.text()))
		for _, character := range a.text() {
			*list = append(*list, value{bits: uint64(character)})
		}
		return value{ref: list}
	}
}

func (methods) CharsGet() routine {
	return func(r *interpreter, a, at, _ value) value { return characterAt(a.text(), r.offset(a.text(), at.bits)) }
}

func (methods) CharsSlice() routine {
	return func(r *interpreter, a, start, end value) value {
		return between(a.text(), r.offset(a.text(), start.bits), r.offset(a.text(), end.bits))
	}
}

func (methods) FunctionListNew() routine {
	return func(r *interpreter, _, _, _ value) value { return value{ref: r.newList(0)} }
}

func (methods) ListLen() routine {
	return func(_ *interpreter, a, _, _ value) value { return value{bits: uint64(len(*a.list()))} }
}

func (methods) ListIsEmpty() routine {
	return func(_ *interpreter, a, _, _ value) value { return truthValue(len(*a.list()) == 0) }
}

func (methods) ListGet() routine {
	return func(_ *interpreter, a, at, _ value) value {
		if list := *a.list(); at.bits < uint64(len(list)) {
			return list[at.bits].some()
		}
		return noValue
	}
}

func (methods) ListPush() routine {
	return func(r *interpreter, a, element, _ value) value {
		list := a.list()
		if len(*list) == cap(*list) {
			*list = append(*r.newList(2*len(*list) + 4), *list...)
		}
		*list = append(*list, element)
		return value{}
	}
}

func (m methods) ListContains() routine {
	return func(r *interpreter, a, wanted, _ value) value {
		for _, element := range *a.list() {
			if r.step(1); r.equal(m.kind, element, wanted) {
				return value{bits: 1}
			}
		}
		return value{}
	}
}

func (methods) ListConcat() routine {
	return func(r *interpreter, a, b, _ value) value {
		list := r.newList(len(*a.list()) + len(*b.list()))
		*list = append(append(*list, *a.list()...), *b.list()...)
		return value{ref: list}
	}
}

func (methods) TextsJoin() routine {
	return func(r *interpreter, a, separator, _ value) value {
		list, bytes := *a.list(), 0
		for _, element := range list {
			bytes += int(element.bits + separator.bits)
		}
		bytes = max(0, bytes-int(separator.bits))
		r.step(2 * len(list))
		r.newText(bytes)
		text := make([]byte, 0, bytes)
		for i, element := range list {
			if i > 0 {
				text = append(text, separator.text()...)
			}
			text = append(text, element.text()...)
		}
		return borrowed(text)
	}
}

// shown makes a method that gives a short text.
func shown(show func(value) string) routine {
	return func(r *interpreter, a, _, _ value) value {
		text := show(a)
		r.newText(len(text))
		return textValue(text)
	}
}

func (m methods) NumberToString() routine {
	switch m.kind {
	case datatype.KindF32, datatype.KindF64:
		return shown(func(v value) string { return string(appendFloat(nil, v.float(), 8*width(m.kind))) })
	case datatype.KindU64:
		return shown(func(v value) string { return strconv.FormatUint(v.bits, 10) })
	default:
		return shown(func(v value) string { return strconv.FormatInt(int64(v.bits), 10) })
	}
}

func (methods) CharToString() routine {
	return shown(func(v value) string { return string(rune(v.bits)) })
}

func (methods) BoolToString() routine {
	return shown(func(v value) string { return strconv.FormatBool(v.bits != 0) })
}

// rounded returns a float in the precision of the receiver.
func (m methods) rounded(number float64) value {
	if m.kind == datatype.KindF32 {
		number = float64(float32(number))
	}
	return floatValue(number)
}

func (m methods) mapped(compute func(float64) float64) routine {
	return func(_ *interpreter, a, _, _ value) value { return m.rounded(compute(a.float())) }
}

func (m methods) FloatAbs() routine   { return m.mapped(math.Abs) }
func (m methods) FloatCeil() routine  { return m.mapped(math.Ceil) }
func (m methods) FloatFloor() routine { return m.mapped(math.Floor) }
func (m methods) FloatRound() routine { return m.mapped(math.Round) }
func (m methods) FloatSqrt() routine  { return m.mapped(math.Sqrt) }

func (m methods) FloatPow() routine {
	return func(r *interpreter, a, exponent, _ value) value {
		r.step(16)
		return m.rounded(power(a.float(), exponent.float()))
	}
}

func tested(test func(float64) bool) routine {
	return func(_ *interpreter, a, _, _ value) value { return truthValue(test(a.float())) }
}

func (methods) FloatIsNan() routine { return tested(math.IsNaN) }

func (methods) FloatIsFinite() routine {
	return tested(func(number float64) bool { return math.Abs(number) <= math.MaxFloat64 })
}

func (methods) FloatIsInfinite() routine {
	return tested(func(number float64) bool { return math.IsInf(number, 0) })
}
