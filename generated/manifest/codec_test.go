// Code generated from spec/ by go generate. DO NOT EDIT.

package manifest_test

import (
	"nervix/generated/canonical"
	"nervix/generated/canonical/canonicaltest"
	"nervix/generated/manifest"
	"nervix/generated/manifest/manifesttest"
	"testing"
)

func TestRoundTrip(t *testing.T) {
	t.Run("Manifest", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*manifest.Manifest]{
			Clone:  (*manifest.Manifest).Clone,
			Decode: manifest.DecodeManifest,
			Draw:   manifesttest.Manifest(),
			Encode: (*manifest.Manifest).Encode,
			Equal:  (*manifest.Manifest).Equal,
		})
	})
	t.Run("ManifestFile", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(manifesttest.ManifestFile(), canonical.SizeOf(1, 2), manifest.ManifestFileToWire, manifest.ManifestFileFromWire, (*manifest.ManifestFile).Equal, (*manifest.ManifestFile).Clone))
	})
}
func FuzzDecodeManifest(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*manifest.Manifest]{
		Clone:  (*manifest.Manifest).Clone,
		Decode: manifest.DecodeManifest,
		Draw:   manifesttest.Manifest(),
		Encode: (*manifest.Manifest).Encode,
		Equal:  (*manifest.Manifest).Equal,
	})
}
