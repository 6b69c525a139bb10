// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "8c224b96f823bfa3445950f2bfcb9a619381ff2742820033d81393fe9de2a95a"
