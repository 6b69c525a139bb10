// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "ee8d2906abfdaa99a280f20555d45a4d895626cf4e59f8c70001d863bead1ab2"
