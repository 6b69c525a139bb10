// Code generated from spec/ by go generate. DO NOT EDIT.

package record

import (
	"nervix/generated/model"
	"nervix/generated/statement"
)

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Settings) Unreleased() string {
	if v.ReplicaCount != 0 {
		return "Settings.ReplicaCount"
	}
	return ""
}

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
func (v *Domain) Unreleased() string {
	for i := range v.Nodes {
		if name := v.Nodes[i].Unreleased(); name != "" {
			return name
		}
	}
	if v.Restoring != "" {
		return "Domain.Restoring"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Outcome) Unreleased() string {
	if v.Document != "" {
		return "Outcome.Document"
	}
	if v.Stager != "" {
		return "Outcome.Stager"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Execution) Unreleased() string {
	if name := statement.UnreleasedStatement(v.Statement); name != "" {
		return name
	}
	if v.Planned != nil {
		if name := v.Planned.Unreleased(); name != "" {
			return name
		}
	}
	if v.Replaced != nil {
		if name := v.Replaced.Unreleased(); name != "" {
			return name
		}
	}
	if v.Outcome != nil {
		if name := v.Outcome.Unreleased(); name != "" {
			return name
		}
	}
	if v.Deadline != 0 {
		return "Execution.Deadline"
	}
	if v.Restoration != nil {
		return "Execution.Restoration"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Transaction) Unreleased() string {
	if v.Outcome != nil {
		if name := v.Outcome.Unreleased(); name != "" {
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
	if name := v.Admitted.Unreleased(); name != "" {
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
	for i := range v.Nodes {
		if name := v.Nodes[i].Unreleased(); name != "" {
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
func (v *LifecycleChange) Unreleased() string {
	for i := range v.Nodes {
		if name := v.Nodes[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *DomainAlteration) Unreleased() string {
	for i := range v.Nodes {
		if name := v.Nodes[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Configure) Unreleased() string {
	if name := v.Settings.Unreleased(); name != "" {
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
	if name := v.Outcome.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Finish) Unreleased() string {
	if name := v.Outcome.Unreleased(); name != "" {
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
	if name := v.Outcome.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *FinishStep) Unreleased() string {
	if name := v.Outcome.Unreleased(); name != "" {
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

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Freeze) Unreleased() string {
	if name := v.Step.Unreleased(); name != "" {
		return name
	}
	if name := v.Outcome.Unreleased(); name != "" {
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
func (v *Reassignment) Unreleased() string {
	for i := range v.Nodes {
		if name := v.Nodes[i].Unreleased(); name != "" {
			return name
		}
	}
	if v.Premises != nil {
		return "Reassignment.Premises"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ScheduledNode) Unreleased() string {
	if v.Recoveries != 0 {
		return "ScheduledNode.Recoveries"
	}
	if len(v.Resets) > 0 {
		return "ScheduledNode.Resets"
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
	for i := range v.Nodes {
		if name := v.Nodes[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// UnreleasedEffect names the first thing in v that the last release cannot decode; it is empty if
// there is none.
func UnreleasedEffect(v Effect) string {
	switch v := v.(type) {
	case *ModelChange:
		return v.Unreleased()
	case *LifecycleChange:
		return v.Unreleased()
	case *DomainAlteration:
		return v.Unreleased()
	case *Relocation:
		return "Relocation"
	case *HolderRemoval:
		return "HolderRemoval"
	}
	return ""
}

// UnreleasedCommand names the first thing in v that the last release cannot decode; it is empty
// if there is none.
func UnreleasedCommand(v Command) string {
	switch v := v.(type) {
	case *Configure:
		return v.Unreleased()
	case *Admit:
		return v.Unreleased()
	case *Record:
		return v.Unreleased()
	case *Finish:
		return v.Unreleased()
	case *Append:
		return v.Unreleased()
	case *AdmitCommit:
		return v.Unreleased()
	case *FinishStep:
		return v.Unreleased()
	case *Freeze:
		return v.Unreleased()
	case *StoreReport:
		return v.Unreleased()
	case *Reassignment:
		return v.Unreleased()
	case *RaiseRelease:
		return "RaiseRelease"
	case *BeginReign:
		return "BeginReign"
	case *SetHolders:
		return "SetHolders"
	case *AdvanceRestore:
		return "AdvanceRestore"
	}
	return ""
}
