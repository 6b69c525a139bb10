package record

import (
	"cmp"
	"slices"

	"github.com/dave/jennifer/jen"

	"nervix/gen/emit"
)

// A node of the last release cannot decode a later field, enum value or variant. So each exchanged type that can
// hold one gets the method Unreleased, by which senders keep such a value away from that node.

// growth is what a type has gained since the last release.
type growth struct {
	// released is the number of its members in that release.
	released int
	// open tells that a value may hold something later, at any depth.
	open bool
}

// isExchanged reports whether nodes send records of the package, by themselves or in those of another one.
func (p *pkg) isExchanged(packages []*pkg) bool {
	return p.exchanged || slices.ContainsFunc(packages, func(user *pkg) bool {
		return (slices.Contains(user.uses, p) || slices.Contains(user.parts, p)) && user.isExchanged(packages)
	})
}

// noteGrowth fills pkg.growth. A type that the release lacks has no entry: only a later member leads to it.
func noteGrowth(packages []*pkg, last release) {
	for _, p := range packages {
		released := last.packages[cmp.Or(p.partOf, p.name)]
		if released == nil || !p.isExchanged(packages) {
			continue
		}
		p.former = released.fingerprint
		p.growth = map[string]*growth{}
		note := func(name string, members int) {
			if before, known := released.declarations[name]; known {
				p.growth[name] = &growth{released: len(before.members), open: members > len(before.members)}
			}
		}
		for _, def := range p.enums {
			note(def.Name, len(def.Values))
		}
		for _, def := range p.structs {
			note(def.Name, len(def.fields))
		}
		for _, union := range p.unions {
			note(union.Name, len(union.variants))
		}
	}
	for slices.ContainsFunc(packages, (*pkg).openHolders) {
	}
}

// openHolders opens the types that hold an open one, and reports whether there were any.
func (p *pkg) openHolders() (opened bool) {
	open := func(name string, holds bool) {
		if g := p.growth[name]; g != nil && !g.open && holds {
			g.open, opened = true, true
		}
	}
	for _, def := range p.structs {
		open(def.Name, slices.ContainsFunc(def.fields, func(f *fieldDef) bool { return f.resolved.isOpen() }))
	}
	for _, union := range p.unions {
		open(union.Name, slices.ContainsFunc(union.Variants, p.isOpen))
	}
	return opened
}

func (p *pkg) isOpen(name string) bool { return p.growth[name] != nil && p.growth[name].open }

func (r typeRef) isOpen() bool { return r.home != nil && r.home.isOpen(r.name) }

const unreleasedDoc = " names the first thing in v that the last release cannot decode; it is empty if there is none."

func emitUnreleased(p *pkg) *jen.File {
	file := p.newFile()
	method := func(receiver *jen.Statement, body func(*jen.Group)) {
		file.Add(emit.Doc("Unreleased" + unreleasedDoc))
		file.Func().Params(jen.Id("v").Add(receiver)).Id("Unreleased").Params().String().BlockFunc(func(group *jen.Group) {
			body(group)
			group.Return(jen.Lit(""))
		})
	}
	for _, def := range p.enums {
		if p.isOpen(def.Name) {
			method(jen.Id(def.Name), func(group *jen.Group) {
				group.If(jen.Id("v").Op(">=").Lit(p.growth[def.Name].released)).Block(jen.Return(jen.Lit(def.Name + ".").Op("+").Id("v").Dot("String").Call()))
			})
		}
	}
	for _, def := range p.structs {
		if p.isOpen(def.Name) {
			method(jen.Op("*").Id(def.Name), func(group *jen.Group) { def.emitUnreleased(group, p.growth[def.Name].released) })
		}
	}
	for _, union := range p.unions {
		if p.isOpen(union.Name) {
			p.emitUnreleasedUnion(file, union)
		}
	}
	return file
}

func (s *structDef) emitUnreleased(group *jen.Group, released int) {
	for i, field := range s.fields {
		value, ref := jen.Id("v").Dot(field.Name), field.resolved
		switch {
		case i >= released:
			group.If(field.hasValue(value)).Block(jen.Return(jen.Lit(s.Name + "." + field.Name)))
		case !ref.isOpen():
		case ref.list:
			group.For(jen.Id("i").Op(":=").Range().Add(value.Clone())).Block(ref.returnUnreleased(value.Clone().Index(jen.Id("i"))))
		case ref.optional && ref.shape != unionShape:
			group.If(value.Clone().Op("!=").Nil()).Block(ref.returnUnreleased(value))
		default:
			group.Add(ref.returnUnreleased(value))
		}
	}
}

func (r typeRef) returnUnreleased(value *jen.Statement) *jen.Statement {
	name := value.Clone().Dot("Unreleased").Call()
	if r.shape == unionShape {
		name = r.function("Unreleased").Call(value)
	}
	return jen.If(jen.Id("name").Op(":=").Add(name), jen.Id("name").Op("!=").Lit("")).Block(jen.Return(jen.Id("name")))
}

func (p *pkg) emitUnreleasedUnion(file *jen.File, union *unionDef) {
	released, subject := p.growth[union.Name].released, jen.Id("v").Assert(jen.Type())
	if slices.ContainsFunc(union.Variants[:released], p.isOpen) {
		subject = jen.Id("v").Op(":=").Add(subject)
	}
	file.Add(emit.Doc("Unreleased" + union.Name + unreleasedDoc))
	file.Func().Id("Unreleased"+union.Name).Params(jen.Id("v").Id(union.Name)).String().Block(
		jen.Switch(subject).BlockFunc(func(group *jen.Group) {
			for i, variant := range union.variants {
				if i >= released {
					group.Case(jen.Op("*").Id(variant.Name)).Block(jen.Return(jen.Lit(cmp.Or(variant.Form, variant.Name))))
				} else if p.isOpen(variant.Name) {
					group.Case(jen.Op("*").Id(variant.Name)).Block(jen.Return(jen.Id("v").Dot("Unreleased").Call()))
				}
			}
		}),
		jen.Return(jen.Lit("")),
	)
}
