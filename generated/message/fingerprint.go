// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "f0c1c1db7beec31375887075330e6335b232f8a9f32bfec9d0ba01564b689e10"
