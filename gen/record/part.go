package record

import "slices"

// Stores and peers know a package by its fingerprint, and no struct may leave a released package. A part
// therefore has only its Go code and its schema to itself; its shape remains in that of the whole.

// join makes p a part of another package.
func (p *pkg) join(whole *pkg) (faults []error) {
	if whole == nil || whole.partOf != "" {
		return []error{p.at.Errorf("package %s is part of %s, which is no whole package of the spec", p.name, p.partOf)}
	}
	if len(p.enums)+len(p.unions)+len(p.imports) > 0 {
		faults = append(faults, p.at.Errorf("package %s is part of %s and may only have structs", p.name, whole.name))
	}
	for _, def := range p.structs {
		_, taken := whole.shapes[def.Name]
		if taken || slices.ContainsFunc(whole.parts, func(other *pkg) bool { return other.structNamed(def.Name) != nil }) {
			faults = append(faults, def.at.Errorf("type %s is declared twice in package %s", def.Name, whole.name))
		}
	}
	whole.parts = append(whole.parts, p)
	return faults
}

// structsWithParts are the structs that belong to the shape of the package.
func (p *pkg) structsWithParts() []*structDef {
	structs := slices.Clone(p.structs)
	for _, part := range p.parts {
		structs = append(structs, part.structs...)
	}
	return structs
}
