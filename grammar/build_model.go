package grammar

import (
	"errors"
	"strings"

	"github.com/antlr4-go/antlr/v4"

	"nervix/generated/bound"
	"nervix/generated/datatype"
	"nervix/generated/model"
	"nervix/generated/nspl"
	"nervix/grammar/quantity"
)

func (b *builder) schema(tree nspl.ICreateSchemaContext) model.Model {
	return &model.Schema{Name: b.folded("name", tree.FreshName()), Fields: b.schemaFields("", "CREATE SCHEMA", tree.FieldList())}
}

func (b *builder) schemaFields(path, clause string, tree nspl.IFieldListContext) (fields []model.SchemaField) {
	seen := map[string]bool{}
	for i, field := range tree.AllSchemaField() {
		fields = append(fields, b.schemaField(list(path, "fields", i), field))
		b.distinct(clause, seen, fields[i].Name, field.FreshField())
	}
	return fields
}

func (b *builder) schemaField(path string, tree nspl.ISchemaFieldContext) model.SchemaField {
	b.mark(path, tree)
	return model.SchemaField{
		Name: b.folded(join(path, "name"), tree.FreshField()), Type: b.valueType(join(path, "type"), tree.NervixType()),
		Optional:  b.flag(join(path, "optional"), tree.FieldModifiers().OPTIONAL()),
		Sensitive: b.flag(join(path, "sensitive"), tree.FieldModifiers().SENSITIVE()),
	}
}

// valueType builds a type; ARRAY<T, a, b> is an array of a arrays of b elements.
func (b *builder) valueType(path string, tree nspl.INervixTypeContext) datatype.Type {
	b.mark(path, tree)
	if scalar := tree.ScalarType(); scalar != nil {
		kind, _ := datatype.ParseKind(b.words(scalar))
		return datatype.Type{Kind: kind}
	}
	return b.collectionType(path, tree)
}

// collectionTree is an ARRAY or VEC, in whichever rule it stands.
type collectionTree interface {
	antlr.ParserRuleContext
	VEC() antlr.TerminalNode
	NervixType() nspl.INervixTypeContext
	AllDimension() []nspl.IDimensionContext
}

func (b *builder) collectionType(path string, tree collectionTree) datatype.Type {
	dimensions := tree.AllDimension()
	for i, dimension := range dimensions[:min(len(dimensions), MaximumDepth)] {
		if i > 0 {
			path = join(path, "element")
		}
		b.mark(join(path, "length"), dimension)
	}
	element := b.valueType(join(path, "element"), tree.NervixType())
	if tree.VEC() != nil {
		return datatype.Type{Kind: datatype.KindVec, Element: &element}
	}
	for i := len(dimensions) - 1; i >= 0; i-- {
		inner := element
		element = datatype.Type{Kind: datatype.KindArray, Element: &inner, Length: b.dimension("array length", dimensions[i])}
	}
	if depth(element) > MaximumDepth {
		b.tooDeep(tree)
	}
	return element
}

// dimension reads the length of an array or of a tensor axis.
func (b *builder) dimension(form string, tree nspl.IDimensionContext) uint32 {
	length, err := quantity.Dimension(b.source(tree))
	if err != nil {
		b.invalid(form, tree, naming(bound.Elements, err))
	}
	return length
}

// depth counts the levels of a type.
func depth(t datatype.Type) int {
	levels := 1
	for t.Element != nil {
		t = *t.Element
		levels++
	}
	return levels
}

func (b *builder) wireSchema(tree nspl.ICreateWireSchemaContext) model.Model {
	name, mode := b.folded("name", tree.FreshName()), b.wireMode("mode", tree.WireMode())
	seen := map[string]bool{}
	if tree.AVRO() != nil {
		result := &model.WireAVROSchema{Name: name, Mode: mode}
		for i, field := range tree.AllAvroField() {
			built := b.avroField(list("", "fields", i), field)
			b.distinct("CREATE WIRE AVRO SCHEMA", seen, built.Name, field.FreshField())
			result.Fields = append(result.Fields, built)
		}
		return result
	}
	clause := "CREATE WIRE JSON SCHEMA"
	if tree.CBOR() != nil {
		clause = "CREATE WIRE CBOR SCHEMA"
	}
	var fields []model.WireJSONField
	for i, field := range tree.AllJsonField() {
		built := b.jsonField(list("", "fields", i), field)
		b.distinct(clause, seen, built.Name, field.FreshField())
		fields = append(fields, built)
	}
	if tree.CBOR() != nil {
		return &model.WireCBORSchema{Name: name, Mode: mode, Fields: fields}
	}
	return &model.WireJSONSchema{Name: name, Mode: mode, Fields: fields}
}

