// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "2c345849b4cc68c0c831a8b6aa979b6f3226c694d7af1c21c448af7157902ac7"
