// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "ba27a5a715de809fe62276bdefaff36415cb72916eddd991ebf41dc890cbc886"
