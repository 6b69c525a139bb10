package connector

import (
	"cmp"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"nervix/generated/driver"
	"nervix/generated/revision"
)

// Parameters has the systems whose addresses are read by WithQuery. For each it gives the parameters that stand for a
// setting, in the spellings of common client libraries.
var Parameters = map[string]map[string]string{
	driver.MQTT: {
		"client_id": "client_id", "clientid": "client_id", "emitter_client_id": "emitter_client_id", "read_retained": "read_retained",
		"keep_alive_seconds": "keep_alive_seconds", "keep_alive_secs": "keep_alive_seconds", "keep_alive": "keep_alive_seconds",
		"keepalive": "keep_alive_seconds", "protocol_version": "protocol_version", "protocolversion": "protocol_version",
		"max_packet_bytes": "max_packet_bytes",
	},
	driver.Nats:     nil,
	"REDIS":         nil,
	driver.RabbitMQ: nil,
}

var (
	aboutTLS = regexp.MustCompile(`(?i)^(use|require)?[_-]?(tls|ssl|secure)`)
	turnsOff = regexp.MustCompile(`(?i)^(false|0|no|off|disabled?)$`)
)

// WithQuery returns the settings with what the query of an address says, as many client libraries write their
// options. names gives the setting of each parameter, in lower case. CONFIG wins over a parameter. Those without
// effect are named in a warning. No parameter may stand for a file or a credential: CONFIG guards those by name.
func (s Settings) WithQuery(query url.Values, names map[string]string, notices *Notices) Settings {
	s.entries = slices.Clone(s.entries)
	var ignored []string
	for _, parameter := range slices.Sorted(maps.Keys(query)) {
		if name, known := names[strings.ToLower(parameter)]; known {
			s.entries = append(s.entries, revision.Setting{Key: name, Value: cmp.Or(s.Get(name), query.Get(parameter))})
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

// ParametersOf is QueryOf for an address as it is written; nil for a faulty one.
func ParametersOf(address string) url.Values {
	if address = strings.TrimSpace(address); !strings.Contains(address, "://") {
		address = "//" + address
	}
	if parsed, err := url.Parse(address); err == nil {
		if query, sound := QueryOf(parsed); sound {
			return query
		}
	}
	return nil
}

// CheckPlain refuses an address without TLS whose parameters ask for it. scheme is the one that gives TLS.
func (s Settings) CheckPlain(address, scheme string) error {
	query := ParametersOf(address)
	for name := range query {
		if aboutTLS.MatchString(name) && !turnsOff.MatchString(query.Get(name)) {
			return s.Invalid("addr", "asks for TLS in a parameter, which has no effect; begin it with "+scheme+"://")
		}
	}
	return nil
}
