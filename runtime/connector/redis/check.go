package redis

import (
	"nervix/generated/revision"
)

// Check implements connector.Check.
func Check(client *revision.Client, _ bool) error {
	_, err := newDialer(client, 0, nil)
	return err
}
