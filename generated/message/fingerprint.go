// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "6e258739dd80db666d9c0966883c3eef836a653930689d7304efc00fe8e8be12"
