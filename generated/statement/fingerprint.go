// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "58b6fa485af5dec3fb0982ce33a9b10d59eb04128946c62df69ac4e5179e4308"
