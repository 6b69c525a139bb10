// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *StartDomain) Unreleased() string {
	if v.Resume {
		return "StartDomain.Resume"
	}
	return ""
}

// UnreleasedStatement names the first thing in v that the last release cannot decode; it is empty
// if there is none.
func UnreleasedStatement(v Statement) string {
	switch v := v.(type) {
	case *StartDomain:
		return v.Unreleased()
	}
	return ""
}
