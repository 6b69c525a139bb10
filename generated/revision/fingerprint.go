// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "d49fa4b31cc5100b042516383ace4a108e1168afa9471486f93fe3c40849d033"
