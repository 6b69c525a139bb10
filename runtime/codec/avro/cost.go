package avro

import (
	"encoding/json"
	"strings"

	"nervix/generated/failure"
)

const (
	// maximumValues bounds the JSON values of a schema and those that it references.
	maximumValues = 200_000
	// maximumText bounds their bytes.
	maximumText = 8 << 20
	// maximumName bounds a name or a namespace, which everything inside of it repeats.
	maximumName = 1024
	// bytesPerStep is how much text costs as much as a value.
	bytesPerStep = 64
)

// cost estimates the work of the parser, which cannot be stopped. A default costs its whole type with all names
// expanded, so that a few lines can ask for exponential work.
type cost struct {
	left     int
	named    map[string][]any // by the last part of the name
	defaults []map[string]any // fields
	inside   map[string]bool
	longest  int
}

// affordable fails with failure.ContentTooCostly, or for a text that is no JSON.
func affordable(texts []string) error {
	exceeded := func(limit uint64, unit string) error {
		return &failure.ContentTooCostly{File: "schema", Limit: limit, Unit: unit}
	}
	c, size := &cost{left: maximumValues, named: map[string][]any{}, inside: map[string]bool{}}, 0
	for _, text := range texts {
		if size += len(text); size > maximumText {
			return exceeded(maximumText, "bytes")
		}
		var tree any
		decoder := json.NewDecoder(strings.NewReader(text))
		decoder.UseNumber()
		if err := decoder.Decode(&tree); err != nil {
			return err
		}
		c.walk(tree, c.collect)
	}
	if len(texts) > 1 { // For references the parser copies every named type, with those inside of it.
		for _, definitions := range c.named {
			c.walk(definitions, func(any) {})
		}
	}
	for _, field := range c.defaults {
		c.walk(field["default"], func(any) { c.walk(field["type"], c.expand) })
	}
	switch {
	case c.longest > maximumName:
		return exceeded(maximumName, "bytes in a name")
	case c.left < 0:
		return exceeded(maximumValues, "values, with the types of defaults expanded")
	}
	return nil
}

// walk visits a value and all values in it, for as long as steps are left.
func (c *cost) walk(value any, visit func(any)) {
	if c.left--; c.left < 0 {
		return
	}
	visit(value)
	switch value := value.(type) {
	case string:
		c.left -= len(value) / bytesPerStep
	case []any:
		for _, item := range value {
			c.walk(item, visit)
		}
	case map[string]any:
		for key, item := range value {
			if _, text := item.(string); text && key == "name" {
				item = nil // It refers to no type.
			}
			c.walk(item, visit)
		}
	}
}

func (c *cost) collect(value any) {
	object, _ := value.(map[string]any)
	name, _ := object["name"].(string)
	namespace, _ := object["namespace"].(string)
	c.longest = max(c.longest, len(name), len(namespace))
	if object["fields"] != nil || object["symbols"] != nil {
		c.named[shortName(name)] = append(c.named[shortName(name)], object)
	}
	if given := object["default"]; given != nil && !emptyList(given) {
		c.defaults = append(c.defaults, object)
	}
}

// expand walks the types that a text may name. A type that contains itself is walked once.
func (c *cost) expand(value any) {
	name, _ := value.(string)
	if c.inside[name] {
		return
	}
	c.inside[name] = true
	for _, definition := range c.named[shortName(name)] {
		c.walk(definition, c.expand)
	}
	delete(c.inside, name)
}

func shortName(name string) string { return name[strings.LastIndexByte(name, '.')+1:] }

func emptyList(value any) bool {
	list, is := value.([]any)
	return is && len(list) == 0
}
