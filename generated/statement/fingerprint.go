// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "9cb09a3f30402b062c81d520bd286cc372fe1d0806defa282955bb527ac2bd6c"
