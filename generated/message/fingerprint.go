// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "973ee367d92a14de079c3449527ff68e04e321f9e4335f1ad4ee5b4f29c26c9d"
