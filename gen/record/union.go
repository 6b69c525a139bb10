package record

import (
	"slices"

	"github.com/dave/jennifer/jen"

	"nervix/gen/emit"
)

// alternative is one method of a visitor: Visit<name>(<parameter>).
type alternative struct {
	name      string
	parameter jen.Code
}

func emitUnions(p *pkg) *jen.File {
	file := p.newFile()
	for _, union := range p.unions {
		p.emitSealed(file, union.Name, union.Doc, union.variants, union.shared)
		emitUnionTraits(file, union)
		if union.ofStatements() {
			p.emitClasses(file, union)
			emitCatalogue(file, union)
		}
	}
	return file
}

// emitSealed writes an interface that only the variants implement, and its visitor.
func (p *pkg) emitSealed(file *jen.File, name, doc string, variants []*structDef, methods func(*jen.Group)) {
	marker := "is" + name
	file.Add(emit.Doc(name+": "+emit.Period(doc), "It is sealed; its variants are pointers to the structs listed in its visitor."))
	file.Type().Id(name).InterfaceFunc(func(group *jen.Group) {
		group.Id(marker).Params()
		methods(group)
	})
	var alternatives []alternative
	for _, variant := range variants {
		file.Func().Params(jen.Op("*").Id(variant.Name)).Id(marker).Params().Block()
		alternatives = append(alternatives, alternative{variant.Name, jen.Op("*").Id(variant.Name)})
	}
	file.Line()
	p.emitVisitor(file, name, name, "variant", alternatives)
}

// emitClasses splits a union of statements into one smaller union per class, so that code which
// serves one class is exhaustive without listing the statements of the others.
func (p *pkg) emitClasses(file *jen.File, union *unionDef) {
	var classes []alternative
	for _, class := range p.enumNamed("Class").Values {
		members := slices.DeleteFunc(slices.Clone(union.variants), func(s *structDef) bool { return s.Class != class.Name })
		if len(members) == 0 {
			continue
		}
		name := emit.Camel(class.Name)
		p.emitSealed(file, name+union.Name, class.Doc, members, func(group *jen.Group) { group.Id(union.Name) })
		classes = append(classes, alternative{name, jen.Id(name + union.Name)})
	}
	p.emitVisitor(file, "Class", union.Name, "class", classes)
}

// emitVisitor writes <name>Visitor and Visit<name> for the values of a union.
func (p *pkg) emitVisitor(file *jen.File, name, union, noun string, alternatives []alternative) {
	visitor := name + "Visitor"
	file.Add(emit.Doc(visitor + " has one method per " + noun + ", so that a new " + noun + " fails to compile until every visitor deals with it."))
	file.Type().Id(visitor).Types(jen.Id("R").Any()).InterfaceFunc(func(group *jen.Group) {
		for _, a := range alternatives {
			group.Id("Visit" + a.name).Params(a.parameter).Id("R")
		}
	})
	file.Add(emit.Doc("Visit" + name + " calls the method of the value's " + noun + "; value must not be nil."))
	file.Func().Id("Visit"+name).Types(jen.Id("R").Any()).Params(
		jen.Id("value").Id(union), jen.Id("visitor").Id(visitor).Types(jen.Id("R")),
	).Id("R").Block(
		jen.Switch(jen.Id("v").Op(":=").Id("value").Assert(jen.Type())).BlockFunc(func(group *jen.Group) {
			for _, a := range alternatives {
				group.Case(a.parameter).Block(jen.Return(jen.Id("visitor").Dot("Visit" + a.name).Call(jen.Id("v"))))
			}
		}),
		jen.Panic(jen.Lit(p.name+": nil "+union)),
	)
}

// ofStatements reports whether every variant is a statement.
func (u *unionDef) ofStatements() bool {
	return len(u.variants) > 0 && !slices.ContainsFunc(u.variants, func(s *structDef) bool { return s.Class == "" })
}

// shared lists the methods that every variant has by its annotations.
func (u *unionDef) shared(group *jen.Group) {
	if len(u.variants) > 0 && !slices.ContainsFunc(u.variants, func(s *structDef) bool { return s.Kind == "" }) {
		group.Id("ModelKind").Params().Id("Kind")
		group.Id("ModelName").Params().String()
		group.Id("ModelKey").Params().Id("Key")
	}
	if u.ofStatements() {
		for _, m := range statementMethods {
			group.Id(m.name).Params().Id(m.results)
		}
	}
}
