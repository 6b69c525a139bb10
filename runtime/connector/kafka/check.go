package kafka

import (
	"strings"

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

// SourceRules are those of ingestors.
func SourceRules() connector.Rules {
	return connector.Rules{Topic: func(name string) string { return connector.KafkaTopicFault(strings.ReplaceAll(name, "*", "_")) }}
}

// SinkRules are those of emitters.
func SinkRules() connector.Rules { return connector.Rules{Topic: connector.KafkaTopicFault} }
