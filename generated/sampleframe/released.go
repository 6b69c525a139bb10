// Code generated from spec/ by go generate. DO NOT EDIT.

package sampleframe

// contracts are the fingerprints of the releases, the latest first.
var contracts = []struct {
	release     int
	fingerprint [32]byte
}{
	{3, [32]byte{0xe5, 0x69, 0x65, 0x74, 0x30, 0xaf, 0x3f, 0x12, 0x22, 0x63, 0x50, 0xd9, 0x91, 0xa2, 0xc8, 0x28, 0xdc, 0x9e, 0x3d, 0x0f, 0xcb, 0x26, 0x3a, 0x26, 0x28, 0x78, 0x28, 0x34, 0x5d, 0x61, 0x32, 0xa5}},
	{2, [32]byte{0xe5, 0x69, 0x65, 0x74, 0x30, 0xaf, 0x3f, 0x12, 0x22, 0x63, 0x50, 0xd9, 0x91, 0xa2, 0xc8, 0x28, 0xdc, 0x9e, 0x3d, 0x0f, 0xcb, 0x26, 0x3a, 0x26, 0x28, 0x78, 0x28, 0x34, 0x5d, 0x61, 0x32, 0xa5}},
	{1, [32]byte{0x30, 0xcb, 0x5e, 0x7f, 0xe0, 0xed, 0x47, 0x18, 0x6f, 0x15, 0x6b, 0xaa, 0x10, 0x76, 0xa5, 0x1c, 0x27, 0xab, 0xe9, 0xf0, 0xd9, 0xb4, 0x4a, 0x53, 0xc6, 0xe5, 0xa7, 0x47, 0x83, 0x1c, 0xdd, 0xe4}},
}

// ReleaseOf finds the release whose clients name a fingerprint: 0 for this contract, which may be that
// of a release too. It is false for a contract that this one does not continue.
func ReleaseOf(fingerprint []byte) (release int, known bool) {
	if string(fingerprint) == string(Fingerprint[:]) {
		return 0, true
	}
	for i := range contracts {
		if string(fingerprint) == string(contracts[i].fingerprint[:]) {
			return contracts[i].release, true
		}
	}
	return 0, false
}

// FingerprintOf returns what the clients of a release name; for 0, the fingerprint of this contract.
func FingerprintOf(release int) [32]byte {
	for i := range contracts {
		if contracts[i].release == release {
			return contracts[i].fingerprint
		}
	}
	return Fingerprint
}

// knows tells whether the receiver declares what came after a release.
func (p *packer) knows(after int) bool { return p.limits.Release == 0 || p.limits.Release > after }

// refuse notes what the receiver has no form for.
func (p *packer) refuse(table, field string) {
	p.refused = &MalformedError{Problem: ProblemUnknown, Table: table, Field: field}
}
