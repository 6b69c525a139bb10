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

func declare(fields []revision.Field) string {
	var parts []string
	for _, field := range fields {
		part := field.Name + " " + grammar.RenderType(planner.Declared(&field))
		if field.Nullable {
			part += " OPTIONAL"
		}
		if field.Sensitive {
			part += " SENSITIVE"
		}
		parts = append(parts, part)
	}
	return "(\n  " + strings.Join(parts, ",\n  ") + "\n)"
}

// codec declares the schema, the wire schema and the codec.
func (in *intake) codec() string {
	var wire, rules []string
	for i, field := range in.schema {
		external := datafile.WireOf(in.wire[i].Name, new(planner.Declared(&field)))
		switch {
		case field.Name == in.time && in.epoch != "":
			external.Type, rules = revision.WireTypeNumber, append(rules, field.Name+" AS "+in.epoch)
		case external.RFC3339:
			rules = append(rules, field.Name+" AS RFC3339")
		}
		part := field.Name + " " + external.Type.String()
		if field.Nullable {
			part += " OPTIONAL"
		}
		if external.Name != field.Name && external.Name != "" {
			part += " NAMED " + grammar.RenderExpr(&model.StringLiteral{Value: external.Name})
		}
		wire = append(wire, part)
	}
	mode, encode := "LOOSE", ""
	if in.strict {
		mode = "STRICT"
	}
	if len(rules) > 0 {
		encode = " ENCODE " + strings.Join(rules, ", ")
	}
	return fmt.Sprintf("CREATE SCHEMA %[1]s %[2]s;\nCREATE WIRE JSON SCHEMA %[1]s MODE %[3]s (\n  %[4]s\n);\n"+
		"CREATE CODEC %[1]s FROM WIRE JSON SCHEMA %[1]s TO SCHEMA %[1]s%[5]s;\n", in.name, declare(in.schema), mode, strings.Join(wire, ",\n  "), encode)
}

// ingestor declares an endpoint on a host, and its ingestor with one route.
func (in *intake) ingestor(host, route string) string {
	timestamp := ""
	if in.time != "" {
		timestamp = " TIMESTAMP AT " + in.time
	}
	return fmt.Sprintf("CREATE VHOST %[1]s %[2]s;\nCREATE ENDPOINT %[1]s ON %[1]s PATH '/%[1]s' TYPE HTTP;\n"+
		"CREATE INGESTOR %[1]s FROM ENDPOINT %[1]s MODE NO_ACK SEQUENTIAL\n  ON QUIESCE REJECT RETRY AFTER 1s DECODE USING %[1]s%[3]s\n"+
		"  TO %[4]s\n    FLUSH IMMEDIATE ON MESSAGE ERROR LOG\n  ON GENERAL ERROR LOG;\n", in.name, host, timestamp, route)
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
	return in.codec() + in.ingestor(host, relay.Name+" INHERIT "+strings.Join(inherited, ", ")+" "+branching(branch, key))
}

// eventTime returns the field that dates the rows of a relay: the wanted one, or one that is named like the event time
// of an ingestor. In a graph without ingestors, the only DATETIME field does.
func eventTime(graph *revision.ExecutionRevision, schema *revision.Schema, wanted string) string {
	candidates, ingestors := []string{wanted}, 0
	for _, plan := range nodes[*revision.Ingestor](graph) {
		if ingestors++; plan.TimestampColumn != nil {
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
