// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "7efd39e3ebffe60c34022c825d8e0c33811488263c2ac20c7e66d696a8ed4569"
