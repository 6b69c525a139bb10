// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "e9e1c4ad81d8c58074b55bb12b4b13f9c5446bdfae1bcfc4e2fda2c58c0011ea"
