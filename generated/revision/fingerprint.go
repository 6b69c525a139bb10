// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "091c4ada57bd78f475f35ca521485c919190bb773efed693efd63997501951ad"
