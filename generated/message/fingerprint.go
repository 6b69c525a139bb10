// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "94092f50e44cf6a4c08efc4459f1a9eccfe994c866531d6fc1993b3599adf55d"
