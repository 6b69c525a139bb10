package grammar

import (
	"strings"

	"github.com/antlr4-go/antlr/v4"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/nspl"
	"nervix/generated/statement"
)

// abbreviated returns what the statement implies or leaves to other Models.
func (b *builder) abbreviated() *statement.Abbreviation {
	if b.short == nil {
		b.short = &statement.Abbreviation{Text: b.text[b.spans.whole.Start:b.spans.whole.End]}
	}
	return b.short
}

// imply adds a Model that a clause implies. Build gets the path of that Model.
func (b *builder) imply(clause antlr.ParserRuleContext, build func(path string) model.Model) {
	short := b.abbreviated()
	path := list("", "implied", len(short.Implied))
	b.mark(path, clause)
	short.Implied = append(short.Implied, build(path))
}

// schemaOf returns the name of the schema that a relay or branch names, or implies by its fields.
func (b *builder) schemaOf(owner, clause string, named nspl.ISchemaRefContext, fields nspl.IFieldListContext) string {
	if named != nil {
		return b.folded("schema", named)
	}
	b.mark("schema", fields)
	b.implySchema(owner, clause, fields)
	return owner
}

func (b *builder) implySchema(name, clause string, fields nspl.IFieldListContext) {
	b.imply(fields, func(path string) model.Model {
		return &model.Schema{Name: name, Fields: b.schemaFields(path, clause, fields)}
	})
}

// fieldsSource builds FROM CLIENT with the schema that it implies.
func (b *builder) fieldsSource(owner string, tree nspl.IFieldsSourceContext) model.Source {
	b.implySchema(owner, "FROM CLIENT", tree.FieldList())
	return b.fromClient("source", owner, tree)
}

// guestTarget reads the relay of a guest's route, with the fields that INTO lists.
func (b *builder) guestTarget(path string, tree nspl.IWasmRouteContext) string {
	relay := b.target(path, tree)
	if fields := tree.FieldList(); fields != nil {
		b.openRoute(path).Fields = b.schemaFields(join(path, "relay"), "INTO", fields)
	}
	return relay
}

// ownBranching reads the branch of a processor, which is that of its first input unless it is written.
func (b *builder) ownBranching(tree nspl.IBranchingContext) model.Branching {
	if tree == nil {
		b.abbreviated().Branch = true
	}
	return b.branching("branching", tree)
}

// targeted is a route of any kind.
type targeted interface{ RelayRef() nspl.IRelayRefContext }

// target reads the relay of a route.
func (b *builder) target(path string, tree targeted) string {
	if named := tree.RelayRef(); named != nil {
		return b.folded(join(path, "relay"), named)
	}
	into := tree.(interface{ Into() nspl.IIntoContext }).Into()
	open := b.openRoute(path)
	open.Into, open.Materialized = true, into.MATERIALIZED() != nil
	return b.folded(join(path, "relay"), into.FreshRelay())
}

// openRoute returns what the route in hand leaves open.
func (b *builder) openRoute(path string) *statement.OpenRoute {
	short := b.abbreviated()
	if last := len(short.Routes) - 1; last < 0 || short.Routes[last].Path != path {
		short.Routes = append(short.Routes, statement.OpenRoute{Path: path})
	}
	return &short.Routes[len(short.Routes)-1]
}

// pathSource builds the source of an ingestor with the endpoint that it implies. Without ON the vhost stays empty.
func (b *builder) pathSource(owner string, tree nspl.IPathSourceContext) model.Source {
	b.mark("source", tree)
	b.imply(tree, func(path string) model.Model {
		endpoint := &model.Endpoint{Name: owner, Path: b.endpointPath(join(path, "path"), tree.Path())}
		if vhost := tree.VhostRef(); vhost != nil {
			endpoint.Vhost = b.folded(join(path, "vhost"), vhost)
		}
		if required := tree.Requirement(); required != nil {
			b.requirement(path, required, endpoint)
		}
		return endpoint
	})
	return &model.EndpointSource{Endpoint: owner, Ack: b.endpointAck("source", tree.EndpointMode())}
}

// decoding returns the name of the codec that DECODE names or implies.
func (b *builder) decoding(owner string, tree nspl.IDecodingContext) string {
	if named := tree.CodecRef(); named != nil {
		return b.folded("codec", named)
	}
	b.mark("codec", tree)
	var fields []declaredField
	for _, child := range tree.GetChildren() {
		if field, is := child.(declaredField); is {
			fields = append(fields, field)
		}
	}
	schema := &model.Schema{Name: owner}
	b.imply(tree, func(path string) model.Model {
		seen := map[string]bool{}
		for i, field := range fields {
			schema.Fields = append(schema.Fields, b.decodedField(list(path, "fields", i), field))
			b.distinct("DECODE", seen, schema.Fields[i].Name, field.FreshField())
		}
		return schema
	})
	wire, codec := JSONCodec(schema)
	if tree.STRICT() != nil {
		wire.Mode = model.WireModeStrict
	}
	if tree.JSON() != nil {
		b.imply(tree, func(path string) model.Model {
			for i, field := range tree.AllPlacedField() {
				b.mark(list(path, "fields", i), field)
				b.fieldPlace(list(path, "fields", i), field.FieldPlace(), &wire.Fields[i])
				b.refuseCapitals(field)
			}
			return wire
		})
	}
	b.imply(tree, func(path string) model.Model {
		if codec.Encodings = nil; tree.JSON() == nil {
			codec.Wire = b.textFormat(join(path, "wire"), tree.TextFormat())
		}
		for i, field := range fields {
			if !b.encodeField(path, field, &wire.Fields[i], codec) && tree.JSON() != nil && schema.Fields[i].Type.Kind == datatype.KindDatetime {
				codec.Encodings = append(codec.Encodings, schema.Fields[i].Name)
			}
		}
		return codec
	})
	return owner
}

