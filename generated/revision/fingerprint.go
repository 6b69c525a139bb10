// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "62d77cd1bb19a6cf2fa163e70c90fd1ccfc583347756dcd37e9a172d4967905d"
