package avro

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"time"

	parser "github.com/twmb/avro"

	"nervix/generated/revision"
)

// kind is an AVRO type without its parts. A number can be promoted to each later kind of number.
type kind uint8

const (
	kindNull kind = iota
	kindBoolean
	kindInt
	kindLong
	kindFloat
	kindDouble
	kindString
	kindBytes
	kindEnum
	kindFixed
	kindArray
	kindMap
	kindRecord
	kindUnion
)

var kinds = map[string]kind{
	"null": kindNull, "boolean": kindBoolean, "int": kindInt, "long": kindLong, "float": kindFloat, "double": kindDouble,
	"string": kindString, "bytes": kindBytes, "enum": kindEnum, "fixed": kindFixed, "array": kindArray, "map": kindMap,
	"record": kindRecord, "error": kindRecord, "union": kindUnion,
}

// units are those of the logical types that count time since the Unix epoch.
var units = map[string]time.Duration{
	"date": 24 * time.Hour, "timestamp-millis": time.Millisecond, "timestamp-micros": time.Microsecond, "timestamp-nanos": time.Nanosecond,
}

// Schema is any AVRO schema; it may contain itself. It is immutable.
type Schema struct {
	kind     kind
	name     string        // of the kind, for failures
	unit     time.Duration // of an integer that is an instant
	decimal  bool
	size     int // of a fixed
	symbols  []string
	items    *Schema // of an array or a map
	branches []*Schema
	members  []member
}

// member is a field of a record.
type member struct {
	name     string
	aliases  []string
	schema   *Schema
	fallback []byte // the encoded default; nil without one
}

func plain(name string) *Schema { return &Schema{kind: kinds[name], name: name} }

// SchemaOf returns the schema of the data of a codec. Optional fields default to null.
func SchemaOf(from *revision.Codec, schema *revision.Schema) (*Schema, error) {
	fields, err := compile(from, schema)
	record := plain("record")
	for i := range fields {
		added := member{name: fields[i].name, schema: fields[i].schema()}
		if fields[i].union {
			added.schema, added.fallback = &Schema{kind: kindUnion, name: "optional " + added.schema.name, branches: []*Schema{plain("null"), added.schema}}, []byte{0}
		}
		record.members = append(record.members, added)
	}
	return record, err
}

func (f *field) schema() *Schema {
	made := plain(strings.ToLower(f.wire.String()))
	if f.wire == revision.AvroTypeLong {
		made.unit = time.Duration(f.epoch)
	}
	if f.items != nil {
		made.items = f.items.schema()
	}
	return made
}

// Parse reads a schema in JSON. referenced are the schemas whose names it uses, each behind those that it needs.
func Parse(text string, referenced []string) (*Schema, error) {
	texts := append(slices.Clip(referenced), text)
	if err := affordable(texts); err != nil {
		return nil, err
	}
	parse := parser.Parse
	if len(referenced) > 0 {
		parse = new(parser.SchemaCache).Parse
	}
	known, made := names{}, (*Schema)(nil)
	for _, text := range texts {
		parsed, err := parse(text)
		if err != nil {
			return nil, err
		}
		if made, err = known.schema(parsed.Root(), ""); err != nil {
			return nil, err
		}
	}
	return made, nil
}

// names has the named types by their full names.
type names map[string]*Schema

func fullName(namespace, name string) string {
	if namespace == "" || strings.Contains(name, ".") {
		return name
	}
	return namespace + "." + name
}

func (n names) schema(node *parser.SchemaNode, namespace string) (made *Schema, err error) {
	if _, builtIn := kinds[node.Type]; !builtIn {
		if made = cmp.Or(n[fullName(namespace, node.Type)], n[strings.TrimPrefix(node.Type, ".")]); made == nil {
			return nil, fmt.Errorf("type %q is not defined", node.Type)
		}
		return made, nil
	}
	made = plain(node.Type)
	made.size, made.symbols, made.decimal = node.Size, node.Symbols, strings.HasSuffix(node.LogicalType, "decimal")
	if made.integer() {
		made.unit = units[node.LogicalType]
	}
	if made.kind == kindRecord || made.kind == kindEnum || made.kind == kindFixed {
		name := fullName(node.Namespace, node.Name)
		n[name], namespace = made, name[:max(strings.LastIndexByte(name, '.'), 0)]
	}
	return made, n.parts(made, node, namespace)
}

func (n names) parts(of *Schema, node *parser.SchemaNode, namespace string) (err error) {
	if items := cmp.Or(node.Items, node.Values); items != nil {
		if of.items, err = n.schema(items, namespace); err != nil {
			return err
		}
	}
	for i := range node.Branches {
		branch, err := n.schema(&node.Branches[i], namespace)
		if err != nil {
			return err
		}
		of.branches = append(of.branches, branch)
	}
	for i := range node.Fields {
		field := &node.Fields[i]
		schema, err := n.schema(&field.Type, namespace)
		if err != nil {
			return err
		}
		of.members = append(of.members, member{field.Name, field.Aliases, schema, fallback(field, schema)})
	}
	return nil
}

// fallback returns the encoded default of a field; nil when it has none that can be written.
func fallback(field *parser.SchemaField, of *Schema) []byte {
	switch {
	case !field.HasDefault:
		return nil
	case field.Default == nil:
		return of.datum(kindNull)
	case emptyList(field.Default):
		return of.datum(kindArray, 0)
	}
	schema, err := field.Type.Schema()
	if err != nil {
		return nil
	}
	encoded, err := schema.AppendEncode([]byte{}, field.Default)
	if err != nil {
		return nil
	}
	return encoded
}

// datum returns an encoded value of a kind, behind its branch in a union; nil when the schema has no such kind.
func (s *Schema) datum(of kind, encoded ...byte) []byte {
	if s.kind == of {
		return append([]byte{}, encoded...)
	}
	if i := slices.IndexFunc(s.branches, func(branch *Schema) bool { return branch.kind == of }); i >= 0 {
		return append(binary.AppendVarint(nil, int64(i)), encoded...)
	}
	return nil
}

func (s *Schema) integer() bool { return s.kind == kindInt || s.kind == kindLong }

func (s *Schema) textual() bool {
	return s.kind == kindString || s.kind == kindEnum || s.kind == kindBytes && !s.decimal
}
