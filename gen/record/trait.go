package record

import (
	"slices"
	"strings"

	"github.com/dave/jennifer/jen"

	"nervix/gen/emit"
	"nervix/gen/spec"
)

// traitSpec is a property that each value of an enum, or each variant of a union, has or lacks. It is no part of a stored shape.
type traitSpec struct {
	Name string `yaml:"name"`
	// Doc completes "reports whether".
	Doc string `yaml:"doc"`
}

// traitFaults requires a list of traits from a value or variant, even an empty list, so that a new member gets no default.
func traitFaults(at spec.Position, member string, listed *[]string, traits []traitSpec) (faults []error) {
	var names []string
	for _, trait := range traits {
		names = append(names, trait.Name)
	}
	if listed == nil {
		if len(names) > 0 {
			faults = append(faults, at.Errorf("%s must list its traits under \"is\", out of %s", member, strings.Join(names, ", ")))
		}
		return faults
	}
	for _, name := range *listed {
		if !slices.Contains(names, name) {
			faults = append(faults, at.Errorf("%s: unknown trait %q", member, name))
		}
	}
	return faults
}

// traits returns the traits of all unions that the struct is a variant of.
func (s *structDef) traits() (traits []traitSpec) {
	for _, union := range s.unions {
		traits = append(traits, union.Traits...)
	}
	return traits
}

// emitUnionTraits writes a function for each trait and flag. Unlike a method, a function also answers for nil.
func emitUnionTraits(file *jen.File, union *unionDef) {
	predicate := func(trait traitSpec, subject *jen.Statement, cases ...jen.Code) {
		file.Add(emit.Doc("Is" + trait.Name + " reports whether " + emit.Period(trait.Doc)))
		file.Func().Id("Is"+trait.Name).Params(jen.Id("value").Id(union.Name)).Bool().Block(
			jen.Switch(subject.Assert(jen.Type())).Block(cases...), jen.Return(jen.False()),
		)
	}
	for _, trait := range union.Traits {
		var members []jen.Code
		for _, variant := range union.variants {
			if slices.Contains(*variant.Is, trait.Name) {
				members = append(members, jen.Op("*").Id(variant.Name))
			}
		}
		predicate(trait, jen.Id("value"), jen.Case(members...).Block(jen.Return(jen.True())))
	}
	for _, flag := range union.Flags {
		var cases []jen.Code
		for _, variant := range union.variants {
			if slices.ContainsFunc(variant.Fields, func(field fieldSpec) bool { return field.Name == flag.Name }) {
				cases = append(cases, jen.Case(jen.Op("*").Id(variant.Name)).Block(jen.Return(jen.Id("v").Dot(flag.Name))))
			}
		}
		predicate(flag, jen.Id("v").Op(":=").Id("value"), cases...)
	}
}

func emitTraits(file *jen.File, def *enumDef) {
	for _, trait := range def.Traits {
		table := emit.Lower(def.Name) + "Is" + trait.Name
		file.Var().Id(table).Op("=").Index(jen.Id(emit.Lower(def.Name) + "Total")).Bool().ValuesFunc(func(group *jen.Group) {
			for _, value := range def.Values {
				if slices.Contains(*value.Is, trait.Name) {
					group.Line().Id(def.constant(value)).Op(":").True()
				}
			}
			group.Line()
		})
		file.Add(emit.Doc("Is" + trait.Name + " reports whether " + emit.Period(trait.Doc)))
		file.Func().Params(jen.Id("v").Id(def.Name)).Id("Is" + trait.Name).Params().Bool().Block(
			jen.Return(jen.Id("v").Dot("Valid").Call().Op("&&").Id(table).Index(jen.Id("v"))),
		)
	}
}
