// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "5629c99c0d16063926e65d0ee4a86c6ef589216724ed0072829aafe0df1fe257"
