package grammar

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/antlr4-go/antlr/v4"

	"nervix/generated/model"
	"nervix/generated/nspl"
	"nervix/generated/statement"
)

// mostTrials bounds how often one statement is read while it is shortened. What is not tried by then stays.
const mostTrials = 128

// Shorten writes a Model in the short form. It tries changes of the canonical text, and keeps those after which same accepts
// the statement, so no default is known twice. Free returns a Model that the statement may imply, and nil for any other key.
func Shorten(m model.Model, free func(model.Key) model.Model, same func(*statement.CreateModel) bool) string {
	s := &shortening{text: Render(m), owner: m.ModelKey().Name, free: free, same: same}
	for piece := range Each(s.text) {
		if piece.Tree != nil {
			s.collect(piece.Tree)
		}
	}
	// A relay that INTO derives decides the name of the schema that the source implies, and it stands later in the text.
	for _, change := range slices.Concat(s.routes, s.implying) {
		s.try([][]replacement{change})
	}
	s.try(s.omissions)
	s.try(s.marks)
	return s.with(nil)
}

// replacement puts other words in the place of some.
type replacement struct {
	Span
	by string
}

// shortening has the changes of one statement. Each is some replacements that are made together or not at all.
type shortening struct {
	text, owner string
	free        func(model.Key) model.Model
	same        func(*statement.CreateModel) bool
	// routes and implying take other Models in. Omissions leave out clauses, and marks brackets and scopes.
	routes, implying, omissions, marks [][]replacement
	kept                               []replacement
	trials                             int
}

// try keeps all changes, or else as many of each half as it can.
func (s *shortening) try(changes [][]replacement) {
	if len(changes) == 0 || s.trials == mostTrials {
		return
	}
	more := slices.Concat(changes...)
	text := s.with(more)
	if text == s.with(nil) {
		return
	}
	s.trials++
	if request, err := Parse(text); err == nil && len(request.Statements) == 1 {
		if create, is := request.Statements[0].Statement.(*statement.CreateModel); is && s.same(create) {
			s.kept = append(s.kept, more...)
			return
		}
	}
	if len(changes) > 1 {
		s.try(changes[:len(changes)/2])
		s.try(changes[len(changes)/2:])
	}
}

// with returns the text with the kept replacements and some more. Of those that overlap, the outer or else the earlier counts.
func (s *shortening) with(more []replacement) string {
	all := slices.Concat(s.kept, more)
	slices.SortStableFunc(all, func(a, b replacement) int { return cmp.Or(cmp.Compare(a.Start, b.Start), cmp.Compare(b.End, a.End)) })
	var text strings.Builder
	from := 0
	for _, each := range all {
		if each.Start >= from {
			text.WriteString(s.text[from:each.Start] + each.by)
			from = each.End
		}
	}
	return text.String() + s.text[from:]
}

// omissible are the rules that may have a default.
var omissible = []int{
	nspl.NsplParserRULE_attachment, nspl.NsplParserRULE_branching, nspl.NsplParserRULE_entryBranch, nspl.NsplParserRULE_inherit,
	nspl.NsplParserRULE_flush, nspl.NsplParserRULE_messageError, nspl.NsplParserRULE_generalError, nspl.NsplParserRULE_ingestError,
	nspl.NsplParserRULE_quiesce, nspl.NsplParserRULE_instances, nspl.NsplParserRULE_retry, nspl.NsplParserRULE_ackTimeout,
	nspl.NsplParserRULE_batchTimeout, nspl.NsplParserRULE_parallel, nspl.NsplParserRULE_payloadField, nspl.NsplParserRULE_valuesMap,
	nspl.NsplParserRULE_maxBatch, nspl.NsplParserRULE_clientBatch, nspl.NsplParserRULE_compression, nspl.NsplParserRULE_method,
	nspl.NsplParserRULE_requestLimit, nspl.NsplParserRULE_windowStep, nspl.NsplParserRULE_sessionWidth, nspl.NsplParserRULE_windowLateness,
	nspl.NsplParserRULE_maxLag, nspl.NsplParserRULE_idle, nspl.NsplParserRULE_guestFuel, nspl.NsplParserRULE_guestMemory,
	nspl.NsplParserRULE_versionSelector,
}

