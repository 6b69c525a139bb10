// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "0bab40ac6c5a4f693fa0c28738ab9d87571196e84d0eafc71cd5453639eacdf5"
