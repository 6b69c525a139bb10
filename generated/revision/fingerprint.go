// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "33a5c4ff96485e1bf6a0d295824766d8b40e60df2dbfbf18e8546553b425b989"
