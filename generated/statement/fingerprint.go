// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "9bf968cfad30e701b7cb6e4fd153de4c13ce8ecf1418ff0c18326703622e8e21"
