// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "989dc03cf90701aaa69d30b843d1fe7ea24ecf771bf526a5a77b7ec4c21e565c"
