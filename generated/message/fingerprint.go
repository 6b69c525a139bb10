// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "fe60d94102e318225aad80929ef81a317b39986240e5eb591db7dfad584f04b3"
