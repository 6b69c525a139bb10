// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "55dd22982fb8dd3d124dbc0470343432abb4b9b0143cdd86db604c4853d41cc6"
