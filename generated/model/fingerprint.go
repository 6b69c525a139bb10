// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "a68c65f1f584815eb923f8461f4d9b93d0eacf41fd4e02f8360ce6e9c1aa994c"
