// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "742fed3a240c4af8cdada207f4b8fbf709f88df1b03e145b4de8c43c15f8edf6"
