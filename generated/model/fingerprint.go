// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "f494c25def07ca0af85016cb672677abe28a7ba0a558c20b862603f37f8e84e3"
