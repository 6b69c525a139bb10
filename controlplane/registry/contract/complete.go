package contract

import (
	"slices"
	"strings"

	"nervix/controlplane/registry/typing"
	"nervix/controlplane/registry/violation"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/nspl"
	"nervix/generated/statement"
	"nervix/grammar"
)

// Implied is a model that a short statement stands for beside its own.
type Implied struct {
	Model model.Model
	// Path leads to the clause that implies it.
	Path string
}

// Complete closes what a statement has left to other models; open is nil for a long one. It returns a copy of the model, and the
// models that INTO, ENCODE JSON and TO CLIENT derive, behind those that Declared has held back. The copy is nil when a model is missing, or after violations.
// Only what keeps a part open is judged here: the result is resolved like any written model.
func Complete(m model.Model, open *statement.Abbreviation, models Models, report *violation.Report) (model.Model, []Implied) {
	if open == nil {
		open = &statement.Abbreviation{}
	}
	_, held := Declared(m, open)
	c := &completer{resolver: &resolver{models: Overlay{held, models}, report: report}, model: model.CloneModel(m), open: open, held: held, domain: models}
	c.step = stepOf(c.model)
	before := report.Count()
	for _, close := range []func(){c.judgeHeld, c.closeBranch, c.closeInto, c.closeEntries, c.closeEmitter, c.closeHeld} {
		if close(); c.incomplete || report.Count() > before {
			return nil, nil
		}
	}
	return c.model, c.implied
}

// Derived lists the keys of the models that Complete derives.
func Derived(m model.Model, open *statement.Abbreviation) (keys []model.Key) {
	if open == nil {
		return nil
	}
	if name := m.ModelKey().Name; open.Encoding != nil {
		return []model.Key{{Kind: model.KindSchema, Name: name}, {Kind: model.KindWireJsonSchema, Name: name}, {Kind: model.KindCodec, Name: name}}
	} else if open.Schema {
		return []model.Key{{Kind: model.KindSchema, Name: name}}
	}
	_, held := Declared(m, open)
	for _, each := range held {
		keys = append(keys, each.Model.ModelKey())
	}
	for route, left := range stepOf(m).opened(open) {
		if left.Into {
			keys = append(keys, model.Key{Kind: model.KindSchema, Name: *route.relay}, model.Key{Kind: model.KindRelay, Name: *route.relay})
		}
	}
	return keys
}

// MayLack reports whether Complete may add to a long statement: a key to a route that names a branch without SET, or
// INHERIT to a TO CLIENT that constructs nothing.
func MayLack(m model.Model) bool {
	if emitter, is := m.(*model.Emitter); is {
		_, client := emitter.Sink.(*model.ClientSink)
		return client && emitter.Construction.Inherit == nil && len(emitter.Construction.Set) == 0
	}
	return slices.ContainsFunc(stepOf(m).routes, func(route outlet) bool {
		return route.entry != nil && route.entry.Branching.Branch != "" && len(route.entry.Keys) == 0
	})
}

// completer changes its copy of a model in place.
type completer struct {
	*resolver
	model         model.Model
	step          step
	open          *statement.Abbreviation
	implied, held []Implied
	// domain finds the models of other statements alone.
	domain Models
}

// inputBranch returns the branch of the rows that the step reads.
func (c *completer) inputBranch() model.Branching {
	if c.step.input == "" {
		return model.Branching{}
	}
	if relay, known := lookup[*model.Relay](c.resolver, model.KindRelay, c.step.input); known {
		return relay.Branching
	}
	return model.Branching{}
}

func (c *completer) closeBranch() {
	if c.open.Branch && c.step.branching != nil {
		*c.step.branching = c.inputBranch()
	}
}

// closeInto derives the schema and the relay of each INTO.
func (c *completer) closeInto() {
	var where *site
	for route, open := range c.step.opened(c.open) {
		if !open.Into {
			continue
		}
		if where == nil {
			if where = c.site(); where == nil {
				return
			}
		}
		var schema *model.Schema
		switch {
		case where.filled && open.Fields != nil:
			schema = &model.Schema{Name: *route.relay, Fields: open.Fields}
		case where.filled:
			schema = schemaOf(*route.relay, where.input.Fields)
		default:
			c.takeTensors(&route, where)
			schema = c.derive(*route.relay, route, where)
		}
		relay := &model.Relay{Name: schema.Name, Schema: schema.Name, Capacity: 1, Materialized: open.Materialized}
		switch {
		case route.entry == nil:
			relay.Branching = *c.step.branching
		case open.Branch:
			route.entry.Branching = c.inputBranch()
			fallthrough
		default:
			relay.Branching = route.entry.Branching
		}
		c.implied = append(c.implied, Implied{schema, route.path + ".relay"}, Implied{relay, route.path + ".relay"})
	}
}

