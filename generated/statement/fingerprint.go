// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "06a2240ac5fc8685473da18dc475ee1b5203ce4e1a0f9df19f7e365b23faac8d"
