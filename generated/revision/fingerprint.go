// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "a05db976ec348003dc2340c7ea43c792d9255f21d1e4af35f840802f8c4119ba"
