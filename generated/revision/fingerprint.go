// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "f64ecfce411cf6b049dca7c52940561df3899a934e162fadb90dcde344743309"
