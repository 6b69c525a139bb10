// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "7782c21b5104093dd15f647e26abb5fb4dbf1387311d6527a81c629d844102b4"
