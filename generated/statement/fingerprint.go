// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "087bac088c2ae12c7f0f21dd2e61985d8f30b8ad5daf7de6fc60b30b7266fcde"
