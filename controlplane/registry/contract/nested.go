package contract

import (
	"slices"

	"nervix/controlplane/registry/typing"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/text/csv"
	"nervix/runtime/text/jsonpath"
)

// isMember reports whether a wire field is a member of the record, with a key.
func isMember(field *model.WireJSONField) bool { return field.Path == nil && !field.Rest }

// places checks PATH and REST in a JSON wire schema.
func (r *resolver) places(m *model.WireJSONSchema) {
	rest := false
	for i := range m.Fields {
		field, path := &m.Fields[i], at("", "fields", i)
		misplaced := func(part, clause, requirement string) {
			r.report.Add(path+part, &failure.MisplacedClause{Clause: clause, Requirement: requirement})
		}
		switch {
		case !isMember(field) && field.External != nil, field.Path != nil && field.Rest:
			misplaced("", "field '"+field.Name+"'", "can have only one of NAMED, PATH and REST")
		case field.Path != nil:
			if steps, fault := jsonpath.Parse(*field.Path); fault != nil {
				r.report.Add(path+".path", fault)
			} else if len(steps) > 0 && steps[0].Index != jsonpath.Member {
				r.report.Add(path+".path", &failure.InvalidJSONPath{Path: *field.Path, Reason: "a record is an object, and has no elements"})
			}
		case !field.Rest:
		case field.Type != model.JSONTypeObject:
			misplaced(".rest", "REST", "needs a JSON field, whose wire type is OBJECT")
		case m.Mode == model.WireModeStrict:
			misplaced(".rest", "REST", "holds the members that STRICT refuses; it needs MODE LOOSE")
		case rest:
			misplaced(".rest", "REST", "may stand only once")
		}
		rest = rest || field.Rest
	}
}

// nested checks the paths of a codec against its schema. No field may hold the value of a sensitive one unless it is
// sensitive itself.
func (c *codecCheck) nested(wire *model.WireJSONSchema) {
	declared := c.schema(c.codec.Schema)
	if declared == nil || !slices.ContainsFunc(wire.Fields, func(field model.WireJSONField) bool { return !isMember(&field) }) {
		return
	}
	type placed struct {
		name string
		path jsonpath.Path
		rest bool
	}
	var sensitive, others []placed
	keys := map[string]bool{}
	for i := range wire.Fields {
		field := &wire.Fields[i]
		index, known := declared.Find(field.Name)
		if !known {
			continue
		}
		own := placed{name: field.Name, rest: field.Rest}
		if field.Path != nil {
			var fault *failure.InvalidJSONPath
			if own.path, fault = typing.Path(*field.Path, declared.Fields[index].Type); fault != nil {
				if _, syntax := jsonpath.Parse(*field.Path); syntax == nil { // otherwise the wire schema is at fault
					c.report.Add("wire.schema", fault)
				}
				continue
			}
		} else if !field.Rest {
			own.path = jsonpath.Path{{Index: jsonpath.Member, Name: field.Name}}
			if field.External != nil {
				own.path[0].Name = *field.External
			}
			keys[own.path[0].Name] = true
		}
		if declared.Fields[index].Sensitive {
			sensitive = append(sensitive, own)
		} else {
			others = append(others, own)
		}
	}
	for _, field := range others {
		covered := slices.IndexFunc(sensitive, func(hidden placed) bool {
			if field.rest {
				return len(hidden.path) == 0 || !keys[hidden.path[0].Name]
			}
			return field.path.Covers(hidden.path)
		})
		if covered >= 0 {
			c.report.Add("schema", &failure.CoversSensitive{Name: field.name, Sensitive: sensitive[covered].name})
		}
	}
}

// VisitWireText checks the separator, the encodings and the single field of TEXT.
func (c *codecCheck) VisitWireText(m *model.WireText) Contract {
	if m.Separator != nil {
		if _, valid := csv.SeparatorOf(*m.Separator); !valid {
			c.report.Add("wire.separator", &failure.OutOfRange{Subject: "SEPARATOR", Requirement: `must be one character of ASCII but a quote or a line end, or '\t'`})
		}
	}
	declared := c.schema(c.codec.Schema)
	if declared == nil {
		return &Static{}
	}
	if c.encodings(c.codec, declared); m.Format == model.TextFormatText && len(declared.Fields) != 1 {
		c.report.Add("schema", &failure.MisplacedClause{Clause: "TEXT", Requirement: "needs a schema with exactly one field"})
	}
	return &Static{}
}

// onlyDecodes tells why a codec without programs cannot encode; empty if it can.
func (c *Codec) onlyDecodes() string {
	if text, is := c.Model.Wire.(*model.WireText); is && text.Format == model.TextFormatForm {
		return "FORM is only read"
	}
	if c.isParquet() {
		return "TO PARQUET writes such files, and needs no codec"
	}
	if c.Wire != nil {
		if i := slices.IndexFunc(c.Wire.Fields, func(field model.WireJSONField) bool { return field.Path != nil }); i >= 0 {
			return "field '" + c.Wire.Fields[i].Name + "' has a PATH; json_object builds nested values"
		}
	}
	return ""
}
