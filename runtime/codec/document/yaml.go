package document

import (
	"bytes"
	"encoding/base64"
	"maps"
	"math/big"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/go-json-experiment/json/jsontext"
	"go.yaml.in/yaml/v3"

	"nervix/generated/revision"
	"nervix/runtime/codec"
)

const yamlFormat = revision.DocumentFormatYaml

// aliasFactor bounds how many nodes a YAML document may stand for, per byte of it.
const aliasFactor = 4

// aliasText bounds the bytes of scalars that aliases add beyond that factor. Each is read again.
const aliasText = 64 << 20

// readYAML reads one document. Keys must be scalars and stand once; << merges.
func readYAML(payload []byte) (any, error) {
	root, err := onlyDocument(payload)
	if err != nil && jsontext.Value(payload).IsValid() {
		return readJSON(payload) // JSON is YAML, but the parser lacks some of its escapes.
	}
	if err != nil {
		return nil, err
	}
	r := &yamlReader{size: len(payload), left: aliasFactor*len(payload) + aliasFactor, text: aliasFactor*len(payload) + aliasText}
	return r.value(root, 0)
}

type yamlReader struct {
	text   int // bytes of scalars that may still be read
	left   int // nodes that the document may still stand for
	size   int // of the payload
	weight int // of the values so far
}

func (r *yamlReader) value(node *yaml.Node, depth int) (any, error) {
	if depth > codec.MaximumDepth {
		return nil, tooDeep()
	}
	if r.left, r.text = r.left-1, r.text-len(node.Value); r.left < 0 || r.text < 0 {
		return nil, malformedNode(node, "aliases make the document too large")
	}
	if r.weight += itemBytes; r.weight > yamlValues(r.size) {
		return nil, TooHeavy(r.size)
	}
	switch node.Kind {
	case yaml.DocumentNode:
		return r.value(node.Content[0], depth)
	case yaml.AliasNode:
		return r.value(node.Alias, depth+1)
	case yaml.SequenceNode:
		list := make([]any, 0, len(node.Content))
		for _, item := range node.Content {
			value, err := r.value(item, depth+1)
			if err != nil {
				return nil, err
			}
			list = append(list, value)
		}
		return list, nil
	case yaml.MappingNode:
		r.weight += max(objectBytes, len(node.Content)/2*memberBytes)
		object := map[string]any{}
		return object, r.mapping(object, node, depth)
	}
	return r.scalar(node)
}

// mapping adds the entries of a node. What it says itself wins over what it merges.
func (r *yamlReader) mapping(object map[string]any, node *yaml.Node, depth int) error {
	own := map[string]bool{}
	var merged []*yaml.Node
	for i := 0; i+1 < len(node.Content); i += 2 {
		name, item := node.Content[i], node.Content[i+1]
		if name.Kind == yaml.AliasNode {
			name = name.Alias
		}
		if name.Kind != yaml.ScalarNode {
			return malformedNode(name, "a key is no scalar")
		}
		if name.ShortTag() == "!!merge" {
			merged = append(merged, item)
			continue
		}
		if own[name.Value] {
			return malformedNode(name, "a key stands twice in a mapping")
		}
		own[name.Value] = true
		value, err := r.value(item, depth+1)
		if err != nil {
			return err
		}
		object[name.Value] = value
	}
	for _, source := range merged {
		if err := r.merge(object, source, depth+1); err != nil {
			return err
		}
	}
	return nil
}

// merge adds the entries of a mapping, or of each in a sequence, that are not there.
func (r *yamlReader) merge(object map[string]any, source *yaml.Node, depth int) error {
	value, err := r.value(source, depth)
	if err != nil {
		return err
	}
	list, is := value.([]any)
	if !is {
		list = []any{value}
	}
	for _, item := range list {
		entries, is := item.(map[string]any)
		if !is {
			return malformedNode(source, "what is merged is no mapping")
		}
		for key, value := range entries {
			if _, known := object[key]; !known {
				object[key] = value
			}
		}
	}
	return nil
}

func (r *yamlReader) scalar(node *yaml.Node) (any, error) {
	if len(node.Value) > LongestInteger && node.Style == 0 {
		if digits := strings.TrimLeft(node.Value, "+-"); len(digits) > LongestInteger && strings.Trim(digits, "0123456789") == "" {
			return nil, malformedNode(node, longInteger)
		}
	}
	switch node.ShortTag() {
	case "!!null":
		return nil, nil
	case "!!binary":
		data, err := base64.StdEncoding.DecodeString(strings.Join(strings.Fields(node.Value), ""))
		if err != nil {
			return nil, malformedNode(node, "a binary is not in base64")
		}
		return base64.RawURLEncoding.EncodeToString(data), nil
	case "!!bool", "!!int", "!!float":
		return r.plain(node)
	}
	return node.Value, nil
}

