// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "79f7508f23708ce75f456108fc205b1a4b874736fd5c30a6c6722c7e67f7eb6c"
