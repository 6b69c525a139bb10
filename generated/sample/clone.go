// Code generated from spec/ by go generate. DO NOT EDIT.

package sample

// Clone copies the record deeply; nil gives nil.
func (v *Leaf) Clone() *Leaf {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Twig) Clone() *Twig {
	if v == nil {
		return nil
	}
	c := *v
	if v.Length != nil {
		copied := *v.Length
		c.Length = &copied
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Tree) Clone() *Tree {
	if v == nil {
		return nil
	}
	c := *v
	c.Leaves = append(v.Leaves[:0:0], v.Leaves...)
	c.Part = ClonePart(v.Part)
	if v.Age != nil {
		copied := *v.Age
		c.Age = &copied
	}
	c.Mark = append(v.Mark[:0:0], v.Mark...)
	c.Tags = append(v.Tags[:0:0], v.Tags...)
	c.Sprout = v.Sprout.Clone()
	c.Twigs = append(v.Twigs[:0:0], v.Twigs...)
	for i := range c.Twigs {
		c.Twigs[i] = *v.Twigs[i].Clone()
	}
	c.Other = ClonePart(v.Other)
	return &c
}

// ClonePart copies a value of the union deeply; nil gives nil.
func ClonePart(value Part) Part {
	switch v := value.(type) {
	case *Leaf:
		return v.Clone()
	case *Twig:
		return v.Clone()
	}
	return nil
}
