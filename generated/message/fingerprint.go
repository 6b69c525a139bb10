// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "c82f2ca8cfd515d3e143953d8bbee89202769dd3397bbd739aaf2941e975f4cd"
