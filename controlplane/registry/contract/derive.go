package contract

import (
	"slices"

	"nervix/controlplane/registry/typing"
	"nervix/generated/clause"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/function"
	"nervix/generated/model"
	"nervix/generated/revision"
)

// derive returns the schema of the rows that a route constructs: the inherited or grouped fields, the assigned ones, then the rank, each with the exact
// facts of its value. It rewrites the route so that it means the same as a route TO a relay of that schema.
func (c *completer) derive(name string, route outlet, s *site) *model.Schema {
	if s.transforms() && *route.inherit == nil && len(route.set) == 0 {
		*route.inherit = &model.InheritAll{}
	}
	fields := c.inherited(route, s)
	for _, name := range s.groups {
		index, _ := s.input.Find(name)
		fields = append(fields, s.input.Fields[index])
	}
	inherited := len(fields)
	// ready has the names that read the output. An inherited field that is assigned too may change its type, so it waits for that.
	ready, known := map[string]bool{}, map[string]bool{}
	for _, field := range fields {
		ready[field.Name], known[field.Name] = true, true
	}
	for _, assignment := range route.set {
		if ready[assignment.Target] = leaks(route, assignment.Target); !known[assignment.Target] {
			fields, known[assignment.Target] = append(fields, typing.Field{Name: assignment.Target}), true
		}
	}
	if route.ranking != nil && route.ranking.Field != "" && !known[route.ranking.Field] {
		fields = append(fields, typing.Field{Name: route.ranking.Field, Facts: typing.Facts{Type: typing.Scalar(datatype.KindI64)}})
	}
	if len(fields) == 0 {
		c.report.Add(route.built, &failure.MissingPart{Part: "field"})
	}
	// No field is read before its facts are filled in, so the shape can be made first.
	shape := typing.NewShape("schema '"+name+"'", fields)
	output := typing.NewOutput(shape, revision.ColumnSourceOutput, "output")
	for i := range inherited {
		output.Initialize(uint32(i))
	}
	around := s.frame
	around.built = output
	env := c.environment(s.set, &around)
	for i, assignment := range route.set {
		readInput(s, ready, assignment.Value)
		typed := typing.Check(c.report, env, at(route.built, ".set", i)+".value", assignment.Value)
		if typed == nil {
			c.incomplete = true // the later values may read this one
			break
		}
		facts := typed.Facts()
		facts.Nullable = facts.Nullable || typing.MayBeEmpty(typed)
		index, _ := shape.Find(assignment.Target)
		if field := &fields[index]; !ready[field.Name] {
			before := *field
			field.Facts, ready[field.Name] = facts, true
			if int(index) < inherited && route.inherit != nil && (!typing.Alike(&before, field) || before.Sensitive && !facts.Sensitive) {
				disinherit(route.inherit, field.Name)
			}
		} else {
			field.Sensitive = field.Sensitive || facts.Sensitive
		}
		output.Initialize(index)
	}
	readInput(s, ready, route.finished...)
	if route.entry != nil {
		readRow(s, ready, route.entry.Keys)
	}
	schema := &model.Schema{Name: name}
	for _, field := range fields {
		schema.Fields = append(schema.Fields, model.SchemaField{Name: field.Name, Type: field.Type, Optional: field.Nullable, Sensitive: field.Sensitive})
	}
	return schema
}

// inherited returns the fields that INHERIT takes.
func (c *completer) inherited(route outlet, s *site) (fields []typing.Field) {
	if route.inherit == nil || *route.inherit == nil {
		return nil
	}
	path := route.built + ".inherit"
	if !s.transforms() {
		c.inherit(path, *route.inherit, s, nil)
		return nil
	}
	switch m := (*route.inherit).(type) {
	case *model.InheritAll:
		left := c.exceptions(path, m.Except, s.input)
		return slices.DeleteFunc(slices.Clone(s.input.Fields), func(field typing.Field) bool { return left[field.Name] })
	case *model.InheritFields:
		for i, item := range m.Items {
			from, known := s.input.Find(item.Field)
			if !known {
				c.report.Add(at(path, ".items", i), &failure.UnknownIdentifier{Name: item.Field, Suggestion: s.input.Suggest(item.Field)})
				continue
			}
			field := s.input.Fields[from]
			field.Sensitive = field.Sensitive && !item.LeakSensitive
			fields = append(fields, field)
		}
	}
	return fields
}

// leaks reports whether a route inherits a field with LEAK SENSITIVE, so that reading the input would not give the same.
func leaks(route outlet, name string) bool {
	if route.inherit == nil {
		return false
	}
	listed, is := (*route.inherit).(*model.InheritFields)
	return is && slices.Contains(listed.Items, model.InheritItem{Field: name, LeakSensitive: true})
}

// disinherit takes a field out of INHERIT, which gives only fields that stay as they are.
func disinherit(inherit *model.Inherit, name string) {
	switch m := (*inherit).(type) {
	case *model.InheritAll:
		m.Except = append(m.Except, name)
	case *model.InheritFields:
		if m.Items = slices.DeleteFunc(m.Items, func(item model.InheritItem) bool { return item.Field == name }); len(m.Items) == 0 {
			*inherit = nil
		}
	}
}

func fieldsOf(schema *model.Schema) map[string]bool {
	names := make(map[string]bool, len(schema.Fields))
	for _, field := range schema.Fields {
		names[field.Name] = true
	}
	return names
}

// readInput lets the bare names of input fields read the input, unless the route has set them. In the argument of an aggregate they always do.
func readInput(s *site, set map[string]bool, expressions ...model.Expression) {
	for _, e := range expressions {
		model.WalkExpression("", e, func(_ string, part model.Expression) bool {
			switch part := part.(type) {
			case *model.FieldReference:
				if (part.Scope == model.ScopeBare || part.Scope == model.ScopeMessage) && !set[part.Field] && s.reads(part.Field) {
					part.Scope = model.ScopeInput
				}
			case *model.Call:
				if _, aggregate := function.LookupAggregate(part.Function); aggregate && s.set == clause.WindowSet {
					readInput(&site{frame: s.frame, set: clause.AggregateArgument}, nil, part.Arguments...)
					return false
				}
			}
			return true
		})
	}
}

// reads reports whether the SET of a site can read a field of the input.
func (s *site) reads(field string) bool {
	if s.input == nil || s.set.Reads(model.ScopeInput) == clause.None {
		return false
	}
	_, has := s.input.Find(field)
	return has
}

// readRow lets the bare names in a branch key read the finished row, or else the input, unless the key has set them.
func readRow(s *site, row map[string]bool, keys []model.BranchAssignment) {
	set := map[string]bool{}
	for _, key := range keys {
		model.WalkExpression("", key.Value, func(_ string, part model.Expression) bool {
			if name, is := part.(*model.FieldReference); is && name.Scope == model.ScopeBare && !set[name.Field] {
				if row[name.Field] {
					name.Scope = model.ScopeOutput
				} else if s.reads(name.Field) {
					name.Scope = model.ScopeInput
				}
			}
			return true
		})
		set[key.Target] = true
	}
}
