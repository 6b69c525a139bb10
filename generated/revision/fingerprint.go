// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "afb42fa298422707df33d6ca45609a97d6f8ca5cc4d26008c2e7b9b5143b16bb"
