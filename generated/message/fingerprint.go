// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "63a3aae6f0e45b3eeae22b5b625ac157008612ebdf95e7bcec6fc72c42d826ea"
