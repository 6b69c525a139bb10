// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "a0032605b9cc3b51161beb77e1a44888cd56a6ca435fc6b300e7579309a806cc"
