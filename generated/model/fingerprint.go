// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "c4da4c4bb03f46fcf468fcc5c368d03678bb50c2f297c374e8dd0ed3b9703d85"
