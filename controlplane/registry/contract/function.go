package contract

import (
	"strings"
	"sync"

	"nervix/controlplane/registry/typing"
	"nervix/controlplane/registry/violation"
	"nervix/generated/clause"
	"nervix/generated/failure"
	"nervix/generated/function"
	"nervix/generated/model"
)

// Bounds of user-defined functions.
const (
	maximumArguments = 8
	maximumCodeBytes = 65536
	// reservedPrefix starts the names that the engine itself gives.
	reservedPrefix = "__nervix_"
)

// VisitUDF checks the signature of a user-defined function, and the body of an expression function. Roto code is left
// to package script: a release has stored it unchecked, and every stored model must resolve.
func (r *resolver) VisitUDF(m *model.UDF) Contract {
	r.unreserved("name", "udf", m.Name)
	switch {
	case len(m.Arguments) == 0:
		r.report.Add("arguments", &failure.MissingPart{Part: "argument"})
	case len(m.Arguments) > maximumArguments:
		r.report.Add("arguments", &failure.OutOfRange{Subject: "ARGS", Requirement: "must not be more than 8"})
	}
	seen := map[string]bool{}
	for i := range m.Arguments {
		name, path := m.Arguments[i].Name, at("", "arguments", i)
		r.unreserved(path+".name", "argument", name)
		if seen[name] {
			r.report.Add(path, &failure.DuplicateItem{Item: "argument", Name: name})
		}
		seen[name] = true
	}
	switch {
	case m.Body != nil:
		r.body(m)
		r.volatility(m)
	case m.Code == "" || len(m.Code) > maximumCodeBytes:
		r.report.Add("code", &failure.OutOfRange{Subject: "CODE", Requirement: "must have 1 to 65536 bytes"})
	}
	return &Static{}
}

func (r *resolver) unreserved(path, kind, name string) {
	if strings.HasPrefix(name, reservedPrefix) {
		r.report.Add(path, &failure.InvalidModelName{Name: name, Kind: kind, Reason: "names that start with " + reservedPrefix + " are reserved"})
	}
}

// body types the expression of a function, which reads its arguments as the input.
func (r *resolver) body(m *model.UDF) typing.Expression {
	env := r.environment(clause.FunctionBody, &frame{input: typing.NewShape("ARGS", parameters(m))})
	result := typing.Field{Name: m.Name, Facts: typing.Facts{Type: m.Returns, Nullable: true}}
	typed := typing.Value(r.report, env, "body", m.Body, typing.Target{Field: result})
	if typed != nil && typed.Facts().Nullable && !m.ReturnsOptional {
		r.report.Add("returns", &failure.MisplacedClause{Clause: "RETURNS", Requirement: "needs OPTIONAL, because the value may be null"})
	}
	return typed
}

func (r *resolver) volatility(m *model.UDF) {
	model.WalkExpression("body", m.Body, func(path string, e model.Expression) bool {
		switch e := e.(type) {
		case *model.Call:
			// What reads a header or a hash map is refused in any function.
			if called, known := function.Lookup(e.Function); known && called.Volatility != function.Immutable &&
				called.Contexts.Has(function.ContextFunctionBody) && !m.Volatile {
				r.report.Add(path, &failure.NeedsVolatile{Function: called.Name})
			}
		case *model.UDFCall:
			if called := r.UDF(e.Function); called != nil && called.Volatile && !m.Volatile {
				r.report.Add(path, &failure.NeedsVolatile{Function: "udf::" + called.Name})
			}
		}
		return true
	})
}

func parameters(m *model.UDF) []typing.Field {
	list := make([]typing.Field, len(m.Arguments))
	for i, argument := range m.Arguments {
		list[i] = typing.Field{Name: argument.Name, Facts: typing.Facts{Type: argument.Type, Nullable: argument.Optional}}
	}
	return list
}

// UDF finds a user-defined function.
func (r *resolver) UDF(name string) *typing.UDF {
	m, ok := lookup[*model.UDF](r, model.KindUdf, name)
	if !ok {
		return nil
	}
	found := &typing.UDF{
		Name: m.Name, Parameters: parameters(m), Type: typing.Facts{Type: m.Returns, Nullable: m.ReturnsOptional}, Volatile: m.Volatile, Model: m,
	}
	if m.Body != nil {
		found.Body = sync.OnceValue(func() typing.Expression {
			return (&resolver{models: r.models, report: &violation.Report{}}).body(m)
		})
	}
	return found
}
