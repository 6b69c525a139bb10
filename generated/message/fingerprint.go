// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "b7e1944b4f34d841de59da2574c02744b970017eea8d192723f4ad59de707882"
