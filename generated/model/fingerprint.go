// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "f6cc5fb8094fe1752f2ccb38d81cadbb49c0c4909a8b29f87333b690e35debe8"