// takeTensors gives the route of an inferencer all output tensors, unless it has SET.
func (c *completer) takeTensors(route *outlet, s *site) {
	if s.generated == nil || len(route.set) > 0 {
		return
	}
	for _, field := range s.generated.Fields {
		c.writable(route.path, field.Name, "write SET with the other tensors")
		route.set = append(route.set, model.Assignment{Target: field.Name, Value: &model.FieldReference{Field: field.Name}})
	}
	route.construction.Set = route.set
}

// writable refuses a field that the full form of the statement could not name.
func (c *completer) writable(path, name, advice string) {
	if nspl.IsReserved(name) || TensorField(name) != name {
		c.report.Add(path, &failure.InvalidName{Name: name, Use: "a field", Reason: "no expression can name it; " + advice})
	}
}

// Find lets the routes of a step see what the step itself derives.
func (c *completer) Find(key model.Key) (model.Model, bool) {
	for _, implied := range c.implied {
		if implied.Model.ModelKey() == key {
			return implied.Model, true
		}
	}
	return c.models.Find(key)
}

// closeEntries gives the routes of an ingestor or reingestor their branches and keys.
func (c *completer) closeEntries() {
	own := &resolver{models: c, report: c.report}
	for route, open := range c.step.opened(c.open) {
		if open.Branch && !open.Into && route.entry != nil {
			if relay, known := lookup[*model.Relay](own, model.KindRelay, *route.relay); known {
				route.entry.Branching = relay.Branching
			}
		}
	}
	for _, route := range c.step.routes {
		if route.entry != nil && route.entry.Branching.Branch != "" && len(route.entry.Keys) == 0 {
			c.closeKey(own, route.entry)
		}
	}
	c.incomplete = c.incomplete || own.incomplete
}

// closeKey takes each field of a key from the finished row. Two routes are valid without SET, and stay as they are. One keeps
// the branch of its rows. The other leads from an ingestor TO a relay whose key has only optional fields; that key is null.
func (c *completer) closeKey(own *resolver, route *model.EntryRoute) {
	branch, relay := own.branch(route.Branching), own.relay(route.Relay)
	if branch == nil || relay == nil || route.Branching == c.inputBranch() {
		return
	}
	var keys []model.BranchAssignment
	needed := c.step.input != ""
	for _, field := range branch.Shape.Fields {
		if _, has := relay.Shape.Find(field.Name); !has {
			return
		}
		needed = needed || !field.Nullable
		keys = append(keys, model.BranchAssignment{Target: field.Name, Value: &model.FieldReference{Scope: model.ScopeOutput, Field: field.Name}})
	}
	if needed || c.derives(route.Relay) {
		route.Keys = keys
	}
}

// derives reports whether a relay is one that the step itself derives.
func (c *completer) derives(relay string) bool {
	return slices.ContainsFunc(c.implied, func(implied Implied) bool {
		return implied.Model.ModelKey() == model.Key{Kind: model.KindRelay, Name: relay}
	})
}

