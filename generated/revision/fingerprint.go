// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "71bc5314de010dfe46996d23dcf7e9dd40e61afe3a8f9334791701eb51f5dc9e"
