package record

import (
	"slices"

	"github.com/dave/jennifer/jen"

	"nervix/gen/emit"
)

// legacies are what a statement may leave for later ones to depend on.
var legacies = []valueSpec{
	{Name: "NOTHING", Doc: "No later statement names anything that it made."},
	{Name: "DECLARATION", Doc: "It declares its subject."},
	{Name: "CHANGE", Doc: "It changes or removes something that later statements name."},
	{Name: "SESSION", Doc: "It changes how the session takes later statements."},
}

// statementMethods are the methods of every statement.
var statementMethods = []struct {
	name, results, doc string
	value              func(*structDef) jen.Code
}{
	{"Class", "Class", "tells how this statement is admitted and routed.", func(s *structDef) jen.Code { return jen.Id("Class" + emit.Camel(s.Class)) }},
	{"NeedsDomain", "bool", "tells whether the session must have selected a domain.", func(s *structDef) jen.Code { return jen.Lit(s.NeedsDomain) }},
	{"NeedsRight", "Right", "returns the right that it needs: on the selected domain if it needs one, else on the cluster.", func(s *structDef) jen.Code { return jen.Id("Right" + emit.Camel(s.Right)) }},
	{"Form", "string", "names this statement by its keywords, without anything that it holds.", func(s *structDef) jen.Code { return jen.Lit(s.Form) }},
	{"Leaves", "Legacy", "tells what later statements may depend on.", func(s *structDef) jen.Code { return jen.Id("Leaves" + emit.Camel(s.Leaves)) }},
	{"BesideTransaction", "bool", "tells whether it is answered while a transaction is open.", func(s *structDef) jen.Code { return jen.Lit(s.BesideTransaction) }},
	{"Subject", "(kind, name string)", "returns what it is about, or empty strings. The kind is spelled as in the spec.", subject},
}

func subject(s *structDef) jen.Code {
	field := func() *jen.Statement { return jen.Id("s").Dot(s.Subject) }
	switch {
	case s.Subject == "":
		return jen.List(jen.Lit(""), jen.Lit(""))
	case s.SubjectKind != "":
		return jen.List(jen.Lit(s.SubjectKind), field())
	case s.fieldNamed(s.Subject).resolved.shape == unionShape:
		return jen.List(field().Dot("ModelKind").Call().Dot("String").Call(), field().Dot("ModelName").Call())
	}
	return jen.List(field().Dot("Kind").Dot("String").Call(), field().Dot("Name"))
}

func (p *pkg) checkStatement(def *structDef) []error {
	faults := p.member("Class", def.Class, def.at.Errorf)
	faults = append(faults, p.member("Right", def.Right, def.at.Errorf)...)
	if def.Form == "" {
		faults = append(faults, def.at.Errorf("statement %s has no form", def.Name))
	}
	if !slices.ContainsFunc(legacies, func(l valueSpec) bool { return l.Name == def.Leaves }) {
		faults = append(faults, def.at.Errorf("statement %s must say what it leaves: NOTHING, DECLARATION, CHANGE or SESSION", def.Name))
	}
	if (def.Subject != "" || def.Leaves == "DECLARATION") && def.fieldNamed(def.Subject) == nil {
		faults = append(faults, def.at.Errorf("statement %s needs one of its fields as its subject", def.Name))
	}
	return faults
}

func emitStatementMethods(file *jen.File, def *structDef) {
	if def.Class == "" {
		return
	}
	for _, m := range statementMethods {
		file.Add(emit.Doc(m.name + " " + m.doc))
		file.Func().Params(jen.Id("s").Op("*").Id(def.Name)).Id(m.name).Params().Id(m.results).Block(jen.Return(m.value(def)))
	}
}

// emitCatalogue writes the type Legacy and the list of all statements.
func emitCatalogue(file *jen.File, union *unionDef) {
	file.Add(emit.Doc("Legacy is what a statement leaves for later ones to depend on."))
	file.Type().Id("Legacy").Uint8()
	file.Add(emit.Doc("Values of Legacy."))
	file.Const().DefsFunc(func(group *jen.Group) {
		for i, l := range legacies {
			group.Add(emit.Doc(l.Doc))
			group.Id("Leaves" + emit.Camel(l.Name)).Id("Legacy").Op("=").Lit(i)
		}
	})
	file.Add(emit.Doc("All returns an empty value of every statement."))
	file.Func().Id("All").Params().Index().Id(union.Name).Block(jen.Return(jen.Index().Id(union.Name).ValuesFunc(func(group *jen.Group) {
		for _, variant := range union.variants {
			group.Line().Op("&").Id(variant.Name).Values()
		}
		group.Line()
	})))
}
