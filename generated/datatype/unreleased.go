// Code generated from spec/ by go generate. DO NOT EDIT.

package datatype

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v Kind) Unreleased() string {
	if v >= 15 {
		return "Kind." + v.String()
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Type) Unreleased() string {
	if name := v.Kind.Unreleased(); name != "" {
		return name
	}
	if v.Element != nil {
		if name := v.Element.Unreleased(); name != "" {
			return name
		}
	}
	return ""
}
