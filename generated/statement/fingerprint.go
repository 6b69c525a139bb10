// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "bdaec21a045a0e3425f64f020b5ffab3ed98f3d99fb679bbdab20442b48eb6e9"
