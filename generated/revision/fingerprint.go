// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "5222036f7be14de94b286f474f69416443f16b5808833376675410d338109d1c"
