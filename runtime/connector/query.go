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

// WithQuery adds the parameters of an address to the settings, because many client libraries take their options in that
// form. names maps each parameter, in lower case, to its setting. CONFIG wins over a parameter, and unknown parameters get a
// warning. No parameter may stand for a file or a credential, because such settings are guarded by their names in CONFIG.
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

// QueryOf returns the parameters of a URL. It reports false if the query is malformed, or if the query or a fragment may be
// the rest of a password that was not escaped.
func QueryOf(address *url.URL) (url.Values, bool) {
	query, err := url.ParseQuery(address.RawQuery)
	return query, err == nil && address.Fragment == "" && !strings.Contains(address.RawQuery, "@")
}

// ParametersOf parses an address, with or without a scheme, and returns its parameters. It returns nil if the address is
// malformed, or if the parameters may be part of a password.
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

// CheckPlain fails if a parameter of an address asks for TLS. A connector calls it for an address whose scheme gives no TLS.
// scheme is the scheme with TLS, which the failure recommends.
func (s Settings) CheckPlain(address, scheme string) error {
	query := ParametersOf(address)
	for name := range query {
		if aboutTLS.MatchString(name) && !turnsOff.MatchString(query.Get(name)) {
			return s.Invalid("addr", "asks for TLS in a parameter, which has no effect; begin it with "+scheme+"://")
		}
	}
	return nil
}
