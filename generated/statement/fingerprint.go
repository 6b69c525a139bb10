// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "91f4e43bd51406f8ba630f22d12975d9d2e0059df04061d3065f13f931a9ff73"
