// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "35829752d8b785498724536558b57d785de5be6854d7f0a9bef956fcf1a056e6"
