// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "63ec6f0e7144c7cff9c8a621cf61eab73186511239d6851eb6e57a434ce757f7"
