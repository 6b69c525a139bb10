// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "b482936227b0eb16b1d3a28ca60691d16fbf27142a112c58b846456501412f79"
