// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "0e71775ce6300d2934306b4b1c595e4882975a31dd609c57dcde3d2476bd66d7"
