// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "8e286e8382eceb22f1ddabb936d487372369511dc08a3df4fe77e4693acfc0d9"
