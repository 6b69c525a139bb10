// Code generated from spec/ by go generate. DO NOT EDIT.

package manifest

import "bytes"

// Equal compares all fields deeply.
func (a *Manifest) Equal(b *Manifest) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalManifestManifestFileLists(a.Files, b.Files)
}

// Equal compares all fields deeply.
func (a *ManifestFile) Equal(b *ManifestFile) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Path == b.Path &&
		a.Size == b.Size &&
		bytes.Equal(a.SHA256, b.SHA256)
}

//go:noinline
func equalManifestManifestFileLists(a, b []ManifestFile) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}
