// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Pause) Unreleased() string {
	if v.Reset != "" {
		return "Pause.Reset"
	}
	if len(v.Branch) > 0 {
		return "Pause.Branch"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Order) Unreleased() string {
	if name := v.Pause.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Compliance) Unreleased() string {
	if v.Compiling {
		return "Compliance.Compiling"
	}
	return ""
}
