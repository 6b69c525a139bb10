// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "459cbfdc552220eb3d9d9e70d9571ccd69701b30809d47fde13d7bbfc9b48e17"
