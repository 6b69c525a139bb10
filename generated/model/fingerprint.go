// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "b1fd4f24cb60ca0e352dbcdef2286f6f422390fd2a7b0f7176d46bfd541606a8"
