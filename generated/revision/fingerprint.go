// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "bcacaafe1bb6dc863601b8c159745305a0356078d1fb8ed20a6d11b07c2c3faa"
