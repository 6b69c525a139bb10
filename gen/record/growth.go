package record

import (
	"maps"
	"slices"

	"github.com/dave/jennifer/jen"

	"nervix/gen/emit"
	"nervix/gen/spec"
)

// Stored records outlive releases, so that their shapes only grow: fields, enum values and variants
// come at the end, and a later field that has no value means what its absence meant. The wire form of
// such a field takes no room until it has a value; a record without one keeps its bytes and digests.

// grow compares the present shapes with the released ones. It notes which fields came later, and
// reports what old bytes could not be read by. Packages that are neither stored nor exchanged may change at will.
func grow(packages []*pkg, releases []release) (faults []error) {
	for _, p := range packages {
		kept := p.isStored(packages) || p.isExchanged(packages)
		for _, r := range releases {
			released := r.packages[p.name]
			if released == nil {
				continue
			}
			if kept {
				faults = append(faults, p.outlives(r.name, released)...)
			}
			if !slices.Contains(p.releases, released.fingerprint) {
				p.releases = append(p.releases, released.fingerprint)
			}
			for _, def := range p.structsWithParts() {
				first, known := released.declarations[def.Name]
				if known && def.first < 0 && starts(def.members(), first.members) && !slices.ContainsFunc(def.fields[len(first.members):], (*fieldDef).mandatory) {
					def.first = len(first.members)
				}
			}
		}
	}
	return faults
}

// isStored reports whether a store holds records of the package, by itself or in those of another one.
func (p *pkg) isStored(packages []*pkg) bool {
	return p.stored || slices.ContainsFunc(packages, func(user *pkg) bool {
		return slices.Contains(user.uses, p) && user.isStored(packages)
	})
}

func starts(members, first []string) bool {
	return len(members) >= len(first) && slices.Equal(members[:len(first)], first)
}

// outlives reports every released declaration of the package that old bytes need and that is gone or
// has other members than before.
func (p *pkg) outlives(release string, released *releasedPackage) (faults []error) {
	gone := maps.Clone(released.declarations)
	check := func(kind, name string, members []string, at func(int) spec.Position) {
		before, known := gone[name]
		delete(gone, name)
		if !known || before.kind != kind {
			return
		}
		for i, member := range before.members {
			if i >= len(members) {
				faults = append(faults, at(-1).Errorf("%s %s has lost %s of release %s, which stored data may hold", kind, name, member, release))
			} else if members[i] != member {
				faults = append(faults, at(i).Errorf("%s %s has %s where release %s had %s: stored shapes only grow at their end", kind, name, members[i], release, member))
				return
			}
		}
	}
	for _, def := range p.enums {
		check("enum", def.Name, def.members(), func(int) spec.Position { return def.at })
	}
	for _, def := range p.structsWithParts() {
		before, known := gone[def.Name]
		check("struct", def.Name, def.members(), func(i int) spec.Position {
			if i < 0 {
				return def.at
			}
			return def.fields[i].at
		})
		for i := len(before.members); known && i < len(def.fields); i++ {
			if field := def.fields[i]; field.mandatory() {
				faults = append(faults, field.at.Errorf("field %s.%s came after release %s and needs a form for its absence: make it optional", def.Name, field.Name, release))
			}
		}
	}
	for _, union := range p.unions {
		check("union", union.Name, union.Variants, func(int) spec.Position { return union.at })
	}
	for _, name := range slices.Sorted(maps.Keys(gone)) {
		if gone[name].kind != "import" {
			faults = append(faults, p.at.Errorf("%s %s of release %s is gone from package %s; stored data may hold it", gone[name].kind, name, release, p.name))
		}
	}
	return faults
}

// mandatory reports whether the field always has a value on the wire.
func (f *fieldDef) mandatory() bool {
	ref := f.resolved
	return !ref.optional && !ref.list && (ref.shape == structShape || ref.shape == unionShape)
}

// later are the fields that came after the first release of the struct.
func (s *structDef) later() []*fieldDef {
	if s.first < 0 {
		return nil
	}
	return s.fields[s.first:]
}

// grown reports whether the length of the struct depends on its value.
func (s *structDef) grown() bool { return len(s.later()) > 0 }

// emitSize writes how long the wire form of a grown struct is.
func (s *structDef) emitSize(file *jen.File) {
	file.Add(emit.Doc("WireSize is that of the first release of the record, and larger only where a later field has a value."))
	file.Func().Params(jen.Id("v").Op("*").Id(s.Name)).Id("WireSize").Params().Add(canonical("Size")).BlockFunc(func(group *jen.Group) {
		group.Id("size").Op(":=").Add(extentOf(s.fields[:s.first]...).code())
		for _, field := range s.later() {
			group.If(field.hasValue(jen.Id("v").Dot(field.Name))).Block(
				jen.Id("size").Op("=").Add(canonical("Reach")).Call(jen.Id("size"), extentOf(field).code()))
		}
		group.Return(jen.Id("size"))
	})
}

// hasValue is the condition that a later field has a value.
func (f *fieldDef) hasValue(value *jen.Statement) *jen.Statement {
	ref := f.resolved
	switch {
	case ref.list || ref.name == "bytes" && !ref.optional:
		return jen.Len(value).Op(">").Lit(0)
	case ref.optional:
		return value.Op("!=").Nil()
	case ref.name == "string":
		return value.Op("!=").Lit("")
	case ref.name == "bool":
		return value
	case ref.name == "f64":
		// A negative zero is a value of its own.
		return jen.Qual("math", "Float64bits").Call(value).Op("!=").Lit(0)
	}
	return value.Op("!=").Lit(0)
}
