// Code generated from spec/ by go generate. DO NOT EDIT.

package record

import (
	"nervix/generated/model"
	"nervix/generated/statement"
)

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v StepKind) Unreleased() string {
	if v >= 5 {
		return "StepKind." + v.String()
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
	if v.Resumes != 0 {
		return "Domain.Resumes"
	}
	if len(v.Rewinds) > 0 {
		return "Domain.Rewinds"
	}
	if v.Text != "" {
		return "Domain.Text"
	}
	return ""
}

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
	if v.Restoration != nil {
		if name := v.Restoration.Unreleased(); name != "" {
			return name
		}
	}
	if len(v.Alongside) > 0 {
		return "Execution.Alongside"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Operation) Unreleased() string {
	if name := statement.UnreleasedStatement(v.Statement); name != "" {
		return name
	}
	if v.Key != nil {
		if name := v.Key.Unreleased(); name != "" {
			return name
		}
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
	if name := v.Impact.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Engagement) Unreleased() string {
	for i := range v.Nodes {
		if name := v.Nodes[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Rebuilt {
		if name := v.Rebuilt[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Topology) Unreleased() string {
	for i := range v.Nodes {
		if name := v.Nodes[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Edges {
		if name := v.Edges[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *TopologyNode) Unreleased() string {
	if name := v.Key.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *TopologyEdge) Unreleased() string {
	if name := v.From.Unreleased(); name != "" {
		return name
	}
	if name := v.To.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Impact) Unreleased() string {
	if name := v.Kind.Unreleased(); name != "" {
		return name
	}
	for i := range v.Created {
		if name := v.Created[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Dropped {
		if name := v.Dropped[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Changed {
		if name := v.Changed[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Moved {
		if name := v.Moved[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Paused {
		if name := v.Paused[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Flushed {
		if name := v.Flushed[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Activated {
		if name := v.Activated[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Rebuilt {
		if name := v.Rebuilt[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Purged {
		if name := v.Purged[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Refreshed {
		if name := v.Refreshed[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Forced {
		if name := v.Forced[i].Unreleased(); name != "" {
			return name
		}
	}
	if len(v.Recounted) > 0 {
		return "Impact.Recounted"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ChangedAspect) Unreleased() string {
	if name := v.Key.Unreleased(); name != "" {
		return name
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
	for i := range v.Drop {
		if name := v.Drop[i].Unreleased(); name != "" {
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
	if v.Resume {
		return "LifecycleChange.Resume"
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
	for i := range v.Topologies {
		if name := v.Topologies[i].Unreleased(); name != "" {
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
	for i := range v.Topologies {
		if name := v.Topologies[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *RecordEngagement) Unreleased() string {
	if name := v.Engagement.Unreleased(); name != "" {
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
	for i := range v.Topologies {
		if name := v.Topologies[i].Unreleased(); name != "" {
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
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Copies) Unreleased() string {
	if name := v.Key.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *BeginReign) Unreleased() string {
	if name := v.Key.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SetHolders) Unreleased() string {
	if name := v.Key.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Relocation) Unreleased() string {
	for i := range v.Nodes {
		if name := v.Nodes[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Restoration) Unreleased() string {
	if len(v.Grants) > 0 {
		return "Restoration.Grants"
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
func (v *UserImport) Unreleased() string {
	if v.GrantsWait {
		return "UserImport.GrantsWait"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *DomainImport) Unreleased() string {
	if name := v.Domain.Unreleased(); name != "" {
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
func (v *DomainCompletion) Unreleased() string {
	for i := range v.Copies {
		if name := v.Copies[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Nodes {
		if name := v.Nodes[i].Unreleased(); name != "" {
			return name
		}
	}
	if len(v.Rewinds) > 0 {
		return "DomainCompletion.Rewinds"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ScheduledNode) Unreleased() string {
	if name := v.Key.Unreleased(); name != "" {
		return name
	}
	if v.Rewind != nil {
		return "ScheduledNode.Rewind"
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
	if v.Resumes != 0 {
		return "DomainSchedule.Resumes"
	}
	return ""
}

// UnreleasedRestoreChange names the first thing in v that the last release cannot decode; it is
// empty if there is none.
func UnreleasedRestoreChange(v RestoreChange) string {
	switch v := v.(type) {
	case *UserImport:
		return v.Unreleased()
	case *DomainImport:
		return v.Unreleased()
	case *ModelImport:
		return v.Unreleased()
	case *DomainCompletion:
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
	case *LifecycleChange:
		return v.Unreleased()
	case *DomainAlteration:
		return v.Unreleased()
	case *Relocation:
		return v.Unreleased()
	case *TextChange:
		return "TextChange"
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
	case *RecordEngagement:
		return v.Unreleased()
	case *Freeze:
		return v.Unreleased()
	case *StoreReport:
		return v.Unreleased()
	case *Reassignment:
		return v.Unreleased()
	case *BeginReign:
		return v.Unreleased()
	case *SetHolders:
		return v.Unreleased()
	case *AdvanceRestore:
		return v.Unreleased()
	case *FinishRewind:
		return "FinishRewind"
	}
	return ""
}
