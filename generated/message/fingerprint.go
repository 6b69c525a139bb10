// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "6727627f0299dbcb4f646ec0e36550fb1046faab8d7093918f9e7cc32f6e6ac2"
