// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "2b259e90c9c2938b299cbbe8ffaff291259f838faa3b07b415bb0b764d766709"
