// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "e533699e1d5884ef46161c3451b0b38918cbf8a0f725e9f7813e55ad87e88393"
