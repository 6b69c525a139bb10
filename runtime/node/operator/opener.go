package operator

import (
	"context"
	"crypto/sha256"
	"errors"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// A connector reads its secrets and files once, when it is opened. Secrets and files may appear later, or be renewed in place.
// So a connector that cannot be opened is tried again, and a connector that fails is opened anew once its secrets or files have
// changed. No connector therefore has to tell a refused login from other failures.

// RenewalPause is the time between two looks at the secrets of a connector that fails.
const RenewalPause = time.Second

// Opener opens a connector with the present secrets and files.
type Opener[T any] struct {
	Client func() (*revision.Client, error)
	With   func(context.Context, *revision.Client) (T, error)
	// Catalog gives the second client, which With instantiates for itself; it may be nil.
	Catalog func() (*revision.Client, error)
}

// current returns the client, and the version of both.
func (o Opener[T]) current() (client *revision.Client, version [sha256.Size]byte, err error) {
	var catalog *revision.Client
	if client, err = o.Client(); err == nil && o.Catalog != nil {
		catalog, err = o.Catalog()
	}
	return client, connector.Version(client, catalog), err
}

// Open opens the connector, and also returns the version of the client that it has used.
func (o Opener[T]) Open(ctx context.Context) (opened T, version [sha256.Size]byte, err error) {
	client, version, err := o.current() // before the files are read, so that no renewal goes unseen
	if err != nil {
		return opened, version, err
	}
	opened, err = o.With(ctx, client)
	return opened, version, err
}

// Renewed reports whether the client has another version now. A secret that is missing for a moment does not count as a change.
func (o Opener[T]) Renewed(since [sha256.Size]byte) bool {
	_, version, err := o.current()
	return err == nil && version != since
}

// Curable reports whether the fault of an opening lies in a client and what it names. Such a step runs
// without its system, shows why and tries again, because a file may appear or be replaced. Everything
// else fails the build.
func Curable(err error) bool { return errors.Is(err, failure.ClassExternal) }
