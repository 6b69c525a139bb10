// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "d04cd595ed64a5b44f3137de230fc334759e7fd0e33cc3894f8a4ec2563267fd"
