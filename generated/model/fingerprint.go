// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "21ba286c8924566154030d10cee9af1bca395bf0cf1e0722ed186908dc6e9f04"
