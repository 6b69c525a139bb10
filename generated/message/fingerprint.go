// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "39a3e1e2301b039651753e0975f1e72e9a17eb84bca1dc7c101b94975dbf36cb"
