// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "18a98debd8f2542d6cd32e318d22ca4d59371b92756a74aa31a91612d08acdb1"
