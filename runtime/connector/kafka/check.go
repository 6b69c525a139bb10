package kafka

import (
	"regexp"

	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// CheckSource implements connector.Check.
func CheckSource(client *revision.Client, _ bool) error {
	_, err := clientOptions(client, nil, consuming)
	return err
}

// CheckSink implements connector.Check.
func CheckSink(client *revision.Client, confirmed bool) error {
	if _, err := clientOptions(client, nil, producing); err != nil {
		return err
	}
	settings := connector.SettingsOf(client)
	if confirmed && valuesOf(settings)["acks"] == "0" {
		return settings.Invalid("acks", "is 0, so no broker confirms a record; MODE ACK needs all or 1")
	}
	return nil
}

var topicName = regexp.MustCompile(`^[a-zA-Z0-9._-]+$`)

// Rules are those of ingestors and emitters.
func Rules() connector.Rules {
	return connector.Rules{Topic: func(name string) string {
		if len(name) <= 249 && topicName.MatchString(name) {
			return ""
		}
		return "may hold only 1 to 249 of the characters a-z, A-Z, 0-9, '.', '_' and '-'"
	}}
}
