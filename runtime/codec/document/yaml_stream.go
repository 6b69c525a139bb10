package document

import (
	"bytes"
	"errors"
	"io"
	"regexp"
	"strconv"

	"go.yaml.in/yaml/v3"

	"nervix/generated/failure"
)

// onlyDocument returns the one document of a stream. Separators with nothing behind them, as templates
// leave them, do not count.
func onlyDocument(payload []byte) (*yaml.Node, error) {
	in := yaml.NewDecoder(bytes.NewReader(withKnownVersion(payload)))
	var only *yaml.Node
	for {
		next := new(yaml.Node)
		switch err := in.Decode(next); {
		case errors.Is(err, io.EOF) && only == nil:
			return nil, malformed(yamlFormat, 0, "the payload is empty")
		case errors.Is(err, io.EOF):
			return only, nil
		case err != nil:
			return nil, invalidYAML(payload, err)
		case only == nil || blank(only):
			only = next
		case !blank(next):
			return nil, malformedNode(next, "there is more than one document")
		}
	}
}

func blank(document *yaml.Node) bool {
	node := document.Content[0]
	return node.Value == "" && node.ShortTag() == "!!null"
}

// withKnownVersion turns the directive %YAML 1.2 into 1.1. The parser reads values by the rules of
// 1.2, but refuses that directive.
func withKnownVersion(payload []byte) []byte {
	for line := range bytes.Lines(payload) {
		if text := bytes.TrimSpace(line); len(text) > 0 && text[0] != '#' && text[0] != '%' {
			break
		}
		if bytes.HasPrefix(line, []byte("%YAML")) {
			return bytes.Replace(payload, line, bytes.Replace(line, []byte("1.2"), []byte("1.1"), 1), 1)
		}
	}
	return payload
}

// faultyLine finds the line in an error of the library, which has no type that tells it. The errors of
// the second group count lines from 0.
var faultyLine = regexp.MustCompile(`^yaml: line (\d+): (did not find expected (key|node|'[-,]'|<))?`)

// invalidYAML keeps only the line of an error; the rest may repeat the payload.
func invalidYAML(payload []byte, err error) error {
	cause := malformed(yamlFormat, 0, invalid(payload))
	found := faultyLine.FindStringSubmatch(err.Error())
	if found == nil {
		return cause
	}
	line, _ := strconv.Atoi(found[1]) // digits that were an int
	if found[2] != "" {
		line++
	}
	return (&failure.InPayload{Line: line}).WithCause(cause)
}

func malformedNode(node *yaml.Node, reason string) error {
	return (&failure.InPayload{Line: node.Line, Column: node.Column}).WithCause(malformed(yamlFormat, 0, reason))
}
