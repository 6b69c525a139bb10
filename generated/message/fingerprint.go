// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "3fa2edc91d1b28659810f20dcbb5833e66960e113171eeb87d976ea75470158f"
