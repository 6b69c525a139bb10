package kafka

import (
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// CheckSource implements connector.Check.
func CheckSource(client *revision.Client, _ bool) error {
	_, err := clientOptions(client, consuming)
	return err
}

// CheckSink implements connector.Check.
func CheckSink(client *revision.Client, confirmed bool) error {
	if _, err := clientOptions(client, producing); err != nil {
		return err
	}
	settings := connector.SettingsOf(client)
	if confirmed && valuesOf(settings)["acks"] == "0" {
		return settings.Invalid("acks", "is 0, so no broker confirms a record; MODE ACK needs all or 1")
	}
	return nil
}
