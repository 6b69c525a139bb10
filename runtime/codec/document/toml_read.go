package document

import (
	"errors"
	"strconv"

	"github.com/pelletier/go-toml/v2"
	"github.com/pelletier/go-toml/v2/unstable"
)

// tomlReader builds tables from the expressions of the library's parser. The library's own decoder
// searches all earlier keys for each key, which takes quadratic time.
type tomlReader struct{ parser unstable.Parser }

// tomlTable is a table that later expressions may extend. Inline tables are complete, and plain maps.
type tomlTable struct {
	entries map[string]any
	origin  tomlOrigin
	// earlier are the elements before this one in an array of tables.
	earlier []any
}

// tomlOrigin is what defined a table.
type tomlOrigin uint8

const (
	implied tomlOrigin = iota // by the header of a table below it
	byHeader
	byArrayHeader
	byDottedKey
)

func readTOML(payload []byte) (any, error) {
	if nests(payload) {
		return nil, tooDeep()
	}
	var r tomlReader
	r.parser.Reset(payload)
	root := map[string]any{}
	for current := root; r.parser.NextExpression(); {
		var err error
		if node := r.parser.Expression(); node.Kind == unstable.KeyValue {
			err = r.assign(current, node)
		} else {
			current, err = r.header(root, node)
		}
		if err != nil {
			return nil, err
		}
	}
	if err := r.parser.Error(); err != nil {
		at := len(payload)
		if found, is := errors.AsType[*unstable.ParserError](err); is && len(found.Highlight) > 0 {
			at = int(r.parser.Range(found.Highlight).Offset)
		}
		return nil, malformedText(tomlFormat, payload, at, invalid(payload))
	}
	return tomlValue(root, 0)
}

const definedTwice = "a key is defined twice"

func (r *tomlReader) malformed(node *unstable.Node, reason string) error {
	return malformedText(tomlFormat, r.parser.Data(), int(node.Raw.Offset), reason)
}

// subtable returns the table of a key, a new one if the key is free; nil if the key has another value.
func subtable(entries map[string]any, key []byte, origin tomlOrigin) (table *tomlTable, fresh bool) {
	if value, taken := entries[string(key)]; taken {
		table, _ = value.(*tomlTable)
		return table, false
	}
	table = &tomlTable{entries: map[string]any{}, origin: origin}
	entries[string(key)] = table
	return table, true
}

// header returns the entries of the table that a header opens.
func (r *tomlReader) header(entries map[string]any, node *unstable.Node) (map[string]any, error) {
	array := node.Kind == unstable.ArrayTable
	for key := node.Key(); key.Next(); {
		table, fresh := subtable(entries, key.Node().Data, implied)
		switch {
		case table == nil:
			return nil, r.malformed(key.Node(), definedTwice)
		case !key.IsLast():
		case !array && table.origin == implied:
			table.origin = byHeader
		case array && fresh:
			table.origin = byArrayHeader
		case array && table.origin == byArrayHeader:
			table.earlier, table.entries = append(table.earlier, table.entries), map[string]any{}
		default:
			return nil, r.malformed(key.Node(), definedTwice)
		}
		entries = table.entries
	}
	return entries, nil
}

// assign adds a key, which may be dotted, with its value.
func (r *tomlReader) assign(entries map[string]any, node *unstable.Node) (err error) {
	key := node.Key()
	for key.Next() && !key.IsLast() {
		table, _ := subtable(entries, key.Node().Data, byDottedKey)
		if table == nil || table.origin != byDottedKey {
			return r.malformed(key.Node(), definedTwice)
		}
		entries = table.entries
	}
	name := string(key.Node().Data)
	if _, taken := entries[name]; taken {
		return r.malformed(key.Node(), definedTwice)
	}
	entries[name], err = r.value(node.Value())
	return err
}

func (r *tomlReader) value(node *unstable.Node) (any, error) {
	switch node.Kind {
	case unstable.Array:
		list := []any{}
		for items := node.Children(); items.Next(); {
			item, err := r.value(items.Node())
			if err != nil {
				return nil, err
			}
			list = append(list, item)
		}
		return list, nil
	case unstable.InlineTable:
		entries := map[string]any{}
		for pairs := node.Children(); pairs.Next(); {
			if err := r.assign(entries, pairs.Node()); err != nil {
				return nil, err
			}
		}
		return entries, nil
	}
	return r.scalar(node)
}

// scalar reads the common forms, whose syntax the parser has checked. Dates and the rarer forms of
// numbers go to the library's decoder as documents of one key.
func (r *tomlReader) scalar(node *unstable.Node) (any, error) {
	switch node.Kind {
	case unstable.String:
		return string(node.Data), nil
	case unstable.Bool:
		return node.Data[0] == 't', nil
	case unstable.Integer:
		if value, err := strconv.Atoi(string(node.Data)); err == nil {
			return value, nil
		}
	case unstable.Float:
		if value, err := strconv.ParseFloat(string(node.Data), 64); err == nil {
			return value, nil
		}
	}
	var alone struct{ V any }
	if toml.Unmarshal(append([]byte("V="), node.Data...), &alone) != nil {
		return nil, r.malformed(node, "a number or date is invalid or out of range")
	}
	return alone.V, nil
}
