// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "55f6b6fa0d47d2615a981e6c05b479da1732b681c99df1a726329250da8a0da5"
