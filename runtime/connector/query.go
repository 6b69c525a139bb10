package connector

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strings"
)

// WithQuery returns the settings with what the query of an address says, as many client libraries write their
// options. names gives the setting of each parameter, in lower case. CONFIG wins over a parameter. Those without
// effect are named in a warning. No parameter may stand for a file or a credential: CONFIG guards those by name.
func (s Settings) WithQuery(query url.Values, names map[string]string, notices *Notices) Settings {
	s.values = maps.Clone(s.values)
	var ignored []string
	for _, parameter := range slices.Sorted(maps.Keys(query)) {
		if name, known := names[strings.ToLower(parameter)]; known {
			s.values[name] = cmp.Or(s.values[name], query.Get(parameter))
		} else {
			ignored = append(ignored, "'"+parameter+"'")
		}
	}
	if len(ignored) > 0 {
		notices.Warn("address", "the address of client '"+s.client+"' has parameters without effect: "+strings.Join(ignored, ", "))
	}
	return s
}

// QueryOf returns the parameters of an address. It is false where they or a fragment may be the rest of a password
// that was not escaped.
func QueryOf(address *url.URL) (url.Values, bool) {
	query, err := url.ParseQuery(address.RawQuery)
	return query, err == nil && address.Fragment == "" && !strings.Contains(address.RawQuery, "@")
}
