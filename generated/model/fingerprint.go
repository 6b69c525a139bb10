// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "5e3300da11179601dad5ec49e0b33d84b64145a4d2c7d499a12e99e57fabfa7c"
