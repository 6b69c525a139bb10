// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "3b19762042b8f15e5daae3a45afb566f626d7ac3cc9a515eb75a9ce3510bf8fc"
