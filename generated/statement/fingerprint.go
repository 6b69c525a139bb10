// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "4bbdc4cdc9582fcf1b5ae56d82afe0ab7ef09ea80d3f8f564b71e25786dfb9a6"
