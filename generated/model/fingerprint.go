// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "ab5e58dff1f9caac061757acfda16c59f282f19169d5918d747da4b18ff18610"
