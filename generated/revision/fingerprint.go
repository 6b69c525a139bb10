// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "93f29f188bb2ce848ea1a357a0dd218b7a27571faf22b6f742b3c83c68c306e1"
