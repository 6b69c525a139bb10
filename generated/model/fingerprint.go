// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "f68d04a6e8b4c5681c9d04633e3fd7fa576d0ab3d9fa56cf1d3b5e88305a646d"
