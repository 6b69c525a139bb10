package record

import (
	"slices"

	"github.com/dave/jennifer/jen"

	"nervix/gen/emit"
	"nervix/gen/spec"
)

// traitSpec is a property that each value of an enum has or lacks. It is no part of a stored shape.
type traitSpec struct {
	Name string `yaml:"name"`
	// Doc completes "reports whether".
	Doc string `yaml:"doc"`
}

// traitFaults requires a list of traits from every value, even an empty one, so that a new value gets no default.
func (e *enumSpec) traitFaults(at spec.Position) (faults []error) {
	for _, value := range e.Values {
		if value.Is == nil {
			if len(e.Traits) > 0 {
				faults = append(faults, at.Errorf("value %s of %s must list its traits under \"is\"", value.Name, e.Name))
			}
			continue
		}
		for _, name := range *value.Is {
			if !slices.ContainsFunc(e.Traits, func(trait traitSpec) bool { return trait.Name == name }) {
				faults = append(faults, at.Errorf("value %s of %s: unknown trait %q", value.Name, e.Name, name))
			}
		}
	}
	return faults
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
