// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "d326dad429419fb032688c2bf27fe50f0b7218ad99110270021593b9ea99c294"
