// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *UDF) Unreleased() string {
	if v.Language != 0 {
		return "UDF.Language"
	}
	if v.Body != nil {
		return "UDF.Body"
	}
	return ""
}

// UnreleasedModel names the first thing in v that the last release cannot decode; it is empty if
// there is none.
func UnreleasedModel(v Model) string {
	switch v := v.(type) {
	case *UDF:
		return v.Unreleased()
	}
	return ""
}
