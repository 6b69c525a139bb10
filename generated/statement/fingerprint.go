// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "9f5825d210019934ea5270225a94acd48fa610b515400accfeb0d079862685c8"
