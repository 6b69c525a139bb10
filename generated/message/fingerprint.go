// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "db5831bce1e07ad42e218a6d89daa60c295e1cdc3036d798b98bd1ae93d943b1"
