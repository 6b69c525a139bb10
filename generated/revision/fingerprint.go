// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "de30016ff0102862c6d50d56d775396b9c251f0bcf48a2b366b6c2d08d65e84a"
