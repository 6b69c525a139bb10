// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "37435f066d60e15cefd22136c8dc875361b3fff8d8cb53375aa5e24896718098"
