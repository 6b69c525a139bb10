// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "fd576bc17b94401dea4b14eaadac6adeab359ce0e8a4108bbb39da1ce96107d1"
