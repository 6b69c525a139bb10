// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "c39a38d56389398354d4e1bbd3130bdd4bf284c91ceafa21257cf5c93fc28629"
