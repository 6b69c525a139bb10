// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "681aa3fad83418ba7d4d354ab8b7b7d953776d5d614640dd5ef151cec33123ff"
