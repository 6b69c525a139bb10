// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "d76b89e1603287eef9e45bbda0fe208bba792f2f15633812736780bd610bc6cc"
