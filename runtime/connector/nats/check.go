package nats

import (
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// Check implements connector.Check.
func Check(client *revision.Client, _ bool) error {
	_, err := newDialer(client, "", connector.DefaultRetry, nil)
	return err
}