// collect finds the changes of a tree, outer ones first.
func (s *shortening) collect(tree antlr.ParserRuleContext) {
	if slices.Contains(omissible, tree.GetRuleIndex()) {
		s.omit(tree, tree)
	}
	s.imply(tree)
	children := tree.GetChildren()
	for i, child := range children {
		word, is := child.(antlr.TerminalNode)
		if !is {
			s.collect(child.(antlr.ParserRuleContext))
			continue
		}
		switch token, rule := word.GetSymbol().GetTokenType(), tree.GetRuleIndex(); {
		case token == nspl.NsplParserDURATION && rule == nspl.NsplParserRULE_durationBound:
			s.omit(word, word)
		case i+1 == len(children):
		case token == nspl.NsplParserMODE && rule != nspl.NsplParserRULE_wireMode, token == nspl.NsplParserCAPACITY, token == nspl.NsplParserQOS,
			token == nspl.NsplParserSESSION:
			s.omit(word, children[i+1])
		case token == nspl.NsplParserGLOBAL:
			s.omit(children[i-1], children[len(children)-1])
		case token == nspl.NsplParserSET && rule == nspl.NsplParserRULE_entryBranch:
			s.omit(word, children[len(children)-1])
		case token == nspl.NsplParserLEFT_PARENTHESIS && rule == nspl.NsplParserRULE_primary:
			s.marks = append(s.marks, []replacement{{extent(word, word), " "}, {extent(children[2], children[2]), " "}})
		case token == nspl.NsplParserDOT && rule == nspl.NsplParserRULE_fieldRef:
			if scope := s.of(children[0]); scope == "input" || scope == "output" {
				s.marks = append(s.marks, []replacement{{Span: extent(children[0], word)}})
			}
		}
	}
}

func (s *shortening) omit(first, last antlr.Tree) {
	s.omissions = append(s.omissions, []replacement{{Span: extent(first, last)}})
}

// extent returns the span from one word or rule to another.
func extent(first, last antlr.Tree) Span {
	var span Span
	if rule, is := first.(antlr.ParserRuleContext); is {
		span.Start = rule.GetStart().GetStart()
	} else {
		span.Start = first.(antlr.TerminalNode).GetSymbol().GetStart()
	}
	if rule, is := last.(antlr.ParserRuleContext); is {
		span.End = rule.GetStop().GetStop() + 1
	} else {
		span.End = last.(antlr.TerminalNode).GetSymbol().GetStop() + 1
	}
	return span
}

func (s *shortening) of(tree antlr.Tree) string {
	span := extent(tree, tree)
	return s.text[span.Start:span.End]
}

// freeModel returns the Model of a name if the statement may imply it.
func freeModel[M model.Model](s *shortening, kind model.Kind, name string) (M, bool) {
	m, is := s.free(model.Key{Kind: kind, Name: name}).(M)
	return m, is
}

