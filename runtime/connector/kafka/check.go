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
func SinkRules() connector.Rules {
	return connector.Rules{Topic: connector.KafkaTopicFault, Name: unfitPositions}
}

// unfitPositions judges the only other name of a sink, which is that of EXACTLY ONCE.
func unfitPositions(outline *revision.Client, clause, name string) string {
	if clause == "TOPIC" {
		return ""
	}
	if values := valuesOf(connector.SettingsOf(outline)); values["acks"] == "1" || truth(values["enable.idempotence"]) == "false" {
		return "needs a client with acks=all and enable.idempotence=true, which are the defaults"
	}
	return connector.KafkaTopicFault(name)
}
