package replay

import (
	"fmt"
	"slices"
	"strings"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/controlplane/planner"
	"nervix/generated/datatype"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/grammar"
	"nervix/runtime/execution/offline"
)

// intake is the text of the models by which JSON objects come into a graph. All have one name.
type intake struct {
	name   string
	schema []revision.Field
	// wire has the external side of each field.
	wire   []revision.WireField
	strict bool
	// time is the field of TIMESTAMP AT, or empty. epoch is its encoding if it is a number.
	time, epoch string
	// clock is the field whose time of day is added to it, or empty.
	clock string
	// former holds fields by other names that flags may use.
	former map[string]string
}

// declared returns a field as a schema has it.
func declared(field *revision.Field) string {
	text := field.Name + " " + grammar.RenderType(planner.Declared(field))
	if field.Nullable {
		text += " OPTIONAL"
	}
	if field.Sensitive {
		text += " SENSITIVE"
	}
	return text
}

// external returns the wire type of a field, and the clauses of its key and its encoding, which may be empty.
func (in *intake) external(i int) (kind revision.WireType, named, encoding string) {
	field := &in.schema[i]
	wire := datafile.WireOf(in.wire[i].Name, new(planner.Declared(field)))
	switch {
	case field.Name == in.time && in.epoch != "":
		wire.Type, encoding = revision.WireTypeNumber, " AS "+in.epoch
	case wire.RFC3339:
		encoding = rfc3339
	}
	if wire.Name != field.Name && wire.Name != "" {
		named = " NAMED " + grammar.RenderExpr(&model.StringLiteral{Value: wire.Name})
	}
	return wire.Type, named, encoding
}

// rfc3339 is the encoding that DECODE JSON gives a DATETIME by itself.
const rfc3339 = " AS RFC3339"

func fieldList(fields []string) string { return "(\n  " + strings.Join(fields, ",\n  ") + "\n)" }

// codec declares the schema, the wire schema and the codec that the ingestor implies.
func (in *intake) codec() string {
	var fields, wire, rules []string
	for i, field := range in.schema {
		kind, named, encoding := in.external(i)
		if encoding != "" {
			rules = append(rules, field.Name+encoding)
		}
		part := field.Name + " " + kind.String()
		if field.Nullable {
			part += " OPTIONAL"
		}
		fields, wire = append(fields, declared(&field)), append(wire, part+named)
	}
	mode, encode := "LOOSE", ""
	if in.strict {
		mode = "STRICT"
	}
	if len(rules) > 0 {
		encode = " ENCODE " + strings.Join(rules, ", ")
	}
	return fmt.Sprintf("CREATE SCHEMA %[1]s %[2]s;\nCREATE WIRE JSON SCHEMA %[1]s MODE %[3]s %[4]s;\n"+
		"CREATE CODEC %[1]s FROM WIRE JSON SCHEMA %[1]s TO SCHEMA %[1]s%[5]s;\n", in.name, fieldList(fields), mode, fieldList(wire), encode)
}

// ingestor declares the ingestor of an endpoint with one route. on is the clause of its vhost, or empty.
// It does not acknowledge: in a replay nobody waits for that, and it would be tracked for each row.
func (in *intake) ingestor(on, route string) string {
	fields := make([]string, len(in.schema))
	for i := range in.schema {
		_, named, encoding := in.external(i)
		fields[i] = declared(&in.schema[i]) + named + strings.TrimPrefix(encoding, rfc3339)
	}
	strict := ""
	if in.strict {
		strict = "STRICT "
	}
	if in.time != "" {
		route = "TIMESTAMP AT " + in.time + " " + route
	}
	return fmt.Sprintf("CREATE INGESTOR %[1]s FROM ENDPOINT '/%[1]s'%[2]s MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s\n"+
		"DECODE JSON %[3]s%[4]s %[5]s;\n",
		in.name, on, strict, fieldList(fields), route)
}

// branching returns the clause by which a route takes the key of a branch from input fields of the same names.
func branching(name string, key []revision.Field) string {
	if len(key) == 0 {
		return "UNBRANCHED"
	}
	var assignments []string
	for _, field := range key {
		assignments = append(assignments, field.Name+" = input."+field.Name)
	}
	return "BRANCHED BY " + name + " SET " + strings.Join(assignments, ", ")
}

// feeder returns the statements of an ingestor that fills a relay. Its records also have those fields of the
// relay's branch key that the relay has not.
func feeder(name string, graph *revision.ExecutionRevision, relay *revision.Relay, time string) string {
	own := &graph.Schemas[relay.Schema]
	in := intake{name: name, schema: slices.Clone(own.Fields), time: eventTime(graph, own, time)}
	var inherited []string
	for _, field := range own.Fields {
		inherited = append(inherited, field.Name)
	}
	var branch string
	var key []revision.Field
	if relay.Branch.Branched {
		declared := &graph.Branches[relay.Branch.Branch]
		branch, key = declared.Name, graph.Schemas[declared.Schema].Fields
	}
	for _, field := range key {
		if !slices.Contains(inherited, field.Name) {
			in.schema = append(in.schema, field)
		}
	}
	for _, field := range in.schema {
		in.wire = append(in.wire, revision.WireField{Name: field.Name})
	}
	host := "file" + strings.TrimPrefix(name, addedPrefix) + ".invalid"
	return "CREATE VHOST " + name + " " + host + ";\n" + in.ingestor(" ON "+name, "TO "+relay.Name+" INHERIT "+strings.Join(inherited, ", ")+" "+branching(branch, key))
}

// eventTime returns the field that dates the rows of a relay: the wanted one, or one that is named like the event time
// of an ingestor. In a graph without ingestors, the only DATETIME field does.
func eventTime(graph *revision.ExecutionRevision, schema *revision.Schema, wanted string) string {
	candidates, ingestors := []string{wanted}, 0
	for _, plan := range nodes[*revision.Ingestor](graph) {
		if ingestors++; offline.TimeField(plan) != nil {
			candidates = append(candidates, graph.Schemas[graph.Codecs[plan.Codec].Schema].Fields[*plan.TimestampColumn].Name)
		}
	}
	instants := slices.DeleteFunc(slices.Clone(schema.Fields), func(f revision.Field) bool { return f.Type.Kind != datatype.KindDatetime })
	if ingestors == 0 && len(instants) == 1 && !instants[0].Nullable {
		candidates = append(candidates, instants[0].Name)
	}
	for _, name := range candidates {
		if column := timeColumn(schema, name); column != nil {
			return schema.Fields[*column].Name
		}
	}
	return ""
}
