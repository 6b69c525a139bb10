// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "169f0d2050468025645ee7c9b75f97ada458c72b980a164aa21b2c4b1b6adc6d"
