// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SourceLog) Unreleased() string {
	if v.Opened != 0 {
		return "SourceLog.Opened"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Offer) Unreleased() string {
	for i := range v.Logs {
		if name := v.Logs[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Fault) Unreleased() string {
	if v.Hint != "" {
		return "Fault.Hint"
	}
	if len(v.Fields) > 0 {
		return "Fault.Fields"
	}
	if len(v.Causes) > 0 {
		return "Fault.Causes"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Verdict) Unreleased() string {
	if v.Fault != nil {
		if name := v.Fault.Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *FailedRows) Unreleased() string {
	if name := v.Fault.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Outcomes) Unreleased() string {
	for i := range v.Failed {
		if name := v.Failed[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Report) Unreleased() string {
	for i := range v.Outcomes {
		if name := v.Outcomes[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Subject) Unreleased() string {
	if v.Topic != 0 {
		return "Subject.Topic"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Attendance) Unreleased() string {
	if len(v.Stuck) > 0 {
		return "Attendance.Stuck"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Pause) Unreleased() string {
	if v.Handoff {
		return "Pause.Handoff"
	}
	if v.Limit != 0 {
		return "Pause.Limit"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Order) Unreleased() string {
	if name := v.Pause.Unreleased(); name != "" {
		return name
	}
	if v.Detach {
		return "Order.Detach"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Compliance) Unreleased() string {
	if v.Phase != "" {
		return "Compliance.Phase"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *EdgeReading) Unreleased() string {
	if v.Rows != 0 {
		return "EdgeReading.Rows"
	}
	if v.Bytes != 0 {
		return "EdgeReading.Bytes"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *NodeReading) Unreleased() string {
	for i := range v.Edges {
		if name := v.Edges[i].Unreleased(); name != "" {
			return name
		}
	}
	if v.Waiting != 0 {
		return "NodeReading.Waiting"
	}
	if v.Activity != nil {
		return "NodeReading.Activity"
	}
	if v.Late != 0 {
		return "NodeReading.Late"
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
	if v.Topic != 0 {
		return "Readings.Topic"
	}
	if len(v.Branches) > 0 {
		return "Readings.Branches"
	}
	if len(v.Errors) > 0 {
		return "Readings.Errors"
	}
	if v.Vitals != nil {
		return "Readings.Vitals"
	}
	return ""
}
