// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "9379ff63b9cf8290f4c757971ce02038851316d344c53ccc74dc4cd283c45a3d"
