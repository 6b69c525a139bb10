// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "f6a6d05ce0e326c1ce7a58b8d9143acb3c0a7b6c113ae8bdf10a3e8e341683a0"
