// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "84d2ef77411ae4b1096ee2ed10af0ee508830576f9ce4a22fad148867c7352a7"
