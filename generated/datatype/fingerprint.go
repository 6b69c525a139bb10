// Code generated from spec/ by go generate. DO NOT EDIT.

package datatype

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "766a757390bc75e7c5a27ca6b38c9ab26a14f7b33097c3b42a57cb4942d20d7e"
