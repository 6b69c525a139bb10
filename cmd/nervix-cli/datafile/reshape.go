package datafile

import (
	"bytes"
	"slices"
	"strings"

	"github.com/go-json-experiment/json/jsontext"

	"nervix/generated/revision"
	textcodec "nervix/runtime/codec/text"
	"nervix/runtime/text/csv"
)

// Original begins the key under which a value is repeated as it is written, beside the converted one.
const Original = "__0_original "

// Reshaping is what a wire schema cannot read by itself. It costs a second pass over each record.
type Reshaping struct {
	// Lifted are paths into nested objects, such as request.host. Each value is repeated under its path as a key.
	Lifted []string
	// Converted are the keys and paths whose values get the spelling of their types.
	Converted []revision.WireField
	// Clock is the key of a time of day, which is added to the date at the key Day; empty for none.
	Day, Clock string
	// ClockDigits are those of a time of day that is a number: 2 for hours, 4 with minutes, 6 with seconds. 0 takes no number.
	ClockDigits int
	// Carried are the keys whose values are those of a Carrier.
	Carried []string
}

// Cut is Objects of an input, with the changes. What is no valid object stays as it is, for the decoder to name.
// With a target, pieces may have its columns instead.
func (r Reshaping) Cut(in *Input, fields []revision.WireField, to *Target, threads *Threads) (Cutter, error) {
	floats := in.roundings(fields)
	in.carried = r.Carried
	fields = slices.DeleteFunc(slices.Clone(fields), func(f revision.WireField) bool { return slices.Contains(r.Lifted, f.Name) })
	s := &reshaper{Reshaping: r, in: in, options: &in.options}
	for i, field := range fields {
		if name, is := strings.CutPrefix(field.Name, Original); is && in.Format == JSON && !in.inFolder(name) {
			s.originals = append(s.originals, name)
		}
		if r.Clock != "" && field.Name == r.Day {
			fields[i].RFC3339, in.day = false, r.Day
		}
	}
	if in.Format != JSON && in.Format != Arrow && in.Format != Parquet { // a table of text converts its cells
		s.Converted = slices.DeleteFunc(slices.Clone(r.Converted), func(f revision.WireField) bool { return r.Clock == "" || f.Name != r.Day })
	}
	if in.Format != JSON && to != nil && to.flat() && len(r.Lifted) == 0 && r.Clock == "" {
		cut, err := in.cutTable(fields, newFiller(to, s, fields, floats))
		return in.ahead(in.tellRounded(cut, floats), to, threads), err
	}
	cut, err := in.Objects(fields)
	if len(s.Lifted)+len(s.Converted) > 0 {
		cut = rewritten(cut, s.append)
	}
	return in.tellRounded(in.ahead(cut, to, threads), floats), err
}

// reshaper changes the objects of one input.
type reshaper struct {
	Reshaping
	in        *Input
	options   *Options
	originals []string
	finder    finder
	// spare holds the record while one of its values changes.
	spare []byte
}

func (r *reshaper) append(to, record []byte) []byte {
	from := len(to)
	to = append(to, record...)
	add := func(key string, value []byte) {
		if value != nil && to[len(to)-1] == '}' {
			to = append(append(append(textcodec.AppendString(append(to[:len(to)-1], ','), key), ':'), value...), '}')
		}
	}
	for _, path := range r.Lifted {
		if bytes.Contains(record, []byte(path)) {
			if literal, _ := r.member(record, path); literal != nil {
				r.in.notice(signDottedMember, path)
			}
		}
		value, blocked := r.finder.path(record, path)
		if add(path, value); blocked {
			r.in.notice(signBlockedPath, path)
		}
	}
	for _, name := range r.originals {
		value, _ := r.member(record, name)
		add(Original+name, value)
	}
	for i := range r.Converted {
		field := &r.Converted[i]
		if value, end := r.member(to[from:], field.Name); value != nil && value[0] != 'n' {
			r.spare = append(r.convert(r.spare[:0], field, value, to[from:]), to[from+end:]...)
			to = append(to[:from+end-len(value)], r.spare...)
		}
	}
	return to
}

func (r *reshaper) member(object []byte, key string) (value []byte, end int) {
	return r.finder.member(object, func(name []byte) bool { return string(name) == key })
}

// convert appends a value of a record as a field wants it.
func (r *reshaper) convert(to []byte, field *revision.WireField, value, record []byte) []byte {
	switch {
	case isText(field) && value[0] == '"':
		return append(to, value...)
	case isText(field):
		return textcodec.AppendString(to, value)
	}
	text, mark := spelling(value), byte(0)
	if value[0] == '"' {
		mark = r.options.Decimals[""]
	}
	switch {
	case r.options.isNull(text, mark):
		return append(to, "null"...)
	case r.Clock == "" || field.Name != r.Day:
		if field.Type != revision.WireTypeString {
			text = textcodec.PlainNumber(text, mark)
		}
		return r.options.Times.appendCell(to, field, text)
	}
	clock, _ := r.member(record, r.Clock)
	if at, is := r.options.Times.onDay(text, spelling(clock), r.ClockDigits); is {
		return textcodec.AppendInstant(to, at)
	}
	return textcodec.AppendString(to, textcodec.NoNumber)
}

// spelling returns a string of JSON without its quotes and outer blanks, and any other value as it is.
func spelling(value []byte) []byte {
	if len(value) > 0 && value[0] == '"' {
		return bytes.TrimSpace(unquoted(value))
	}
	return value
}

// finder finds values in JSON objects.
type finder struct {
	decoder jsontext.Decoder
	buffer  bytes.Buffer
}

// lenient leaves the faults of names and texts to the decoder of the codec, which says more about them.
var lenient = []jsontext.Options{jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true)}

// member returns the value of the first member whose name fits, and the index behind it; nil without one.
func (f *finder) member(object []byte, fits func(name []byte) bool) (value []byte, end int) {
	f.buffer = *bytes.NewBuffer(object)
	f.decoder.Reset(&f.buffer, lenient...)
	if token, err := f.decoder.ReadToken(); err != nil || token.Kind() != '{' {
		return nil, 0
	}
	for f.decoder.PeekKind() == '"' {
		name, err := f.decoder.ReadValue()
		if err != nil {
			break
		}
		if name = name[1 : len(name)-1]; bytes.IndexByte(name, '\\') >= 0 {
			name, _ = jsontext.AppendUnquote(nil, `"`+string(name)+`"`)
		}
		wanted := fits(name)
		if value, err = f.decoder.ReadValue(); err == nil && wanted {
			end = int(f.decoder.InputOffset())
			return object[end-len(value) : end], end
		}
	}
	return nil, 0
}

// path returns the value at a path, whose parts are names as Identifier spells them; nil without one.
// blocked tells that a member on the way is neither an object nor null.
func (f *finder) path(value []byte, path string) (_ []byte, blocked bool) {
	inner := false
	for part := range strings.SplitSeq(path, ".") {
		if inner && value != nil && value[0] != '{' && value[0] != 'n' {
			return nil, true
		}
		inner = true
		value, _ = f.member(value, func(name []byte) bool {
			return string(name) == part || len(name) >= len(part) && !isIdentifier(name) && csv.Identifier(string(name)) == part
		})
	}
	return value, false
}

func isIdentifier(name []byte) bool {
	return !bytes.ContainsFunc(name, func(r rune) bool { return !csv.InIdentifier(r) })
}
