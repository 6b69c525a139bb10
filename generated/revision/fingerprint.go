// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "7702bef72c2e55d3e55b771144989e2ef431a856ac4a090b86c0ed593e3b8f6c"
