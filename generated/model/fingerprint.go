// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "0f75a2a2bbce60de79f9686f3700b668623efd8b0f9323a1301e780b89b6be21"
