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

// Derivation finds the fields of the rows that a route INTO a relay constructs, one assignment after the other. Each has the
// exact facts of its value. Whoever writes such a route, as run does for its flags, can so judge each expression by itself.
type Derivation struct {
	site
	library typing.Library
	// ready has the names that read the output.
	ready map[string]bool
}

func newDerivation(name string, s site, given []typing.Field, library typing.Library) *Derivation {
	s.built = typing.NewOutput(typing.NewShape("schema '"+name+"'", given), revision.ColumnSourceOutput, "output")
	s.built.Complete()
	return &Derivation{site: s, library: library, ready: map[string]bool{}}
}

// DeriveRows begins the route of a junction with INHERIT ALL.
func DeriveRows(relay string, input *typing.Shape, library typing.Library) *Derivation {
	return newDerivation(relay, site{frame: frame{input: input}, set: clause.RouteSet}, slices.Clone(input.Fields), library)
}

// DeriveWindows begins the route of a window processor that assigns all of its grouped fields.
func DeriveWindows(relay string, input *typing.Shape, groups []string, library typing.Library) *Derivation {
	return newDerivation(relay, site{frame: frame{input: input, groups: groups}, set: clause.WindowSet}, nil, library)
}

// Fields returns those of the rows so far.
func (d *Derivation) Fields() []typing.Field { return d.built.Shape.Fields }

// Environment returns what a clause of the route can read now.
func (d *Derivation) Environment(c *clause.Clause) *typing.Environment {
	around := d.frame
	around.finished = d.built.Shape
	return around.environment(c, d.library)
}

// Qualify writes the bare names of an expression with the scopes that they read now. Those of no field stay bare.
func (d *Derivation) Qualify(e model.Expression) {
	readInput(&d.site, d.ready, e)
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		if name, is := part.(*model.FieldReference); is && name.Scope == model.ScopeBare && d.ready[name.Field] {
			name.Scope = model.ScopeOutput
		}
		call, is := part.(*model.Call)
		return !is || !d.aggregates(call)
	})
}

// Assign gives a field a value. A field that was given, as by INHERIT, keeps its place; replaced is what it was.
func (d *Derivation) Assign(name string, value typing.Expression) (replaced *typing.Field) {
	field := typing.Field{Name: name, Facts: value.Facts()}
	field.Nullable = field.Nullable || typing.MayBeEmpty(value, d.updating)
	switch index, known := d.built.Shape.Find(name); {
	case !known:
		d.built.Add(field)
	case d.ready[name]:
		d.Fields()[index].Sensitive = d.Fields()[index].Sensitive || field.Sensitive
	default:
		replaced, d.Fields()[index] = new(d.Fields()[index]), field
	}
	d.ready[name] = true
	return replaced
}

// derive returns the schema of the rows that a route constructs: the inherited fields or the grouped ones that it does not assign,
// the assigned ones, then the rank. It rewrites the route so that it means the same as a route TO a relay of that schema.
func (c *completer) derive(name string, route outlet, s *site) *model.Schema {
	if s.transforms() && *route.inherit == nil && len(route.set) == 0 {
		*route.inherit = &model.InheritAll{}
	}
	given, targets := c.inherited(route, s), map[string]bool{}
	for _, assignment := range route.set {
		targets[assignment.Target] = true
	}
	for _, name := range s.groups {
		if index, _ := s.input.Find(name); !targets[name] {
			given = append(given, s.input.Fields[index])
		}
	}
	d := newDerivation(name, *s, given, c.resolver)
	// An inherited field that is assigned too may change its type, so its name reads the input until then.
	for _, field := range given {
		d.ready[field.Name] = !targets[field.Name] || leaks(route, field.Name)
	}
	env := d.Environment(s.set)
	for i, assignment := range route.set {
		readInput(s, d.ready, assignment.Value)
		typed := typing.Check(c.report, env, at(route.built, ".set", i)+".value", assignment.Value)
		if typed == nil {
			c.incomplete = true // the later values may read this one
			break
		}
		if before := d.Assign(assignment.Target, typed); before != nil {
			index, _ := d.built.Shape.Find(before.Name)
			if after := &d.Fields()[index]; !typing.Alike(before, after) || before.Sensitive && !after.Sensitive {
				disinherit(route.inherit, before.Name)
			}
		}
	}
	if route.ranking != nil && route.ranking.Field != "" && !d.ready[route.ranking.Field] {
		d.built.Add(typing.Field{Name: route.ranking.Field, Facts: typing.Facts{Type: typing.Scalar(datatype.KindI64)}})
	}
	if len(d.Fields()) == 0 && len(route.set) == 0 {
		c.report.Add(route.built, &failure.MissingPart{Part: "field"})
	}
	readInput(s, d.ready, route.finished...)
	if route.entry != nil {
		readRow(s, d.ready, route.entry.Keys)
	}
	return schemaOf(name, d.Fields())
}

func schemaOf(name string, fields []typing.Field) *model.Schema {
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
				c.report.Add(at(path, ".items", i), s.uninheritable(item.Field))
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
				if s.aggregates(part) {
					readInput(&site{frame: s.frame, set: clause.AggregateArgument}, nil, part.Arguments...)
					return false
				}
			}
			return true
		})
	}
}

// aggregates reports whether a call in the SET of a site is an aggregate.
func (s *site) aggregates(call *model.Call) bool {
	_, is := function.LookupAggregate(call.Function)
	return is && s.set == clause.WindowSet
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
