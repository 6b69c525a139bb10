package text

import (
	"bytes"
	"encoding/hex"
	"errors"

	"nervix/generated/failure"
	"nervix/runtime/codec"
	"nervix/runtime/text/csv"
)

// longestName bounds the bytes of a name that may mean a field in another spelling.
const longestName = 256

// form decodes application/x-www-form-urlencoded.
type form struct {
	cells
	index   map[string]int
	seen    []bool
	scratch []byte
}

func newForm(cells cells) *form {
	f := &form{cells: cells, index: make(map[string]int, len(cells.fields)), seen: make([]bool, len(cells.fields))}
	for i := range cells.fields {
		f.index[cells.fields[i].Name] = i
	}
	return f
}

// Another implements codec.Decoder.
func (f *form) Another() codec.Decoder {
	return &form{cells: f.another(), index: f.index, seen: make([]bool, len(f.seen))}
}

// AppendLines implements codec.Decoder.
func (f *form) AppendLines(body []byte, onError func(record int, err error)) int {
	return codec.Lines(f, body, onError)
}

// Append implements codec.Decoder.
func (f *form) Append(payload []byte) error {
	if payload = line(payload); bytes.IndexByte(payload, '=') < 0 {
		return &failure.MalformedPayload{Format: "FORM", Reason: "it has no name=value"}
	}
	f.columns.Begin()
	return f.end(f.record(payload))
}

func (f *form) record(payload []byte) error {
	clear(f.seen)
	for part := range bytes.SplitSeq(payload, []byte("&")) {
		name, value, _ := bytes.Cut(part, []byte("="))
		name = f.unescaped(name)
		i, declared := f.index[string(name)]
		if !declared && len(name) <= longestName {
			i, declared = f.index[csv.Identifier(string(name))]
		}
		switch {
		case !declared:
			continue
		case f.seen[i]:
			return &failure.DuplicateKey{Name: f.fields[i].Name}
		}
		f.seen[i] = true
		if err := f.set(i, csv.Cell{Text: f.unescaped(value)}); err != nil {
			return err
		}
	}
	for i, seen := range f.seen {
		if !seen {
			if err := f.absent(i); err != nil {
				return f.explained(err, payload)
			}
		}
	}
	return nil
}

// explained adds the cause to the failure of a missing field that the payload spells in another way.
func (f *form) explained(err error, payload []byte) error {
	missing, is := err.(*failure.MissingField)
	if !is {
		return err
	}
	for part := range bytes.SplitSeq(payload, []byte("&")) {
		name, _, _ := bytes.Cut(part, []byte("="))
		if advice := spellingAdvice(missing.Name, string(f.unescaped(name))); advice != "" {
			return missing.WithCause(failure.Safe(errors.New(advice)))
		}
	}
	return err
}

// unescaped returns what a name or value means, until the next call. A percent sign without two hexadecimal digits is
// itself, as browsers have it.
func (f *form) unescaped(text []byte) []byte {
	f.scratch = f.scratch[:0]
	for at := 0; at < len(text); at++ {
		c := [1]byte{text[at]}
		if c[0] == '+' {
			c[0] = ' '
		} else if c[0] == '%' && at+2 < len(text) {
			if _, err := hex.Decode(c[:], text[at+1:at+3]); err == nil {
				at += 2
			}
		}
		f.scratch = append(f.scratch, c[0])
	}
	return f.scratch
}
