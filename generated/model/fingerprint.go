// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "ba82c24e47d01d4c9b1a36f07748d626e3f7e356ee0a595059f93a1f758e6ca6"
