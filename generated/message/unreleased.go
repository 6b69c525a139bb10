// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ReportAnswer) Unreleased() string {
	if len(v.Hurried) > 0 {
		return "ReportAnswer.Hurried"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Barrier) Unreleased() string {
	if v.Side != nil {
		return "Barrier.Side"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Probe) Unreleased() string {
	if name := v.Barrier.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ProbeAnswer) Unreleased() string {
	if v.Barrier != nil {
		if name := v.Barrier.Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Pause) Unreleased() string {
	if v.Reset != "" {
		return "Pause.Reset"
	}
	if len(v.Branch) > 0 {
		return "Pause.Branch"
	}
	if v.Cut {
		return "Pause.Cut"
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

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *NodeReading) Unreleased() string {
	if v.Activity != nil {
		if name := v.Activity.Unreleased(); name != "" {
			return name
		}
	}
	if v.Skipped != 0 {
		return "NodeReading.Skipped"
	}
	if v.Join != nil {
		return "NodeReading.Join"
	}
	if v.Window != nil {
		return "NodeReading.Window"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Readings) Unreleased() string {
	for i := range v.Nodes {
		if name := v.Nodes[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *StatePiece) Unreleased() string {
	if v.Restored {
		return "StatePiece.Restored"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *StateWrite) Unreleased() string {
	if name := v.Piece.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Activity) Unreleased() string {
	if v.Awaiting != 0 {
		return "Activity.Awaiting"
	}
	if len(v.PausedBy) > 0 {
		return "Activity.PausedBy"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *CutReport) Unreleased() string {
	for i := range v.Offsets {
		if name := v.Offsets[i].Unreleased(); name != "" {
			return name
		}
	}
	if v.Unsent != 0 {
		return "CutReport.Unsent"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *GroupOffset) Unreleased() string {
	if len(v.TopicID) > 0 {
		return "GroupOffset.TopicID"
	}
	if v.Topic != "" {
		return "GroupOffset.Topic"
	}
	return ""
}
