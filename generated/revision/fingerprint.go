// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "2363d593a5d34b3d4c99bab7b5a12d025954608531ff48068c862b6fe0697e29"
