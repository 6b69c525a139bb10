// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// UnreleasedStatement names the first thing in v that the last release cannot decode; it is empty
// if there is none.
func UnreleasedStatement(v Statement) string {
	switch v.(type) {
	case *ResetDropped:
		return "RESET DROPPED ROWS"
	}
	return ""
}
