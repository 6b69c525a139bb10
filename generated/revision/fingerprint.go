// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "89127466c3e03ba95ebd157acb0918be8785eb01db372895580f45a58e21c826"
