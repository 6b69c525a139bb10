// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "e094c11f529dd1e3622ab3a041be64c76a1256b896fffa285b37948957c31583"
