// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "7ea3a78b15caf3ed0101ab3c3c8e546e3286705f3ff643c18b22dc3d7f68dc57"
