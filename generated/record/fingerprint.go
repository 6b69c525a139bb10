// Code generated from spec/ by go generate. DO NOT EDIT.

package record

import "slices"

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "0e7a6070d4e26ee98e6b981bf12e5739a078df25fc697ef02e359ddd667318e4"

// Released is the Fingerprint of the last release.
const Released = "fbd7a1f82cf9745a23eccf9b1dcfadcef3ee9367eead23d772bc95cb45a6399e"

var releases = [...]string{
	"ad362d6254ca66c176a560a1a33edf909fe5fcf717c568cb322ee8da52944212",
	"1e67b57132d4b2cab3128373537b3e65bf90cbe974e550a0b8b90c091057c7c6",
	"3451c421ecd817d9a22cc3d45570888150a43c5dd6274cf78a908e297e0d1b78",
	"fbd7a1f82cf9745a23eccf9b1dcfadcef3ee9367eead23d772bc95cb45a6399e",
}

// Readable tells whether this package reads what was stored under a fingerprint: its own, or that
// of a release.
func Readable(fingerprint string) bool {
	return fingerprint == Fingerprint || slices.Contains(releases[:], fingerprint)
}
