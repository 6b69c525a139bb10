// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "e9418c7a9ff8a3e6f1260f4dab39bc35f8787d6259ebb406db32b75deba29581"
