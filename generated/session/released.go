// Code generated from spec/ by go generate. DO NOT EDIT.

package session

// contracts are the fingerprints of the releases, the latest first.
var contracts = []struct {
	release     int
	fingerprint [32]byte
}{
	{3, [32]byte{0x1e, 0x0b, 0x0b, 0x47, 0x38, 0xbb, 0x62, 0x56, 0xcd, 0x5f, 0x76, 0x30, 0x74, 0x72, 0x3d, 0x06, 0x8e, 0xd5, 0x3f, 0xf7, 0x1f, 0x59, 0x62, 0xf7, 0x9f, 0xc3, 0x8a, 0x54, 0x97, 0xdb, 0x42, 0x3a}},
	{2, [32]byte{0xf3, 0x99, 0x0d, 0x55, 0xf5, 0xb3, 0xa8, 0x66, 0xeb, 0xb7, 0x5a, 0x36, 0x7b, 0xd1, 0x78, 0x05, 0x54, 0x26, 0xb1, 0x28, 0x57, 0x39, 0xd6, 0x9a, 0x2a, 0x8b, 0x27, 0x22, 0x93, 0x43, 0x05, 0x27}},
	{1, [32]byte{0xf3, 0x99, 0x0d, 0x55, 0xf5, 0xb3, 0xa8, 0x66, 0xeb, 0xb7, 0x5a, 0x36, 0x7b, 0xd1, 0x78, 0x05, 0x54, 0x26, 0xb1, 0x28, 0x57, 0x39, 0xd6, 0x9a, 0x2a, 0x8b, 0x27, 0x22, 0x93, 0x43, 0x05, 0x27}},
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
