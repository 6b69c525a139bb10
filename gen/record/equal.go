package record

import (
	"github.com/dave/jennifer/jen"

	"nervix/gen/emit"
)

// emitEqual writes deep equality for structs and unions.
func emitEqual(p *pkg) *jen.File {
	file := p.newFile()
	for _, def := range p.structs {
		file.Add(emit.Doc("Equal compares all fields deeply."))
		file.Func().Params(jen.Id("a").Op("*").Id(def.Name)).Id("Equal").Params(jen.Id("b").Op("*").Id(def.Name)).Bool().BlockFunc(func(group *jen.Group) {
			group.If(jen.Id("a").Op("==").Nil().Op("||").Id("b").Op("==").Nil()).Block(jen.Return(jen.Id("a").Op("==").Id("b")))
			if len(def.fields) == 0 {
				group.Return(jen.True())
				return
			}
			condition := jen.Null()
			for i, field := range def.fields {
				if i > 0 {
					condition.Op("&&").Line()
				}
				condition.Add(field.equal())
			}
			group.Return(condition)
		})
	}
	for _, union := range p.unions {
		name := "Equal" + union.Name
		file.Add(emit.Doc(name + " compares two values of the union deeply; nil equals nil alone."))
		file.Func().Id(name).Params(jen.List(jen.Id("a"), jen.Id("b")).Id(union.Name)).Bool().Block(
			jen.Switch(jen.Id("x").Op(":=").Id("a").Assert(jen.Type())).BlockFunc(func(group *jen.Group) {
				for _, variant := range union.variants {
					group.Case(jen.Op("*").Id(variant.Name)).Block(
						jen.List(jen.Id("y"), jen.Id("same")).Op(":=").Id("b").Assert(jen.Op("*").Id(variant.Name)),
						jen.Return(jen.Id("same").Op("&&").Id("x").Dot("Equal").Call(jen.Id("y"))),
					)
				}
			}),
			jen.Return(jen.Id("a").Op("==").Nil().Op("&&").Id("b").Op("==").Nil()),
		)
	}
	emitEqualLists(file, p)
	return file
}

// equal compares one field of a and b.
func (f *fieldDef) equal() *jen.Statement {
	left, right := jen.Id("a").Dot(f.Name), jen.Id("b").Dot(f.Name)
	ref := f.resolved
	if !ref.list {
		return ref.equal(left, right, ref.optional)
	}
	return jen.Id(ref.equalLists()).Call(left, right)
}

// equalLists names the function that compares two lists of the type.
func (r typeRef) equalLists() string {
	if r.home == nil {
		return "equal" + scalarMethods[r.name] + "Lists"
	}
	return "equal" + emit.Camel(r.home.name) + r.name + "Lists"
}

// emitEqualLists writes one such function for each type of list in the package. The generic functions of
// package slices would be compiled again for every field, and would copy each element.
func emitEqualLists(file *jen.File, p *pkg) {
	written := map[string]bool{}
	for _, def := range p.structs {
		for _, field := range def.fields {
			ref := field.resolved
			if !ref.list || written[ref.equalLists()] {
				continue
			}
			written[ref.equalLists()] = true
			a, b := jen.Id("a"), jen.Id("b")
			file.Line().Comment("//go:noinline")
			file.Func().Id(ref.equalLists()).Params(jen.List(a, b).Add(ref.goType())).Bool().Block(
				jen.Id("same").Op(":=").Len(a).Op("==").Len(b),
				jen.For(jen.Id("i").Op(":=").Lit(0), jen.Id("same").Op("&&").Id("i").Op("<").Len(a), jen.Id("i").Op("++")).Block(
					jen.Id("same").Op("=").Add(ref.equal(a.Clone().Index(jen.Id("i")), b.Clone().Index(jen.Id("i")), false))),
				jen.Return(jen.Id("same")),
			)
		}
	}
}

func (r typeRef) equal(left, right *jen.Statement, optional bool) *jen.Statement {
	switch r.shape {
	case structShape:
		if optional {
			return left.Dot("Equal").Call(right)
		}
		return left.Dot("Equal").Call(jen.Op("&").Add(right))
	case unionShape:
		return r.function("Equal").Call(left, right)
	}
	if optional {
		return jen.Parens(jen.Add(left.Clone()).Op("==").Nil()).Op("==").Parens(jen.Add(right.Clone()).Op("==").Nil()).Op("&&").
			Parens(jen.Add(left.Clone()).Op("==").Nil().Op("||").Add(r.equal(jen.Op("*").Add(left), jen.Op("*").Add(right), false)))
	}
	switch r.name {
	case "bytes":
		return jen.Qual("bytes", "Equal").Call(left, right)
	case "f64":
		// Bit equality keeps a record with a NaN equal to itself and tells 0.0 from -0.0.
		return jen.Qual("math", "Float64bits").Call(left).Op("==").Qual("math", "Float64bits").Call(right)
	}
	return left.Op("==").Add(right)
}
