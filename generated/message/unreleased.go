// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SourceProgress) Unreleased() string {
	if v.Snapshot != 0 {
		return "SourceProgress.Snapshot"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Progresses) Unreleased() string {
	for i := range v.Sources {
		if name := v.Sources[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}
