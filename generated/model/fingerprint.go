// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "b25ba48272db760539e61f1621e5281c29014f8818feedf24df57d50e910c9fa"
