// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "d0af1bcb7cb493e467de634323615d731d84ce73f98dd8740b8166d0d1d01e88"
