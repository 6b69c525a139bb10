// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "b4535d1004224b0141b6e34837abc691268bc86e021116922a8662a27911eda3"
