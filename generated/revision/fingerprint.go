// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "d1ee14ccaae28dfd52d221baae95dcbf461f5091af5ae09fc26a8a8949be18d8"
