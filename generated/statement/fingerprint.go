// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "1fed33cba73d0ceee9ad966a56069a2a5c520a8dd11000b4e8d49e37395036c7"
