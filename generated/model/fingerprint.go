// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "8b8db4efbedf20c4bd8d20bcfa1bd55ffb9f34276236e467e58ba7168af3232c"
