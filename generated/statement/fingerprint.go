// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "8b748a109c5fdcfc0d1c5fa88401bac712a907c8571cb13db3f5e19950576213"
