// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "92e7e3e5dc8ec8a6e76585e8e7f6b5a95acaa8809d6b548b08291ebf9f0c470e"
