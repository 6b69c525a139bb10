// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "298ed250c27d61586536998d457eb66f89568d2ead6c177525e6b968bc914aff"
