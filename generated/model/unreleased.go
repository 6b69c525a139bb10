// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *UDF) Unreleased() string {
	if v.Language != 0 {
		return "UDF.Language"
	}
	if v.Body != nil {
		return "UDF.Body"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Tensor) Unreleased() string {
	if v.Element != 0 {
		return "Tensor.Element"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *TensorInput) Unreleased() string {
	if name := v.Tensor.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Inferencer) Unreleased() string {
	for i := range v.Tensors {
		if name := v.Tensors[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Outputs {
		if name := v.Outputs[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// UnreleasedModel names the first thing in v that the last release cannot decode; it is empty if
// there is none.
func UnreleasedModel(v Model) string {
	switch v := v.(type) {
	case *UDF:
		return v.Unreleased()
	case *Inferencer:
		return v.Unreleased()
	}
	return ""
}
