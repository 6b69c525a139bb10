// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "ed8e4469285e06b46e75290f5ba73363fabbae28f85e10ad977bbfde8b300267"
