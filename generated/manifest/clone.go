// Code generated from spec/ by go generate. DO NOT EDIT.

package manifest

// Clone copies the record deeply; nil gives nil.
func (v *Manifest) Clone() *Manifest {
	if v == nil {
		return nil
	}
	c := *v
	c.Files = append(v.Files[:0:0], v.Files...)
	for i := range c.Files {
		c.Files[i] = *v.Files[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ManifestFile) Clone() *ManifestFile {
	if v == nil {
		return nil
	}
	c := *v
	c.SHA256 = append(v.SHA256[:0:0], v.SHA256...)
	return &c
}