func (b *builder) wireMode(path string, tree nspl.IWireModeContext) model.WireMode {
	b.mark(path, tree)
	if tree.LOOSE() != nil {
		return model.WireModeLoose
	}
	return model.WireModeStrict
}

// jsonField builds a field of a JSON or CBOR wire schema.
func (b *builder) jsonField(path string, tree nspl.IJsonFieldContext) model.WireJSONField {
	b.mark(path, tree)
	field := model.WireJSONField{
		Name: b.folded(join(path, "name"), tree.FreshField()), Type: b.jsonType(join(path, "type"), tree.JsonType()),
		Optional: b.flag(join(path, "optional"), tree.OPTIONAL()),
	}
	b.fieldPlace(path, tree.FieldPlace(), &field)
	return field
}

func (b *builder) avroField(path string, tree nspl.IAvroFieldContext) model.WireAVROField {
	b.mark(path, tree)
	return model.WireAVROField{
		Name: b.folded(join(path, "name"), tree.FreshField()), Type: b.avroType(join(path, "type"), tree.AvroType()),
		Optional: b.flag(join(path, "optional"), tree.OPTIONAL()), External: b.named(join(path, "external"), tree.Named()),
	}
}

func (b *builder) jsonType(path string, tree nspl.IJsonTypeContext) model.JSONType {
	b.mark(path, tree)
	kind, _ := model.ParseJSONType(b.words(tree))
	return kind
}

func (b *builder) avroType(path string, tree nspl.IAvroTypeContext) model.AVROType {
	b.mark(path, tree)
	kind, _ := model.ParseAVROType(b.words(tree))
	return kind
}

// named reads the key that a wire field has in the payload; nil when none is written.
func (b *builder) named(path string, tree nspl.INamedContext) *string {
	if tree == nil {
		return nil
	}
	b.mark(path, tree)
	key := b.unquoted(tree.QUOTED().GetSymbol())
	return &key
}

func (b *builder) codec(tree nspl.ICreateCodecContext) model.Model {
	return nspl.VisitCreateCodec(tree, codecs{b, b.folded("name", tree.FreshName())})
}

// codecs builds a codec for each wire format.
type codecs struct {
	build *builder
	name  string
}

func (b codecs) of(wire model.CodecWire, schema nspl.ISchemaRefContext, encode nspl.ICodecEncodeContext) model.Model {
	result := &model.Codec{Name: b.name, Wire: wire, Schema: b.build.folded("schema", schema)}
	if encode != nil {
		for _, rule := range encode.AllEncodeRule() {
			b.build.fieldEncoding("", rule.FieldEncoding(), result, func(path string) string { return b.build.folded(path, rule.Field()) })
		}
	}
	return result
}

func (b codecs) VisitJsonCodec(tree nspl.ICreateCodecContext) model.Model {
	form := tree.JsonCodec()
	b.build.mark("wire", form.JsonWireSchemaRef())
	wire := &model.WireJSON{Schema: b.build.folded("wire.schema", form.JsonWireSchemaRef())}
	return b.of(wire, form.SchemaRef(), form.CodecEncode())
}

func (b codecs) VisitCborCodec(tree nspl.ICreateCodecContext) model.Model {
	form := tree.CborCodec()
	b.build.mark("wire", form.CborWireSchemaRef())
	wire := &model.WireCBOR{Schema: b.build.folded("wire.schema", form.CborWireSchemaRef())}
	return b.of(wire, form.SchemaRef(), form.CodecEncode())
}

func (b codecs) VisitAvroCodec(tree nspl.ICreateCodecContext) model.Model {
	form := tree.AvroCodec()
	b.build.mark("wire", form.AvroWireSchemaRef())
	wire := &model.WireAVRO{Schema: b.build.folded("wire.schema", form.AvroWireSchemaRef())}
	return b.of(wire, form.SchemaRef(), form.CodecEncode())
}

func (b codecs) VisitJaqCodec(tree nspl.ICreateCodecContext) model.Model {
	form := tree.JaqCodec()
	b.build.mark("wire", form)
	format, _ := model.ParseDocumentFormat(strings.ToUpper(b.build.tokenText(form.GetStart())))
	wire := &model.WireNative{Format: format, Transformation: b.build.transformation(form.CodecJaq())}
	return b.of(wire, form.SchemaRef(), form.CodecEncode())
}

