// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "eb4697d58ef3f911e3fc7d276f6b8a2c1f8d06300657e65a6e4194605f0d0b5b"
