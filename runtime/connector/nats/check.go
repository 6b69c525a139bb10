package nats

import (
	"strings"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/clienttls"
)

// Check implements connector.Check.
func Check(client *revision.Client, _ bool) error {
	if _, err := newDialer(client, "", connector.DefaultRetry, nil); err != nil {
		return err
	}
	settings := connector.SettingsOf(client)
	// The client library uses TLS for all servers if one address demands it.
	list := settings.Get("addr")
	if strings.Contains(strings.ToLower(list), "tls://") || clienttls.Given(settings, clienttls.Standard) {
		return nil
	}
	for address := range strings.SplitSeq(list, ",") {
		if err := settings.CheckPlain(address, "tls"); err != nil {
			return err
		}
	}
	return nil
}

// SourceRules are those of ingestors.
func SourceRules() connector.Rules {
	return connector.Rules{Topic: func(subject string) string { return subjectFault(subject, true) }}
}

// StreamRules are those of ingestors of JetStream.
func StreamRules() connector.Rules {
	return connector.Rules{Name: func(_ *revision.Client, clause, name string) string {
		switch {
		case clause == "SUBJECT":
			return subjectFault(name, true)
		case strings.ContainsAny(name, " \t\r\n.*>/\\"):
			return "must hold no white space and none of . * > / \\"
		}
		return ""
	}}
}

// SinkRules are those of emitters.
func SinkRules() connector.Rules {
	return connector.Rules{Topic: func(subject string) string { return subjectFault(subject, false) }}
}

// subjectFault returns why NATS does not allow a subject, as a predicate; empty when it does.
func subjectFault(subject string, wildcards bool) string {
	tokens := strings.Split(subject, ".")
	for n, token := range tokens {
		switch {
		case token == "":
			return "has an empty token"
		case strings.ContainsAny(token, " \t\r\n"):
			return "holds white space"
		case !wildcards && (token == "*" || token == ">"):
			return "has * or >, which only that of an ingestor may"
		case token == ">" && n < len(tokens)-1:
			return "goes on after >"
		}
	}
	return ""
}