// plain reads truth values and numbers.
func (r *yamlReader) plain(node *yaml.Node) (any, error) {
	if node.ShortTag() != "!!bool" {
		if value, ok := decimal(node.Value); ok {
			return value, nil
		}
	}
	var value any
	if err := node.Decode(&value); err != nil {
		return nil, malformedNode(node, "a value is not of its type")
	}
	switch value := value.(type) {
	case bool, int, float64:
		return value, nil
	case int64:
		return integer(big.NewInt(value)), nil
	case uint64:
		return unsigned(value), nil
	case time.Time:
		return value.Format(time.RFC3339Nano), nil
	}
	return nil, malformedNode(node, "a value is not of its type")
}

// appendYAML writes block style.
func appendYAML(to []byte, value any) ([]byte, error) {
	var text bytes.Buffer
	out := yaml.NewEncoder(&text)
	out.SetIndent(2)
	node, err := yamlNode(value)
	if err == nil {
		err = out.Encode(node)
	}
	if err == nil {
		err = out.Close()
	}
	if err != nil {
		return to, unrepresentable(yamlFormat, "a value is none of YAML")
	}
	return append(to, text.Bytes()...), nil
}

// yamlNode makes the node of a value. Node.Encode writes a document and reads it again; it is left to
// the texts that may need quotes.
func yamlNode(value any) (*yaml.Node, error) {
	switch value := value.(type) {
	case nil:
		return plainYAML("null"), nil
	case bool:
		return plainYAML(strconv.FormatBool(value)), nil
	case int:
		return plainYAML(strconv.Itoa(value)), nil
	case float64:
		return plainYAML(strconv.FormatFloat(value, 'g', -1, 64)), nil
	case string:
		switch {
		case isWord(value):
			return plainYAML(value), nil
		case needsQuotes(value):
			return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: value, Style: yaml.DoubleQuotedStyle}, nil
		}
	case *big.Int:
		return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!int", Value: value.String()}, nil
	case []any:
		node := &yaml.Node{Kind: yaml.SequenceNode, Tag: "!!seq"}
		if len(value) == 0 {
			node.Style = yaml.FlowStyle
		}
		for _, item := range value {
			child, err := yamlNode(item)
			if err != nil {
				return nil, err
			}
			node.Content = append(node.Content, child)
		}
		return node, nil
	case map[string]any:
		node := &yaml.Node{Kind: yaml.MappingNode, Tag: "!!map"}
		if len(value) == 0 {
			node.Style = yaml.FlowStyle
		}
		for _, key := range slices.Sorted(maps.Keys(value)) {
			name, err := yamlNode(key)
			if err != nil {
				return nil, err
			}
			child, err := yamlNode(value[key])
			if err != nil {
				return nil, err
			}
			node.Content = append(node.Content, name, child)
		}
		return node, nil
	}
	node := new(yaml.Node)
	return node, node.Encode(value)
}

// needsQuotes reports whether the library would write a text in a form that does not read back. It leaves
// << plain, where it merges. It writes several lines as a block, whose indentation a blank start spoils.
func needsQuotes(text string) bool {
	first, _ := utf8.DecodeRuneInString(text)
	return text == "<<" || unicode.IsSpace(first) && strings.Contains(text, "\n")
}

func plainYAML(text string) *yaml.Node { return &yaml.Node{Kind: yaml.ScalarNode, Value: text} }

// isWord reports whether a text is an ASCII letter with letters, digits, underscores and hyphens behind
// it that no version of YAML reads as something else than text.
func isWord(text string) bool {
	if text == "" || text[0]|0x20 < 'a' || text[0]|0x20 > 'z' {
		return false
	}
	for _, c := range []byte(text) {
		letter := c|0x20 >= 'a' && c|0x20 <= 'z'
		if !letter && (c < '0' || c > '9') && c != '_' && c != '-' {
			return false
		}
	}
	switch strings.ToLower(text) {
	case "y", "n", "yes", "no", "on", "off", "true", "false", "null":
		return false
	}
	return true
}
