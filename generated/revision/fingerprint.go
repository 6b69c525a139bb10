// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "8d165375234e730977c20e2465a4421c81f2d50f0096573f31091af6d25dc4e6"
