// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "b0e7a359c1cdb0be1633911c0e42748bc2ed52d4131fd633ff052a20a4ba4b61"
