// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "a30b9ad4dd7b521cea1613e79adba8824a7b56a58851674a90d5ea513d0f4763"
