package json

import (
	"bytes"
	"cmp"
	"slices"

	"nervix/generated/failure"
	"nervix/runtime/codec"
)

// Scanner reads JSON texts that are no records: documents in columns, and cells of tables. Of members with one name
// the first counts. It belongs to one goroutine, and the zero Scanner is ready.
type Scanner struct {
	d Decoder
	// members is the stack of AppendMerged.
	members []pair
}

// Release forgets the texts.
func (s *Scanner) Release() { s.d.text, s.d.columns, s.members = nil, nil, nil }

func (s *Scanner) begin(text []byte) (at int) {
	s.d.text, s.d.blank, s.d.lenient = text, blanksAndLine, true
	s.d.path.Reset()
	return s.d.skipBlank(0)
}

// end returns the failure of a scan that should have taken the whole text.
func (s *Scanner) end(at int, ok bool) error {
	if ok && (s.d.skipBlank(at) == len(s.d.text) || s.d.fail(at, "unexpected bytes behind the value")) {
		return nil
	}
	return s.d.err
}

// Find scans a text for all paths of a tree. It fails unless the text is one JSON value.
func (s *Scanner) Find(paths *Paths, text []byte) error {
	s.d.found = slices.Grow(s.d.found[:0], paths.last+1)[:paths.last+1]
	clear(s.d.found)
	return s.end(s.d.walk(&paths.root, s.begin(text), 1))
}

// Start returns the index at which the last Find met a place; -1 if it did not.
func (s *Scanner) Start(place *Place) int { return s.d.found[place.node.id] - 1 }

// Read writes the value of a place, which Find has met at an index of a text, into the current row of the first column.
// found names the kind of the JSON value at which it fails.
func (s *Scanner) Read(text []byte, at int, place *Place, field *codec.Field, to *codec.Columns) (found string, err error) {
	s.begin(text)
	if s.d.columns = to; place.leaf != nil && place.leaf.id >= len(s.d.found) {
		s.d.found = make([]int, place.leaf.id+1)
	}
	if at, ok := s.d.placed(place, at, to.Rows(), field, to.Column(0)); !ok {
		return kindOf(text[at]), s.d.err
	}
	return "", nil
}

func kindOf(first byte) string {
	switch first {
	case '{':
		return "an object"
	case '[':
		return "an array"
	case '"':
		return "a string"
	case 't', 'f':
		return "a boolean"
	case 'n':
		return "null"
	}
	return "a number"
}

// Value writes a text that is one JSON value into a column of the current row.
func (s *Scanner) Value(text []byte, field *codec.Field, to *codec.Columns, column *codec.Column) error {
	at := s.begin(text)
	if s.d.columns = to; at == len(text) {
		return s.end(at, s.d.fail(at, "a value is missing"))
	}
	return s.end(s.d.value(at, to.Rows(), field, column))
}

// AppendDocument appends a text without its blanks. It fails unless the text is one JSON value.
func (s *Scanner) AppendDocument(to, text []byte) ([]byte, error) {
	if err := s.end(s.d.skipValue(s.begin(text), 1)); err != nil {
		return to, err
	}
	return appendCompact(to, text), nil
}

// appendCompact appends valid JSON without the blanks outside of its strings.
func appendCompact(to, text []byte) []byte {
	from := 0
	for at := 0; at < len(text); at++ {
		if c := text[at]; c == '"' {
			at, _, _ = scanString(text, at+1)
		} else if c <= ' ' {
			to, from = append(to, text[from:at]...), at+1
		}
	}
	return append(to, text[from:]...)
}

// AppendText appends a document that is a string without its quotes and escapes, and any other as it is.
func AppendText(to, document []byte) []byte {
	if len(document) == 0 || document[0] != '"' {
		return append(to, document...)
	}
	to, _ = unescape(to, document) // a document is valid
	return to
}

// pair is a member of an object.
type pair struct {
	// key is the name as it is written, with its colon.
	name, key, value []byte
	// number counts the members before it. done tells that it is written, or never will be.
	number int
	done   bool
}

// pairs puts the members of a document on the stack and returns them; none unless it is an object.
func (s *Scanner) pairs(document []byte) ([]pair, error) {
	if len(document) == 0 || document[0] != '{' {
		return nil, nil
	}
	first := len(s.members)
	err := s.end(s.d.object(s.begin(document), func(name []byte, key, value int) (int, bool) {
		if bytes.IndexByte(document[key:value], '\\') >= 0 {
			name = bytes.Clone(name)
		}
		end, ok := s.d.skipValue(value, 2)
		s.members = append(s.members, pair{name: name, key: document[key:value], value: document[value:max(value, end)], number: len(s.members)})
		return end, ok
	}))
	return s.members[first:], err
}

// AppendMerged appends a document with a patch applied, as RFC 7396 says. Members keep their order, and new ones follow.
// It fails for a document that nests too deep.
func (s *Scanner) AppendMerged(to, target, patch []byte) ([]byte, error) {
	if len(patch) == 0 || patch[0] != '{' {
		return append(to, patch...), nil
	}
	defer func(height int) { s.members = s.members[:height] }(len(s.members))
	changes, err := s.pairs(patch)
	members, other := s.pairs(target)
	if err = cmp.Or(err, other); err != nil {
		return to, err
	}
	slices.SortFunc(changes, func(a, b pair) int { return cmp.Or(bytes.Compare(a.name, b.name), a.number-b.number) })
	changes = slices.CompactFunc(changes, func(a, b pair) bool { return bytes.Equal(a.name, b.name) })
	to = append(to, '{')
	start := len(to)
	begin := func(key []byte) {
		if len(to) > start {
			to = append(to, ',')
		}
		to = append(to, key...)
	}
	apply := func(change *pair, key, value []byte) {
		if !change.done && err == nil && change.value[0] != 'n' {
			begin(key)
			to, err = s.AppendMerged(to, value, change.value)
		}
		change.done = true
	}
	for _, member := range members {
		if at, changed := slices.BinarySearchFunc(changes, member.name, func(p pair, name []byte) int { return bytes.Compare(p.name, name) }); changed {
			apply(&changes[at], member.key, member.value)
		} else {
			begin(member.key)
			to = append(to, member.value...)
		}
	}
	slices.SortFunc(changes, func(a, b pair) int { return a.number - b.number })
	for i := range changes {
		apply(&changes[i], changes[i].key, nil)
	}
	return append(to, '}'), err
}

// appendRest appends the members of a document but those with a declared name, each behind a comma unless it follows
// the brace at an index.
func (s *Scanner) appendRest(to []byte, brace int, field *codec.Field, document []byte, declared map[string]int) ([]byte, error) {
	if len(document) == 0 || document[0] != '{' {
		return to, &failure.FieldType{Name: field.Name, Expected: "a JSON object"}
	}
	err := s.end(s.d.object(s.begin(document), func(name []byte, key, value int) (int, bool) {
		_, taken := declared[string(name)]
		end, ok := s.d.skipValue(value, 1)
		if ok && !taken {
			if len(to) > brace+1 {
				to = append(to, ',')
			}
			to = append(to, document[key:end]...)
		}
		return end, ok
	}))
	return to, err
}
