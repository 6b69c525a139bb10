// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v Topic) Unreleased() string {
	if v >= 4 {
		return "Topic." + v.String()
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SourceProgress) Unreleased() string {
	if v.Snapshot != 0 {
		return "SourceProgress.Snapshot"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Progresses) Unreleased() string {
	for i := range v.Sources {
		if name := v.Sources[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Subject) Unreleased() string {
	if name := v.Topic.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *NodeReading) Unreleased() string {
	if v.Lag != nil {
		return "NodeReading.Lag"
	}
	if len(v.Facts) > 0 {
		return "NodeReading.Facts"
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
	if name := v.Topic.Unreleased(); name != "" {
		return name
	}
	if len(v.Dropped) > 0 {
		return "Readings.Dropped"
	}
	return ""
}
