package check

import (
	"slices"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/grammar/near"
	"nervix/runtime/hashmap"
	"nervix/runtime/text/csv"
)

// TableWarnings returns the warnings about the content of a hash map. They need its file, so they are not among those of a script.
func TableWarnings(m *revision.HashMap, table *hashmap.Table) (warnings []*failure.UnfilledField) {
	unfilled := table.Unfilled()
	plain := make([]string, len(unfilled.Unread))
	for i, name := range unfilled.Unread {
		plain[i] = csv.Latin(name)
	}
	for _, field := range unfilled.Fields {
		warning := &failure.UnfilledField{Name: field, HashMap: m.Name, File: m.Path, Place: failure.AtPath("path")}
		// A key of JSON may differ in nothing but its capitals.
		if at := slices.Index(plain, field); at >= 0 {
			warning.Suggestion = unfilled.Unread[at]
		} else if nearest := near.Nearest(field, plain); nearest != "" {
			warning.Suggestion = unfilled.Unread[slices.Index(plain, nearest)]
		}
		warnings = append(warnings, warning)
	}
	return warnings
}
