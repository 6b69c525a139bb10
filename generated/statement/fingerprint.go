// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "0d4ae7d3c905cb6f186157c457921bbf71afd9e880865edcc99b7679b3b8724f"
