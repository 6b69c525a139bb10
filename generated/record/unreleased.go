// Code generated from spec/ by go generate. DO NOT EDIT.

package record

import (
	"nervix/generated/model"
	"nervix/generated/statement"
)

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Execution) Unreleased() string {
	if name := statement.UnreleasedStatement(v.Statement); name != "" {
		return name
	}
	if v.Replaced != nil {
		if name := v.Replaced.Unreleased(); name != "" {
			return name
		}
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
func (v *Step) Unreleased() string {
	if name := UnreleasedEffect(v.Effect); name != "" {
		return name
	}
	if v.Replaced != nil {
		if name := v.Replaced.Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ModelChange) Unreleased() string {
	for i := range v.Put {
		if name := model.UnreleasedModel(v.Put[i]); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Replacement) Unreleased() string {
	if name := v.Change.Unreleased(); name != "" {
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
func (v *Record) Unreleased() string {
	if name := UnreleasedEffect(v.Effect); name != "" {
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
	for i := range v.Steps {
		if name := v.Steps[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *AdmitCommit) Unreleased() string {
	for i := range v.Steps {
		if name := v.Steps[i].Unreleased(); name != "" {
			return name
		}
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
func (v *Freeze) Unreleased() string {
	if name := v.Step.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *StoreReport) Unreleased() string {
	for i := range v.Steps {
		if name := v.Steps[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *AdvanceRestore) Unreleased() string {
	if name := UnreleasedRestoreChange(v.Change); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ModelImport) Unreleased() string {
	if name := v.Change.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *DomainSchedule) Unreleased() string {
	for i := range v.Models {
		if name := model.UnreleasedModel(v.Models[i]); name != "" {
			return name
		}
	}
	return ""
}

// UnreleasedRestoreChange names the first thing in v that the last release cannot decode; it is
// empty if there is none.
func UnreleasedRestoreChange(v RestoreChange) string {
	switch v := v.(type) {
	case *ModelImport:
		return v.Unreleased()
	}
	return ""
}

// UnreleasedEffect names the first thing in v that the last release cannot decode; it is empty if
// there is none.
func UnreleasedEffect(v Effect) string {
	switch v := v.(type) {
	case *ModelChange:
		return v.Unreleased()
	}
	return ""
}

// UnreleasedCommand names the first thing in v that the last release cannot decode; it is empty
// if there is none.
func UnreleasedCommand(v Command) string {
	switch v := v.(type) {
	case *Admit:
		return v.Unreleased()
	case *Record:
		return v.Unreleased()
	case *Append:
		return v.Unreleased()
	case *AdmitCommit:
		return v.Unreleased()
	case *Freeze:
		return v.Unreleased()
	case *StoreReport:
		return v.Unreleased()
	case *AdvanceRestore:
		return v.Unreleased()
	}
	return ""
}
