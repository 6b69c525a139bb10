// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "5282b0fdfddffa6dff2e03e0bdc1b39be01b9b2ee66bb64b85200f73fd04b15c"
