// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "d49cbdf7b9b002398a4854c0addb0b2d059092fb6214a3082e8b8942459cbdae"
