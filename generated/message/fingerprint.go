// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "c4aaf8acda157401f393049496b84926cccf1903d7643077410499338aa44113"
