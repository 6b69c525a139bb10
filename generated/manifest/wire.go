// Code generated from spec/ by go generate. DO NOT EDIT.

package manifest

import "nervix/generated/canonical"

// ManifestToWire fills the wire form of the record.
func ManifestToWire(e *canonical.Encoder, v *Manifest) {
	if e.List("files", 0, len(v.Files), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			ManifestFileToWire(e, &v.Files[i])
		}
	}
}

// ManifestFromWire reads the wire form of the record.
func ManifestFromWire(d *canonical.Decoder, v *Manifest) {
	if n := d.List("files", 0); n > 0 {
		v.Files = make([]ManifestFile, n)
		for i := 0; d.Element(i); i++ {
			ManifestFileFromWire(d, &v.Files[i])
		}
	}
}

// ManifestFileToWire fills the wire form of the record.
func ManifestFileToWire(e *canonical.Encoder, v *ManifestFile) {
	e.Text("path", 0, v.Path)
	e.Uint64(0, v.Size)
	e.Bytes("sha256", 1, v.SHA256)
}

// ManifestFileFromWire reads the wire form of the record.
func ManifestFileFromWire(d *canonical.Decoder, v *ManifestFile) {
	v.Path = d.Text("path", 0)
	v.Size = d.Uint64(0)
	v.SHA256 = d.Bytes("sha256", 1)
}
