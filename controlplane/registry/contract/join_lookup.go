package contract

import (
	"nervix/controlplane/registry/typing"
	"nervix/controlplane/registry/violation"
	"nervix/generated/clause"
	"nervix/generated/connector"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/net/httprule"
)

// VisitLookupJoin checks what a join asks another system, the codec of the answers, and routes that read both.
func (r *resolver) VisitLookupJoin(m *model.LookupJoin) Contract {
	resolved, branch := &LookupJoin{Model: m, Branch: r.branch(m.Branching)}, m.Branching.Branch
	left, shape := r.side("left", m.Left.Inputs, m.Left.Collect, branch)
	if m.Cache != nil {
		r.positive("cache", "CACHE", m.Cache.Nanoseconds)
	}
	routes := routeForms(m.Routes)
	if len(routes) == 0 {
		r.report.Add("routes", &failure.MissingPart{Part: "route"})
	}
	r.flushes(routes)
	if m.Target == nil {
		r.report.Add("target", &failure.MisplacedClause{Clause: "WITH", Requirement: "is required"})
		return nil
	}
	client := LookupClient(m.Target)
	r.clients("target.", "WITH "+client.Type.String(), []connector.Client{client})
	codec := r.codec(m.Codec)
	if codec == nil || shape == nil || branch != "" && resolved.Branch == nil {
		return nil
	}
	r.decodes("codec", codec)
	around := &frame{input: shape, right: codec.Shape, branch: shapeOf(resolved.Branch)}
	resolved.Left = Side{
		Inputs: r.consumed("left.inputs", m.Left.Inputs, left, clause.SourcePredicate, around), Collect: m.Left.Collect,
		Shape: shape, Timeout: r.unpaired("missing", m.Missing, shape, branch),
	}
	resolved.Key = model.VisitLookupTarget[[]typing.Expression](m.Target, lookupKey{r, r.environment(clause.LookupKey, around), codec, resolved})
	resolved.Routes = r.joined(routes, branch, *around, m.Missing)
	return resolved
}

// LookupClient returns the client that a join asks, with the type that it must have.
func LookupClient(m model.LookupTarget) connector.Client {
	return model.VisitLookupTarget[connector.Client](m, lookupClient{})
}

type lookupClient struct{}

func (lookupClient) VisitPostgresLookup(m *model.PostgresLookup) connector.Client {
	return connector.Client{Path: "client", Name: m.Client, Type: model.ClientTypePostgres}
}

func (lookupClient) VisitRedisLookup(m *model.RedisLookup) connector.Client {
	return connector.Client{Path: "client", Name: m.Client, Type: model.ClientTypeRedis}
}

func (lookupClient) VisitHTTPLookup(m *model.HTTPLookup) connector.Client {
	return connector.Client{Path: "client", Name: m.Client, Type: model.ClientTypeHTTP}
}

// lookupKey checks the rules of each system, and types the values that a row sends to it. Any of them may be null.
type lookupKey struct {
	*resolver
	env      *typing.Environment
	answers  *Codec
	resolved *LookupJoin
}

func (k lookupKey) VisitPostgresLookup(m *model.PostgresLookup) (key []typing.Expression) {
	k.external("target.table", "TABLE", m.Table)
	k.decodesJSON("WITH POSTGRES", k.answers)
	if len(m.Key) == 0 {
		k.report.Add("target", &failure.MissingPart{Part: "column"})
	}
	seen := map[string]bool{}
	for i, column := range m.Key {
		path := at("target", ".key", i)
		k.external(path, "a column of KEY", column.Column)
		if seen[column.Column] {
			k.report.Add(path, &failure.DuplicateItem{Item: "column", Name: column.Column})
		}
		seen[column.Column] = true
		value := k.scalar(path+".value", k.env, column.Value)
		if value != nil && value.Facts().Sensitive {
			k.report.Add(path+".value", &failure.SensitiveLeak{Target: "column '" + column.Column + "'"})
		}
		key = append(key, value)
	}
	return key
}

func (k lookupKey) VisitRedisLookup(m *model.RedisLookup) []typing.Expression {
	name := "KEY"
	if m.Hash {
		name = "HASH"
		k.decodesJSON(name, k.answers)
	}
	return []typing.Expression{k.sent("target.key", name, m.Key, datatype.KindString)}
}

func (k lookupKey) VisitHTTPLookup(m *model.HTTPLookup) []typing.Expression {
	k.atLeastOne("target.parallel", "PARALLEL MAX", m.Parallel)
	k.requestLine("target", m.Method, m.Path, false)
	key := []typing.Expression{k.sent("target.method", "METHOD", m.Method, datatype.KindString), k.sent("target.path", "PATH", m.Path, datatype.KindString)}
	if m.Body == nil {
		return key
	}
	if method, is := m.Method.(*model.StringLiteral); is && httprule.MethodFault(method.Value, true) != httprule.MethodFault(method.Value, false) {
		k.report.Add("target.method", &failure.UnfitRequest{Part: "METHOD '" + method.Value + "'", Requirement: "takes no BODY"})
	}
	kind := datatype.KindString
	k.resolved.MediaType = textType
	if body := typing.Check(&violation.Report{}, k.env, "", m.Body); body != nil && body.Facts().Type.Kind == datatype.KindJson {
		kind, k.resolved.MediaType = datatype.KindJson, jsonType
	}
	return append(key, k.sent("target.body", "BODY", m.Body, kind))
}

func (k lookupKey) sent(path, name string, e model.Expression, kind datatype.Kind) typing.Expression {
	if e == nil {
		k.report.Add(path, &failure.MisplacedClause{Clause: name, Requirement: "is required"})
		return nil
	}
	field := typing.Field{Name: name, Facts: typing.Facts{Type: typing.Scalar(kind), Nullable: true}}
	return typing.Value(k.report, k.env, path, e, typing.Target{Field: field, External: true})
}
