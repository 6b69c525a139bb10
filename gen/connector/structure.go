package connector

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nervix/gen/emit"
)

// kinds has the Go type of each kind of setting.
var kinds = map[string]string{
	"text": "string", "verbatim": "string", "choice": "string", "truth": "bool", "number": "int",
	"milliseconds": "time.Duration", "seconds": "time.Duration",
}

// structure is the struct of a type of client, or of a group.
type structure struct {
	Name string
	// Of is the type of the client; empty for a group.
	Of       string
	Embedded []string
	Fields   []structField
}

// structField is a setting with its Go name, its type and the literal that describes it.
type structField struct{ Name, Type, Doc, Literal string }

// addStruct adds the struct of the own settings of a system, unless it would be empty. Its groups must have theirs.
func (c *catalog) addStruct(name string, system System) error {
	s := &structure{Name: name, Of: system.Type}
	for _, group := range system.Groups {
		if slices.ContainsFunc(c.Structs, func(known *structure) bool { return known.Name == groupStruct(group) }) {
			s.Embedded = append(s.Embedded, groupStruct(group))
		}
	}
	for _, setting := range system.Settings {
		if system.ByName && setting.Kind == "" {
			continue
		}
		field, err := setting.field(system.Prefixes)
		if err != nil {
			return err
		}
		s.Fields = append(s.Fields, field)
	}
	if len(s.Embedded)+len(s.Fields) > 0 {
		c.Structs = append(c.Structs, s)
	}
	return nil
}

func (s Setting) field(prefixes []string) (structField, error) {
	kind := cmp.Or(s.Kind, "text")
	f := structField{Name: identifier(s.Name), Type: kinds[kind], Doc: s.Doc}
	numeric := f.Type == "int" || f.Type == "time.Duration"
	switch {
	case f.Type == "":
		return f, fmt.Errorf("setting %q has the unknown kind %q", s.Name, kind)
	case numeric && s.Most == 0:
		return f, fmt.Errorf("setting %q needs most", s.Name)
	case (kind == "choice") != (len(s.Choices) > 0):
		return f, fmt.Errorf("setting %q needs choices and the kind choice together", s.Name)
	case kind == "truth" && s.Default == "":
		f.Type = "*bool"
	case f.Type == "time.Duration":
		f.Name = strings.TrimSuffix(strings.TrimSuffix(f.Name, "Ms"), "Seconds")
	}
	f.Literal = fmt.Sprintf("Name: %q, Into: &c.%s", s.Name, f.Name)
	add := func(applies bool, format string, value any) {
		if applies {
			f.Literal += ", " + fmt.Sprintf(format, value)
		}
	}
	add(s.Alias != "", "Alias: %q", s.Alias)
	add(len(prefixes) > 0, "Prefixes: %#v", prefixes)
	add(s.Required, "Required: %t", true)
	add(s.Default != "", "Default: %q", s.Default)
	add(s.Only != "", "Only: %s", emit.Camel(s.Only))
	add(kind == "verbatim", "Verbatim: %t", true)
	add(kind == "choice", "Choices: %#v", s.Choices)
	add(len(s.Also) > 0, "Also: %#v", s.Also)
	add(numeric, "Least: %d", *cmp.Or(s.Least, new(uint64(1))))
	add(numeric, "Most: %d", s.Most)
	add(f.Type == "time.Duration", "Unit: time.%s", strings.TrimSuffix(emit.Camel(kind), "s"))
	return f, nil
}

func groupStruct(name string) string { return identifier(name) + "Group" }

// capitals has the words of settings and types that Go writes in another way than emit.Camel.
var capitals = map[string]string{
	"url": "URL", "uri": "URI", "dsn": "DSN", "json": "JSON", "oauth": "OAuth", "oauth2": "OAuth2", "nkey": "NKey", "sas": "SAS", "sasl": "SASL",
	"mqtt": "MQTT", "nats": "NATS", "sqs": "SQS", "gcs": "GCS", "rabbitmq": "RabbitMQ", "zeromq": "ZeroMQ", "mysql": "MySQL",
	"mongodb": "MongoDB", "clickhouse": "ClickHouse", "websockets": "WebSockets",
}

func identifier(name string) (text string) {
	for word := range strings.FieldsFuncSeq(strings.ToLower(name), func(r rune) bool { return strings.ContainsRune("._-", r) }) {
		text += cmp.Or(capitals[word], emit.Camel(word))
	}
	return text
}
