// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

import "nervix/generated/model"

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SetSource) Unreleased() string {
	if name := model.UnreleasedSource(v.Source); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *CreateModel) Unreleased() string {
	if name := model.UnreleasedModel(v.Model); name != "" {
		return name
	}
	if v.Short != nil {
		if name := v.Short.Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Abbreviation) Unreleased() string {
	for i := range v.Implied {
		if name := model.UnreleasedModel(v.Implied[i]); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *AlterModel) Unreleased() string {
	for i := range v.Operations {
		if name := UnreleasedOperation(v.Operations[i]); name != "" {
			return name
		}
	}
	return ""
}

// UnreleasedOperation names the first thing in v that the last release cannot decode; it is empty
// if there is none.
func UnreleasedOperation(v Operation) string {
	switch v := v.(type) {
	case *SetSource:
		return v.Unreleased()
	}
	return ""
}

// UnreleasedStatement names the first thing in v that the last release cannot decode; it is empty
// if there is none.
func UnreleasedStatement(v Statement) string {
	switch v := v.(type) {
	case *CreateModel:
		return v.Unreleased()
	case *AlterModel:
		return v.Unreleased()
	case *ResetDropped:
		return "RESET DROPPED ROWS"
	}
	return ""
}
