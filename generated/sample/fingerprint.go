// Code generated from spec/ by go generate. DO NOT EDIT.

package sample

import "slices"

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "8cce9fdbd8c0209934f579f538c7664b34517934b7dc07e28ef4d9f4af604c65"

var releases = [...]string{
	"33edc83f315cb02998b09d6185a6876ced443df7f14ff764326d7d98e2a0b0ed",
	"8cce9fdbd8c0209934f579f538c7664b34517934b7dc07e28ef4d9f4af604c65",
}

// Readable tells whether this package reads what was stored under a fingerprint: its own, or that
// of a release.
func Readable(fingerprint string) bool {
	return fingerprint == Fingerprint || slices.Contains(releases[:], fingerprint)
}
