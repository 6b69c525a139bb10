// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *WindowProcessor) Unreleased() string {
	if v.TimestampAtEnd {
		return "WindowProcessor.TimestampAtEnd"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *FileSource) Unreleased() string {
	if v.SkipsChanged {
		return "FileSource.SkipsChanged"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Ingestor) Unreleased() string {
	if name := UnreleasedSource(v.Source); name != "" {
		return name
	}
	return ""
}

// UnreleasedModel names the first thing in v that the last release cannot decode; it is empty if
// there is none.
func UnreleasedModel(v Model) string {
	switch v := v.(type) {
	case *Ingestor:
		return v.Unreleased()
	case *WindowProcessor:
		return v.Unreleased()
	}
	return ""
}

// UnreleasedSource names the first thing in v that the last release cannot decode; it is empty if
// there is none.
func UnreleasedSource(v Source) string {
	switch v := v.(type) {
	case *FileSource:
		return v.Unreleased()
	}
	return ""
}