// closeEmitter gives a table its columns and a client its fields, and derives what ENCODE JSON implies.
func (c *completer) closeEmitter() {
	emitter, is := c.model.(*model.Emitter)
	if !is {
		return
	}
	if values := valuesOf(emitter.Sink); values != nil && len(*values) == 0 {
		if input := c.relay(c.step.input); input != nil {
			for _, field := range input.Shape.Fields {
				if parquet, is := emitter.Sink.(*model.ParquetSink); is && holdsField(parquet.Objects.Partitions, field.Name) {
					continue
				}
				*values = append(*values, model.ColumnValue{Column: field.Name, Value: &model.FieldReference{Scope: model.ScopeInput, Field: field.Name}})
			}
		}
	}
	if c.open.Encoding == nil && !c.open.Schema {
		c.inheritDeclared(emitter)
		return
	}
	where := c.site()
	if where == nil {
		return
	}
	schema := c.derive(emitter.Name, constructing("", "construction", nil, &emitter.Construction), where)
	if c.taken(schema) {
		schema.Name += sinkSuffix
	}
	if client, is := emitter.Sink.(*model.ClientSink); is {
		client.Schema = schema.Name
		c.implied = append(c.implied, Implied{schema, "sink"})
		return
	}
	if request, is := emitter.Sink.(*model.HTTPSink); is {
		readInput(where, fieldsOf(schema), request.Method, request.Path)
	}
	wire, codec := grammar.JSONCodec(&model.Schema{Name: emitter.Name, Fields: schema.Fields})
	codec.Schema = schema.Name
	if rest := c.open.Encoding.Rest; rest != "" {
		if index, known := SchemaShape(schema).Find(rest); known {
			wire.Fields[index].Rest = true
		} else {
			c.report.Add("codec.rest", SchemaShape(schema).Unknown(rest))
		}
	}
	c.implied = append(c.implied, Implied{schema, "codec"}, Implied{wire, "codec"}, Implied{codec, "codec"})
}

// inheritDeclared lets a TO CLIENT that constructs nothing inherit the fields that its schema declares. A long statement
// whose fields are all optional is valid as it is, and sends nulls.
func (c *completer) inheritDeclared(emitter *model.Emitter) {
	if !MayLack(emitter) {
		return
	}
	input, declared := c.relay(c.step.input), c.schema(emitter.Sink.(*model.ClientSink).Schema)
	if input == nil || declared == nil {
		return
	}
	if long := c.open.Text == ""; long && !slices.ContainsFunc(declared.Fields, func(field typing.Field) bool { return !field.Nullable }) {
		return
	}
	all := &model.InheritAll{}
	for _, field := range input.Shape.Fields {
		if _, has := declared.Find(field.Name); !has {
			c.writable("sink", field.Name, "write INHERIT with the fields of the schema")
			all.Except = append(all.Except, field.Name)
		}
	}
	emitter.Construction.Inherit = all
}

// valuesOf returns the columns of a sink; nil for one that takes payloads.
func valuesOf(sink model.Sink) *[]model.ColumnValue {
	switch sink := sink.(type) {
	case *model.ClickhouseSink:
		return &sink.Values
	case *model.PostgresSink:
		return &sink.Values
	case *model.MySQLSink:
		return &sink.Values
	case *model.MongoDBSink:
		return &sink.Values
	case *model.IcebergSink:
		return &sink.Values
	case *model.ParquetSink:
		return &sink.Values
	default:
		return nil
	}
}

// site returns what the routes of the step can read; nil when a model is missing. It resolves a copy whose routes lead to a
// relay without fields, so that each kind of step says in one place what its routes read.
func (c *completer) site() *site {
	probe := model.CloneModel(c.model)
	for _, route := range stepOf(probe).routes {
		*route.relay = standIn
	}
	if emitter, is := probe.(*model.Emitter); is {
		if client, is := emitter.Sink.(*model.ClientSink); is {
			client.Schema = standIn
		} else {
			emitter.Codec = standIn
		}
	}
	r := &resolver{models: withStandIn{c.models}, report: &violation.Report{}, subject: probe}
	model.VisitModel[Contract](probe, r)
	// A faulty group is missing in the site, and the routes would be blamed for reading it.
	for _, found := range r.report.Violations() {
		if path := found.Failure.Where().Path; strings.HasPrefix(path, "groups[") {
			c.report.Add(path, found.Failure)
			r.site = nil
		}
	}
	c.incomplete = c.incomplete || r.site == nil
	return r.site
}

// standIn is a name that no statement can write.
const standIn = "?"

// withStandIn has a relay and a codec without fields besides the models of a domain.
type withStandIn struct{ Models }

func (w withStandIn) Find(key model.Key) (model.Model, bool) {
	if key.Name != standIn {
		return w.Models.Find(key)
	}
	schema := &model.Schema{Name: standIn}
	wire, codec := grammar.JSONCodec(schema)
	for _, m := range []model.Model{schema, wire, codec, &model.Relay{Name: standIn, Schema: standIn}} {
		if m.ModelKind() == key.Kind {
			return m, true
		}
	}
	return nil, false
}
