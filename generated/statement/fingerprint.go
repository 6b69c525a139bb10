// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "01ffe213eae5b9e765d30d012f5d8b0437325cc90215af12e75eb845e7a9ec0e"
