package datafile

import (
	"maps"
	"slices"
	"strings"

	"nervix/generated/revision"
	"nervix/grammar/near"
	"nervix/runtime/connector"
)

// sampledObjects bounds the records of JSON in which the fields of a graph are looked for.
const sampledObjects = 1000

// tellUnmatched tells of the optional fields of a graph that the first records of JSON seem to have under another name.
// A member that is just left out is how JSON says null.
func (in *Input) tellUnmatched(fields []revision.WireField) {
	split, seen := connector.Splitter{Elements: true}, map[string]bool{}
	var finder finder
	for range sampledObjects {
		record, _ := split.Next(in.text, in.ended)
		if record == nil {
			break
		}
		finder.member(record, func(name []byte) bool {
			seen[string(name)] = true
			return false
		})
	}
	unread := slices.DeleteFunc(slices.Sorted(maps.Keys(seen)), func(name string) bool {
		return slices.ContainsFunc(fields, func(field revision.WireField) bool { return field.Name == name })
	})
	for _, field := range fields {
		if field.Optional && len(unread) > 0 && (!seen[field.Name] || Find(unread, field.Name) >= 0) {
			in.notice("records at its start have no member '%s', so that field is null there%s", field.Name, nearest(unread, field.Name))
		}
	}
}

// nearest ends a notice with the one of some names that a field may mean; empty if none is near.
func nearest(names []string, field string) string {
	plain := make([]string, len(names))
	for i, name := range names {
		plain[i] = strings.ReplaceAll(Latin(name), "_", "")
	}
	wanted := strings.ReplaceAll(Latin(field), "_", "")
	if !slices.Contains(plain, wanted) {
		wanted = near.Nearest(wanted, plain)
	}
	if wanted == "" {
		return ""
	}
	return "; the nearest is " + shown([]byte(names[slices.Index(plain, wanted)]))
}
