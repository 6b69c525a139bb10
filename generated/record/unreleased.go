// Code generated from spec/ by go generate. DO NOT EDIT.

package record

import "nervix/generated/statement"

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Execution) Unreleased() string {
	if name := statement.UnreleasedStatement(v.Statement); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Operation) Unreleased() string {
	if name := statement.UnreleasedStatement(v.Statement); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Admit) Unreleased() string {
	if name := v.Execution.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Append) Unreleased() string {
	if name := v.Operation.Unreleased(); name != "" {
		return name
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

// UnreleasedCommand names the first thing in v that the last release cannot decode; it is empty
// if there is none.
func UnreleasedCommand(v Command) string {
	switch v := v.(type) {
	case *Admit:
		return v.Unreleased()
	case *Append:
		return v.Unreleased()
	}
	return ""
}
