// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "bb2263e2897b318bd605a6d9ededd139c8beb2cdcf58cfe6900402f271617d37"
