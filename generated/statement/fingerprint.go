// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "8681978e805c68bddf023ec003667f73e0d3da681a86d666021c0cd627385b8f"
