package connector

import (
	"context"
	"net/url"
)

// HostIdentity gives the cloud credentials of this node, as far as one domain may use them. A connector asks before each
// request or login, and never while it is opened or checked. The credentials are cached. An error counts as a failure of the
// destination.
type HostIdentity interface {
	// Amazon returns the AWS keys of the host, or the keys of a role that the host assumes.
	Amazon(ctx context.Context, role, externalID string) (AmazonKeys, error)
	// Google returns a bearer token for a request to a URL of Google Cloud.
	Google(ctx context.Context, to *url.URL) (string, error)
	// Azure returns a bearer token for a request to a URL of Azure Storage. clientID may choose among the identities of the host.
	Azure(ctx context.Context, to *url.URL, clientID string) (string, error)
}

// AmazonKeys sign requests.
type AmazonKeys struct{ ID, Secret, SessionToken string }
