// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "0aef6f5979b24e34285fa3ddc8cc436027d1e7252f1af5d7752a5c70bb59553f"
