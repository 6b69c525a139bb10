package record

// Outline is what other generators may know of a record package.
type Outline struct {
	Fingerprint string
	// Structs are those that are roots.
	Structs []string
}

// Outlines returns the record packages of the spec below root by name.
func Outlines(root string) (map[string]Outline, error) {
	packages, _, err := load(directories(root)...)
	if err != nil {
		return nil, err
	}
	outlines := map[string]Outline{}
	for _, p := range packages {
		outline := Outline{Fingerprint: p.fingerprint()}
		for _, def := range p.structs {
			if p.isRoot(def.Name) {
				outline.Structs = append(outline.Structs, def.Name)
			}
		}
		outlines[p.name] = outline
	}
	return outlines, nil
}
