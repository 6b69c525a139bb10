// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "dce09d487f43f348a045fe367b6550e4a43aed489750a9b0b372955c53b452dd"
