// Code generated from spec/ by go generate. DO NOT EDIT.

package manifest

import "nervix/generated/canonical"

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Manifest) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Manifest", canonical.SizeOf(0, 1))
	ManifestToWire(e, v)
	return e.Finish()
}

// DecodeManifest reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeManifest(data []byte) (*Manifest, error) {
	d := canonical.NewDecoder("Manifest", data)
	v := new(Manifest)
	ManifestFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Manifest) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}
