// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "889632ddac181e618e40eaae2b73f6a81a9a3eb0ecde256e9bf3997fa7adf970"
