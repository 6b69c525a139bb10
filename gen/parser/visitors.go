package parser

import (
	"path/filepath"

	"github.com/dave/jennifer/jen"

	"nervix/gen/emit"
	"nervix/gen/spec"
)

// visited is the content of visitors.yaml.
type visited struct {
	Rules []string `yaml:"rules"`
}

// addVisitors stages a visitor for every rule that visitors.yaml lists.
func addVisitors(output *spec.Output, source string) error {
	list, err := spec.LoadFile[visited](filepath.Join(source, "visitors.yaml"))
	if err != nil {
		return err
	}
	parts, err := readParts(source)
	if err != nil {
		return err
	}
	bodies := map[string]*term{}
	for _, part := range parts {
		for _, section := range part.sections {
			for _, rule := range section.rules {
				bodies[rule.name] = rule.body
			}
		}
	}
	file := emit.NewFile("nspl")
	emitHas(file)
	for i, rule := range list.Content.Rules {
		at := list.At("$.rules[%d]", i)
		if bodies[rule] == nil {
			return at.Errorf("the grammar has no rule %s", rule)
		}
		alternatives, err := distinguish(alternativesOf(bodies[rule]))
		if err != nil {
			return at.Errorf("rule %s: %v", rule, err)
		}
		emitVisitor(file, rule, alternatives)
	}
	return emit.AddGo(output, "visitors.go", file)
}

func emitHas(file *jen.File) {
	const antlr = "github.com/antlr4-go/antlr/v4"
	file.ImportName(antlr, "antlr")
	for _, kind := range []struct{ name, node, number string }{
		{"Rule", "RuleContext", "GetRuleIndex()"}, {"Token", "TerminalNode", "GetSymbol().GetTokenType()"},
	} {
		file.Add(emit.Doc("has" + kind.name + " reports whether a child of the tree has that number."))
		file.Func().Id("has"+kind.name).Params(jen.Id("tree").Qual(antlr, "Tree"), jen.Id("number").Int()).Bool().Block(
			jen.For(jen.Id("_, child").Op(":=").Range().Id("tree").Dot("GetChildren").Call()).Block(
				jen.If(jen.Id("node, is").Op(":=").Id("child").Assert(jen.Qual(antlr, kind.node)), jen.Id("is && node").Dot(kind.number).Op("==").Id("number")).
					Block(jen.Return(jen.True())),
			),
			jen.Return(jen.False()),
		)
	}
}

// emitVisitor writes the visitor of one rule. The method of an alternative that is just another rule gets
// the tree of that rule.
func emitVisitor(file *jen.File, rule string, all []alternative) {
	context := func(rule string) *jen.Statement { return jen.Id("I" + exported(rule) + "Context") }
	var methods, cases []jen.Code
	for _, a := range all {
		method, parameter, argument := "Visit"+a.name(all), context(rule), jen.Id("tree")
		if only := a.only(); only != "" {
			parameter, argument = context(only), argument.Dot(exported(only)).Call()
		}
		methods = append(methods, jen.Id(method).Params(parameter).Id("R"))
		cases = append(cases, jen.Case(condition(a)).Block(jen.Return(jen.Id("visitor").Dot(method).Call(argument))))
	}
	name := exported(rule)
	file.Add(emit.Doc(name + "Visitor has one method per alternative of the rule " + rule + "."))
	file.Type().Id(name + "Visitor").Types(jen.Id("R").Any()).Interface(methods...)
	file.Add(emit.Doc("Visit" + name + " calls the method of the tree's alternative. The tree must have parsed without errors."))
	file.Func().Id("Visit"+name).Types(jen.Id("R").Any()).
		Params(jen.Id("tree").Add(context(rule)), jen.Id("visitor").Id(name+"Visitor").Types(jen.Id("R"))).Id("R").
		Block(jen.Switch().Block(cases...), jen.Panic(jen.Lit("nspl: incomplete "+rule)))
}

// condition tests a tree for the symbols of an alternative.
func condition(a alternative) *jen.Statement {
	all := jen.Null()
	for i, s := range a.always {
		if i > 0 {
			all.Op("&&")
		}
		if isRule(s) {
			all.Id("hasRule").Call(jen.Id("tree"), jen.Id("NsplParserRULE_"+s))
		} else {
			all.Id("hasToken").Call(jen.Id("tree"), jen.Id("NsplParser"+s))
		}
	}
	return all
}
