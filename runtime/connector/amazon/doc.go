// Package amazon has what the connectors for Amazon's services share: the choice between stored keys and the identity of
// the host, the region of an endpoint, and the signature of a request. It never looks for credentials itself.
package amazon