func (b codecs) VisitProtobufCodec(tree nspl.ICreateCodecContext) model.Model {
	form := tree.ProtobufCodec()
	b.build.mark("wire", form)
	b.build.markToken("wire.message", form.QUOTED())
	wire := &model.WireProtobuf{
		Resource: b.build.resource("wire.resource", form.ResourceBinding()), Config: b.build.config("wire", form.ConfigBlock()),
		Message: b.build.unquoted(form.QUOTED().GetSymbol()), Transformation: b.build.transformation(form.CodecJaq()),
	}
	return b.of(wire, form.SchemaRef(), form.CodecEncode())
}

func (b codecs) VisitSyslogCodec(tree nspl.ICreateCodecContext) model.Model {
	b.build.mark("wire", tree.SyslogCodec())
	return b.of(&model.WireSyslog{}, tree.SyslogCodec().SchemaRef(), nil)
}

func (b *builder) transformation(tree nspl.ICodecJaqContext) model.Transformation {
	b.mark("wire.transformation", tree)
	var result model.Transformation
	if on := tree.OnIngestion(); on != nil {
		b.markToken("wire.transformation.ingestion", on.QUOTED())
		program := b.unquoted(on.QUOTED().GetSymbol())
		result.Ingestion = &program
	}
	if on := tree.OnEmitting(); on != nil {
		b.markToken("wire.transformation.emitting", on.QUOTED())
		program := b.unquoted(on.QUOTED().GetSymbol())
		result.Emitting = &program
	}
	if fuel := tree.JaqFuel(); fuel != nil {
		result.MaxFuel = b.count("wire.transformation.max_fuel", fuel.Count())
	}
	return result
}

func (b *builder) client(tree nspl.ICreateClientContext) model.Model {
	form := tree.ClientType()
	result := &model.Client{Name: b.folded("name", tree.FreshName()), Config: b.config("", tree.ConfigBlock())}
	b.mark("type", form)
	result.Type, _ = model.ParseClientType(strings.ToUpper(b.tokenText(form.GetStart())))
	if signaling := form.WithSignaling(); signaling != nil {
		result.Signaling = b.folded("signaling", signaling.SignalingRef())
	}
	if mount := tree.Mount(); mount != nil {
		b.mark("mount", mount)
		result.Mount = &model.ResourceBinding{
			Resource: b.folded("mount.resource", mount.ResourceRef()), Version: b.version("mount.version", mount.VersionSelector()),
		}
	}
	return result
}

// config builds a CONFIG block. A bare word is kept as written.
func (b *builder) config(path string, tree nspl.IConfigBlockContext) []model.ConfigEntry {
	b.mark(join(path, "config"), tree)
	var all []model.ConfigEntry
	for i, entry := range tree.AllConfigEntry() {
		at := list(path, "config", i)
		b.mark(at, entry)
		b.mark(join(at, "value"), entry.ConfigValue())
		value := b.source(entry.ConfigValue())
		if quoted := entry.ConfigValue().QUOTED(); quoted != nil {
			value = b.unquoted(quoted.GetSymbol())
		}
		all = append(all, model.ConfigEntry{Key: b.unquoted(entry.QUOTED().GetSymbol()), Value: value})
	}
	return all
}

// resource builds the binding to a version of a resource.
func (b *builder) resource(path string, tree nspl.IResourceBindingContext) model.ResourceBinding {
	b.mark(path, tree)
	return model.ResourceBinding{
		Resource: b.folded(join(path, "resource"), tree.ResourceRef()),
		Version:  b.version(join(path, "version"), tree.VersionSelector()),
	}
}

// version reads a version selector; without one, and for LATEST, the version is 0.
func (b *builder) version(path string, tree nspl.IVersionSelectorContext) uint64 {
	if tree == nil {
		return 0
	}
	b.mark(path, tree)
	if tree.LATEST() != nil {
		return 0
	}
	value, err := quantity.Count(b.source(tree.Unsigned()))
	if err != nil {
		b.invalid("version", tree.Unsigned(), err)
	}
	return value
}

