// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "24cad0ba570429b915f201ce01dd9f0f5a9e2293fbbe21b4d82d8b869d74169c"