// refuseCapitals refuses a field that seems to spell its key. Names are folded, so it would read another key, and the
// member that was meant would stay in the REST, sensitive or not.
func (b *builder) refuseCapitals(field nspl.IPlacedFieldContext) {
	if written := b.source(field.FreshField()); field.FieldPlace() == nil && written != strings.ToLower(written) {
		reason := "reads the key '" + clip(strings.ToLower(written)) + "'; write it so, or add NAMED '" + clip(written) + "' behind its type"
		b.fault(&failure.InvalidClause{Clause: "the field " + clip(written), Reason: reason, Place: b.place(field.FreshField())})
	}
}

// declaredField is a field of DECODE in any format.
type declaredField interface {
	antlr.ParserRuleContext
	FreshField() nspl.IFreshFieldContext
	NervixType() nspl.INervixTypeContext
	AllFieldOption() []nspl.IFieldOptionContext
}

// decodedField builds the side of the schema. The options of a field stand in any order, each at most once.
func (b *builder) decodedField(path string, tree declaredField) model.SchemaField {
	b.mark(path, tree)
	field := model.SchemaField{Name: b.folded(join(path, "name"), tree.FreshField()), Type: b.valueType(join(path, "type"), tree.NervixType())}
	seen := map[string]bool{}
	for _, option := range tree.AllFieldOption() {
		b.distinct("a field", seen, strings.ToUpper(b.tokenText(option.GetStart())), option)
		field.Optional = field.Optional || option.OPTIONAL() != nil
		field.Sensitive = field.Sensitive || option.SENSITIVE() != nil
	}
	return field
}

// encodeField gives a codec the rule of one field, and reports whether one is written.
func (b *builder) encodeField(path string, tree declaredField, wire *model.WireJSONField, codec *model.Codec) bool {
	for _, option := range tree.AllFieldOption() {
		rule := option.FieldEncoding()
		if rule == nil {
			continue
		}
		b.fieldEncoding(path, rule, codec, func(at string) string {
			b.mark(at, option)
			return wire.Name
		})
		// A rule that does not fit the type is refused by the registry, once: for any other type the wire stays as it is.
		epoch := (rule.EPOCH() != nil || rule.EPOCH_MS() != nil) && b.words(tree.NervixType()) == "DATETIME"
		if epoch || rule.DECIMAL() != nil && wire.Type == model.JSONTypeInteger {
			wire.Type = model.JSONTypeNumber
		}
		return true
	}
	return false
}

// JSONCodec returns the wire schema and the codec that DECODE JSON and ENCODE JSON imply for a schema, under its name.
func JSONCodec(schema *model.Schema) (*model.WireJSONSchema, *model.Codec) {
	wire := &model.WireJSONSchema{Name: schema.Name, Mode: model.WireModeLoose}
	codec := &model.Codec{Name: schema.Name, Wire: &model.WireJSON{Schema: schema.Name}, Schema: schema.Name}
	for _, field := range schema.Fields {
		wire.Fields = append(wire.Fields, model.WireJSONField{Name: field.Name, Type: jsonTypeOf(field.Type.Kind), Optional: field.Optional})
		if field.Type.Kind == datatype.KindDatetime {
			codec.Encodings = append(codec.Encodings, field.Name)
		}
	}
	return wire, codec
}

func jsonTypeOf(kind datatype.Kind) model.JSONType {
	switch kind {
	case datatype.KindString, datatype.KindDatetime:
		return model.JSONTypeString
	case datatype.KindBool:
		return model.JSONTypeBoolean
	case datatype.KindF32, datatype.KindF64:
		return model.JSONTypeNumber
	case datatype.KindArray, datatype.KindVec:
		return model.JSONTypeArray
	case datatype.KindJson:
		return model.JSONTypeObject
	default:
		return model.JSONTypeInteger
	}
}

// encoding returns the name of the codec that ENCODE names or implies.
func (b *builder) encoding(owner string, tree nspl.IEmitEncodingContext) string {
	if named := tree.CodecRef(); named != nil {
		return b.folded("codec", named)
	}
	b.mark("codec", tree)
	b.abbreviated().Encoding = &statement.OpenEncoding{}
	if rest := tree.Field(); rest != nil {
		b.short.Encoding.Rest = b.folded("codec.rest", rest)
	}
	return owner
}
