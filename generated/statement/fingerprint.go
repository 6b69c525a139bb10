// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "a177a25418a477ffc5313c14093eb035eb0ffe822a73ed44a6f6ef9b527fb295"
