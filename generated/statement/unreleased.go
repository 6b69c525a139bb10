// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

import "nervix/generated/model"

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v Entity) Unreleased() string {
	if v >= 18 {
		return "Entity." + v.String()
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SetSource) Unreleased() string {
	if name := model.UnreleasedSource(v.Source); name != "" {
		return name
	}
	if v.OpenMode {
		return "SetSource.OpenMode"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SetTimestamp) Unreleased() string {
	if name := model.UnreleasedTimestamp(v.Timestamp); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SetSink) Unreleased() string {
	if name := model.UnreleasedSink(v.Sink); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *CreateModel) Unreleased() string {
	if name := v.Entity.Unreleased(); name != "" {
		return name
	}
	if name := model.UnreleasedModel(v.Model); name != "" {
		return name
	}
	if v.Short != nil {
		if name := v.Short.Unreleased(); name != "" {
			return name
		}
	}
	if v.OpenMode {
		return "CreateModel.OpenMode"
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
	for i := range v.Routes {
		if name := v.Routes[i].Unreleased(); name != "" {
			return name
		}
	}
	if v.Schema {
		return "Abbreviation.Schema"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *OpenRoute) Unreleased() string {
	if len(v.Fields) > 0 {
		return "OpenRoute.Fields"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *AlterModel) Unreleased() string {
	if name := v.Entity.Unreleased(); name != "" {
		return name
	}
	if name := v.Key.Unreleased(); name != "" {
		return name
	}
	for i := range v.Operations {
		if name := UnreleasedOperation(v.Operations[i]); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *DropModel) Unreleased() string {
	if name := v.Entity.Unreleased(); name != "" {
		return name
	}
	if name := v.Key.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *RebindResource) Unreleased() string {
	for i := range v.Users {
		if name := v.Users[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *StartDomain) Unreleased() string {
	if v.Resume {
		return "StartDomain.Resume"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ShowCreate) Unreleased() string {
	if name := v.Entity.Unreleased(); name != "" {
		return name
	}
	if name := v.Key.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *DescribeModel) Unreleased() string {
	if name := v.Entity.Unreleased(); name != "" {
		return name
	}
	if name := v.Key.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *DescribeRelocation) Unreleased() string {
	if name := v.Relocation.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *RelocationException) Unreleased() string {
	if name := v.Member.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *MemberPartition) Unreleased() string {
	if name := v.Member.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Relocation) Unreleased() string {
	for i := range v.Members {
		if name := v.Members[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.From {
		if name := v.From[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.To {
		if name := v.To[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Exceptions {
		if name := v.Exceptions[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Partitions {
		if name := v.Partitions[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Relocate) Unreleased() string {
	if name := v.Relocation.Unreleased(); name != "" {
		return name
	}
	return ""
}

// UnreleasedOperation names the first thing in v that the last release cannot decode; it is empty
// if there is none.
func UnreleasedOperation(v Operation) string {
	switch v := v.(type) {
	case *SetSource:
		return v.Unreleased()
	case *SetTimestamp:
		return v.Unreleased()
	case *SetSink:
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
	case *DropModel:
		return v.Unreleased()
	case *RebindResource:
		return v.Unreleased()
	case *StartDomain:
		return v.Unreleased()
	case *ShowCreate:
		return v.Unreleased()
	case *DescribeModel:
		return v.Unreleased()
	case *DescribeRelocation:
		return v.Unreleased()
	case *Relocate:
		return v.Unreleased()
	case *RewindIngestor:
		return "REWIND INGESTOR"
	case *SetDomainText:
		return "ALTER DOMAIN SET TEXT"
	case *ShowText:
		return "SHOW TEXT"
	}
	return ""
}
