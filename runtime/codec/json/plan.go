package json

import (
	"encoding/binary"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec"
)

// format names the wire format in failures.
const format = "JSON"

// compile returns the external side of a codec and its fields.
func compile(from *revision.Codec, schema *revision.Schema) (*revision.FieldWire, []codec.Field, error) {
	wire, ok := from.Wire.(*revision.FieldWire)
	if !ok || wire.Format != revision.FieldFormatJson {
		return nil, nil, &failure.CodecMismatch{Codec: from.Name}
	}
	fields, err := codec.Fields(from, wire, schema)
	return wire, fields, err
}

// memberIndex returns the indexes of the fields that are members of a record, by their names.
func memberIndex(fields []codec.Field) map[string]int {
	index := make(map[string]int, len(fields))
	for i := range fields {
		if !fields[i].Others && !fields[i].Nested {
			index[fields[i].Name] = i
		}
	}
	return index
}

// AppendKey writes the name of a member with its colon.
func AppendKey(to []byte, name string) []byte { return append(appendString(to, name), ':') }

// keySize is the size of keys that are compared and written by words.
const keySize = 16

// key is the quoted name of a field with its colon, as records mostly spell it.
type key struct {
	text string
	// words are the bytes of a text of at most keySize, masks their bits that are text.
	words, masks [2]uint64
}

func keys(fields []codec.Field) []key {
	made := make([]key, len(fields))
	for i := range fields {
		made[i] = keyOf(fields[i].Name)
	}
	return made
}

func keyOf(name string) key {
	made := key{text: string(AppendKey(nil, name))}
	if len(made.text) > keySize {
		made.words[0] = 1 // which no text has under an empty mask
		return made
	}
	for at := range len(made.text) {
		made.words[at/8] |= uint64(made.text[at]) << (at % 8 * 8)
		made.masks[at/8] |= 0xff << (at % 8 * 8)
	}
	return made
}

// put writes the key to the start of room, which has room for keySize bytes and for the text.
func (k *key) put(room []byte) int {
	if len(k.text) > keySize {
		return copy(room, k.text)
	}
	binary.LittleEndian.PutUint64(room, k.words[0])
	binary.LittleEndian.PutUint64(room[8:], k.words[1])
	return len(k.text)
}

// opensWords reports whether text begins with the key. It is false for a key beyond keySize, and for a text below it.
func (k *key) opensWords(text []byte) bool {
	return len(text) >= keySize &&
		binary.LittleEndian.Uint64(text)&k.masks[0] == k.words[0] && binary.LittleEndian.Uint64(text[8:])&k.masks[1] == k.words[1]
}
