package graphtest

import (
	"encoding/base64"
	"errors"
	"slices"
	"strings"

	"github.com/go-json-experiment/json/jsontext"
	"go.yaml.in/yaml/v3"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/generated/revision"
)

// Aliases can make a small file stand for a huge or endless value.
const (
	maximumRecord = 4 << 20
	maximumDepth  = 64
)

var errHuge = errors.New("the row is too large, or contains itself")

// payload returns the record that a row stands for: a text as it is, !!binary decoded, and anything else as JSON.
func payload(node *yaml.Node, fields []revision.WireField) ([]byte, error) {
	switch node = resolved(node); {
	case node.Kind != yaml.ScalarNode:
		return appendJSON(nil, node, fields, nil, 0)
	case node.Tag == "!!binary":
		return base64.StdEncoding.DecodeString(strings.Join(strings.Fields(node.Value), ""))
	}
	return []byte(node.Value), nil
}

// appendJSON appends a value. A scalar without quotes takes the type of its field, so that 007 or no stays text
// where text is wanted.
func appendJSON(to []byte, node *yaml.Node, fields []revision.WireField, field *revision.WireField, depth int) (_ []byte, err error) {
	if node = resolved(node); depth > maximumDepth || len(to) > maximumRecord {
		return nil, errHuge
	}
	switch node.Kind {
	case yaml.SequenceNode:
		to = append(to, '[')
		for i, item := range node.Content {
			if i > 0 {
				to = append(to, ',')
			}
			if to, err = appendJSON(to, item, nil, nil, depth+1); err != nil {
				return nil, err
			}
		}
		return append(to, ']'), nil
	case yaml.MappingNode:
		to = append(to, '{')
		for i, member := range members(node, map[*yaml.Node]bool{}) {
			if i > 0 {
				to = append(to, ',')
			}
			var of *revision.WireField
			if at := slices.IndexFunc(fields, func(f revision.WireField) bool { return f.Name == member.name }); at >= 0 {
				of = &fields[at]
			}
			to, _ = jsontext.AppendQuote(to, member.name) // YAML is UTF-8
			if to, err = appendJSON(append(to, ':'), member.Node, nil, of, depth+1); err != nil {
				return nil, err
			}
		}
		return append(to, '}'), nil
	}
	return appendScalar(to, node, field), nil
}

func appendScalar(to []byte, node *yaml.Node, field *revision.WireField) []byte {
	as := revision.WireField{Type: revision.WireTypeString}
	switch {
	case node.Tag == "!!null":
		return append(to, "null"...)
	case field != nil && (node.Style == 0 || field.Type == revision.WireTypeString):
		as = *field
	case node.Tag == "!!int", node.Tag == "!!float":
		as.Type = revision.WireTypeNumber
	case node.Tag == "!!bool":
		as.Type = revision.WireTypeBoolean
	}
	return datafile.AppendCell(to, &as, []byte(node.Value))
}

// members lists those of a mapping, with what << merges into it.
func members(node *yaml.Node, merged map[*yaml.Node]bool) (list []rows) {
	if merged[node] || node.Kind != yaml.MappingNode {
		return nil
	}
	merged[node] = true
	var inherited []rows
	for _, member := range named(node) {
		switch {
		case member.name != "<<":
			list = append(list, member)
		case member.Kind == yaml.SequenceNode:
			for _, base := range member.Content {
				inherited = append(inherited, members(resolved(base), merged)...)
			}
		default:
			inherited = append(inherited, members(member.Node, merged)...)
		}
	}
	for _, member := range inherited {
		if !slices.ContainsFunc(list, func(own rows) bool { return own.name == member.name }) {
			list = append(list, member)
		}
	}
	return list
}
