// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "3536e4ed1aa006d2de8d85b97dcc65de85d91917b27a7904680be7c886bb1b53"
