package mqtt

import (
	"nervix/generated/revision"
)

// Check implements connector.Check.
func Check(client *revision.Client, _ bool) error {
	_, err := newDialer(client, nil)
	return err
}
