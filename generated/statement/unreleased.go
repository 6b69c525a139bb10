// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

import "nervix/generated/model"

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v Entity) Unreleased() string {
	if v >= 16 {
		return "Entity." + v.String()
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *AddField) Unreleased() string {
	if name := v.Field.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *AddWireField) Unreleased() string {
	if name := v.Field.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SetFieldType) Unreleased() string {
	if name := v.Type.Unreleased(); name != "" {
		return name
	}
	return ""
}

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
func (v *SetGeneralError) Unreleased() string {
	if v.Route != nil {
		if name := v.Route.Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *AddInput) Unreleased() string {
	if name := v.Input.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SetInputWhere) Unreleased() string {
	if name := model.UnreleasedExpression(v.Where); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SetFilter) Unreleased() string {
	if name := model.UnreleasedExpression(v.Filter); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *AddState) Unreleased() string {
	if name := v.State.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SetStatePolicy) Unreleased() string {
	if name := model.UnreleasedStatePolicy(v.Policy); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *AddRoute) Unreleased() string {
	if name := v.Route.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ReplaceRoute) Unreleased() string {
	if name := v.Route.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *AddEntryRoute) Unreleased() string {
	if name := v.Route.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ReplaceEntryRoute) Unreleased() string {
	if name := v.Route.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *AddSetRoute) Unreleased() string {
	if name := v.Route.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ReplaceSetRoute) Unreleased() string {
	if name := v.Route.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SetKeys) Unreleased() string {
	for i := range v.Keys {
		if name := model.UnreleasedExpression(v.Keys[i]); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SetOrder) Unreleased() string {
	for i := range v.By {
		if name := model.UnreleasedExpression(v.By[i]); name != "" {
			return name
		}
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
		return "CreateModel.Short"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *AlterModel) Unreleased() string {
	if name := v.Entity.Unreleased(); name != "" {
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
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ResetBranch) Unreleased() string {
	for i := range v.Values {
		if name := v.Values[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ResetState) Unreleased() string {
	if name := UnreleasedResetScope(v.Scope); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ShowCreate) Unreleased() string {
	if name := v.Entity.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *ShowClusterStatus) Unreleased() string {
	if v.Format != 0 {
		return "ShowClusterStatus.Format"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *DescribeModel) Unreleased() string {
	if name := v.Entity.Unreleased(); name != "" {
		return name
	}
	for i := range v.Bindings {
		if name := v.Bindings[i].Unreleased(); name != "" {
			return name
		}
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
func (v *Lookup) Unreleased() string {
	if name := model.UnreleasedExpression(v.Key); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *BranchBinding) Unreleased() string {
	if name := model.UnreleasedExpression(v.Value); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Relocation) Unreleased() string {
	if len(v.Partitions) > 0 {
		return "Relocation.Partitions"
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

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *CreateSubscription) Unreleased() string {
	if name := model.UnreleasedExpression(v.Where); name != "" {
		return name
	}
	return ""
}

// UnreleasedOperation names the first thing in v that the last release cannot decode; it is empty
// if there is none.
func UnreleasedOperation(v Operation) string {
	switch v := v.(type) {
	case *AddField:
		return v.Unreleased()
	case *AddWireField:
		return v.Unreleased()
	case *SetFieldType:
		return v.Unreleased()
	case *SetSource:
		return v.Unreleased()
	case *SetGeneralError:
		return v.Unreleased()
	case *AddInput:
		return v.Unreleased()
	case *SetInputWhere:
		return v.Unreleased()
	case *SetFilter:
		return v.Unreleased()
	case *AddState:
		return v.Unreleased()
	case *SetStatePolicy:
		return v.Unreleased()
	case *AddRoute:
		return v.Unreleased()
	case *ReplaceRoute:
		return v.Unreleased()
	case *AddEntryRoute:
		return v.Unreleased()
	case *ReplaceEntryRoute:
		return v.Unreleased()
	case *AddSetRoute:
		return v.Unreleased()
	case *ReplaceSetRoute:
		return v.Unreleased()
	case *SetKeys:
		return v.Unreleased()
	case *SetOrder:
		return v.Unreleased()
	case *SetSink:
		return v.Unreleased()
	case *SetPartitions:
		return "SetPartitions"
	}
	return ""
}

// UnreleasedResetScope names the first thing in v that the last release cannot decode; it is
// empty if there is none.
func UnreleasedResetScope(v ResetScope) string {
	switch v := v.(type) {
	case *ResetBranch:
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
	case *ResetState:
		return v.Unreleased()
	case *ShowCreate:
		return v.Unreleased()
	case *ShowClusterStatus:
		return v.Unreleased()
	case *DescribeModel:
		return v.Unreleased()
	case *DescribeRelocation:
		return v.Unreleased()
	case *Lookup:
		return v.Unreleased()
	case *Relocate:
		return v.Unreleased()
	case *CreateSubscription:
		return v.Unreleased()
	case *Rebalance:
		return "REBALANCE"
	case *DescribeRebalance:
		return "DESCRIBE REBALANCE"
	case *ShowGraph:
		return "SHOW GRAPH"
	case *ShowTraffic:
		return "SHOW TRAFFIC"
	case *ShowErrors:
		return "SHOW ERRORS"
	}
	return ""
}
