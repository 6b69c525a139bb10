// Code generated from spec/ by go generate. DO NOT EDIT.

package record

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Progress) Unreleased() string {
	if v.Release != 0 {
		return "Progress.Release"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Envelope) Unreleased() string {
	if name := UnreleasedCommand(v.Command); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Reassignment) Unreleased() string {
	if v.Premises != nil {
		return "Reassignment.Premises"
	}
	return ""
}

// UnreleasedCommand names the first thing in v that the last release cannot decode; it is empty
// if there is none.
func UnreleasedCommand(v Command) string {
	switch v := v.(type) {
	case *Reassignment:
		return v.Unreleased()
	case *RaiseRelease:
		return "RaiseRelease"
	}
	return ""
}
