// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "d2765140f6d131c2f5cdf0d2f9869a1dc9242a45c20da403af05e12571db14f7"
