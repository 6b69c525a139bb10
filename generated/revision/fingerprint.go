// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "01b1b582f2d8aac239ab34d1af3938f78c92cd65822d9012ffadd5876f10505e"
