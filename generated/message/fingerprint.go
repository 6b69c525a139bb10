// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "318282ddbad313bd3d898b028d43592f54696bf1a355ad6e2e3d59308de634b0"
