// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "e5b0911cbb2e46314a8c8263951b114651af09155ce8b58a42c351288df73283"
