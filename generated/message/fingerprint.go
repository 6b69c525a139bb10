// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "efd0320edf0fdc959d16fb831999fe2b31a42ff06cb48412aa12941dd5ff5e7f"
