package datafile

import (
	"bytes"
	"slices"
	"strings"

	"github.com/go-json-experiment/json/jsontext"

	"nervix/runtime/text/instant"
)

// Reshaping is what a wire schema cannot read by itself. It costs a second pass over each record.
type Reshaping struct {
	// Lifted are paths into nested objects, such as request.host. Each value is repeated under its path as a key.
	Lifted []string
	// Time is the key or path whose value becomes RFC 3339; empty for none.
	Time string
}

// Needed reports whether records have to be changed.
func (r *Reshaping) Needed() bool { return len(r.Lifted) > 0 || r.Time != "" }

// Apply changes the objects of a cutter. What is no valid object stays as it is, for the decoder to name.
func (r *Reshaping) Apply(cut Cutter) Cutter {
	var made []byte
	finder := new(finder)
	return func() (Piece, error) {
		piece, err := cut()
		if err != nil {
			return piece, err
		}
		piece.Payloads, made = piece.Single(), made[:0]
		for i, record := range piece.Records {
			from := len(made)
			made = r.append(made, bytes.TrimRight(record, " \t\r"), finder)
			piece.Records[i] = slices.Clip(made[from:])
		}
		return piece, nil
	}
}

func (r *Reshaping) append(to, record []byte, f *finder) []byte {
	rest := record
	if r.Time != "" && !slices.Contains(r.Lifted, r.Time) {
		if value, end := f.member(record, func(name []byte) bool { return string(name) == r.Time }); value != nil {
			to, rest = appendInstant(append(to, record[:end-len(value)]...), value), record[end:]
		}
	}
	rest, closed := bytes.CutSuffix(rest, []byte("}"))
	if to = append(to, rest...); !closed {
		return to
	}
	for _, path := range r.Lifted {
		value := f.path(record, path)
		if value == nil {
			continue
		}
		if to = append(appendText(append(to, ','), path), ':'); path == r.Time {
			to = appendInstant(to, value)
		} else {
			to = append(to, value...)
		}
	}
	return append(to, '}')
}

// appendInstant appends a JSON value as RFC 3339 if it tells a time, and else as it is.
func appendInstant(to, value []byte) []byte {
	if at, is := parseTime(bytes.ReplaceAll(bytes.Trim(value, `"`), []byte(`\/`), []byte("/"))); is {
		return append(instant.Append(append(to, '"'), at), '"')
	}
	return append(to, value...)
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
func (f *finder) path(value []byte, path string) []byte {
	for part := range strings.SplitSeq(path, ".") {
		value, _ = f.member(value, func(name []byte) bool {
			return string(name) == part || len(name) >= len(part) && !isIdentifier(name) && Identifier(string(name)) == part
		})
	}
	return value
}

func isIdentifier(name []byte) bool {
	return !bytes.ContainsFunc(name, func(r rune) bool { return !inIdentifier(r) })
}
