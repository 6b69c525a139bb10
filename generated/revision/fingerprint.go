// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "a137028dbd448664ee5fc570e826a47cac576aef41394adfe24d4399a745bc90"
