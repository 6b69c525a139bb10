// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "5db8871d2cbdc5908f4b8238d519abe6079ec7255258459b1225e7ce6a4d3577"
