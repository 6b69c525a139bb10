// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "cfe2c430248d96cc9cf9c90f187cd7b2beae6a0ec94306325f116b7a89201207"
