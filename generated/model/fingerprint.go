// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "6cc0d344f3136b9af96fb3ac46b30b88d780b050270d1bda6795e5aabd00caf7"
