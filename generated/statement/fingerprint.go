// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "7d56111b059d2f3280ac40ece2fa636abf9725aca90e71d9e67814cb290db223"
