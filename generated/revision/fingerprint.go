// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "dc7aca4f942de9229a63e6682c6dcd209de6360854b0a6e35d81cfeb153375b2"
