// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

import "nervix/generated/model"

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *CreateModel) Unreleased() string {
	if name := model.UnreleasedModel(v.Model); name != "" {
		return name
	}
	if v.Short != nil {
		return "CreateModel.Short"
	}
	return ""
}

// UnreleasedStatement names the first thing in v that the last release cannot decode; it is empty
// if there is none.
func UnreleasedStatement(v Statement) string {
	switch v := v.(type) {
	case *CreateModel:
		return v.Unreleased()
	case *Rebalance:
		return "REBALANCE"
	case *DescribeRebalance:
		return "DESCRIBE REBALANCE"
	}
	return ""
}
