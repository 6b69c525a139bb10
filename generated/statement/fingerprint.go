// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "f5e9422e483663e8f72c0b06da9ac0fc7bf22dd7d0070050cb01e14f581ebb28"
