// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "880e075bacc6bba18b2d9fa75b5a7613c1af3d3bf339c83ee159d4de2cab0ff3"
