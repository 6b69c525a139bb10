package connector

import (
	"context"
	"net/url"
)

// HostIdentity is the cloud identity of this node as one domain may use it. A connector asks before each request or
// login, and never while it is opened or checked. The answers are cached, and each failure is one of the destination.
type HostIdentity interface {
	// Amazon returns the keys of the host, or those of a role that it assumes.
	Amazon(ctx context.Context, role, externalID string) (AmazonKeys, error)
	// Google returns a bearer token for a request to a URL.
	Google(ctx context.Context, to *url.URL) (string, error)
	// Azure is Google for Azure's storage. clientID may choose one of the host's identities.
	Azure(ctx context.Context, to *url.URL, clientID string) (string, error)
}

// AmazonKeys sign requests.
type AmazonKeys struct{ ID, Secret, SessionToken string }
