// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "32013e5764ed668a242ec35cedd6fafa5b0d7a1caeae428ba672b8f1a644e103"
