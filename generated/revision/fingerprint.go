// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "53fc62e2b452c4dfd1e50f509de2f4a709e8c2b30c08921f568192db3687dfea"
