// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "bef2f7e4d67997bc705cbc62641e1fcc41f1a16965b01b6c335be4700392f272"