func (b *builder) vhost(tree nspl.ICreateVhostContext) model.Model {
	result := &model.Vhost{Name: b.folded("name", tree.FreshName())}
	for i, host := range tree.AllHostName() {
		b.mark(list("", "hosts", i), host)
		if text := b.source(host); text == everyHost || host.QUOTED() != nil && b.unquoted(host.GetStart()) == everyHost {
			result.Hosts = append(result.Hosts, everyHost)
		} else {
			result.Hosts = append(result.Hosts, b.hostName(host))
		}
	}
	if tls := tree.WithTls(); tls != nil {
		b.mark("tls", tls)
		result.TLS = &model.TLSBinding{
			Resource: b.folded("tls.resource", tls.ResourceRef()), Version: b.version("tls.version", tls.VersionSelector()),
		}
	}
	return result
}

// hostName joins the tokens of a host name.
func (b *builder) hostName(tree nspl.IHostNameContext) string {
	text := b.compact(tree)
	if quoted := tree.QUOTED(); quoted != nil {
		text = b.unquoted(quoted.GetSymbol())
	}
	if !isHostName(text) || len(text) > longestHost {
		b.invalid("host name", tree, errHostName)
		return ""
	}
	for _, label := range tree.AllHostLabel() {
		b.atoms("host name", label.AllHostAtom())
	}
	return strings.ToLower(text)
}

// atoms checks that the words and numbers of each atom stand side by side.
func (b *builder) atoms(form string, trees []nspl.IHostAtomContext) {
	for _, tree := range trees {
		if len(b.source(tree)) != len(b.compact(tree)) {
			b.invalid(form, tree, errApart)
		}
	}
}

// everyHost stands for every name in a virtual host.
const everyHost = "*"

// longestHost is the longest host name in bytes.
const longestHost = 253

var (
	errHostName = errors.New("it holds labels of letters, digits, '_' and '-', joined by '.', and at most 253 bytes")
	errApart    = errors.New("blanks stand inside it")
)

// isHostName reports whether a text is a host name: what words and numbers can build.
func isHostName(text string) bool {
	for label := range strings.SplitSeq(text, ".") {
		for atom := range strings.SplitSeq(label, "-") {
			if atom == "" || strings.ContainsFunc(atom, notTag) {
				return false
			}
		}
	}
	return true
}

func (b *builder) endpointPath(at string, tree nspl.IPathContext) string {
	path := b.unquoted(tree.QUOTED().GetSymbol())
	b.mark(at, tree)
	if !strings.HasPrefix(path, "/") {
		b.invalid("path", tree, errors.New("it must start with '/'"))
	}
	return path
}

func (b *builder) endpoint(tree nspl.ICreateEndpointContext) model.Model {
	path := b.endpointPath("path", tree.Path())
	result := &model.Endpoint{Name: b.folded("name", tree.FreshName()), Vhost: b.folded("vhost", tree.VhostRef()), Path: path}
	if b.flag("type", tree.WEBSOCKETS()) {
		result.Type = model.EndpointTypeWebsockets
	}
	if signaling := tree.WithSignaling(); signaling != nil {
		result.Signaling = b.folded("signaling", signaling.SignalingRef())
	}
	if required := tree.Requirement(); required != nil {
		b.requirement("", required, result)
	}
	return result
}

func (b *builder) branch(tree nspl.ICreateBranchContext) model.Model {
	name := b.folded("name", tree.FreshName())
	result := &model.Branch{
		Name: name, Schema: b.schemaOf(name, "CREATE BRANCH", tree.SchemaRef(), tree.FieldList()),
		TTL: b.duration("ttl", tree.Duration()),
	}
	if written := tree.Partitions(); written != nil {
		if count := b.count("partitions", written.Count()); count > 1 {
			result.Partitions = &count
		}
	}
	if limit := tree.BranchLimit(); limit != nil {
		result.MaxInstances = b.count("max_instances", limit.Count())
	}
	return result
}

func (b *builder) relay(tree nspl.ICreateRelayContext) model.Model {
	name := b.folded("name", tree.FreshRelay())
	result := &model.Relay{
		Name: name, Schema: b.schemaOf(name, "CREATE RELAY", tree.SchemaRef(), tree.FieldList()),
		Branching: b.branching("branching", tree.Branching()), Capacity: 1,
	}
	if state := tree.MaterializedState(); state != nil {
		b.mark("materialized", state)
		result.Materialized = true
	}
	if capacity := tree.Count(); capacity != nil {
		result.Capacity = b.count("capacity", capacity)
	}
	return result
}

// words returns the text of a tree of fixed words in upper case.
func (b *builder) words(tree antlr.ParserRuleContext) string { return strings.ToUpper(b.source(tree)) }
