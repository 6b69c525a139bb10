// Package hostidentity lends the cloud identity of the host or pod to the domains that the operator has named.
//
// It alone links the credential packages of Amazon, Google and Azure, and calls them only for such a domain. Where the
// credentials come from is decided by the environment of the process, and never by a client: its author could name
// a server of their own. For the same reason a bearer token goes only to its cloud, or to an origin that the operator
// has named. Amazon's keys need no such rule, because a signature covers one request and does not show the key.
//
// Main type: Host.
package hostidentity
