// Code generated from spec/ by go generate. DO NOT EDIT.

package checkpoint

import "slices"

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "9466a987ba630b84a32a4870a4af7913769c8625178588d7eda79cbe46bc1d1e"

var releases = [...]string{
	"65f4ef5864b516f74a9a8fa3e17a4937ce8d3e5df27b08b923d7b67ff946c5f9",
	"755de39c161ec72b559bd7e4ed46327eb3fe4f04e020a5a573b43a61fcd94e88",
	"d33c4be96ef7b8f7e5e658b87a953b0f6dd0f017a3fc36fad573f1e4664df3bb",
	"dbe2fbfdd21be29c29afa1a705534c305c40f834ed6f53405c1ec7d40d8c5464",
}

// Readable tells whether this package reads what was stored under a fingerprint: its own, or that
// of a release.
func Readable(fingerprint string) bool {
	return fingerprint == Fingerprint || slices.Contains(releases[:], fingerprint)
}