// imply finds the clauses that could stand for the Models which a rule names.
func (s *shortening) imply(tree antlr.ParserRuleContext) {
	instead := func(first, last antlr.Tree, clauses ...string) {
		for _, clause := range clauses {
			s.implying = append(s.implying, []replacement{{extent(first, last), clause}})
		}
	}
	switch rule := tree.(type) {
	case *nspl.RouteContext, *nspl.EntryRouteContext, *nspl.SetRouteContext, *nspl.WindowRouteContext, *nspl.WasmRouteContext:
		s.into(tree)
	case *nspl.SchemaRefContext:
		schema, is := freeModel[*model.Schema](s, model.KindSchema, s.of(rule))
		if !is || !strings.HasPrefix(schema.Name, s.owner) {
			return
		}
		switch holder := rule.GetParent().(type) {
		case *nspl.ClientSinkContext:
			instead(holder.SCHEMA(), rule, "")
		case *nspl.ClientSourceContext, *nspl.CreateRelayContext, *nspl.CreateBranchContext:
			instead(holder.(interface{ SCHEMA() antlr.TerminalNode }).SCHEMA(), rule, fieldList(schema))
		}
	case *nspl.EndpointSourceContext:
		if m, is := freeModel[*model.Endpoint](s, model.KindEndpoint, s.of(rule.EndpointRef())); is {
			instead(rule.EndpointRef(), rule.EndpointRef(), quote(m.Path)+renderRequirement(m), quote(m.Path)+" ON "+m.Vhost+renderRequirement(m))
		}
	case *nspl.DecodingContext:
		if codec, wire := s.codec(rule.CodecRef()); codec != nil {
			if schema, is := freeModel[*model.Schema](s, model.KindSchema, codec.Schema); is {
				instead(rule.USING(), rule, decodedFields(codec, wire, schema))
			}
		}
	case *nspl.EmitEncodingContext:
		if _, wire := s.codec(rule.CodecRef()); wire != nil {
			instead(rule.USING(), rule, "JSON"+each(wire.Fields, "", func(f model.WireJSONField) string { return when(f.Rest, " REST "+f.Name) }))
		}
	case *nspl.GuestMemoryContext:
		if bytes, _ := strconv.ParseUint(s.of(rule.ByteSize().NUMERAL()), 10, 64); bytes%(1<<20) == 0 {
			instead(rule.ByteSize(), rule, strconv.FormatUint(bytes>>20, 10)+"MiB")
		}
	}
}

// into finds the ways in which a route could derive its relay.
func (s *shortening) into(route antlr.ParserRuleContext) {
	named := route.(targeted).RelayRef()
	relay, is := freeModel[*model.Relay](s, model.KindRelay, s.of(named))
	if !is {
		return
	}
	place, clause := extent(route, named), "INTO "+relay.Name+when(relay.Materialized, " MATERIALIZED")
	s.routes = append(s.routes, []replacement{{place, clause}})
	if schema, is := freeModel[*model.Schema](s, model.KindSchema, relay.Schema); is && route.GetRuleIndex() == nspl.NsplParserRULE_wasmRoute {
		s.routes = append(s.routes, []replacement{{place, clause + " " + fieldList(schema)}})
	}
}

// codec returns the codec that is named like the statement's Model, and its wire schema if that is of JSON.
func (s *shortening) codec(named nspl.ICodecRefContext) (*model.Codec, *model.WireJSONSchema) {
	codec, is := freeModel[*model.Codec](s, model.KindCodec, s.of(named))
	if !is || codec.Name != s.owner {
		return nil, nil
	}
	wire, _ := freeModel[*model.WireJSONSchema](s, model.KindWireJsonSchema, s.owner)
	return codec, wire
}

func fieldList(schema *model.Schema) string {
	return "(" + each(schema.Fields, ", ", schemaField) + ")"
}

// decodedFields writes what follows DECODE in the place of a codec.
func decodedFields(codec *model.Codec, wire *model.WireJSONSchema, schema *model.Schema) string {
	format, options := model.VisitCodecWire(codec.Wire, renderer{}), map[string]string{}
	for _, rule := range encodingRules(codec) {
		field, encoding, _ := strings.Cut(rule, " ")
		options[field] = " " + encoding
	}
	if wire != nil {
		format = "JSON" + when(wire.Mode == model.WireModeStrict, " STRICT")
		for _, f := range wire.Fields {
			options[f.Name] = renderPlace(f) + strings.TrimSuffix(options[f.Name], " AS RFC3339")
		}
	}
	return format + " (" + each(schema.Fields, ", ", func(f model.SchemaField) string { return schemaField(f) + options[f.Name] }) + ")"
}
